package io.omerta.node.stream;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * What the streams of all machines have on its way to one peer, and whose turn it is. The link is handed about as much as it has
 * lately carried in a round trip and a second: more would only wait there, before everything that comes later, and be given up in the
 * end. Not for use by several threads.
 */
public final class Flight {
    private static final long BACKLOG_NANOS = 1_000_000_000L;

    /** Half of what the link takes: the rest is for everything that is no stream. */
    private static final int BYTES_MAX = 4 << 20;

    private static final int MESSAGES_MAX = 1_024;
    private static final int LIMIT_MIN = 32 << 10;
    private static final int LIMIT_FIRST = 128 << 10;

    /** So many chunks fill the limit at least, or the link would stand still while one is confirmed. */
    private static final int CHUNKS_MIN = 4;

    /** A stream that has no more than this to say and on its way, as a shell, need not wait for its turn. */
    private static final int WORD_BYTES = 8 << 10;

    /** The link has delivered a message after this time, or given it up. */
    private static final long LINK_NANOS = 60_000_000_000L;

    private final Deque<Stream> fresh = new ArrayDeque<>();
    private final Set<Stream> turns = new LinkedHashSet<>();
    private long horizonNanos = BACKLOG_NANOS;
    private long limit = LIMIT_FIRST;
    private long bytes;
    private int messages;

    /** Of {@link #bytes}, those that were sent in turn and those that were not; what is overdue is neither. */
    private long inTurnBytes;

    private long outOfTurnBytes;
    private long confirmedBytes;

    /** Until when what is unconfirmed is taken to be in the link's queue. */
    private long queuedUntil = Long.MIN_VALUE;

    /** A message of a stream's data that is not known to have arrived. */
    final class Chunk {
        final long offset;
        final byte[] message;
        private final boolean isInTurn;
        private long sentAt;
        private long confirmedBefore = confirmedBytes;

        /** It was said again. */
        boolean isOverdue;

        Chunk(long offset, byte[] message, boolean isInTurn, long now) {
            this.offset = offset;
            this.message = message;
            this.isInTurn = isInTurn;
            this.sentAt = now;
            bytes += length();
            messages++;
            count(length());
        }

        int length() {
            return message.length - Messages.DATA_AT;
        }

        private void count(int length) {
            if (!isOverdue) {
                inTurnBytes += isInTurn ? length : 0;
                outOfTurnBytes += isInTurn ? 0 : length;
            }
        }

        /** Whether the link may still be busy with what was before it, so that saying it again would only lengthen the queue. */
        boolean mayBeQueued(long now) {
            return now < queuedUntil && now - sentAt < LINK_NANOS;
        }

        /** It is said again. Its machine may be gone, which is not to hold up the others. */
        void repeated(long now) {
            count(-length());
            isOverdue = true;
            sentAt = now;
            confirmedBefore = confirmedBytes;
        }

        void confirmed(long now) {
            confirmedBytes += length();
            long took = Math.max(1, now - sentAt);
            long fitting = (long) ((confirmedBytes - confirmedBefore) * (horizonNanos / (double) took));
            if (took > horizonNanos) {
                queuedUntil = now + Stream.REPEAT_NANOS;
                limit = Math.max(LIMIT_MIN, Math.min(limit, fitting));
            } else if (!isOverdue && fitting > limit) { // else it may be the first sending that is confirmed
                limit = Math.min(BYTES_MAX, Math.min(fitting, limit + length()));
            }
            givenUp();
        }

        void givenUp() {
            count(-length());
            bytes -= length();
            messages--;
        }
    }

    /** Tells how long a datagram and its acknowledgement take now. */
    public void pathTakes(long roundTripNanos) {
        horizonNanos = roundTripNanos + BACKLOG_NANOS;
    }

    long roundTripNanos() {
        return horizonNanos - BACKLOG_NANOS;
    }

    /** A stream has something to send. */
    void wants(Stream stream) {
        if (turns.add(stream)) {
            fresh.addLast(stream);
        }
    }

    void forget(Stream stream) {
        turns.remove(stream);
    }

    /** Lets the streams send what there is room for, a chunk each in turn. */
    void send(long now) {
        for (Stream stream = fresh.pollFirst(); stream != null; stream = fresh.pollFirst()) {
            boolean isWord = stream.unconfirmedBytes() <= WORD_BYTES;
            if ((stream.unsentBytes() == 0 || (isWord && outOfTurnBytes < limit && messages < MESSAGES_MAX))
                    && turns.remove(stream)) {
                stream.sendNext(WORD_BYTES, false, now);
            }
        }
        while (!turns.isEmpty() && inTurnBytes < limit && bytes < BYTES_MAX && messages < MESSAGES_MAX) {
            Stream stream = turns.iterator().next();
            turns.remove(stream);
            if (stream.sendNext((int) Math.min(Stream.CHUNK_BYTES_MAX, limit / CHUNKS_MIN), true, now)) {
                turns.add(stream);
            }
        }
    }
}
