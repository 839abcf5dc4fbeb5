package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An address at which there is said to be a member of the network. It is asked as long as nobody from there answers. */
final class Seed {
    private static final long SECOND = 1_000_000_000L;

    private final MeshContext context;
    private final InetSocketAddress address;
    private final Predicate<PeerId> expected;
    private final Attempts attempts;
    private @Nullable PeerId found;

    Seed(MeshContext context, InetSocketAddress address, Predicate<PeerId> expected, long now) {
        this.context = context;
        this.address = address;
        this.expected = expected;
        this.attempts = new Attempts(context, now);
    }

    InetSocketAddress address() {
        return address;
    }

    /** Somebody is connected from some address. */
    void reached(PeerId peer, InetSocketAddress path) {
        if (address.equals(path) && expected.test(peer)) {
            found = peer;
        }
    }

    void tick(long now, Map<PeerId, Connection> connections) {
        Connection connection = found == null ? null : connections.get(found);
        if (connection != null && (connection.isUp() || connection.isTurnedAway(now))) {
            attempts.restart(now + SECOND);
        } else if (attempts.isDue(now)) {
            attempts.begin(Dial.stranger(context, attempts.count(), expected, now), List.of(address), now);
        } else {
            attempts.repeat(List.of(address), now);
        }
    }

    long wakeAt() {
        return attempts.wakeAt();
    }

    /** This node may have another address now, or the old way may be open again. */
    void hurry(long now) {
        attempts.restart(now);
    }
}
