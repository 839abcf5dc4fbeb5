package io.omerta.sim.network.club;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.kernel.VirtualTime;
import org.jspecify.annotations.Nullable;

/** A rental between two members, as far as it has come. */
final class Deal {
    final Hash session;
    final int minute;
    final int consumer;
    final int provider;
    final long amountMicros;

    /** Minutes of use. */
    final int length;

    @Nullable
    MoneyLock lock;

    /** Whether the provider's member list had the consumer when it asked. A stranger may have to wait. */
    boolean isListed;

    boolean isServed;

    /** When the provider started the VM. */
    long begunNanos;

    boolean isVmRunning;

    /** When the lock became firm in its provider's ledger; -1 until then. */
    long firmNanos = -1;

    /** Whether an expulsion has ended it. */
    boolean isCutShort;

    /** The highest receipt that the provider has taken. */
    long earnedMicros;

    /** When the provider last ended the service; a restored one may do so again. */
    int endedMinute = Integer.MAX_VALUE;

    /** When the provider signed the closing. */
    int closedMinute = Integer.MAX_VALUE;

    /** The first thing that stood in its way; empty if nothing did. */
    String obstacle = "";

    Deal(Hash session, int minute, int consumer, int provider, long amountMicros, int length) {
        this.session = session;
        this.minute = minute;
        this.consumer = consumer;
        this.provider = provider;
        this.amountMicros = amountMicros;
        this.length = length;
    }

    /** From the owner's command until the provider started the VM; NaN if the rental was not served. */
    double delaySeconds() {
        return isServed ? secondsUntil(begunNanos) : Double.NaN;
    }

    double secondsUntil(long nanos) {
        return (nanos - minute * VirtualTime.MINUTE) / 1e9;
    }

    boolean involves(int member) {
        return member == consumer || member == provider;
    }

    void hinder(String reason) {
        obstacle = obstacle.isEmpty() ? reason : obstacle;
    }

    /** Why a rental was not served; empty if it was. */
    String failure() {
        return isServed ? "" : obstacle.isEmpty() ? "no VM was started" : obstacle;
    }
}
