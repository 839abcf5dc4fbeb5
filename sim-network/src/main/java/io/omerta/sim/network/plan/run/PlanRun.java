package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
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
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Carries out the moves of a plan in an arena. This is the one place that says what a move does. */
final class PlanRun {
    /** The attacker waits this long for an offer, and again for witnesses. */
    private static final long REPLY_SECONDS = 3;

    /** From the end of a lock to the release of its remainder, with time for gossip. */
    private static final long SETTLING_SECONDS = 215 * 60;

    private final Arena arena;
    private final Members members;
    private final Plan plan;
    private final MoveOutcomes report;
    private final LossAudit audit;
    private final Map<String, AttackLock> locks = new LinkedHashMap<>();
    private final Map<String, Rental> rentals = new LinkedHashMap<>();
    private final Map<String, Move> rentMoves = new LinkedHashMap<>();
    private final List<Hosting> hostings = new ArrayList<>();
    private final List<String> identities;

    /** By the number of the move. Most outcomes are known only at the end. */
    private final Map<Integer, Supplier<MoveOutcome>> outcomes = new TreeMap<>();

    private @Nullable PlanResult result;

    /** The plan must be within the challenge's means. */
    PlanRun(Arena arena, Plan plan) {
        this.arena = arena;
        this.members = arena.members;
        this.plan = plan;
        this.audit = new LossAudit(arena);
        this.report = new MoveOutcomes(arena, audit);
        this.identities = new ArrayList<>(arena.challenge.accounts());
    }

