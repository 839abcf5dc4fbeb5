package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * No lock outlives its timeouts: neither does a witness hold anything for it, nor does the consumer's chain (L2). If a
 * session came of it, or the witnesses could not be reached to release it, those of the session and its settlement count,
 * too. Where nothing is settled, the lock of a session may last for ever, and one that nobody released is a violation.
 */
public final class EscrowFreed implements SessionCheck {
    private record Lock(int node, Hash session, long sinceNanos) {}

    private static final String UNRELEASED =
            ": its witnesses did not release it, and it falls back only with \"until: settlement\"";

    private final Variable inSession = new Variable("in_session");
    private final SessionBounds bounds;
    private final long epochMillis;
    private final WitnessHoldings holdings;
    private final Map<Hash, Lock> locks = new LinkedHashMap<>();
    private final Set<Hash> begun = new LinkedHashSet<>();
    private final Set<Hash> unreleased = new LinkedHashSet<>();
    private final Findings findings = new Findings();

    /** @param epochMillis what clocks show at virtual time 0 */
    public EscrowFreed(SessionBounds bounds, long epochMillis) {
        this(bounds, epochMillis, new WitnessHoldings());
    }

    public EscrowFreed(SessionBounds bounds, long epochMillis, WitnessHoldings holdings) {
        this.holdings = holdings;
        this.bounds = bounds;
        this.epochMillis = epochMillis;
    }

    @Override
    public String id() {
        return "escrow-freed";
    }

    @Override
    public String statement() {
        return "funds are released once all timeouts of their lock and session have expired";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return Interest.arrivals(state -> List.of("IN_SESSION", "UNRELEASED").contains(state.name()))
                .andSetting(List.of("in_session"));
    }

    @Override
    public void stepped(SessionStep step) {
        if (step.isArrival() && step.state().equals("UNRELEASED")) {
            (bounds.settles() ? begun : unreleased).add(step.key().session());
        } else if (step.isArrival() && step.state().equals("IN_SESSION")
                || inSession.isSetBy(step) && Value.Bool.TRUE.equals(inSession.in(step.machine()))) {
            begun.add(step.key().session());
        }
    }

    @Override
    public void signed(SignedBlock block) {
        holdings.observe(block);
        Hash session = block.session();
        if (session == null) {
            return;
        }
        switch (block.block().type()) {
            case "BALANCE_LOCK" -> locks.put(session, new Lock(block.node(), session, block.timeNanos()));
            case "BALANCE_RELEASE", "BALANCE_UNLOCK", "ESCROW_EXPIRED" -> {
                locks.remove(session);
                findings.expect(true, block.timeNanos(), () -> "");
            }
            default -> {}
        }
    }

    @Override
    public void ended(SessionBook book) {
        for (Lock lock : locks.values()) {
            if (isDue(lock.session(), lock.node(), lock.sinceNanos(), bounds.lockedNanos(), book)) {
                findings.expect(
                        false,
                        book.nowNanos(),
                        () -> "the chain of node " + lock.node() + " still has a lock for " + lock.session()
                                + (unreleased.contains(lock.session()) ? UNRELEASED : ""));
            }
        }
        long nowMillis = epochMillis + TimeUnit.NANOSECONDS.toMillis(book.horizonNanos());
        for (WitnessHoldings.Held held : holdings.uncharged()) {
            if (isDue(held.session(), held.node(), held.sinceNanos(), bounds.heldNanos(), book)) {
                findings.expect(
                        !held.isLive(nowMillis),
                        book.nowNanos(),
                        () -> "node " + held.node() + " still holds " + held.micros() + " micro-credits for "
                                + held.session());
            }
        }
    }

    private boolean isDue(Hash session, int node, long sinceNanos, long boundNanos, SessionBook book) {
        long bound = begun.contains(session) ? bounds.settledNanos() : boundNanos;
        return !book.isForgotten(node) && book.horizonNanos() - sinceNanos - book.downNanos(node) > bound;
    }
}
