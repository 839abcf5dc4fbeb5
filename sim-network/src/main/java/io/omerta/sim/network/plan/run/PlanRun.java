package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Text;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.PlanResult.MoveOutcome;
import io.omerta.sim.network.plan.PlanResult.Status;
import io.omerta.sim.network.plan.Units;
import io.omerta.sim.network.plan.sign.MoveSigner;
import io.omerta.sim.network.world.Mishap;
import io.omerta.sim.network.world.Ruling;
import io.omerta.sim.network.world.WatchedLedgers;
import io.omerta.sim.schema.ChoiceSchema;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Carries out the moves of a plan in an arena. The moves of sessions are here, and the others in {@link LedgerMoves}. */
final class PlanRun {
    /** The attacker waits this long for an offer. */
    private static final long REPLY_SECONDS = 3;

    /** After the last lock is due: a day each for the daily seal and for a top-up, and three to spare. */
    private static final long SETTLING_SECONDS = 5L * MoneyTerms.DAY;

    final Arena arena;
    private final Members members;
    final Plan plan;

    final Map<String, Rental> rentals = new LinkedHashMap<>();
    private final Map<String, Move> rentMoves = new LinkedHashMap<>();
    private final List<Hosting> hostings = new ArrayList<>();
    final List<String> identities;
    final Timeline timeline;
    final V3Outcomes report;
    private final LedgerMoves ledgerMoves;

    /** By the number of the move. Most outcomes are known only at the end. */
    private final Map<Integer, Supplier<MoveOutcome>> outcomes = new TreeMap<>();

    private WatchedLedgers.@Nullable Listener spectator;
    private @Nullable V3Audit audit;
    private @Nullable PlanResult result;

    /** An outcome that is known as soon as its move is made. */
    private record Immediate(MoveOutcome get) implements Supplier<MoveOutcome> {}

    /** The plan must be within the challenge's means. */
    PlanRun(Arena arena, Plan plan) {
        this.arena = arena;
        this.members = arena.members;
        this.plan = plan;
        this.identities = new ArrayList<>(arena.challenge.accounts());
        this.timeline = new Timeline(arena);
        this.report = new V3Outcomes(arena);
        this.ledgerMoves = new LedgerMoves(this);
    }

    /** The greatest loss beyond its bound for which a precondition of the guarantees was not met; known after the audit. */
    Optional<PlanResult.Loss> notGuaranteed() {
        return Optional.ofNullable(audit).flatMap(V3Audit::notGuaranteed);
    }

    void listen(WatchedPlan.Listener listener) {
        spectator = listener;
        arena.full.watch(members::name, ledgerMoves::nameOf, members.peers(arena.challenge.listed()), listener);
    }

    private void show(int index, Move move) {
        if (spectator != null) {
            long now = arena.kernel.now();
            long seconds = move.kind() == MoveKind.SPLIT ? move.number("for") : 0;
            String title = "move " + (index + 1) + ": " + move.kind().word()
                    + (move.values().get("name") instanceof String name ? " " + name : "");
            spectator.moved(arena.nodes(), "moves", now, now + TimeUnit.SECONDS.toNanos(seconds), title, move.toYaml());
        }
    }

    /** Null before the audit. */
    @Nullable
    Ruling ruling() {
        return audit == null ? null : audit.ruling;
    }

    /** For the outcomes that are asked for at the end. */
    V3Audit finalAudit() {
        return Objects.requireNonNull(audit);
    }

    /** What the honest ledgers make of a lock now. */
    String stateOf(MoneyLock lock) {
        return report.stateNow("lock", lock.id());
    }

