package io.omerta.node.tunnel;

import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import io.omerta.node.stream.Flight;
import io.omerta.node.stream.Tunnel;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The tunnels of a node. Everything about them happens on one thread, which is also that of their sockets; methods that say so
 * may be called from any.
 */
public final class Tunnels implements AutoCloseable {
    /** Part of a tunnel's owner that the loop calls. */
    public interface Worker extends Tunnel.Owner {
        /** Brings out what has changed. Called once after everything that has arrived together. */
        default void settle(long now) {}

        /** When {@link #settle} has something to do even if nothing arrives. */
        default long wakeAt() {
            return Long.MAX_VALUE;
        }
    }

    /** A node that uses its own VM holds both ends of a tunnel. */
    private record End(long session, boolean provider) {}

    /** A tunnel that runs. */
    public final class Line {
        private final End key;
        private final PeerId peer;
        private final Worker worker;
        private final Flight flight;
        public final Tunnel tunnel;

        private Line(End key, PeerId peer, Worker worker) {
            this.key = key;
            this.peer = peer;
            this.worker = worker;
            this.flight = flights.computeIfAbsent(peer, unknown -> new Flight());
            this.tunnel = new Tunnel(key.session(), key.provider(), life, flight, worker, message -> {
                traffic.sentBytes.add(message.length);
                if (Objects.equals(peer, self)) {
                    receive(peer, message, SLEEP_NANOS_MIN, session -> lines.get(new End(session, !key.provider())));
                } else {
                    carrier.accept(peer, message);
                }
            });
        }

        /** Asks the provider for a sign of the machine, which is to contain the nonce that this gives. */
        public byte[] probe() {
            byte[] nonce = new byte[32];
            random.nextBytes(nonce);
            tunnel.probe(nonce, life);
            return nonce;
        }

        /** Says that something was done to the tunnel, so that it goes on from there. */
        public void touch() {
            changed();
        }

        /** Ends the tunnel. */
        public void close() {
            lines.remove(key);
            tunnel.loseAll();
            if (lines.values().stream().noneMatch(other -> other.peer.equals(peer))) {
                flights.remove(peer);
            }
            changed(); // others may send what this one has left room for
        }
    }

    /** Messages that may wait for the thread: more than all windows of several peers. */
    private static final long WAITING_BYTES_MAX = 32 << 20;

    /** What Java spends on one of them beside its content. */
    private static final int WAITING_OVERHEAD_BYTES = 128;

    /** For the streams of all machines: what runs in one of them chooses how many it has, and reads them or not. */
    static final long HELD_BYTES_MAX = 96 << 20;

    private static final long SLEEP_NANOS_MIN = 1_000_000;

