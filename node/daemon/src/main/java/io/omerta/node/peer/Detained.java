package io.omerta.node.peer;

import java.util.ArrayDeque;
import java.util.Deque;

/** Messages that may not pass yet. The oldest are lost, as on a link. Not for use by several threads. */
final class Detained {
    static final int MESSAGES_MAX = 4_096;
    static final int BYTES_MAX = 8 << 20;

    /** As long as the mesh tries to deliver one. */
    static final long LIFETIME_NANOS = 60_000_000_000L;

    private record Message(long sinceNanos, int bytes, Runnable passing) {}

    private final Deque<Message> messages = new ArrayDeque<>();
    private long bytes;

    void add(long nowNanos, int length, Runnable passing) {
        messages.addLast(new Message(nowNanos, length, passing));
        bytes += length;
        forget(nowNanos);
    }

    /** Lets them pass in the order in which they came. */
    void release(long nowNanos) {
        forget(nowNanos);
        while (!messages.isEmpty()) {
            take().passing().run();
        }
    }

    private void forget(long nowNanos) {
        while (messages.size() > MESSAGES_MAX
                || bytes > BYTES_MAX
                || (!messages.isEmpty() && nowNanos - messages.getFirst().sinceNanos() > LIFETIME_NANOS)) {
            take();
        }
    }

    private Message take() {
        Message oldest = messages.removeFirst();
        bytes -= oldest.bytes();
        return oldest;
    }
}
