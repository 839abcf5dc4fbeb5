package io.omerta.node.mesh;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Nodes and datagrams between them in virtual time; the same seed gives the same run. */
final class SimulatedNetwork {
    static final long MILLI = 1_000_000L;
    static final long SECOND = 1000 * MILLI;

    private static final int TRAVELLING_MAX = 50_000;

    /** A datagram as it was on its way, for attackers. */
    record Captured(InetSocketAddress from, InetSocketAddress to, byte[] content) {}

    /** @param realm the router inside of which it travels, or null on the Internet */
    private record Arrival(long at, long order, Captured datagram, @Nullable Nat realm) {}

    /** What a router gives and lets in, by the words of {@link NatType}. */
    enum Kind {
        FULL_CONE,
        ADDRESS_RESTRICTED,
        PORT_RESTRICTED,
        /** Another port for each destination, drawn at random. */
        SYMMETRIC,
        /** Another port for each destination, one after another. */
        SYMMETRIC_IN_ORDER;

        boolean isSymmetric() {
            return this == SYMMETRIC || this == SYMMETRIC_IN_ORDER;
        }
    }

    /** A router. What it has let out is forgotten after half a minute of silence. */
    final class Nat {
        private static final long MEMORY = 30 * SECOND;
        private static final int FIRST_PORT = 20_000;

        private final InetAddress outside;
        private final Kind kind;
        private final @Nullable Nat behind;

        /** By inside address, and destination if the router is symmetric. */
        private final Map<List<Object>, Integer> ports = new LinkedHashMap<>();

        private final Map<Integer, InetSocketAddress> insides = new HashMap<>();

        /** By port and what it is open for. */
        private final Map<List<Object>, Long> open = new HashMap<>();

        private int nextPort = FIRST_PORT;

        private Nat(String outside, Kind kind, @Nullable Nat behind) {
            this.outside = address(outside, 1).getAddress();
            this.kind = kind;
            this.behind = behind;
        }

        private InetSocketAddress out(InetSocketAddress inside, InetSocketAddress to) {
            List<Object> key = kind.isSymmetric() ? List.of(inside, to) : List.of(inside);
            int port = ports.computeIfAbsent(key, unused -> freePort());
            insides.put(port, inside);
            open.put(List.of(port, openFor(to)), now);
            return new InetSocketAddress(outside, port);
        }

        private int freePort() {
            if (kind != Kind.SYMMETRIC) {
                return nextPort++;
            }
            int port = 0;
            while (port < 1024 || insides.containsKey(port)) {
                port = random.nextInt(65_536);
            }
            return port;
        }

        private Object openFor(InetSocketAddress other) {
            return switch (kind) {
                case FULL_CONE -> "all";
                case ADDRESS_RESTRICTED -> other.getAddress();
                default -> other;
            };
        }

        private @Nullable InetSocketAddress in(InetSocketAddress from, int port) {
            Long last = open.get(List.of(port, openFor(from)));
            return last == null || now - last > MEMORY ? null : insides.get(port);
        }

        /** Gives new ports, as after a restart or on another uplink. */
        void rebind() {
            ports.clear();
            insides.clear();
            open.clear();
        }
    }

    /** The way out of a machine: one datagram after the other, behind a queue that drops what it has no room for. */
    private static final class Uplink {
        private static final int HEADER_BYTES = 28;

        final long bytesPerSecond;
        final long queueBytes;
        long freeAt;

        Uplink(long bytesPerSecond, long queueBytes) {
            this.bytesPerSecond = bytesPerSecond;
            this.queueBytes = queueBytes;
        }

        /** How long a datagram takes to leave; negative if it is dropped. */
        long pass(int bytes, long now) {
            if ((freeAt - now) / (double) SECOND * bytesPerSecond > queueBytes) {
                return -1;
            }
            freeAt = Math.max(freeAt, now) + (bytes + HEADER_BYTES) * SECOND / bytesPerSecond;
            return freeAt - now;
        }
    }

    final Random random;
    private final Map<InetSocketAddress, Uplink> uplinks = new HashMap<>();
    private final PriorityQueue<Arrival> travelling =
            new PriorityQueue<>(Comparator.comparingLong(Arrival::at).thenComparingLong(Arrival::order));
    private final Map<InetSocketAddress, SimulatedNode> nodes = new LinkedHashMap<>();
    private final Map<InetAddress, Nat> nats = new LinkedHashMap<>();
    private final Set<InetAddress> unplugged = new HashSet<>();
    private final List<Captured> captured = new ArrayList<>();
    private boolean capturing;
    private Predicate<Captured> swallowed = datagram -> false;
    private double loss;
    private long delay = 20 * MILLI;
    private long jitter;
    private long now = 1;
    private long order;
    private long hash;

    SimulatedNetwork(long seed) {
        this.random = new Random(seed);
    }

    SimulatedNetwork paths(double newLoss, long delayMillis, long jitterMillis) {
        loss = newLoss;
        delay = delayMillis * MILLI;
        jitter = jitterMillis * MILLI;
        return this;
    }

