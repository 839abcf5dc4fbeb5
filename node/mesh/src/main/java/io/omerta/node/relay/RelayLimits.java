package io.omerta.node.relay;

import java.time.Duration;

/**
 * What a node carries for others.
 *
 * @param enabled whether it relays at all
 * @param peersMax how many peers may have a reservation at once
 * @param routesPerPeer with how many others each of them may be connected
 * @param bytesPerSecond what is carried for one peer, in both directions together
 * @param bytesPerReservation the same in all, until the reservation ends
 * @param reservation how long a reservation holds
 */
public record RelayLimits(
        boolean enabled,
        int peersMax,
        int routesPerPeer,
        long bytesPerSecond,
        long bytesPerReservation,
        Duration reservation) {
    /** Enough for a hundred peers that exchange messages, and too little for somebody's bulk data. */
    public static final RelayLimits DEFAULT = new RelayLimits(true, 128, 64, 1 << 20, 1L << 30, Duration.ofHours(1));

    /** Nothing is carried. */
    public static final RelayLimits OFF = new RelayLimits(false, 1, 1, 1, 1, Duration.ofHours(1));

    public RelayLimits {
        if (peersMax < 1 || routesPerPeer < 1 || bytesPerSecond < 1 || bytesPerReservation < 1) {
            throw new IllegalArgumentException(
                    "a relay carries at least one byte for one peer; to carry none, turn it off");
        }
        if (reservation.compareTo(Duration.ofMinutes(1)) < 0 || reservation.compareTo(Duration.ofHours(12)) > 0) {
            throw new IllegalArgumentException(
                    "a reservation holds for a minute to twelve hours, but " + reservation + " was given");
        }
    }
}
