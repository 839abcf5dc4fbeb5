package io.omerta.importer;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import org.jspecify.annotations.Nullable;

/**
 * A payment that a node has made or received under protocol v1 or v2.
 *
 * @param id of its lock, or of its session in protocol v1
 * @param peer null if the node no longer knows who has paid it
 * @param micros what was signed for; in protocol v1 a consumer's includes what was burnt
 * @param rateMicros the price of an hour of a rental, or 0
 * @param isConfirmed false if it was still open, or on its way, when the journal ended
 */
public record Payment(
        Hash id,
        boolean isIncome,
        @Nullable PeerId peer,
        long timeMillis,
        long micros,
        long rateMicros,
        Kind kind,
        boolean isConfirmed) {
    /** The order is stored. */
    public enum Kind {
        GIFT,
        RENTAL,
        /** Only the closing is left, which does not say what was paid for. */
        UNKNOWN,
        V1_SESSION
    }
}
