package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyTerms;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One VM of a job. */
final class Rental {
    final Identity consumer;

    /** How many of a provider's machines it takes. */
    final int size;

    /** False for what a trader rents beyond its group's demand. */
    final boolean isDemand;

    /** When it was asked for, by the ledger's clock. */
    final long wantedAtSeconds;

    final long wantedSeconds;

    /** Work that was completed and kept. */
    long doneSeconds;

    long leftSeconds;

    /** The wait for money or a seller since its last session. */
    long queuedSeconds;

    /** The provider to ask first. */
    @Nullable
    Identity provider;

    /** Whether that provider already runs the VM. */
    boolean isRunning;

    /** The providers that have refused a real session since it last ran or waited. */
    final List<Identity> refusers = new ArrayList<>(0);

    /** Its latest session. */
    @Nullable
    Session session;

    long priceLimitMicros = Long.MAX_VALUE;
    int retries;
    boolean hasMoved;

    Rental(Identity consumer, double hours, int size, boolean isDemand, long nowSeconds) {
        this.consumer = consumer;
        this.wantedAtSeconds = nowSeconds;
        this.wantedSeconds = seconds(hours);
        this.leftSeconds = wantedSeconds;
        this.size = size;
        this.isDemand = isDemand;
    }

    static long seconds(double hours) {
        return Math.max(1, Math.round(hours * MoneyTerms.HOUR));
    }

    /** Hours are counted in machines, so a VM of size 2 counts twice. */
    double hours(long seconds) {
        return (double) (size * seconds) / MoneyTerms.HOUR;
    }

    /** Whether it ends if its provider does not renew it. */
    boolean isTied() {
        return isRunning && !consumer.group.habits.changesProvider(consumer.group.isNode);
    }

    void loseProvider() {
        provider = null;
        isRunning = false;
    }
}
