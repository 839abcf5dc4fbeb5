package io.omerta.protocol.money;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * A provider's arithmetic of risk: it charges service that may stay unpaid to the trust in the consumer, then to the allowance, and
 * releases it again. Which locks are at risk, and for how much, is for the ledger to say. It has no journal, timer or network.
 */
public final class RiskAccount {
    /** Is told of each change after it is made; a node journals it. */
    public interface Changes {
        /** For a provider without a journal. */
        Changes NONE = new Changes() {
            @Override
            public void risked(Hash lock, long micros, PeerId consumer, List<PeerId> guarantors, long nowSeconds) {}

            @Override
            public void replaced(Hash lock, Belief.Risk risk) {}

            @Override
            public void reduced(Hash lock, long micros, long nowSeconds) {}

            @Override
            public void traded(Hash lock, PeerId peer, long micros, long nowSeconds) {}

            @Override
            public void excluded(PeerId peer, long nowSeconds) {}
        };

        /** Service was put at risk; {@link #restoreRisk} repeats it. */
        void risked(Hash lock, long micros, PeerId consumer, List<PeerId> guarantors, long nowSeconds);

        /** The whole risk of a lock, which replaces an earlier one; {@link #restoreWhole} repeats it. */
        void replaced(Hash lock, Belief.Risk risk);

        /** The risk of a lock fell to this amount; {@link Belief#settle} repeats it. */
        void reduced(Hash lock, long micros, long nowSeconds);

        /** A payment added trust; {@link #restoreTrade} repeats it. */
        void traded(Hash lock, PeerId peer, long micros, long nowSeconds);

        /** A trusted peer was convicted; {@link Belief#exclude} repeats it. */
        void excluded(PeerId peer, long nowSeconds);
    }

    private final Belief trust;
    private final Changes changes;

    public RiskAccount(Belief trust, Changes changes) {
        this.trust = trust;
        this.changes = changes;
    }

    /** What a provider puts at risk when it begins before it can rely on a lock: an hour of service. */
    public static long firstHourMicros(MoneyLock lock) {
        return Price.ofSeconds(MoneyTerms.HOUR, lock.rateMicros(), lock.amountMicros());
    }

    /**
     * When a provider begins for a lock that it cannot rely on: at once if trust covers the first hour, soon if the allowance covers
     * the rest.
     *
     * @param guarantors who have signed for the lock besides its consumer, so that the trust in them counts too; mostly none
     */
    public static Beginning beginning(Belief trust, MoneyLock lock, List<PeerId> guarantors, long nowSeconds) {
        long need = trust.needMicros(firstHourMicros(lock), lock.account(), guarantors, nowSeconds);
        if (need == 0) {
            return Beginning.AT_ONCE;
        }
        return need <= trust.leftMicros(nowSeconds) ? Beginning.SOON : Beginning.LATER;
    }

    /** Sets the allowance from the provider's price and its times online, as pairs of first and last seconds. */
    public void updateAllowance(List<long[]> onlineSpans, long rateMicros, long nowSeconds) {
        trust.allow(Allowance.ofServingMicros(onlineSpans, rateMicros, nowSeconds));
    }

    /**
     * Sets the risk of a lock, whatever the limits are.
     *
     * @param hasEarned whether the lock has already added trust, so that its risk ends without a loss
     */
    public void risk(MoneyLock lock, long micros, List<PeerId> guarantors, boolean hasEarned, long nowSeconds) {
        restoreRisk(lock.id(), micros, lock.account(), guarantors, hasEarned, nowSeconds);
        changes.risked(lock.id(), micros, lock.account(), guarantors, nowSeconds);
    }

    /** Raises the booked risk of a lock to an amount. False, and no change, if trust and allowance do not cover it. */
    public boolean cover(MoneyLock lock, long micros, List<PeerId> guarantors, boolean hasEarned, long nowSeconds) {
        if (!trust.risksLess(lock.id(), micros)) {
            return true;
        }
        if (!trust.canRisk(lock.id(), micros, lock.account(), guarantors, nowSeconds)) {
            return false;
        }
        risk(lock, micros, guarantors, hasEarned, nowSeconds);
        return true;
    }

    /** Charges a whole lock to the peers on whose word the provider relies. */
    public void riskWith(MoneyLock lock, List<PeerId> guarantors, long nowSeconds) {
        trust.riskWith(lock.id(), lock.amountMicros(), guarantors, nowSeconds);
        reportWhole(lock.id());
    }

    /** A lock is closed. Its risk falls to what was served, or rises to it if the lock can still fail. */
    public void served(Hash lock, long servedMicros, boolean isSafe, long nowSeconds) {
        if (!isSafe && trust.raise(lock, servedMicros)) {
            reportWhole(lock);
        } else {
            keepAtMost(lock, servedMicros, nowSeconds);
        }
    }

    /** Whether service is at risk for a lock, as opposed to an advance or nothing. */
    public boolean risksService(Hash lock) {
        return trust.riskOf(lock).filter(risk -> !risk.isPaid()).isPresent();
    }

    /** Ends the risk of a lock. */
    public void release(Hash lock, long nowSeconds) {
        keepAtMost(lock, 0, nowSeconds);
    }

    /** Adds a payment that can no longer fail to the trust in its consumer. */
    public void paid(MoneyLock lock, long micros, long nowSeconds) {
        restoreTrade(lock.id(), lock.account(), micros, nowSeconds);
        changes.traded(lock.id(), lock.account(), micros, nowSeconds);
    }

    /** A peer loses all trust. Strangers are not recorded, since identities cost nothing. */
    public void convict(PeerId peer, long nowSeconds) {
        if (trust.believedMicros(peer, nowSeconds) > 0) {
            trust.exclude(peer);
            changes.excluded(peer, nowSeconds);
        }
    }

    // ---- Changes that are read from a journal, and so are not reported

    public void restoreRisk(
            Hash lock, long micros, PeerId consumer, List<PeerId> guarantors, boolean hasEarned, long seconds) {
        trust.risk(lock, micros, consumer, guarantors, seconds);
        if (hasEarned) {
            trust.earned(lock, seconds);
        }
    }

    public void restoreWhole(Hash lock, Belief.Risk risk) {
        trust.settle(lock, 0);
        trust.put(lock, risk);
    }

    public void restoreTrade(Hash lock, PeerId peer, long micros, long seconds) {
        trust.earned(lock, seconds);
        trust.deal(peer, micros, seconds);
    }

    public void restoreLoss(PeerId consumer, long micros, long seconds) {
        trust.lose(consumer, micros, seconds);
    }

    public void restoreConviction(PeerId peer) {
        trust.exclude(peer);
    }

    private void keepAtMost(Hash lock, long micros, long nowSeconds) {
        Optional<Belief.Risk> risk = trust.riskOf(lock);
        if (risk.isPresent() && Math.max(risk.get().knownMicros(), risk.get().strangersMicros()) > micros) {
            trust.settle(lock, micros);
            changes.reduced(lock, micros, nowSeconds);
        }
    }

    private void reportWhole(Hash lock) {
        trust.riskOf(lock).ifPresent(risk -> changes.replaced(lock, risk));
    }
}
