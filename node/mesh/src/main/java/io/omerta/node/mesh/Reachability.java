package io.omerta.node.mesh;

import io.omerta.protocol.crypto.RecentlyUsed;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a peer is: the path that is used, and other addresses at which it may be. An address becomes the path only when the
 * peer has shown that it receives there.
 */
final class Reachability {
    private static final int ADDRESSES_MAX = 8;
    private static final int TRIES_MAX = 8;

    /**
     * For how long a challenge is not given up for another. A challenge and its answer are datagrams, too: where many ways are
     * open between two peers, each would cause two more.
     */
    private static final long HOLD_NANOS = 1_000_000_000;

    /** Longer than the time between two keepalives of one side. */
    private static final long SOURCE_NANOS = 45_000_000_000L;

    private final MeshContext context;

    /** When an authentic datagram last came from each address. */
    private final Map<InetSocketAddress, Long> sources = new RecentlyUsed<>(ADDRESSES_MAX);

    /** Where it once was, the latest last, and where others say that it is. */
    private final Set<InetSocketAddress> known = new LinkedHashSet<>();

    private Set<InetSocketAddress> announced = Set.of();
    private long announcedUntilMillis;
    private @Nullable InetSocketAddress path;
    private @Nullable InetSocketAddress challenged;
    private @Nullable InetSocketAddress waiting;
    private long heldUntil;
    private long token;
    private int tries;

    Reachability(MeshContext context) {
        this.context = context;
    }

    @Nullable
    InetSocketAddress path() {
        return path;
    }

    /** Uses an address that the peer has proved. */
    void use(InetSocketAddress address) {
        path = address;
        know(address);
        challenged = null;
        waiting = null;
    }

    void heardFrom(InetSocketAddress address, long now) {
        if (!StandIn.isRoute(address)) {
            sources.put(address, now);
        }
    }

    /** Each side chooses its own path, so the peer may send over IPv4, say, while it receives over IPv6. */
    boolean sendsFrom(InetSocketAddress address, long now) {
        return address.equals(path) || now - sources.getOrDefault(address, now - SOURCE_NANOS) < SOURCE_NANOS;
    }

    /** The peer is said to be there, until a time in milliseconds since 1970. */
    void announce(Collection<InetSocketAddress> addresses, long untilMillis) {
        announcedUntilMillis = untilMillis;
        announced =
                new LinkedHashSet<>(new ArrayList<>(addresses).subList(0, Math.min(ADDRESSES_MAX, addresses.size())));
    }

    /** The peer may be found at an address, or through a relay. */
    void know(InetSocketAddress address) {
        known.remove(address);
        known.add(address);
        while (known.size() > ADDRESSES_MAX) {
            known.remove(known.iterator().next());
        }
    }

    /**
     * Everywhere a handshake may find the peer.
     *
     * @param routes whether also through relays, and on TCP connections other than the path
     */
    List<InetSocketAddress> everywhere(boolean routes) {
        Set<InetSocketAddress> all = new LinkedHashSet<>(known);
        all.removeIf(address -> StandIn.isRoute(address) && (!routes || !context.isOpen(address)));
        all.removeIf(address -> StandIn.isTcp(address) && !routes && !address.equals(path));
        all.addAll(announced());
        return List.copyOf(all);
    }

    private Set<InetSocketAddress> announced() {
        return context.surroundings.epochMillis() <= announcedUntilMillis ? announced : Set.of();
    }

    /** The addresses at which the peer may receive UDP. */
    List<InetSocketAddress> overUdp() {
        return everywhere(true).stream()
                .map(address -> StandIn.isTcp(address) && context.tcp.listens(context.real(address))
                        ? context.real(address)
                        : address)
                .filter(address -> !StandIn.is(address))
                .distinct()
                .toList();
    }

    /** TCP paths to the peer. Private addresses are left out, which keeps members from directing connections at them. */
    List<InetSocketAddress> overTcp() {
        return Stream.concat(Stream.ofNullable(path), announced().stream())
                .filter(Addresses::isGlobal)
                .distinct()
                .map(context.tcp::to)
                .toList();
    }

    /**
     * Whether an address from which the peer has sent something may be a better path: a costlier one only is if nothing else works.
     *
     * @param latest whether it was sent later than all that has come before
     * @param doubtful whether the path may no longer work
     */
    boolean isBetter(InetSocketAddress from, boolean latest, boolean doubtful) {
        if (path == null || from.equals(path)) {
            return path == null;
        }
        return cost(from) < cost(path) || (latest && (cost(from) == cost(path) || doubtful));
    }

    /** UDP is better than TCP, which is better than a relay. */
    private static int cost(InetSocketAddress address) {
        return StandIn.isRoute(address) ? 2 : StandIn.isTcp(address) ? 1 : 0;
    }

    /** Begins to ask whether the peer receives at an address; gives false if it is being asked already, or has to wait. */
    boolean challenge(InetSocketAddress address, long now) {
        if (address.equals(challenged)) {
            waiting = null;
            return false;
        }
        if (challenged != null && now < heldUntil && cost(address) >= cost(challenged)) {
            waiting = address;
            return false;
        }
        challenged = address;
        waiting = null;
        heldUntil = now + HOLD_NANOS;
        token = context.randomLong();
        tries = 0;
        return true;
    }

    /** The address to be asked, or null; each call is a try. */
    @Nullable
    InetSocketAddress nextChallenge(long now) {
        if (waiting != null) {
            challenge(waiting, now);
        }
        if (challenged != null && ++tries > TRIES_MAX) {
            challenged = null;
        }
        return challenged;
    }

    boolean isChallenging() {
        return challenged != null;
    }

    /** What the peer must return from there. */
    long token() {
        return token;
    }

    /** Whether an answer proves the address that was asked about. */
    boolean isProved(long answer, InetSocketAddress from) {
        return challenged != null && answer == token && from.equals(challenged);
    }
}
