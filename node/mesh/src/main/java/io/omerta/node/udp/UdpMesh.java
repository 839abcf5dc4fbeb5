package io.omerta.node.udp;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Identity;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.link.AddressText;
import io.omerta.node.link.Link;
import io.omerta.node.link.LinkListener;
import io.omerta.node.mesh.AccessRule;
import io.omerta.node.mesh.MeshCore;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.mesh.Obstacle;
import io.omerta.node.mesh.Surroundings;
import io.omerta.node.relay.RelayLimits;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A mesh over UDP, with TCP as a fallback. All of it happens on one thread; every method may be called from any.
 */
public final class UdpMesh implements Link {

    /** Requested for each direction; the operating system may grant less. */
    public static final int SOCKET_BUFFER_BYTES = 4 << 20;

    /** What other threads may have handed over and is not yet in the queue of a peer. */
    private static final long HANDED_OVER_BYTES_MAX = 64 << 20;

    /** Java is not told when the computer's addresses change. */
    private static final long MAINTENANCE_NANOS = 1_000_000_000;

    private static final long SLEEP_NANOS_MIN = 200_000;
    private static final long CLOSING_MILLIS = 5000;

    private final EventLoopGroup loop;
    private final PeerId self;
    private final long startedAt = System.nanoTime();
    private final AtomicLong handedOverBytes = new AtomicLong();
    private final Set<CompletableFuture<?>> pending = ConcurrentHashMap.newKeySet();
    private final EffectsOnSocket effects;
    private final MeshSockets sockets;
    private final MeshCore core;
    private final Seeds seeds;
    private @Nullable ScheduledFuture<?> alarm;
    private long alarmAt = Long.MAX_VALUE;
    private long maintainedAt;

    private UdpMesh(
            EventLoopGroup loop, Identity identity, NetworkKey network, UdpSettings settings, LinkListener listener)
            throws IOException {
        this.loop = loop;
        this.self = identity.peerId();
        this.sockets = new MeshSockets(loop, settings, this::now, listener);
        this.effects = new EffectsOnSocket(sockets, listener, this::respond);
        Surroundings surroundings = new SystemSurroundings(() -> effects.wallNanos.getAsLong());
        this.core = new MeshCore(identity, network, settings.mesh(), surroundings, effects, now());
        this.seeds = new Seeds(settings, self, InetAddress::getAllByName, this::run, listener::hostUnknown);
        loop.terminationFuture()
                .addListener(ended -> pending.forEach(
                        future -> future.completeExceptionally(new IllegalStateException("the mesh is closed"))));
    }

    /**
     * Listens and begins to look for peers.
     *
     * @throws IOException if it cannot listen; the message is one line for the operator
     */
    public static UdpMesh open(Identity identity, NetworkKey network, UdpSettings settings, LinkListener listener)
            throws IOException {
        return open(identity, network, settings, listener, Map.of());
    }

    /** The same, with the clock by which things expire and others are told the time, in nanoseconds since 1970. */
    public static UdpMesh open(
            Identity identity, NetworkKey network, UdpSettings settings, LinkListener listener, LongSupplier wallNanos)
            throws IOException {
        return start(identity, network, settings, listener, mesh -> mesh.effects.wallNanos = wallNanos);
    }

    /** The same, with request handlers by topic that are in place before the first datagram is read. */
    public static UdpMesh open(
            Identity identity,
            NetworkKey network,
            UdpSettings settings,
            LinkListener listener,
            Map<String, RequestHandler> topics)
            throws IOException {
        return start(identity, network, settings, listener, mesh -> topics.forEach(mesh::onRequest));
    }

