package io.omerta.node.udp;

import io.omerta.node.file.DurableFile;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.mesh.MeshCore;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Whom a node asks first: peers with host names, which are looked up again and again on a thread of their own because that
 * blocks, and peers that it knew before.
 */
final class Seeds {
    private static final long LOOK_UP_SECONDS = 60;

    /** Of one host. */
    private static final int ADDRESSES_MAX = 16;

    /** Looks up a host name. */
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    /** Equal for equal entries, so that the core can forget one. */
    private record Expected(BootstrapPeer entry) implements Predicate<PeerId> {
        @Override
        public boolean test(PeerId peer) {
            return entry.admits(peer);
        }
    }

    private final UdpSettings settings;
    private final PeerId self;
    private final Resolver resolver;
    private final Consumer<Runnable> onMesh;
    private final Consumer<String> hostUnknown;
    private final Set<String> unknownHosts = new CopyOnWriteArraySet<>();
    private final Set<BootstrapPeer> members = new CopyOnWriteArraySet<>();
    private final Map<BootstrapPeer, List<InetSocketAddress>> known = new HashMap<>();

    /** What comes when it is closed is dropped: a mesh may be closed before it has quite started. */
    private final ScheduledExecutorService background = new ScheduledThreadPoolExecutor(
            1,
            task -> {
                Thread thread = new Thread(task, "mesh-names");
                thread.setDaemon(true);
                return thread;
            },
            new ThreadPoolExecutor.DiscardPolicy());

    private @Nullable Future<?> nextLookUp;
    private long retrySeconds = 1;

    /** What the file of peers holds. */
    private volatile byte[] stored = new byte[0];

    /**
     * @param onMesh does something on the mesh's thread
     * @param hostUnknown is told once of each name that cannot be looked up
     */
    Seeds(
            UdpSettings settings,
            PeerId self,
            Resolver resolver,
            Consumer<Runnable> onMesh,
            Consumer<String> hostUnknown) {
        this.settings = settings;
        this.self = self;
        this.resolver = resolver;
        this.onMesh = onMesh;
        this.hostUnknown = hostUnknown;
        members.addAll(settings.bootstrap());
    }

    void start(MeshCore core, LongSupplier now) {
        Path file = settings.peersFile();
        if (file != null && Files.exists(file)) {
            try {
                stored = Files.readAllBytes(file);
                core.recall(now.getAsLong(), stored);
            } catch (IOException e) {
                // It only saves time; the peers to begin with are asked in any case.
            }
        }
        lookUpSoon(core, now);
        Future<?> unused = background.scheduleWithFixedDelay(
                () -> onMesh.accept(() -> {
                    if (!core.isRemembered(stored)) {
                        byte[] peers = core.remember();
                        background.execute(() -> store(peers, false));
                    }
                }),
                LOOK_UP_SECONDS,
                LOOK_UP_SECONDS,
                TimeUnit.SECONDS);
    }

    /** Asks these members from now on, and no others. */
    void set(MeshCore core, List<BootstrapPeer> wanted, LongSupplier now) {
        members.retainAll(wanted);
        members.addAll(wanted);
        lookUpSoon(core, now);
    }

    void lookUpSoon(MeshCore core, LongSupplier now) {
        background.execute(() -> {
            retrySeconds = 1;
            lookUpAll(core, now);
        });
    }

    List<BootstrapPeer> members() {
        return List.copyOf(members);
    }

    List<String> unknownHosts() {
        return List.copyOf(unknownHosts);
    }

    /** Repeats every minute, and after 1, 2, 4 and more seconds while a name fails. */
    private void lookUpAll(MeshCore core, LongSupplier now) {
        List<BootstrapPeer> others = members.stream()
                .filter(peer -> peer.peer().isEmpty() || !peer.admits(self))
                .toList();
        unknownHosts.retainAll(others.stream().map(BootstrapPeer::host).toList());
        Map<BootstrapPeer, List<InetSocketAddress>> before = Map.copyOf(known);
        known.keySet().retainAll(others);
        // Literal addresses first, so that they do not wait for a name server.
        others.stream()
                .sorted(Comparator.comparing(peer -> peer.literal().isEmpty()))
                .forEach(peer -> lookUp(core, now, peer, rank(peer, others)));
        before.forEach((peer, addresses) -> addresses.stream()
                .filter(address -> !known.getOrDefault(peer, List.of()).contains(address))
                .forEach(address -> onMesh.accept(() -> core.forget(address, new Expected(peer)))));
        if (nextLookUp != null) {
            nextLookUp.cancel(false);
        }
        nextLookUp = background.schedule(
                () -> lookUpAll(core, now), unknownHosts.isEmpty() ? LOOK_UP_SECONDS : retrySeconds, TimeUnit.SECONDS);
        retrySeconds = unknownHosts.isEmpty() ? 1 : Math.min(LOOK_UP_SECONDS, 2 * retrySeconds);
    }

    /** How many entries for the same member come before one. */
    private static int rank(BootstrapPeer entry, List<BootstrapPeer> all) {
        return entry.peer().isEmpty()
                ? 0
                : all.stream()
                        .filter(other -> other.peer().equals(entry.peer()))
                        .toList()
                        .indexOf(entry);
    }

    private void lookUp(MeshCore core, LongSupplier now, BootstrapPeer peer, int rank) {
        try {
            List<InetSocketAddress> addresses = inTurn(resolver.resolve(peer.host())).stream()
                    .map(address -> new InetSocketAddress(address, peer.port()))
                    .toList();
            unknownHosts.remove(peer.host());
            List<InetSocketAddress> before = Objects.requireNonNullElse(known.put(peer, addresses), List.of());
            onMesh.accept(() -> {
                for (int i = 0; i < addresses.size(); i++) {
                    if (!before.contains(addresses.get(i))) {
                        core.bootstrap(now.getAsLong(), addresses.get(i), new Expected(peer), rank + i);
                    }
                }
            });
        } catch (UnknownHostException e) {
            // Perhaps the network is not there yet, or the name is wrong.
            if (unknownHosts.add(peer.host())) {
                hostUnknown.accept(peer.host());
            }
        }
    }

    /** All addresses of a host, one of each family after another: this machine may have one family only. */
    static List<InetAddress> inTurn(InetAddress[] addresses) {
        List<InetAddress> inTurn = new ArrayList<>();
        for (int i = 0; i < addresses.length; i++) {
            for (boolean ipv6 : new boolean[] {true, false}) {
                Arrays.stream(addresses)
                        .filter(address -> address instanceof Inet6Address == ipv6)
                        .skip(i)
                        .findFirst()
                        .ifPresent(inTurn::add);
            }
        }
        return inTurn.subList(0, Math.min(ADDRESSES_MAX, inTurn.size()));
    }

    /** Stores where peers are, for the last time. */
    void remember(MeshCore core) {
        store(core.remember(), true);
    }

    private synchronized void store(byte[] peers, boolean isLast) {
        Path file = settings.peersFile();
        if (file != null && (isLast || !background.isShutdown())) {
            try {
                DurableFile.write(file, peers);
                stored = peers;
            } catch (IOException e) {
                // As above: the next start asks the peers to begin with.
            }
        }
    }

    void close() {
        background.shutdownNow();
    }
}