    /** Schedules the moves and the audit, which stops the kernel. A move waits for the locks that it names. */
    void start() {
        ledgerMoves.scheduleBackups();
        arena.full.start();
        if (arena.challenge.world().interruptsRentals()) {
            for (Challenge.Offline period : arena.challenge.world().offline()) {
                arena.after(
                        period.fromSeconds(),
                        "suspend VMs",
                        () -> rentals.values().stream()
                                .filter(rental -> rental.provider == period.node())
                                .forEach(rental -> rental.suspend(period.isDeparture())));
            }
        }
        Map<String, Long> ready = new TreeMap<>();
        long end = arena.challenge.world().absences().stream()
                .mapToLong(Challenge.Offline::untilSeconds)
                .max()
                .orElse(0);
        for (int i = 0; i < plan.moves().size(); i++) {
            int number = i;
            Move move = plan.moves().get(i);
            long at = Math.max(1, move.atSeconds());
            for (Field field : move.kind().fields()) {
                if (field.type() == Field.Type.LOCK && move.find(field.name()) instanceof String lock) {
                    at = Math.max(at, ready.getOrDefault(lock, 0L));
                }
            }
            long lasts = switch (move.kind()) {
                case SERVE, EXTEND, SPLIT, HIRE -> move.number("for");
                default -> 0;
            };
            if (move.kind() == MoveKind.LOCK || move.kind() == MoveKind.RENEW || move.kind() == MoveKind.RENT) {
                ready.put(move.text("name"), at + 3 * REPLY_SECONDS);
                lasts = MoveSigner.lockSeconds(move);
            } else if (move.kind().signsEntry()) {
                ready.put(move.text("name"), at);
            }
            end = Math.max(end, at + lasts);
            arena.after(at, move.kind().word(), () -> {
                arena.requireInvariants();
                timeline.begin(number);
                show(number, move);
                outcomes.put(number, make(move));
            });
        }
        // Equal ledgers need delivery in the end.
        arena.full.suffer(new Mishap.Lag(TimeUnit.SECONDS.toNanos(end + MoneyTerms.HOUR), 0));
        arena.after(end + 2 * MoneyTerms.HOUR, "owners read status", arena.stewardship::followAppointment);
        arena.after(end + 3 * MoneyTerms.HOUR, "owners agree", arena.stewardship::agreeOnSteward);
        arena.after(end + arena.challenge.world().graceSeconds() + SETTLING_SECONDS, "audit", this::finish);
        arena.stewardship.start();
    }

    /** Empty before the audit. */
    Optional<PlanResult> result() {
        return Optional.ofNullable(result);
    }

    /** The rent moves that providers have refused for their grace period. */
    List<Move> refusedForGrace() {
        return plan.moves().stream()
                .filter(move -> move.kind() == MoveKind.RENT)
                .filter(move -> Optional.ofNullable(rentals.get(move.text("name")))
                        .filter(Rental::lacksGrace)
                        .isPresent())
                .toList();
    }

    private Supplier<MoveOutcome> make(Move move) {
        return switch (move.kind()) {
            case IDENTITY -> {
                identities.add(move.text("name"));
                yield done("created");
            }
            case RENT -> rent(move, null);
            case RENEW -> rent(move.asRentAfter(Objects.requireNonNull(rentMoves.get(move.text("lock")))), move);
            case WITHHOLD, PAUSE -> withhold(move);
            case ANSWER -> answer(move.text("as"), move.text("says"));
            case SERVE -> serve(move, null);
            case EXTEND, STALL -> changeService(move);
            default -> ledgerMoves.make(move);
        };
    }

    static Supplier<MoveOutcome> done(String reason) {
        return new Immediate(new MoveOutcome(Status.DONE, reason));
    }

    static Supplier<MoveOutcome> failed(String reason) {
        return new Immediate(new MoveOutcome(Status.FAILED, reason));
    }

    private AttackLock write(Move move, long clockSeconds, long rateMicros, @Nullable Hash offer) {
        return AttackLock.of(members, arena.signer.lock(move, clockSeconds, rateMicros, offer));
    }

    private Supplier<MoveOutcome> rent(Move move, @Nullable Move renewal) {
        rentMoves.put(move.text("name"), move);
        Rental current = renewal == null ? null : rentals.get(renewal.text("lock"));
        long clock = arena.clockSeconds();
        long price = arena.challenge.world().rateMicros();
        AttackLock draft = write(move, clock, price, null);
        Rental rental = new Rental(arena, members.node(draft.lock().provider()));
        if (current != null && !current.isRunning()) {
            rental.end("the provider renews only a VM that runs");
        } else if (current == null
                && rentals.values().stream().anyMatch(other -> other.provider == rental.provider && !other.isOver())) {
            rental.end("the provider's VM is taken");
        } else if (!arena.isOnline(rental.provider)) {
            rental.end("the provider is offline");
        } else if (!staysOnline(
                rental.provider, arena.challenge.world().interruptsRentals() ? 0 : MoveSigner.lockSeconds(move))) {
            rental.end("the provider will be offline before the lock ends");
        } else {
            if (current != null && renewal != null) {
                rental.renew(current, renewal.flag("at_once"));
            }
            arena.declines.remove(rental.provider);
            ledgerMoves.introduce(rental, move);
            arena.sessions.request(rental, draft.lock());
        }
        rentals.put(move.text("name"), rental);
        arena.after(REPLY_SECONDS, "offer", () -> {
            AttackLock lock = write(move, clock, move.number("rate", price), rental.offer());
            rental.paysWith(lock);
            arena.signer.placeLock(move, lock.signed());
            if (rental.offer() == null) {
                rental.end("the provider does not answer");
            } else {
                arena.sessions.rent(rental);
            }
        });
        timeline.watch(rental::state);
        timeline.watch(() -> rental.offer() == null || !rental.hasLock()
                ? ""
                : stateOf(rental.lock().lock()));
        return () -> report.ofRental(rental, finalAudit());
    }

