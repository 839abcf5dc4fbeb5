package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.sim.network.shared.Lease;
import org.jspecify.annotations.Nullable;

/** The part of a rental that one lock pays for, or the same length of a free lease. */
final class Session {
    final Rental rental;
    final Identity provider;

    /** For an hour of one machine. */
    final long priceMicros;

    /** Null for a free lease and for a real session. */
    @Nullable
    MoneyLock lock;

    /** Null unless it is a real session. */
    @Nullable
    Lease lease;

    /** The session that ran when this one was asked for, and that it is to replace. */
    final @Nullable Session renews;

    /** As agreed; an early renewal shortens it. */
    long seconds;

    /** When the VM starts, by the ledger's clock. */
    long startSeconds;

    long servedSeconds;
    long aheadSeconds;
    long endEvent;
    boolean isOver;

    /** Whether it only runs until a renewal, which already counts as using the VM, starts. */
    boolean isReplaced;

    Session(Rental rental, Identity provider, long priceMicros, long seconds) {
        this.rental = rental;
        this.provider = provider;
        this.priceMicros = priceMicros;
        this.seconds = seconds;
        this.renews = rental.session == null || rental.session.isOver ? null : rental.session;
    }

    long rateMicros() {
        return Math.min(MoneyTerms.RATE_MAX, priceMicros * rental.size);
    }

    /** What its lock sets aside. */
    long amountMicros() {
        return rental.size * Price.ofSeconds(seconds, priceMicros, MoneyTerms.AMOUNT_MAX);
    }

    boolean isComplete() {
        return servedSeconds == seconds;
    }

    long costMicros(long forSeconds) {
        return lock == null ? 0 : Price.ofSeconds(forSeconds, lock.rateMicros(), lock.amountMicros());
    }
}