    private static UdpMesh start(
            Identity identity,
            NetworkKey network,
            UdpSettings settings,
            LinkListener listener,
            Consumer<UdpMesh> beforeFirstDatagram)
            throws IOException {
        EventLoopGroup loop =
                new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("mesh", true), NioIoHandler.newFactory());
        UdpMesh mesh;
        try {
            mesh = new UdpMesh(loop, identity, network, settings, listener);
        } catch (IOException | RuntimeException e) {
            Future<?> unused = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            throw e;
        }
        beforeFirstDatagram.accept(mesh);
        mesh.run(() -> {
            mesh.sockets.start(mesh.core, mesh::settle);
            mesh.seeds.start(mesh.core, mesh::now);
        });
        return mesh;
    }

    /** Nanoseconds since the mesh began, and a little: the core's time is never 0. */
    private long now() {
        return System.nanoTime() - startedAt + 1;
    }

    /** The port on which it listens. */
    public int port() {
        return sockets.address().getPort();
    }

    @Override
    public void send(PeerId to, byte[] message) {
        handOver(message.length, () -> core.send(now(), to, message));
    }

    @Override
    public int messageBytesMax() {
        return MeshCore.messageBytesMax();
    }

    /** Asks a peer; the future fails if no answer comes in time, or the peer cannot be asked. */
    public CompletableFuture<byte[]> request(PeerId to, byte[] content, Duration timeout) {
        CompletableFuture<byte[]> answer = pendingUntilClosed();
        boolean accepted = handOver(
                content.length, () -> effects.await(core.request(now(), to, content, timeout.toNanos()), answer));
        if (!accepted) {
            effects.await(0, answer);
        }
        return answer;
    }

    /** Asks a peer about a topic. One without a handler for it gives the whole request to its general handler. */
    public CompletableFuture<byte[]> request(PeerId to, String topic, byte[] content, Duration timeout) {
        byte[] start = topic.getBytes(StandardCharsets.US_ASCII);
        return request(
                to,
                ByteBuffer.allocate(start.length + content.length)
                        .put(start)
                        .put(content)
                        .array(),
                timeout);
    }

    private void respond(PeerId to, long request, byte[] content) {
        handOver(content.length, () -> core.respond(now(), to, request, content));
    }

    /** Sets who answers the requests of peers; without it they are not answered. */
    public void onRequest(RequestHandler handler) {
        effects.requestHandler = handler;
    }

    /** Sets who answers the requests about a topic: an ASCII text with which no other request starts. */
    public void onRequest(String topic, RequestHandler handler) {
        effects.topics.put(topic, handler);
    }

    /** Sets who is given the messages of tunnels; without it they are dropped. */
    public void onTunnel(TunnelHandler handler) {
        effects.tunnelHandler = handler;
    }

    /**
     * Sends a message of a tunnel, or drops it as {@link #send} does.
     *
     * @param message its first octet is written to; the rest is not changed afterwards
     */
    public void sendTunnelled(PeerId to, byte[] message) {
        handOver(message.length, () -> core.sendTunnelled(now(), to, message));
    }

    /** Replaces the bootstrap addresses. Established connections stay. */
    public void ask(List<BootstrapPeer> members) {
        seeds.set(core, members, this::now);
    }

    /** The same with a rule. It is in force when the future completes. */
    public CompletableFuture<Boolean> use(List<NetworkKey> keys, AccessRule rule) {
        return look(() -> {
            core.use(now(), keys, rule);
            return true;
        });
    }

    /** See {@link MeshCore#probeFormerKey}. */
    public void probeFormerKey(PeerId peer) {
        run(() -> core.probeFormerKey(now(), peer));
    }

    /** See {@link MeshCore#formerKeyUsers}. */
    public CompletableFuture<List<PeerId>> formerKeyUsers() {
        return look(core::formerKeyUsers);
    }

    /** Asks a peer for its time; earlier versions tell none. */
    public CompletableFuture<OptionalLong> time(PeerId peer, Duration patience) {
        return request(peer, EffectsOnSocket.TIME, patience)
                .thenApply(answer -> answer.length == Long.BYTES
                        ? OptionalLong.of(ByteBuffer.wrap(answer).getLong())
                        : OptionalLong.empty());
    }

    /** See {@link MeshCore#limitUpload}. */
    public void limitUpload(long bytesPerSecond) {
        run(() -> core.limitUpload(bytesPerSecond));
    }

    /** Relays with other limits from now on. */
    public void relay(RelayLimits limits) {
        run(() -> core.relay(limits));
    }

    /** How the mesh is now. */
    public CompletableFuture<MeshStatus> status() {
        return look(core::status);
    }

    /** See {@link MeshCore#obstacles}. */
    public CompletableFuture<List<Obstacle>> obstacles() {
        return look(core::obstacles);
    }

    /** The bootstrap host names whose latest look-up failed. */
    public List<String> unknownHosts() {
        return seeds.unknownHosts();
    }

    /** Why the TCP port could not be opened. UDP and outgoing TCP work without it. */
    public Optional<String> tcpProblem() {
        return sockets.tcpProblem();
    }

    /** See {@link MeshCore#onSeenAt}. The listener runs on the mesh's thread. */
    public void onSeenAt(BiConsumer<String, InetAddress> listener) {
        run(() -> core.onSeenAt(listener));
    }

    /** See {@link MeshCore#setMappedAddresses}. */
    public void setMappedAddresses(List<InetSocketAddress> addresses) {
        run(() -> core.setMappedAddresses(now(), addresses));
    }

    /**
     * The addresses for an invite: the given ones, the public ones that are known, this computer's LAN and IPv6 addresses, and those of
     * a few other members. An invite for a loopback address is meant for this computer and gets no others.
     */
    public List<BootstrapPeer> inviteAddresses(List<BootstrapPeer> given, List<InetSocketAddress> known) {
        boolean isLocal = !given.isEmpty() && given.stream().allMatch(BootstrapPeer::isLoopback);
        Stream<BootstrapPeer> own = isLocal
                ? Stream.empty()
                : Stream.concat(known.stream(), LocalAddresses.forInvite(sockets.address()).stream())
                        .map(address -> BootstrapPeer.parse(AddressText.of(address)))
                        .filter(address -> given.isEmpty() || !address.isLoopback());

        List<BootstrapPeer> neighbours = isLocal
                ? List.of()
                : look(() -> core.entryPoints(seeds.members()))
                        .exceptionally(closed -> List.of())
                        .join();
        return BootstrapPeer.forInvite(
                Stream.concat(given.stream(), own)
                        .map(at -> new BootstrapPeer(self.toHex(), at.host(), at.port()))
                        .toList(),
                neighbours);
    }

    /** Whether an address of this computer leads to this mesh. */
    public boolean listensAt(InetSocketAddress address) {
        InetSocketAddress bound = sockets.address();
        return bound.getAddress().isAnyLocalAddress() && address.getAddress().isLoopbackAddress()
                ? address.getPort() == bound.getPort()
                : LocalAddresses.withPort(bound).contains(address);
    }

    /** See {@link MeshCore#isConnectedTo}. */
    public CompletableFuture<Boolean> isConnectedTo(InetSocketAddress address) {
        return look(() -> core.isConnectedTo(address));
    }

    /** See {@link MeshCore#members}. */
    public CompletableFuture<List<PeerId>> members() {
        return look(core::members);
    }

    private <T> CompletableFuture<T> look(Supplier<T> question) {
        CompletableFuture<T> answer = pendingUntilClosed();
        if (!run(() -> answer.complete(question.get()))) {
            answer.completeExceptionally(new IllegalStateException("the mesh is closed"));
        }
        return answer;
    }

    /** A future that fails at the latest when the mesh closes, because tasks queued behind the close are skipped. */
    private <T> CompletableFuture<T> pendingUntilClosed() {
        CompletableFuture<T> future = new CompletableFuture<>();
        pending.add(future);
        CompletableFuture<T> unused = future.whenComplete((result, failure) -> pending.remove(future));
        return future;
    }

    private boolean handOver(int bytes, Runnable action) {
        if (handedOverBytes.addAndGet(bytes) > HANDED_OVER_BYTES_MAX) {
            handedOverBytes.addAndGet(-bytes);
            return false;
        }
        return run(() -> {
            handedOverBytes.addAndGet(-bytes);
            action.run();
        });
    }

    /** Does something on the mesh's thread, and then what follows from it; gives false if the mesh is closed. */
    private boolean run(Runnable action) {
        try {
            loop.execute(() -> {
                try {
                    if (sockets.isOpen()) {
                        action.run();
                    }
                } finally {
                    settle();
                }
            });
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }

    /** Joins the last tick of the core before it is due, so that an idle mesh wakes once for both. */
    private void maintain() {
        if (sockets.isOpen() && Math.max(now(), core.wakeAt()) >= maintainedAt + MAINTENANCE_NANOS) {
            maintainedAt = now();
            if (sockets.maintain()) {
                seeds.lookUpSoon(core, this::now);
            }
        }
    }

    /** Sends what was written, and sets the alarm for what is due next. */
    private void settle() {
        if (!sockets.isOpen()) {
            return;
        }
        sockets.flush();
        long wakeAt = Math.min(core.wakeAt(), maintainedAt + MAINTENANCE_NANOS);
        if (wakeAt < alarmAt) {
            if (alarm != null) {
                alarm.cancel(false);
            }
            alarmAt = wakeAt;
            long sleep = Math.max(SLEEP_NANOS_MIN, wakeAt - now());
            alarm = loop.next().schedule(this::wake, sleep, TimeUnit.NANOSECONDS);
        }
    }

    private void wake() {
        alarmAt = Long.MAX_VALUE;
        alarm = null;
        try {
            if (sockets.isOpen()) {
                core.tick(now());
            }
            maintain();
        } finally {
            settle(); // also when a listener fails
        }
    }

    /** Says good-bye to all peers. Returns when that is done, unless it is called on the mesh's own thread. */
    @Override
    public void close() {
        seeds.close();
        boolean open = run(() -> {
            seeds.remember(core);
            core.close(now());
            effects.close();
            sockets.close();
            // Not before: an event loop that shuts down closes its channels first.
            Future<?> unused = loop.shutdownGracefully(0, CLOSING_MILLIS, TimeUnit.MILLISECONDS);
        });
        if (open && !loop.next().inEventLoop()) {
            loop.terminationFuture().awaitUninterruptibly(CLOSING_MILLIS);
        }
    }
}