    private final MultiThreadIoEventLoopGroup group =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("tunnels", true), NioIoHandler.newFactory());
    private final EventLoop loop = group.next();
    private final BiConsumer<PeerId, byte[]> carrier;
    private final SecureRandom random = new SecureRandom();
    private final int life = random.nextInt() | 1;
    private final Map<End, Line> lines = new LinkedHashMap<>();
    private final Map<PeerId, Flight> flights = new HashMap<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final Traffic traffic = new Traffic();
    private volatile @Nullable PeerId self;
    private boolean settling;
    private @Nullable ScheduledFuture<?> alarm;
    private long alarmAt = Long.MAX_VALUE;

    /** @param carrier sends a message to a peer, or loses it; the first octet is the carrier's */
    public Tunnels(BiConsumer<PeerId, byte[]> carrier) {
        this.carrier = carrier;
        // A loop for which nothing is scheduled wakes every second.
        Future<?> unused = loop.scheduleWithFixedDelay(() -> {}, 1, 1, TimeUnit.DAYS);
    }

    /** Keeps the tunnels to this node itself within the process; from any thread. */
    public void loopBack(PeerId own) {
        self = own;
    }

    /** The thread of all tunnels and their sockets. */
    public EventLoop loop() {
        return loop;
    }

    /** From any thread. */
    public Traffic traffic() {
        return traffic;
    }

    /** Does something on that thread; from any. */
    public void run(Runnable action) {
        try {
            loop.execute(() -> {
                action.run();
                changed();
            });
        } catch (RejectedExecutionException closed) {
            // Nothing goes on any more.
        }
    }

    /** Begins the tunnel of a session; on the thread. */
    public Line open(Hash session, PeerId peer, boolean provider, Worker worker) {
        End key = new End(keyOf(session), provider);
        Line line = new Line(key, peer, worker);
        lines.put(key, line);
        return line;
    }

    private static long keyOf(Hash session) {
        return ByteBuffer.wrap(session.toByteArray()).getLong();
    }

    /**
     * Takes a message of a peer; from any thread.
     *
     * @param roundTripNanos of the path to it
     */
    public void received(PeerId from, byte[] message, long roundTripNanos) {
        receive(from, message, roundTripNanos, session -> {
            Line hosted = lines.get(new End(session, true));
            return hosted != null && hosted.peer.equals(from) ? hosted : lines.get(new End(session, false));
        });
    }

    private void receive(PeerId from, byte[] message, long roundTripNanos, LongFunction<@Nullable Line> receiver) {
        Long key = Tunnel.sessionOf(message);
        int bytes = message.length + WAITING_OVERHEAD_BYTES;
        if (key == null || waitingBytes.addAndGet(bytes) > WAITING_BYTES_MAX) {
            traffic.drop(key == null ? "message_broken" : "message_too_many");
            waitingBytes.addAndGet(key == null ? 0 : -bytes);
            return;
        }
        run(() -> {
            waitingBytes.addAndGet(-bytes);
            Line line = receiver.apply(key);
            if (line != null && line.peer.equals(from)) {
                traffic.receivedBytes.add(message.length);
                line.flight.pathTakes(roundTripNanos);
                long refused = line.tunnel.refused();
                line.tunnel.receive(message, System.nanoTime());
                if (line.tunnel.refused() > refused) {
                    traffic.drop("message_broken");
                }
            } else {
                traffic.drop("message_no_session");
            }
        });
    }

    /** A peer has become reachable, or is not any more; from any thread. */
    public void connected(PeerId peer, boolean isConnected) {
        run(() -> lines.values().stream()
                .filter(line -> line.peer.equals(peer))
                .forEach(line -> line.tunnel.connected(isConnected, System.nanoTime())));
    }

    private void changed() {
        if (!settling) {
            settling = true;
            loop.execute(this::settle); // after everything that has arrived together
        }
    }

    private void settle() {
        settling = false;
        long now = System.nanoTime();
        long next = Long.MAX_VALUE;
        keepWithinMemory(now);
        for (Line line : new ArrayList<>(lines.values())) {
            line.worker.settle(now);
            if (line.tunnel.wakeAt() <= now) {
                line.tunnel.tick(now);
            } else {
                line.tunnel.flush(now);
            }
        }
        for (Line line : lines.values()) {
            next = Math.min(next, Math.min(line.worker.wakeAt(), line.tunnel.wakeAt()));
        }
        if (next < alarmAt || alarm == null) {
            if (alarm != null) {
                alarm.cancel(false);
            }
            alarm = null;
            alarmAt = next;
            if (next != Long.MAX_VALUE) {
                alarm = loop.schedule(this::wake, Math.max(SLEEP_NANOS_MIN, next - now), TimeUnit.NANOSECONDS);
            }
        }
    }

    /** From half of the bound on windows shrink; beyond it the machine that holds most loses a connection. */
    private void keepWithinMemory(long now) {
        while (true) {
            long all = 0;
            long most = 0;
            Line largest = null;
            for (Line line : lines.values()) {
                long held = line.tunnel.heldBytes();
                all += held;
                largest = held > most ? line : largest;
                most = Math.max(most, held);
            }
            for (Line line : lines.values()) {
                line.tunnel.setShort(all > HELD_BYTES_MAX / 2);
            }
            if (largest == null || all <= HELD_BYTES_MAX) {
                return;
            }
            largest.tunnel.shed(now);
            traffic.drop("stream_no_memory");
        }
    }

    private void wake() {
        alarm = null;
        alarmAt = Long.MAX_VALUE;
        settle();
    }

    @Override
    public void close() {
        run(() -> List.copyOf(lines.values()).forEach(Line::close));
        Future<?> unused = group.shutdownGracefully(50, 2_000, TimeUnit.MILLISECONDS);
        group.terminationFuture().awaitUninterruptibly(5_000);
    }
}
