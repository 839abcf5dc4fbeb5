package io.omerta.node.stream;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;

/** Two ends of a tunnel, and between them a link that delays each message as it likes, loses some, and can be cut. */
public final class UnreliableLink {
    public static final long MILLI = 1_000_000;

    private record Message(long at, long order, int to, byte[] content) {}

    /** Remembers what an end is told. */
    public static class Ears implements Tunnel.Owner {
        public final List<Stream> asked = new ArrayList<>();
        public final List<Stream> opened = new ArrayList<>();
        public final Map<Stream, Reason> resets = new HashMap<>();
        public final List<byte[]> datagrams = new ArrayList<>();
        public int probes;

        @Override
        public void asked(Stream stream) {
            asked.add(stream);
        }

        @Override
        public void opened(Stream stream) {
            opened.add(stream);
        }

        @Override
        public void changed(Stream stream) {}

        @Override
        public void reset(Stream stream, Reason reason) {
            resets.put(stream, reason);
        }

        @Override
        public void datagram(int machinePort, int address, int port, ByteBuffer content) {
            byte[] copy = new byte[content.remaining()];
            content.get(copy);
            datagrams.add(copy);
        }

        @Override
        public void probed(byte[] nonce) {
            probes++;
        }

        @Override
        public void alive(byte[] nonce, byte[] key, byte[] signature) {}
    }

    private final PriorityQueue<Message> underWay =
            new PriorityQueue<>((a, b) -> a.at != b.at ? Long.compare(a.at, b.at) : Long.compare(a.order, b.order));
    private final Random random;
    private final double loss;
    private final long delayMillis;
    private final Tunnel[] ends = new Tunnel[2];
    private long order;
    private long now = 1;
    private long sentBytes;
    private boolean cut;

    /** @param delayMillis longest; each message takes any time up to it */
    public UnreliableLink(long seed, double loss, long delayMillis, Tunnel.Owner provider, Tunnel.Owner consumer) {
        this.random = new Random(seed);
        this.loss = loss;
        this.delayMillis = delayMillis;
        ends[0] = new Tunnel(7, true, 1, new Flight(), provider, message -> carry(1, message));
        ends[1] = new Tunnel(7, false, 2, new Flight(), consumer, message -> carry(0, message));
    }

    private void carry(int to, byte[] message) {
        sentBytes += message.length;
        if (!cut && random.nextDouble() >= loss) {
            underWay.add(new Message(now + (long) (random.nextDouble() * delayMillis * MILLI), order++, to, message));
        }
    }

    public Tunnel provider() {
        return ends[0];
    }

    public Tunnel consumer() {
        return ends[1];
    }

    public long now() {
        return now;
    }

    public long sentBytes() {
        return sentBytes;
    }

    /** Cuts the link, or mends it; both ends hear of it as late as of a real one. */
    public void cut(boolean isCut) {
        cut = isCut;
        for (Tunnel end : ends) {
            end.connected(!isCut, now);
        }
    }

    /** Lets time pass, doing something every millisecond. */
    public void run(long millis, Runnable each) {
        long until = now + millis * MILLI;
        while (now < until) {
            now += MILLI;
            for (Message next = underWay.peek(); next != null && next.at <= now; next = underWay.peek()) {
                underWay.poll();
                ends[next.to].receive(next.content, now);
            }
            each.run();
            for (Tunnel end : ends) {
                end.flush(now);
                if (end.wakeAt() <= now) {
                    end.tick(now);
                }
            }
        }
    }
}
