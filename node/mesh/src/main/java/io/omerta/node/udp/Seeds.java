package io.omerta.node.udp;

import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.mesh.MeshCore;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Whom a node asks first: peers with host names, which are looked up again and again on a thread of their own because that
 * blocks, and peers that it knew before.
 */
final class Seeds {
    private static final long LOOK_UP_SECONDS = 60;

    /** Of one host. */
    private static final int ADDRESSES_MAX = 16;

    private final UdpSettings settings;
    private final Consumer<Runnable> onMesh;
    private final Consumer<String> hostUnknown;
    private final Set<String> unknownHosts = new HashSet<>();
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

    /**
     * @param onMesh does something on the mesh's thread
     * @param hostUnknown is told once of each name that cannot be looked up
     */
    Seeds(UdpSettings settings, Consumer<Runnable> onMesh, Consumer<String> hostUnknown) {
        this.settings = settings;
        this.onMesh = onMesh;
        this.hostUnknown = hostUnknown;
        members.addAll(settings.bootstrap());
    }

    void start(MeshCore core, LongSupplier now) {
        Path file = settings.peersFile();
        if (file != null && Files.exists(file)) {
            try {
                core.recall(now.getAsLong(), Files.readAllBytes(file));
            } catch (IOException e) {
                // It only saves time; the peers to begin with are asked in any case.
            }
        }
        Future<?> unused =
                background.scheduleWithFixedDelay(() -> lookUp(core, now), 0, LOOK_UP_SECONDS, TimeUnit.SECONDS);
        unused = background.scheduleWithFixedDelay(
                () -> onMesh.accept(() -> remember(core)), LOOK_UP_SECONDS, LOOK_UP_SECONDS, TimeUnit.SECONDS);
    }

    /** Asks further members, too. */
    void add(MeshCore core, List<BootstrapPeer> more, LongSupplier now) {
        if (members.addAll(more)) {
            background.execute(() -> lookUp(core, now));
        }
    }

    private void lookUp(MeshCore core, LongSupplier now) {
        for (BootstrapPeer peer : members) {
            try {
                List<InetSocketAddress> addresses = inTurn(InetAddress.getAllByName(peer.host())).stream()
                        .map(address -> new InetSocketAddress(address, peer.port()))
                        .toList();
                if (!addresses.equals(known.put(peer, addresses))) {
                    onMesh.accept(
                            () -> addresses.forEach(address -> core.bootstrap(now.getAsLong(), address, peer::admits)));
                }
            } catch (UnknownHostException e) {
                // Perhaps the network is not there yet, or the name is wrong.
                if (unknownHosts.add(peer.host())) {
                    hostUnknown.accept(peer.host());
                }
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

    /** Stores where peers are. */
    void remember(MeshCore core) {
        Path file = settings.peersFile();
        if (file != null) {
            try {
                Path next = file.resolveSibling(file.getFileName() + ".next");
                Files.write(next, core.remember());
                Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                // As above: the next start asks the peers to begin with.
            }
        }
    }

    void close() {
        background.shutdownNow();
    }
}
