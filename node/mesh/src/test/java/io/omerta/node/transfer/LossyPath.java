package io.omerta.node.transfer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;

/** Two peers and a path between them that loses, delays, overtakes and doubles datagrams, in virtual time. */
final class LossyPath {
    static final long MILLI = 1_000_000;
    private static final int DATAGRAM_BYTES = 1167;
    private static final byte PIECE = 3;
    private static final byte RECEIPTS = 4;

    private record Datagram(long at, long order, int to, byte[] content) {}

    private static final class End {
        final Outbox outbox = new Outbox();
        final Inbox inbox = new Inbox(1 << 20);
        final List<byte[]> received = new ArrayList<>();
    }

    private final End[] ends = {new End(), new End()};
    private final PriorityQueue<Datagram> travelling =
            new PriorityQueue<>(Comparator.comparingLong(Datagram::at).thenComparingLong(Datagram::order));
    private final Random random;
    private final double loss;
    private final long delay;
    private final long jitter;
    private long now;
    private long datagrams;

    LossyPath(long seed, double loss, long delayMillis, long jitterMillis) {
        this.random = new Random(seed);
        this.loss = loss;
        this.delay = delayMillis * MILLI;
        this.jitter = jitterMillis * MILLI;
    }

    Outbox outbox(int end) {
        return ends[end].outbox;
    }

    Inbox inbox(int end) {
        return ends[end].inbox;
    }

    List<byte[]> received(int end) {
        return ends[end].received;
    }

    long now() {
        return now;
    }

    long datagrams() {
        return datagrams;
    }

    /** Runs until nothing is left to do, or until a time. */
    void run(long until) {
        while (true) {
            flush(0);
            flush(1);
            long next = travelling.isEmpty() ? Long.MAX_VALUE : travelling.peek().at;
            for (End end : ends) {
                next = Math.min(next, Math.min(end.outbox.wakeAt(now), end.inbox.acknowledgeAt()));
            }
            if (next == Long.MAX_VALUE || next > until) {
                now = until == Long.MAX_VALUE ? now : until;
                return;
            }
            now = Math.max(now + 1000, next);
            while (!travelling.isEmpty() && travelling.peek().at <= now) {
                deliver(travelling.remove());
            }
            for (End end : ends) {
                end.outbox.tick(now);
            }
        }
    }

    private void flush(int from) {
        End end = ends[from];
        while (true) {
            ByteBuffer datagram = ByteBuffer.allocate(DATAGRAM_BYTES);
            if (end.inbox.acknowledgeAt() <= now) {
                datagram.put(RECEIPTS);
                end.inbox.acknowledge(datagram, now);
            }
            while (end.outbox.write(datagram, PIECE, now)) {
                // as many as fit
            }
            if (datagram.position() == 0) {
                return;
            }
            send(1 - from, Arrays.copyOf(datagram.array(), datagram.position()));
        }
    }

    private void send(int to, byte[] content) {
        for (int copies = random.nextInt(50) == 0 ? 2 : 1; copies > 0; copies--) {
            datagrams++;
            if (random.nextDouble() >= loss) {
                long travel = delay + (jitter == 0 ? 0 : random.nextLong(jitter));
                travelling.add(new Datagram(now + travel, datagrams, to, content));
            }
        }
    }

    private void deliver(Datagram datagram) {
        End end = ends[datagram.to];
        ByteBuffer content = ByteBuffer.wrap(datagram.content);
        while (content.hasRemaining()) {
            boolean understood = content.get() == PIECE
                    ? end.inbox.receive(content, now, end.received::add)
                    : end.outbox.acknowledged(content, now);
            if (!understood) {
                throw new AssertionError("a peer does not understand the other");
            }
        }
    }
}