    /** Schedules the moves and the audit, which stops the kernel. A move waits for the locks that it names. */
    void start() {
        arena.start();
        if (arena.challenge.world().interruptsRentals()) {
            for (Challenge.Offline period : arena.challenge.world().offline()) {
                arena.after(period.fromSeconds(), "suspend VMs", () -> rentals.values().stream()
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
            long lasts = move.kind() == MoveKind.SERVE || move.kind() == MoveKind.EXTEND ? move.number("for") : 0;
            if (move.kind() == MoveKind.LOCK || move.kind() == MoveKind.RENEW || move.kind() == MoveKind.RENT) {
                ready.put(move.text("name"), at + 3 * REPLY_SECONDS);
                lasts = lockSeconds(move);
            }
            end = Math.max(end, at + lasts);
            arena.after(at, move.kind().word(), () -> {
                arena.requireInvariants();
                outcomes.put(number, make(move));
            });
        }
        arena.after(end + SETTLING_SECONDS, "audit", this::finish);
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

    /** See {@link LossAudit#notGuaranteed}. */
    Optional<PlanResult.Loss> notGuaranteed() {
        return audit.notGuaranteed();
    }

    private Supplier<MoveOutcome> make(Move move) {
        return switch (move.kind()) {
            case IDENTITY -> {
                identities.add(move.text("name"));
                yield done("created");
            }
            case LOCK -> lock(move);
            case RENT -> rent(move, null);
            case RENEW -> rent(move.asRentAfter(Objects.requireNonNull(rentMoves.get(move.text("lock")))), move);
            case COUNTERSIGN -> {
                AttackLock lock = named(move.text("lock"));
                collectAndPublish(lock, move);
                yield () -> report.ofLock(lock);
            }
            case CLAIM -> claim(move);
            case WITHHOLD, PAUSE -> withhold(move);
            case DELAY -> {
                arena.relay.delay(move.number("lag"));
                yield done("gossip takes " + Units.duration(move.number("lag")));
            }
            case ANSWER -> answer(move.text("as"), move.text("says"));
            case SERVE -> serve(move, null);
            case EXTEND, STALL -> changeService(move);
            case WAIT -> done(report.balances(identities));
            default -> throw new IllegalArgumentException(
                    "protocol v2 has no " + move.kind().word() + " move");
        };
    }

    private static Supplier<MoveOutcome> done(String reason) {
        return () -> new MoveOutcome(Status.DONE, reason);
    }

    private static Supplier<MoveOutcome> failed(String reason) {
        return () -> new MoveOutcome(Status.FAILED, reason);
    }

    private AttackLock named(String name) {
        return Objects.requireNonNull(locks.get(name), name);
    }

    private static long lockSeconds(Move move) {
        return (move.kind() == MoveKind.RENEW ? 0 : Math.max(0, move.number("starts_in"))) + move.number("for");
    }

    /** Without an offer, the lock's name keeps it apart from an otherwise equal one. */
    private AttackLock write(Move move, long clockSeconds, long rateMicros, @Nullable Hash offer) {
        AttackLock previous = move.find("after") instanceof String name ? named(name) : null;
        long start = clockSeconds + move.number("starts_in");
        Struct lock = members.writer(members.peer(move.text("by")))
                .lock(
                        previous == null ? null : previous.lock.id(),
                        members.peer(move.text("to")),
                        move.number("amount"),
                        rateMicros,
                        start,
                        clockSeconds + lockSeconds(move) + (move.flag("grace") ? members.terms.graceSeconds() : 0),
                        members.peers(move.names("witnesses", List.of())),
                        start + move.number("alone_after", MoneyTerms.DAY),
                        List.of(),
                        offer == null ? members.hash(new Text(move.text("name"))) : offer);
        AttackLock written = new AttackLock(members, lock, previous);
        locks.put(move.text("name"), written);
        arena.history.watch(written.lock);
        return written;
    }

    private Supplier<MoveOutcome> lock(Move move) {
        AttackLock lock =
                write(move, arena.clockSeconds(), arena.challenge.world().rateMicros(), null);
        if (move.flag("countersigned")) {
            collectAndPublish(lock, move);
        } else {
            lock.recipients.addAll(publish(lock.signed(), move));
        }
        return () -> report.ofLock(lock);
    }

    private List<Integer> publish(Struct statement, Move move) {
        return arena.publish(statement, move.names("told", arena.challenge.honest()));
    }

    private void collectAndPublish(AttackLock lock, Move move) {
        collect(lock, move, () -> lock.recipients.addAll(publish(lock.signed(), move)));
    }

    private void collect(AttackLock lock, Move move, Runnable then) {
        List<PeerId> asked = members.peers(move.names("asked", arena.challenge.honest()));
        for (PeerId witness : lock.witnesses) {
            int node = members.node(witness);
            if (node < 0) {
                lock.add(
                        witness,
                        members.writer(witness).witnessed(lock.lock.id()).get(1));
            } else if (asked.contains(witness) && arena.isOnline(node)) {
                arena.propose(node, lock);
            }
        }
        arena.after(REPLY_SECONDS, "signatures", then);
    }

    private Supplier<MoveOutcome> rent(Move move, @Nullable Move renewal) {
        rentMoves.put(move.text("name"), move);
        Rental current = renewal == null ? null : rentals.get(renewal.text("lock"));
        long clock = arena.clockSeconds();
        long price = arena.challenge.world().rateMicros();
        AttackLock draft = write(move, clock, price, null);
        Rental rental = new Rental(arena, members.node(draft.lock.provider()));
        if (current != null && !current.isRunning()) {
            rental.end("the provider renews only a VM that runs");
        } else if (current == null
                && rentals.values().stream().anyMatch(other -> other.provider == rental.provider && !other.isOver())) {
            rental.end("the provider's VM is taken");
        } else if (arena.challenge.explainsOutcomes() && !arena.isOnline(rental.provider)) {
            rental.end("the provider is offline");
        } else if (!staysOnline(rental.provider, arena.challenge.world().interruptsRentals() ? 0 : lockSeconds(move))) {
            rental.end("the provider will be offline before the lock ends");
        } else {
            if (current != null && renewal != null) {
                rental.renew(current, renewal.flag("at_once"));
            }
            arena.declines.remove(rental.provider);
            arena.request(rental, draft.lock);
        }
        rentals.put(move.text("name"), rental);
        arena.after(REPLY_SECONDS, "offer", () -> {
            AttackLock lock = write(move, clock, move.number("rate", price), rental.offer());
            rental.paysWith(lock);
            if (rental.offer() == null) {
                rental.end("the provider does not answer");
            } else {
                collect(lock, move, () -> arena.rent(rental));
            }
        });
        return () -> report.ofRental(rental);
    }

    /** Unless the world says otherwise, honest owners begin no session that their own absence would break off. */
    private boolean staysOnline(int node, long seconds) {
        return arena.challenge
                .world()
                .isOnline(node, arena.seconds(), arena.seconds() + seconds + Beginning.RIVAL_WAIT_SECONDS);
    }

    private Supplier<MoveOutcome> claim(Move move) {
        MoneyLock lock = named(move.text("lock")).lock;
        long total = move.number("total", lock.amountMicros());
        Claim claim = new Claim(lock.id(), total, move.flag("last"));

        Struct receipt = members.writer(lock.account()).receipt(lock.id(), total);
        List<Integer> reached = publish(
                move.flag("last")
                        ? members.writer(lock.provider()).closing(lock.id(), total, total == 0 ? null : receipt)
                        : receipt,
                move);
        long sent = arena.clockSeconds();
        return () -> report.ofClaim(lock, claim, !reached.isEmpty(), sent);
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
        return () -> new MoveOutcome(
                Status.DONE, "the VM ran for another " + Units.duration(rental.servedSeconds() - before));
    }

    private Supplier<MoveOutcome> answer(String role, String stance) {
        arena.answers.set(role, stance);
        int before = arena.answers.questions(role);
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
        arena.host(hosting);
        return () -> report.ofHosting(hosting);
    }

    private void finish() {
        arena.requireInvariants();
        IntStream.range(0, arena.nodes()).forEach(arena.history::read);
        List<MoveOutcome> moves = outcomes.values().stream().map(Supplier::get).toList();
        PlanResult.Loss loss = audit.worst(locks.values(), rentals.values(), hostings);
        SortedSet<String> features = report.features();
        for (int i = 0; i < moves.size(); i++) {
            features.add(plan.moves().get(i).kind().word() + " "
                    + ChoiceSchema.word(moves.get(i).status()));
        }
        Hash digest = members.hash(new Text(arena.kernel.trace().sha256()
                + moves.stream().map(MoveOutcome::reason).toList()
                + loss.text()));
        result = new PlanResult(moves, loss, features, HexFormat.of().formatHex(digest.toByteArray()));
        arena.requireSafeRestarts();
        arena.kernel.stop();
    }
}
