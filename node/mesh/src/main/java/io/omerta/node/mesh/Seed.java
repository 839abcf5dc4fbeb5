package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An address at which a member is said to be. It is tried, over UDP and then TCP, until that member is connected directly. */
final class Seed {
    private static final long SECOND = 1_000_000_000L;

    /** Between the addresses of one member, as in RFC 8305. */
    private static final long STAGGER = SECOND / 4;

    /** Routers keep an unanswered mapping for about 30 s. A node without peers keeps it open for the other side's hello. */
    private static final long WAIT_ALONE = 20 * SECOND;

    private final MeshContext context;
    private final InetSocketAddress address;
    private final Predicate<PeerId> expected;
    private final boolean acceptsAnyone;
    private final long delay;
    private final Attempts attempts;
    private @Nullable PeerId found;
    private long silentSince;
    private boolean resting;

    Seed(MeshContext context, InetSocketAddress address, Predicate<PeerId> expected, int rank, long now) {
        this.context = context;
        this.address = address;
        this.expected = expected;
        this.acceptsAnyone = expected.test(context.identity.peerId());
        this.delay = rank * STAGGER;
        this.attempts = new Attempts(context, now + delay);
        this.silentSince = now;
    }

    InetSocketAddress address() {
        return address;
    }

    /** Members of different homes may have the same private address. */
    boolean is(InetSocketAddress at, Predicate<PeerId> member) {
        return address.equals(at) && expected.equals(member);
    }

    boolean repeats(Seed other) {
        return is(other.address, other.expected);
    }

    long silentSince() {
        return silentSince;
    }

    /** Whether this address is known to be a member's. */
    boolean belongsTo(PeerId peer) {
        return acceptsAnyone ? Objects.equals(peer, found) : expected.test(peer);
    }

    /** Whether a connection is with this member, at this address. */
    boolean isPathOf(Connection connection) {
        return Objects.equals(connection.peer, found) && address.equals(connection.address());
    }

    /** Whether this address was given without an id, and a peer has answered there. */
    boolean hasFound(PeerId peer, InetSocketAddress at) {
        return acceptsAnyone && address.equals(at) && belongsTo(peer);
    }

    /** Somebody is connected from some address. */
    void reached(PeerId peer, InetSocketAddress path) {
        if (expected.test(peer) && (!acceptsAnyone || address.equals(context.real(path)))) {
            found = peer;
        }
    }

    /** @param local the addresses of this node, which may equal those of a member in another LAN */
    void tick(long now, Map<PeerId, Connection> connections, List<InetSocketAddress> local) {
        if (found == null && attempts.isDue(now)) {
            found = connections.keySet().stream()
                    .filter(this::belongsTo)
                    .findFirst()
                    .orElse(null);
        }
        Connection connection = found == null ? null : connections.get(found);
        resting = connection != null && (connection.isDirect() || connection.isTurnedAway(now));
        if (resting) {
            attempts.restart(now + SECOND + delay);
            silentSince = now;
        } else if (local.contains(address)) {
            resting = true;
        } else if (attempts.isDue(now)) {
            List<InetSocketAddress> paths =
                    attempts.needsTcp() ? List.of(address, context.tcp.to(address)) : List.of(address);
            attempts.begin(Dial.stranger(context, attempts.count(), expected, now), paths, now);
            if (connections.values().stream().noneMatch(Connection::isUp)) {
                attempts.dueBy(now + WAIT_ALONE);
            }
        } else {
            attempts.repeat(List.of(address), now);
        }
    }

    long wakeAt() {
        return resting ? Long.MAX_VALUE : attempts.wakeAt(); // the mesh ticks every second anyway
    }

    /** This node may have another address now, or the old path may be open again. */
    void hurry(long now) {
        attempts.restart(now + delay);
    }

    void end() {
        attempts.end();
    }
}