    static InetSocketAddress address(String ip, int port) {
        try {
            return new InetSocketAddress(InetAddress.getByName(ip), port);
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    Nat nat(String outside) {
        return nat(outside, Kind.PORT_RESTRICTED, null);
    }

    /** @param behind the router whose inside this one's outside is, or null */
    Nat nat(String outside, Kind kind, @Nullable Nat behind) {
        Nat nat = new Nat(outside, kind, behind);
        nats.put(nat.outside, nat);
        return nat;
    }

    long now() {
        return now;
    }

    /** Stands for everything that was sent, when and where. */
    long hash() {
        return hash;
    }

    void attach(SimulatedNode node) {
        nodes.put(node.address, node);
    }

    void detach(SimulatedNode node) {
        nodes.remove(node.address, node);
    }

    /** Cuts an address off, or connects it again. */
    void plug(InetSocketAddress address, boolean connected) {
        if (connected) {
            unplugged.remove(address.getAddress());
        } else {
            unplugged.add(address.getAddress());
        }
    }

    /** Lets a machine send no faster than so; all others have no limit. */
    void uplink(SimulatedNode node, long bytesPerSecond, long queueBytes) {
        uplinks.put(node.address, new Uplink(bytesPerSecond, queueBytes));
    }

    /** Loses some datagrams always. */
    void swallow(Predicate<Captured> which) {
        swallowed = which;
    }

    void capture(boolean on) {
        capturing = on;
    }

    /** What was captured so far. */
    List<Captured> captured() {
        return List.copyOf(captured);
    }

    void send(SimulatedNode node, int socket, InetSocketAddress to, byte[] datagram, int length) {
        InetSocketAddress own = node.address(to.getAddress());
        if (own == null) {
            return; // the machine has no address of that family
        }
        InetSocketAddress from = new InetSocketAddress(own.getAddress(), own.getPort() + socket);
        Nat realm = node.nat;
        while (realm != null && !isInside(realm, to.getAddress())) {
            from = realm.out(from, to);
            realm = realm.behind;
        }
        byte[] content = Arrays.copyOf(datagram, length);
        hash = hash * 31 + now + to.hashCode() + Arrays.hashCode(content);
        if (capturing) {
            captured.add(new Captured(from, to, content));
        }
        Uplink uplink = uplinks.get(node.address);
        long queued = uplink == null ? 0 : uplink.pass(length, now);
        if (queued >= 0 && !unplugged.contains(node.address.getAddress()) && random.nextDouble() >= loss) {
            carry(new Captured(from, to, content), realm, queued);
        }
    }

    private boolean isInside(Nat realm, InetAddress ip) {
        Nat nat = nats.get(ip);
        return (nat != null && nat.behind == realm)
                || nodes.values().stream().anyMatch(node -> node.nat == realm && node.isAt(ip));
    }

    /** Sends a datagram from any address, as somebody who forges sources can. */
    void inject(InetSocketAddress from, InetSocketAddress to, byte[] content) {
        carry(new Captured(from, to, content), null, 0);
    }

    private void carry(Captured datagram, @Nullable Nat realm, long queuedNanos) {
        if (swallowed.test(datagram)) {
            return;
        }
        if (travelling.size() >= TRAVELLING_MAX) {
            throw new AssertionError("a storm of datagrams at " + now / SECOND + " s, the last from " + datagram.from);
        }
        long travel = queuedNanos + delay + (jitter == 0 ? 0 : random.nextLong(jitter));
        travelling.add(new Arrival(now + travel, order++, datagram, realm));
    }

    void runFor(long nanos) {
        run(now + nanos, () -> false);
    }

    /** Runs until something is so, and gives how long that took; fails if it is not so in time. */
    long runUntil(BooleanSupplier condition, long nanosMax) {
        long begin = now;
        run(now + nanosMax, condition);
        if (!condition.getAsBoolean()) {
            throw new AssertionError("it did not happen within " + nanosMax / MILLI + " ms");
        }
        return now - begin;
    }

    private void run(long until, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            long next = travelling.isEmpty() ? Long.MAX_VALUE : travelling.peek().at;
            for (SimulatedNode node : nodes.values()) {
                next = Math.min(next, node.core.wakeAt());
            }
            if (next > until) {
                now = until;
                return;
            }
            now = Math.max(now, next);
            while (!travelling.isEmpty() && travelling.peek().at <= now) {
                deliver(travelling.remove());
            }
            for (SimulatedNode node : List.copyOf(nodes.values())) {
                if (node.core.wakeAt() <= now) {
                    node.core.tick(now);
                }
            }
            now += 100_000; // a host is not woken more often than this
        }
    }

    private void deliver(Arrival arrival) {
        Captured datagram = arrival.datagram;
        InetSocketAddress to = datagram.to;
        Nat realm = arrival.realm;
        for (Nat nat = nats.get(to.getAddress()); nat != null && nat.behind == realm; nat = nats.get(to.getAddress())) {
            InetSocketAddress inside = nat.in(datagram.from, to.getPort());
            if (inside == null || datagram.from.getAddress().equals(nat.outside)) {
                return; // not let in, or from inside: few routers turn that round
            }
            to = inside;
            realm = nat;
        }
        InetAddress ip = to.getAddress();
        int port = to.getPort();
        for (SimulatedNode node : nodes.values()) {
            if (node.nat == realm && node.isAt(ip) && !unplugged.contains(ip)) {
                node.receive(port - node.address.getPort(), datagram.from, datagram.content.clone());
                return;
            }
        }
    }
}
