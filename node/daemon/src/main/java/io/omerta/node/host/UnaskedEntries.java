package io.omerta.node.host;

/**
 * Entries that the disk has not been asked for yet. A sync costs more than most inputs do, so those that nobody waits for wait a
 * moment for company; a crash meanwhile is like the loss of the message that they record.
 */
final class UnaskedEntries {
    static final long LINGER_NANOS = 20_000_000;

    private boolean isAny;
    private boolean isAwaited;
    private long dueNanos;

    void add(long nowNanos) {
        if (!isAny) {
            isAny = true;
            dueNanos = nowNanos + LINGER_NANOS;
        }
    }

    /** Somebody waits for all that have been added. */
    void hurry() {
        isAwaited = isAny;
    }

    /** Whether it is time to ask; then they count as asked for. */
    boolean take(long nowNanos) {
        if (!isAny || (!isAwaited && dueNanos - nowNanos > 0)) {
            return false;
        }
        isAny = false;
        isAwaited = false;
        return true;
    }

    /** How long it is until then; {@link Long#MAX_VALUE} if there are none. */
    long nanosLeft(long nowNanos) {
        return isAny ? dueNanos - nowNanos : Long.MAX_VALUE;
    }
}
