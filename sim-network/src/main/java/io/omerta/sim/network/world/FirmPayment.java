package io.omerta.sim.network.world;

import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.wire.Hash;
import org.jspecify.annotations.Nullable;

/** A payment or lock that has counted in one node's firm ledger, and the most that it has paid there. */
public record FirmPayment(Hash id, long micros) {
    /** Reads a firm ledger again. Null unless the payment has become firm there, or pays more than it did {@code before}. */
    public static @Nullable FirmPayment ifRaised(@Nullable FirmPayment before, Ledger firm, Hash id) {
        return firm.counts(id) && (before == null || firm.paidMicros(id) > before.micros)
                ? new FirmPayment(id, firm.paidMicros(id))
                : null;
    }

    /** A change of witnesses can make a payment less than firm for a while. It is lost only if it no longer counts, or pays less. */
    public boolean isLostIn(Ledger ledger) {
        return lostMicros(ledger) > 0;
    }

    /** At least 1 if it is lost, although a lock without an outcome has paid nothing. */
    public long lostMicros(Ledger ledger) {
        return Math.max(ledger.counts(id) ? 0 : 1, micros - ledger.paidMicros(id));
    }
}