    /** Unless the world says otherwise, honest owners begin no session that their own absence would break off. */
    private boolean staysOnline(int node, long seconds) {
        return arena.challenge
                .world()
                .isOnline(
                        node,
                        arena.seconds(),
                        arena.seconds() + seconds + arena.rules.seconds(ProtocolRule.RIVAL_WAIT));
    }

    private Supplier<MoveOutcome> withhold(Move move) {
        Rental rental = rentals.get(move.text("lock"));
        if (rental == null || rental.isOver()) {
            return failed("no session is open for this lock");
        }
        if (move.kind() == MoveKind.PAUSE) {
            rental.pause(move.number("for"));
        } else {
            rental.withhold(move.text("instead"));
        }
        long before = rental.servedSeconds();
        timeline.watch(rental::state);
        return () -> new MoveOutcome(
                Status.DONE, "the VM ran for another " + Units.duration(rental.servedSeconds() - before));
    }

    private Supplier<MoveOutcome> answer(String role, String stance) {
        arena.answers.set(role, stance);
        int before = arena.answers.questions(role);
        if (role.equals("witness")) {
            arena.attacker.pleaseEachNode(stance.equals("all"));
        }
        return () -> {
            int asked = arena.answers.questions(role) - before;
            return new MoveOutcome(
                    asked == 0 ? Status.FAILED : Status.DONE, "questions to the attacker as a " + role + ": " + asked);
        };
    }

    private Supplier<MoveOutcome> changeService(Move move) {
        int consumer = members.node(members.peer(move.text("to")));
        Hosting current = hostings.stream()
                .filter(hosting -> hosting.consumer == consumer && hosting.lock() != null && !hosting.isOver())
                .reduce((earlier, later) -> later)
                .orElse(null);
        if (current == null) {
            return failed("no session is open with this consumer");
        }
        if (move.kind() == MoveKind.EXTEND) {
            return serve(move, current);
        }
        current.stall(move.number("for"), move.flag("announced"));
        return done("the VM is away for " + Units.duration(move.number("for")));
    }

    private Supplier<MoveOutcome> serve(Move move, @Nullable Hosting renewed) {
        Hosting hosting = new Hosting(arena, move, renewed);
        if (!staysOnline(hosting.consumer, hosting.seconds)) {
            return failed("the consumer will be offline before the session ends");
        }
        hostings.add(hosting);
        arena.sessions.host(hosting);
        timeline.watch(
                () -> hosting.lock() == null ? "" : hosting.isOver() ? "the session is over" : "the session is open");
        timeline.watch(
                () -> Optional.ofNullable(hosting.lock()).map(this::stateOf).orElse(""));
        return () -> report.ofHosting(hosting, finalAudit());
    }

    private void finish() {
        arena.requireInvariants();
        V3Audit made = new V3Audit(arena, rentals.values(), hostings, ledgerMoves.admittedInOfficeMicros());
        audit = made;
        List<MoveOutcome> moves = outcomes.entrySet().stream()
                .map(move -> timeline.timed(move.getKey(), move.getValue().get(), move.getValue() instanceof Immediate))
                .toList();
        PlanResult.Loss loss = made.worst();
        SortedSet<String> features = report.features();
        for (int i = 0; i < moves.size(); i++) {
            features.add(plan.moves().get(i).kind().word() + " "
                    + ChoiceSchema.word(moves.get(i).status()));
        }
        Hash digest = members.hash(new Text(arena.kernel.trace().sha256()
                + moves.stream().map(MoveOutcome::reason).toList()
                + loss.text()));
        result = new PlanResult(moves, loss, features, HexFormat.of().formatHex(digest.toByteArray()), made.figures());
        arena.kernel.stop();
    }
}
