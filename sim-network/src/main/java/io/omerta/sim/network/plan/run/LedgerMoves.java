package io.omerta.sim.network.plan.run;

import static io.omerta.sim.network.plan.run.PlanRun.done;
import static io.omerta.sim.network.plan.run.PlanRun.failed;

import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.PlanResult.MoveOutcome;
import io.omerta.sim.network.plan.Units;
import io.omerta.sim.network.plan.sign.Floods;
import io.omerta.sim.network.world.Mishap;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The moves of a plan that are no part of a session: statements, mishaps, and what honest owners do. */
final class LedgerMoves {

    private final PlanRun run;
    private final Arena arena;
    private final Members members;
    private final V3Attacker attacker;
    private final V3Outcomes report;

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
        return arena.signer.nameOf(id);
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
            case LOCK, REPEAT, TOP_UP, RELEASE, SEAL -> publish(move.kind().word(), move);
            case PAY -> publish("payment", move);
            case SHOW -> publish("entry", move);
            case CLAIM, REPLAY -> publish("closing", move);
            case TESTIFY -> publish("testimony", move);
            case ADMIT -> admit(move);
            case PROPOSE -> propose(move);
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

    private IntStream told(Move move) {
        return members.peers(move.names("told", arena.challenge.honest())).stream()
                .mapToInt(members::node)
                .filter(arena::isOnline);
    }

    // ---- The attacker's statements

    private Supplier<MoveOutcome> publish(String noun, Move move) {
        Hash id = arena.signer.sign(move).id();
        told(move).forEach(node -> attacker.tell(node, id));
        run.timeline.watch(() -> report.stateNow(noun, id));
        return () -> report.ofStatement(noun, id);
    }

    private Supplier<MoveOutcome> admit(Move move) {
        admittedInOfficeMicros += mayHoldOffice(peer(move, "by")) ? move.number("amount") : 0;
        return publish("admission", move);
    }

    private Supplier<MoveOutcome> propose(Move move) {
        List<PeerId> witnesses = members.peers(move.names("witnesses", List.of()));
        if (mayHoldOffice(peer(move, "by"))) {
            arena.stewardship.proposedInOffice(witnesses.getFirst(), move.flag("force"));
        }
        return publish("term", move);
    }

    private Supplier<MoveOutcome> flood(Move move) {
        int count = (int) move.number("count");
        String kind = move.text("of");
        boolean isListed = move.flag("listed");
        if (kind.equals(Floods.DUPLICATES)) {
            told(move)
                    .forEach(node -> arena.push(
                            node,
                            isListed,
                            () -> Floods.duplicates(arena.ledger(node).archive(), count)));
            return done("the nodes are sent what they hold");
        }
        List<Statement> flood = arena.floods.make(count, kind);
        told(move)
                .forEach(node -> arena.push(node, isListed, () -> flood, statement -> Floods.encode(statement, kind)));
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

    /** Shows the provider the entry that a rental's lock follows. */
    void introduce(Rental rental, Move move) {
        if (move.find("after") != null) {
            attacker.tell(rental.provider, arena.signer.idOf(move.text("after")));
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
