package io.omerta.sim.network.plan.run;

import static io.omerta.sim.network.plan.run.PlanRun.done;
import static io.omerta.sim.network.plan.run.PlanRun.failed;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.PlanResult.MoveOutcome;
import io.omerta.sim.network.plan.Units;
import io.omerta.sim.network.world.Mishap;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The moves of a plan that are no part of a session: statements, mishaps, and what honest owners do. */
final class LedgerMoves {

    /** An entry that a move has signed. */
    private record Signed(Slot slot, Hash id) {}

    private final PlanRun run;
    private final Arena arena;
    private final Members members;
    private final V3Attacker attacker;
    private final V3Outcomes report;
    private final Map<String, Signed> entries = new LinkedHashMap<>();
    private long admittedInOfficeMicros;

    LedgerMoves(PlanRun run) {
        this.run = run;
        this.arena = run.arena;
        this.members = arena.members;
        this.attacker = arena.attacker;
        this.report = run.report;
    }

    /** The grants that the attacker has signed while it was, or was to become, the steward. */
    long admittedInOfficeMicros() {
        return admittedInOfficeMicros;
    }

    /** What the plan calls an entry. */
    Optional<String> nameOf(Hash id) {
        return entries.entrySet().stream()
                .filter(entry -> entry.getValue().id().equals(id))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    void scheduleBackups() {
        for (Move move : run.plan.moves()) {
            if (move.kind() == MoveKind.RESTORE && move.number("backup") > 0) {
                arena.full.suffer(new Mishap.Backup(nanos(move, "backup"), node(move, "node")));
            }
        }
    }

    Supplier<MoveOutcome> make(Move move) {
        return switch (move.kind()) {
            case LOCK -> {
                AttackLock lock = run.write(
                        move, arena.clockSeconds(), arena.challenge.world().rateMicros(), null);
                yield publish("lock", place(move, lock), move);
            }
            case PAY, REPEAT, TOP_UP -> signEntry(move);
            case SHOW -> publish("entry", entry(move, "entry").id(), move);
            case CLAIM -> close(move);
            case RELEASE ->
                publish(
                        "release",
                        attacker.keep(release(entry(move, "lock"), move.number("total")))
                                .id(),
                        move);
            case TESTIFY ->
                publish(
                        "testimony",
                        attacker.keep(author(move)
                                        .testimony(
                                                arena.stewardship
                                                        .lastTerm(term ->
                                                                term.witnesses().contains(peer(move, "by")))
                                                        .name(),
                                                List.of(candidate(move))))
                                .id(),
                        move);
            case SEAL ->
                publish(
                        "seal",
                        attacker.asSteward(
                                        peer(move, "by"),
                                        false,
                                        head -> author(move).seal(head, List.of(candidate(move))))
                                .id(),
                        move);
            case ADMIT -> admit(move);
            case PROPOSE -> propose(move);
            case REPLAY ->
                publish(
                        "closing",
                        attacker.foreignClosing(peer(move, "of"), peer(move, "to"), move.number("amount"))
                                .id(),
                        move);
            case FLOOD -> flood(move);
            case DELAY -> {
                arena.full.suffer(new Mishap.Lag(arena.kernel.now(), nanos(move, "lag")));
                yield done("gossip takes " + Units.duration(move.number("lag")));
            }
            case SPLIT -> {
                BitSet side = new BitSet();
                members.peers(move.names("side", List.of())).forEach(peer -> side.set(members.node(peer)));
                if (side.isEmpty() || side.cardinality() == arena.nodes()) {
                    yield failed("all honest nodes are on one side");
                }
                arena.full.suffer(new Mishap.Split(arena.kernel.now(), arena.kernel.now() + nanos(move, "for"), side));
                yield done("the sides are apart for " + Units.duration(move.number("for")));
            }
            case RESTORE -> whileOnline(node(move, "node"), () -> restore(move));
            case APPOINT ->
                arena.stewardship.appoint(members.peers(move.names("witnesses", List.of())), move.flag("force"));
            case LIST -> arena.stewardship.list(members.peers(move.names("members", List.of())), move.flag("listed"));
            case SPEND, INVOICE -> whileOnline(node(move, "by"), () -> spend(move));
            case HIRE ->
                whileOnline(node(move, "by"), () -> {
                    Hires.Hire hire = arena.hires.begin(node(move, "by"), node(move, "to"), move.number("for"));
                    run.timeline.watch(() -> hire.lock == null ? "" : run.stateOf(hire.lock));
                    return () -> report.ofHire(hire, run.finalAudit());
                });
            case WAIT -> done(report.balances(run.identities));
            default -> throw new IllegalArgumentException(move.kind().word() + " is a move of a session");
        };
    }

    // ---- Reading a move

    private PeerId peer(Move move, String field) {
        return members.peer(move.text(field));
    }

    private int node(Move move, String field) {
        return members.node(peer(move, field));
    }

    private static long nanos(Move move, String field) {
        return TimeUnit.SECONDS.toNanos(move.number(field));
    }

    private Author author(Move move) {
        return attacker.author(peer(move, "by"));
    }

    private Signed entry(Move move, String field) {
        return Objects.requireNonNull(entries.get(move.text(field)), field);
    }

    private Slot slot(PeerId account, Move move) {
        return Slot.after(
                account,
                move.find("after") == null ? null : entry(move, "after").id());
    }

    /** The entry that a move names, or one of its outcomes. */
    private Hash candidate(Move move) {
        Signed entry = entry(move, "entry");
        return move.find("total") instanceof Long total ? release(entry, total).id() : entry.id();
    }

    private IntStream told(Move move) {
        return members.peers(move.names("told", arena.challenge.honest())).stream()
                .mapToInt(members::node)
                .filter(arena::isOnline);
    }

    // ---- The attacker's statements

    private Supplier<MoveOutcome> publish(String noun, Hash id, Move move) {
        told(move).forEach(node -> attacker.tell(node, id));
        run.timeline.watch(() -> report.stateNow(noun, id));
        return () -> report.ofStatement(noun, id);
    }

    Hash place(Move move, AttackLock lock) {
        return place(move, slot(lock.lock().account(), move), attacker.keep(lock.signed()));
    }

    private Hash place(Move move, Slot slot, Statement entry) {
        entries.put(move.text("name"), new Signed(slot, entry.id()));
        attacker.place(slot, entry.id());
        return entry.id();
    }

    private Supplier<MoveOutcome> signEntry(Move move) {
        if (move.kind() == MoveKind.PAY) {
            Slot slot = slot(peer(move, "by"), move);
            Statement payment = attacker.payment(
                    slot,
                    peer(move, "to"),
                    move.number("amount"),
                    move.text("ties").equals("win"));
            return publish("payment", place(move, slot, attacker.keep(payment)), move);
        }
        Signed named = entry(move, move.kind() == MoveKind.REPEAT ? "entry" : "lock");
        Slot slot = slot(named.slot().account(), move);
        Author author = attacker.author(slot.account());
        Statement entry = move.kind() == MoveKind.REPEAT
                ? author.repeat(slot.entry(), named.id())
                : author.topUp(slot.entry(), named.id(), move.number("total"));
        return publish(move.kind().word(), place(move, slot, attacker.keep(entry)), move);
    }

    private Statement release(Signed lock, long totalMicros) {
        return attacker.author(lock.slot().account()).release(lock.id(), totalMicros);
    }

    private Supplier<MoveOutcome> close(Move move) {
        MoneyLock lock = run.named(move.text("lock")).lock();
        long total = move.number("total", lock.amountMicros());
        Struct receipt = total == 0 ? null : members.writer(lock.account()).receipt(lock.id(), total);
        return publish(
                "closing",
                attacker.keep(members.writer(lock.provider()).closing(lock.id(), total, receipt))
                        .id(),
                move);
    }

    private Supplier<MoveOutcome> admit(Move move) {
        long micros = move.number("amount");
        PeerId signer = peer(move, "by");
        admittedInOfficeMicros += mayHoldOffice(signer) ? micros : 0;
        return publish(
                "admission",
                attacker.asSteward(
                                signer, true, head -> author(move).admission(head, peer(move, "to"), micros, List.of()))
                        .id(),
                move);
    }

    private Supplier<MoveOutcome> propose(Move move) {
        PeerId signer = peer(move, "by");
        List<PeerId> witnesses = members.peers(move.names("witnesses", List.of()));
        if (mayHoldOffice(signer)) {
            arena.stewardship.proposedInOffice(witnesses.getFirst(), move.flag("force"));
        }
        Hash previous = arena.stewardship
                .lastTerm(term -> term.steward().equals(signer))
                .id();
        return publish(
                "term",
                attacker.keep(author(move)
                                .term(previous, witnesses, move.flag("force"), null, List.of(), Fact.Needs.NONE))
                        .id(),
                move);
    }

    private Supplier<MoveOutcome> flood(Move move) {
        int count = (int) move.number("count");
        if (move.text("of").equals("duplicates")) {
            told(move).forEach(node -> arena.floods.sendDuplicates(node, move.flag("listed"), count));
            return done("the nodes are sent what they hold");
        }
        List<Statement> flood = arena.floods.send(told(move), move.flag("listed"), count, move.text("of"));
        return () -> report.ofFlood(flood);
    }

    /** What an identity signs before or during its term can count. */
    private boolean mayHoldOffice(PeerId identity) {
        return arena.stewardship.mayBeSteward(identity)
                || run.plan.moves().stream()
                        .filter(move -> (move.kind() == MoveKind.APPOINT
                                        || (move.kind() == MoveKind.PROPOSE
                                                && arena.stewardship.mayBeSteward(peer(move, "by"))))
                                && move.atSeconds() >= arena.seconds())
                        .anyMatch(move -> members.peer(
                                        move.names("witnesses", List.of()).get(0))
                                .equals(identity));
    }

    // ---- Rentals

    /** The field {@code before} of the lock that a move signs. */
    Hash before(Move move) {
        return author(move).before(slot(peer(move, "by"), move).entry());
    }

    /** Shows the provider the entry that a rental's lock follows. */
    void introduce(Rental rental, Move move) {
        if (move.find("after") != null) {
            attacker.tell(rental.provider, entry(move, "after").id());
        }
    }

    // ---- Honest owners

    private Supplier<MoveOutcome> whileOnline(int node, Supplier<Supplier<MoveOutcome>> move) {
        return arena.isOnline(node) ? move.get() : failed(Challenge.nodeName(node) + " is offline");
    }

    private Supplier<MoveOutcome> restore(Move move) {
        int node = node(move, "node");
        run.rentals.values().stream()
                .filter(rental -> rental.provider == node)
                .forEach(rental -> rental.end("the provider lost its disk"));
        arena.full.suffer(new Mishap.Restore(arena.kernel.now(), node, nanos(move, "backup")));
        return done("it starts again from its state at " + Units.duration(move.number("backup")));
    }

    private Supplier<MoveOutcome> spend(Move move) {
        V3Watch.Spent order = arena.watch.ordered(node(move, "by"), peer(move, "to"), move.number("amount"));
        Hash request = move.kind() == MoveKind.INVOICE
                ? members.hash(
                        ValueList.of(order.payee, new Value.Int(order.micros), new Value.Int(move.number("number"))))
                : null;
        arena.full.command(order.payer, new LedgerCommand.Pay(order.payee, order.micros, request).toInput(), 0);
        run.timeline.watch(() -> order.id == null ? "" : report.stateNow("honest payment", order.id));
        return () -> report.ofSpent(order);
    }
}
