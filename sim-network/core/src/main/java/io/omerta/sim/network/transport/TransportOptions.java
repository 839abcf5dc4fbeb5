package io.omerta.sim.network.transport;

import io.omerta.sim.kernel.VirtualTime;
import org.apiguardian.api.API;

/**
 * Settings of the reliable transport.
 *
 * @param handshakeRoundTrips before a new connection carries data
 * @param segmentBytes most data in a packet
 * @param initialWindow congestion window of a new connection, in segments
 * @param receiveWindowBytes most data beyond the first unacknowledged byte
 * @param slowStartAfterIdle whether a connection that was idle for a retransmission timeout returns to the initial window
 * @param timeoutMinNanos least margin of the retransmission timeout above the smoothed round-trip time
 * @param giveUpNanos time without an acknowledgement after which a connection drops its messages
 */
@API(status = API.Status.STABLE)
public record TransportOptions(
        int handshakeRoundTrips,
        int segmentBytes,
        int initialWindow,
        long receiveWindowBytes,
        boolean slowStartAfterIdle,
        long timeoutMinNanos,
        long giveUpNanos) {
    /** What {@code transport: reliable} means. */
    public static final TransportOptions DEFAULT =
            new TransportOptions(1, 1460, 10, 4_000_000, true, 200 * VirtualTime.MILLISECOND, 15 * VirtualTime.MINUTE);

    public TransportOptions {
        if (handshakeRoundTrips < 0
                || segmentBytes < 1
                || initialWindow < 1
                || receiveWindowBytes < segmentBytes
                || timeoutMinNanos < 1
                || giveUpNanos < 1) {
            throw new IllegalArgumentException(
                    "a transport needs 0 or more handshake round trips, a positive segment size and timeouts, and windows of at least one segment");
        }
    }
}
