package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.PlanResult.MoveOutcome;
import io.omerta.sim.network.plan.Units;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The moves on the ledger of protocol v2. */
final class V2PlanRun extends PlanRun {
    /** From the end of a lock to the release of its remainder, with time for gossip. */
    private static final long SETTLING_SECONDS = 215 * 60;

    private final V2Arena arena;
    private final MoveOutcomes report;
    private final LossAudit audit;

    V2PlanRun(V2Arena arena, Plan plan) {
        super(arena, plan);
        this.arena = arena;
        this.audit = new LossAudit(arena);
        this.report = new MoveOutcomes(arena, audit);
    }

    @Override
    Supplier<MoveOutcome> makeOnLedger(Move move) {
        return switch (move.kind()) {
            case LOCK -> lock(move);
            case COUNTERSIGN -> {
                AttackLock lock = named(move.text("lock"));
                collectAndPublish(lock, move);
                yield watched(lock);
            }
            case CLAIM -> claim(move);
            case DELAY -> {
                arena.relay.delay(move.number("lag"));
                yield done("gossip takes " + Units.duration(move.number("lag")));
            }
            case WAIT -> done(report.balances(identities));
            default -> throw new IllegalArgumentException(
                    "protocol v2 has no " + move.kind().word() + " move");
        };
    }

    @Override
    @Nullable
    Hash before(Move move) {
        return move.find("after") instanceof String name ? named(name).lock.id() : null;
    }

    private Supplier<MoveOutcome> lock(Move move) {
        AttackLock lock =
                write(move, arena.clockSeconds(), arena.challenge.world().rateMicros(), null);
        if (move.flag("countersigned")) {
            collectAndPublish(lock, move);
        } else {
            lock.recipients.addAll(publish(lock.signed(), move));
        }
        return watched(lock);
    }

    private Supplier<MoveOutcome> watched(AttackLock lock) {
        timeline.watch(() -> stateOf(lock.lock));
        return () -> report.ofLock(lock);
    }

    @Override
    String stateOf(MoneyLock lock) {
        return report.stateNow(lock);
    }

    private List<Integer> publish(Struct statement, Move move) {
        return arena.publish(statement, move.names("told", arena.challenge.honest()));
    }

    private void collectAndPublish(AttackLock lock, Move move) {
        complete(lock, move, () -> lock.recipients.addAll(publish(lock.signed(), move)));
    }

    @Override
    void complete(AttackLock lock, Move move, Runnable then) {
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
        timeline.watch(() -> report.paidNow(lock));
        return () -> report.ofClaim(lock, claim, !reached.isEmpty(), sent);
    }

    @Override
    MoveOutcome ofRental(Rental rental) {
        return report.ofRental(rental);
    }

    @Override
    MoveOutcome ofHosting(Hosting hosting) {
        return report.ofHosting(hosting);
    }

    @Override
    long auditSeconds(long endSeconds) {
        return endSeconds + SETTLING_SECONDS;
    }

    @Override
    PlanResult audit() {
        IntStream.range(0, arena.nodes()).forEach(arena.history::read);
        List<MoveOutcome> moves = outcomes();
        PlanResult result =
                judged(moves, audit.worst(locks.values(), rentals.values(), hostings), report.features(), null);
        arena.requireSafeRestarts();
        return result;
    }

    @Override
    Optional<PlanResult.Loss> notGuaranteed() {
        return audit.notGuaranteed();
    }
}
