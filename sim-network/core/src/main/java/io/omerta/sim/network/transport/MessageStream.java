package io.omerta.sim.network.transport;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Messages laid end to end as a stream of bytes, cut into segments by the sender and reassembled by the receiver. */
final class MessageStream {
    private final ArrayDeque<Framed> unready = new ArrayDeque<>(1);
    private final ArrayDeque<Framed> ready = new ArrayDeque<>(1);
    private final ArrayDeque<Segment> unassembled = new ArrayDeque<>(1);
    private long writtenBytes;
    private long readyBytes;
    private long cutBytes;
    private long assembledBytes;

    private record Framed(Wire.Message message, long end) {}

    /** A range of the stream. Retransmissions carry the same segment. */
    static final class Segment {
        final int bytes;
        boolean received;
        boolean acknowledged;

        Segment(int bytes) {
            this.bytes = bytes;
        }
    }

    /** An empty message takes one byte, so that it has a place in the order. */
    void write(Wire.Message message) {
        writtenBytes += Math.max(1, message.sizeBytes());
        unready.add(new Framed(message, writtenBytes));
    }

    /** The next segment; null if nothing is ready, or if it would end beyond the limit. */
    @Nullable
    Segment cut(long nowNanos, int bytesMax, long limit) {
        while (!unready.isEmpty() && unready.element().message().readyNanos() <= nowNanos) {
            readyBytes = unready.element().end();
            ready.add(unready.remove());
        }
        int bytes = (int) Math.min(bytesMax, readyBytes - cutBytes);
        if (bytes == 0 || cutBytes + bytes > limit) {
            return null;
        }
        cutBytes += bytes;
        Segment segment = new Segment(bytes);
        unassembled.add(segment);
        return segment;
    }

    /** Delivers the messages that the segment completes, and returns how many bytes have arrived without a gap. */
    long receive(Segment segment, Consumer<Wire.Message> receiver) {
        segment.received = true;
        while (!unassembled.isEmpty() && unassembled.element().received) {
            assembledBytes += unassembled.remove().bytes;
        }
        while (!ready.isEmpty() && ready.element().end() <= assembledBytes) {
            receiver.accept(ready.remove().message());
        }
        return assembledBytes;
    }

    int undeliveredCount() {
        return ready.size() + unready.size();
    }

    List<Wire.Message> undelivered() {
        return Stream.concat(ready.stream(), unready.stream())
                .map(Framed::message)
                .toList();
    }
}
