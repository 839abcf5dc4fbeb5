package io.omerta.sim.network.host;

import io.omerta.protocol.host.HostLimits;

/**
 * How a {@link SimHost} runs its machines.
 *
 * @param limits bounds that it keeps
 * @param headerBytes size on the wire beyond the payload, for each message
 * @param durabilityNanos time from appending an entry until it is durable; with 0 it is durable at once
 * @param epochNanos what the nodes' clocks show when virtual time is 0
 * @param keepsJournals whether entries that are durable are kept, as a restart needs them; where nothing restarts, they
 *     would only fill the memory
 * @param repeatsMessages whether a message is sent again until it has arrived, for a minute, as live nodes do
 * @param tracesBytes whether the trace hashes the bytes of each message, and not what they would be made from
 */
public record SimHostOptions(
        HostLimits limits,
        int headerBytes,
        long durabilityNanos,
        long epochNanos,
        boolean keepsJournals,
        boolean repeatsMessages,
        boolean tracesBytes) {
    /** Default limits, no header, a journal that is kept and durable at once, clocks that begin at 0. */
    public static final SimHostOptions DEFAULT = new SimHostOptions(HostLimits.DEFAULT, 0, 0);

    /** Keeps the journals; clocks begin at 0. */
    public SimHostOptions(HostLimits limits, int headerBytes, long durabilityNanos) {
        this(limits, headerBytes, durabilityNanos, 0, true);
    }

    /** Sends each message once. */
    public SimHostOptions(
            HostLimits limits, int headerBytes, long durabilityNanos, long epochNanos, boolean keepsJournals) {
        this(limits, headerBytes, durabilityNanos, epochNanos, keepsJournals, false);
    }

    /** The trace hashes bytes. */
    public SimHostOptions(
            HostLimits limits,
            int headerBytes,
            long durabilityNanos,
            long epochNanos,
            boolean keepsJournals,
            boolean repeatsMessages) {
        this(limits, headerBytes, durabilityNanos, epochNanos, keepsJournals, repeatsMessages, true);
    }

    public SimHostOptions {
        if (headerBytes < 0 || durabilityNanos < 0) {
            throw new IllegalArgumentException("header and time to durability must be at least 0, but are "
                    + headerBytes + " bytes and " + durabilityNanos + " ns");
        }
        if (headerBytes > Integer.MAX_VALUE - limits.maxPayloadBytes()) {
            throw new IllegalArgumentException("a payload of " + limits.maxPayloadBytes() + " bytes and a header of "
                    + headerBytes + " are more than a message can have, " + Integer.MAX_VALUE + " bytes");
        }
    }
}
