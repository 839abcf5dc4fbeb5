package io.omerta.protocol.money;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/**
 * A provider's arithmetic of risk: it charges service that may stay unpaid to the trust in the consumer, then to the allowance, and
 * releases it again. Which locks are at risk, and for how much, is for the ledger to say. It has no store, timer or network.
 */
public final class RiskAccount {
    /** Is told of each change after it is made; a node stores it. */
    public interface Changes {
        /** For a provider without a store. */
        Changes NONE = new Changes() {};

        /** What is at risk because of a lock is now as {@link Belief#riskOf} says. */
        default void risked(Hash lock) {}

        /** A payment has added to the trust in a peer. */
        default void traded(PeerId peer, long nowSeconds) {}

        /** A trusted peer was convicted. */
        default void excluded(PeerId peer) {}
    }

    private final Belief trust;
    private final Changes changes;

    public RiskAccount(Belief trust, Changes changes) {
        this.trust = trust;
        this.changes = changes;
    }

    /** Sets the allowance from the provider's price and its times online, as pairs of first and last seconds. */
    public void updateAllowance(List<long[]> onlineSpans, long rateMicros, long nowSeconds) {
        trust.allow(Allowance.ofServingMicros(trust.terms().rules(), onlineSpans, rateMicros, nowSeconds));
    }

    /** Sets the risk of a lock, whatever the limits are. */
    public void risk(MoneyLock lock, long micros, long nowSeconds) {
        trust.risk(lock.id(), micros, lock.account(), nowSeconds);
        changes.risked(lock.id());
    }

    /** Ends the risk of a lock. */
    public void release(Hash lock) {
        if (trust.riskOf(lock).isPresent()) {
            trust.settle(lock, 0);
            changes.risked(lock);
        }
    }

    /** Adds a payment that can no longer fail to the trust in its consumer. */
    public void paid(MoneyLock lock, long micros, long nowSeconds) {
        trust.earned(lock.id(), nowSeconds);
        trust.deal(lock.account(), micros, nowSeconds);
        changes.risked(lock.id());
        changes.traded(lock.account(), nowSeconds);
    }

    /** A peer loses all trust. Strangers are not recorded, since identities cost nothing. */
    public void convict(PeerId peer, long nowSeconds) {
        if (trust.believedMicros(peer, nowSeconds) > 0) {
            trust.exclude(peer);
            changes.excluded(peer);
        }
    }

    // ---- What is read from a store, and so is not reported

    public void restoreWhole(Hash lock, Belief.Risk risk) {
        trust.settle(lock, 0);
        trust.put(lock, risk);
    }

    public void restoreLoss(PeerId consumer, long micros, long seconds) {
        trust.lose(consumer, micros, seconds);
    }

    public void restoreConviction(PeerId peer) {
        trust.exclude(peer);
    }
}
