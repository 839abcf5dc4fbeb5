package io.omerta.node.transfer;

/**
 * One rate limit for the messages of all {@link Outbox}es of a node and for the datagrams that it relays. Acknowledgements, pings and
 * handshakes are exempt, so that a full uplink does not look like a dead path. Not for use by several threads.
 */
public final class UploadLimit {
    /** The IPv4 and UDP headers. */
    private static final int HEADER_BYTES = 28;

    /** Unused time is saved up to this, which makes up for timers that fire late. */
    private static final long BURST_NANOS = 20_000_000;

    /** Relayed datagrams cannot wait here, so they may come in longer bursts. */
    private static final long RELAYED_BURST_NANOS = 100_000_000;

    private long bytesPerSecond;
    private long freeAt = Long.MIN_VALUE;
    private long relayedFreeAt = Long.MIN_VALUE;
    private long contendedUntil = Long.MIN_VALUE;

    /** @param bytesPerSecond 0 for no limit */
    public UploadLimit(long bytesPerSecond) {
        set(bytesPerSecond);
    }

    /** Changes the limit from the next datagram on. */
    public void set(long bytesPerSecond) {
        if (bytesPerSecond < 0) {
            throw new IllegalArgumentException(
                    "an upload limit is positive, or 0 for none, but " + bytesPerSecond + " was given");
        }
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Counts a datagram, and returns when its sender may send the next. That is after all who wait already, so senders take turns. */
    long charge(int datagramBytes, long now) {
        if (bytesPerSecond == 0) {
            return Long.MIN_VALUE;
        }
        freeAt = Math.max(freeAt, now - BURST_NANOS) + nanosFor(datagramBytes);
        contendedUntil = freeAt + BURST_NANOS;
        return freeAt;
    }

    /** Counts a datagram to be relayed, or returns false if it must be dropped. While own messages wait, relaying gets half the rate. */
    public boolean admitRelayed(int datagramBytes, long now) {
        if (bytesPerSecond == 0) {
            return true;
        }
        if (relayedFreeAt > now) {
            return false;
        }
        long nanos = nanosFor(datagramBytes);
        relayedFreeAt = Math.max(relayedFreeAt, now - RELAYED_BURST_NANOS) + (now < contendedUntil ? 2 * nanos : nanos);
        freeAt = Math.max(freeAt, now - BURST_NANOS) + nanos;
        return true;
    }

    private long nanosFor(int datagramBytes) {
        return (datagramBytes + HEADER_BYTES) * 1_000_000_000L / bytesPerSecond;
    }
}
