package io.omerta.sim.network.club;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A rental or a payment between two members, as far as it has come. */
final class Deal {
    final Hash session;
    final int minute;
    final int consumer;
    final int provider;
    final long amountMicros;

    /** Minutes of use; 0 for a payment. */
    final int length;

    @Nullable
    MoneyLock lock;

    boolean isServed;

    /** When the provider started the VM. */
    long begunNanos;

    boolean isVmRunning;

    /** When the lock became firm in its provider's ledger; -1 until then, and in v2. */
    long firmNanos = -1;

    /** Who the witnesses were then. */
    List<PeerId> witnesses = List.of();

    /** Whether an expulsion has ended it. */
    boolean isCutShort;

    /** The highest receipt that the provider has taken. */
    long earnedMicros;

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
