package io.omerta.node.stream;

import io.omerta.node.transfer.Inbox;
import io.omerta.node.transfer.Outbox;
import io.omerta.node.transfer.UploadLimit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;

/** Endless tunnel streams and modelled CUBIC flows (RFC 9438) that share a link with a drop-tail queue, in virtual time. */
final class Bottleneck {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final int FRAMES_BYTES = 1_167;
    private static final int HEADERS_BYTES = 61;
    private static final byte FRAGMENT = 3;
    private static final byte ACKNOWLEDGEMENT = 4;
    private static final byte[] ZEROS = new byte[64 << 10];

    /** Loss and reordering are probabilities in each direction. Jitter is the longest stall of a direction, and keeps the order. */
    record Link(
            double mbit,
            double roundTripMillis,
            double queueMillis,
            double loss,
            double reordered,
            double lateMillis,
            double jitterMillis) {}

    record Result(List<Double> mbit, double dropped, double queueMillis) {}

    private record Event(long at, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final List<Flow> flows = new ArrayList<>();
    private final Direction up = new Direction();
    private final Direction down = new Direction();
    private final Link link;
    private final Random random;
    private long now = 1;
    private long order;

    Bottleneck(Link link, long seed) {
        this.link = link;
        this.random = new Random(seed);
    }

    Bottleneck withStream() {
        return withStream(new UploadLimit(0));
    }

    Bottleneck withStream(UploadLimit limit) {
        End sender = new End(up, limit);
        End receiver = new End(down, new UploadLimit(0));
        sender.other = receiver;
        receiver.other = sender;
        return with(receiver, () -> {
            sender.tunnel.open(new Target(0, 22), now);
            sender.flush();
        });
    }

    Bottleneck withCubic() {
        Cubic cubic = new Cubic();
        return with(cubic, cubic::send);
    }

    private Bottleneck with(Flow flow, Runnable start) {
        at(now + flows.size() * 300 * MILLI, start);
        flows.add(flow);
        return this;
    }

    Result measure(int warmUpSeconds, int seconds) {
        run(warmUpSeconds);
        flows.forEach(flow -> flow.bytes = 0);
        up.packets = 0;
        up.drops = 0;
        up.waited = 0;
        run(seconds);
        return new Result(
                flows.stream().map(flow -> flow.bytes * 8e-6 / seconds).toList(),
                up.drops / (double) up.packets,
                up.waited / 1e6 / (up.packets - up.drops));
    }

    private void run(int seconds) {
        for (long until = now + seconds * SECOND; events.element().at < until; ) {
            Event event = events.remove();
            now = event.at;
            event.action.run();
        }
    }

    private void at(long time, Runnable action) {
        events.add(new Event(time, order++, action));
    }

    private static long nanos(double millis) {
        return (long) (millis * MILLI);
    }

    private final class Direction {
        long busyUntil;
        long lastArrival;
        long nextStall;
        long packets;
        long drops;
        long waited;

        boolean send(int bytes, Runnable arrival) {
            if (random.nextDouble() < link.loss) {
                return false;
            }
            packets++;
            busyUntil = Math.max(busyUntil, now);
            if (busyUntil - now > nanos(link.queueMillis)) {
                drops++;
                return false;
            }
            waited += busyUntil - now;
            busyUntil += (long) (bytes * 8_000 / link.mbit);
            double jitter = 0.5; // against phase effects
            if (now >= nextStall) {
                jitter += link.jitterMillis;
                nextStall = now + nanos(random.nextDouble() * 60);
            }
            lastArrival =
                    Math.max(lastArrival, busyUntil + nanos(link.roundTripMillis / 2 + random.nextDouble() * jitter));
            at(lastArrival + (random.nextDouble() < link.reordered ? nanos(link.lateMillis) : 0), arrival);
            return true;
        }
    }

    private static class Flow {
        long bytes;
    }

    private final class Cubic extends Flow {
        double window = 10;
        double top;
        double reno;
        long epoch;
        int inFlight;

        void send() {
            for (long sentAt = now; inFlight < window; inFlight++) {
                if (!up.send(1_500, () -> at(now + nanos(link.roundTripMillis / 2), () -> acknowledged(sentAt)))) {
                    at(Math.max(now, up.busyUntil) + nanos(link.roundTripMillis + 1), () -> lost(sentAt));
                }
            }
        }

        void acknowledged(long sentAt) {
            bytes += 1_448;
            if (epoch == 0) {
                window++;
            } else if (sentAt >= epoch) {
                double seconds = (2 * now - sentAt - epoch) / 1e9 - StrictMath.cbrt(top * 0.75);
                double target = top + 0.4 * seconds * seconds * seconds;
                reno += 0.53 / window;
                window = Math.max(reno, window + Math.min(0.5, Math.max(0, target - window) / window));
            }
            inFlight--;
            send();
        }

        void lost(long sentAt) {
            if (sentAt >= epoch) {
                top = window;
                window = Math.max(2, 0.7 * window);
                reno = window;
                epoch = now;
            }
            inFlight--;
            send();
        }
    }

    private final class End extends Flow implements Tunnel.Owner {
        final Inbox inbox = new Inbox(1 << 20);
        final Flight flight = new Flight();
        final ByteBuffer datagram = ByteBuffer.allocate(FRAMES_BYTES);
        final Outbox outbox;
        final Tunnel tunnel;
        final Direction direction;
        End other;
        long alarm = Long.MAX_VALUE;

        End(Direction direction, UploadLimit limit) {
            this.direction = direction;
            this.outbox = new Outbox(0, limit);
            this.tunnel = new Tunnel(1, direction == down, 1, flight, this, message -> outbox.offer(message, now));
        }

        void receive(ByteBuffer frames) {
            while (frames.hasRemaining()) {
                if (frames.get() == ACKNOWLEDGEMENT) {
                    outbox.acknowledged(frames, now);
                } else {
                    inbox.receive(frames, now, message -> {
                        flight.pathTakes(outbox.roundTripNanos());
                        tunnel.receive(message, now);
                    });
                }
            }
            flush();
        }

        void flush() {
            tunnel.flush(now);
            while (fill()) {
                byte[] frames = Arrays.copyOf(datagram.array(), datagram.position());
                direction.send(frames.length + HEADERS_BYTES, () -> other.receive(ByteBuffer.wrap(frames)));
            }
            long wake = Math.max(
                    now + MILLI, Math.min(tunnel.wakeAt(), Math.min(outbox.wakeAt(now), inbox.acknowledgeAt())));
            if (wake < alarm) {
                alarm = wake;
                at(wake, this::wake);
            }
        }

        boolean fill() {
            datagram.clear();
            if (inbox.acknowledgeAt() <= now) {
                inbox.acknowledge(datagram.put(ACKNOWLEDGEMENT), now);
            }
            while (outbox.write(datagram, FRAGMENT, now)) {
                // as many as fit
            }
            return datagram.position() > 0;
        }

        void wake() {
            if (alarm == now) {
                alarm = Long.MAX_VALUE;
                outbox.tick(now);
                tunnel.tick(now);
                flush();
            }
        }

        @Override
        public void asked(Stream stream) {
            stream.accept();
        }

        @Override
        public void opened(Stream stream) {
            changed(stream);
        }

        @Override
        public void changed(Stream stream) {
            if (direction == down) {
                bytes += stream.readable();
                stream.consume(stream.readable());
            }
            while (direction == up && stream.room() > 0) {
                stream.writeWhatFits(ByteBuffer.wrap(ZEROS));
            }
        }

        @Override
        public void reset(Stream stream, Reason reason) {
            throw new AssertionError(reason);
        }

        @Override
        public void datagram(int machinePort, int address, int port, ByteBuffer content) {}

        @Override
        public void probed(byte[] nonce) {}

        @Override
        public void alive(byte[] nonce, byte[] key, byte[] signature) {}
    }
}
