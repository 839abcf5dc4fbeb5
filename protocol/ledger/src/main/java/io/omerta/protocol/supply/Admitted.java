package io.omerta.protocol.supply;

import io.omerta.protocol.wire.PeerId;

/**
 * What a steward knows about one member of its list.
 *
 * @param holdingMicros the member's free and locked money, plus portions that are on the way to it
 * @param seenSeconds when it was last connected, or {@link #NEVER}
 * @param paidSeconds when this steward last sent it a portion, or {@link #NEVER}
 * @param hasOpenPortion whether the member has yet to close that portion
 * @param isSteward whether it holds a reserve itself
 */
public record Admitted(
        PeerId peer,
        long holdingMicros,
        long seenSeconds,
        long paidSeconds,
        boolean hasOpenPortion,
        boolean isSteward) {
    /** A time before all others. */
    public static final long NEVER = Long.MIN_VALUE;
}
