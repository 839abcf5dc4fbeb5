package io.omerta.node.mesh;

import io.omerta.node.relay.Refusal;
import io.omerta.node.relay.Relay;
import io.omerta.node.relay.RelayLimits;
import io.omerta.node.relay.RelayStatus;
import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Carries datagrams between peers that are connected with this node and have both asked for it. It can neither read nor change
 * them unnoticed.
 */
final class RelayDesk {
    private final MeshContext context;
    private final Map<PeerId, Connection> connections;
    private final Relay relay;

    RelayDesk(MeshContext context, Map<PeerId, Connection> connections) {
        this.context = context;
        this.connections = connections;
        this.relay = new Relay(context.settings.relay());
    }

    void limit(RelayLimits limits, long now) {
        if (relay.isEnabled() && !limits.enabled()) {
            for (RelayStatus.Client client : relay.status(now).clients()) {
                Connection connection = connections.get(client.peer());
                if (connection != null) {
                    connection.tell(Control.of(Control.REFUSED, 0, Refusal.OFF.number()), now);
                }
            }
        }
        relay.limit(limits);
    }

    void reserve(Connection from, long now) {
        Refusal refusal = isOfNoUse(from) ? Refusal.NOT_REACHABLE : relay.reserve(from.peer, now);
        if (refusal == null) {
            int seconds = (int) (relay.nanosLeft(from.peer, now) / 1_000_000_000L);
            from.tell(Control.of(Control.RESERVED, 0, seconds), now);
        } else {
            from.tell(Control.of(Control.REFUSED, 0, refusal.number()), now);
        }
    }

    private boolean isOfNoUse(Connection to) {
        return relay.isEnabled() && !to.isDirect();
    }

    /** A peer wants to be joined with another; by that it asks to be a guest. */
    void connect(Connection from, PeerId wanted, long now) {
        Refusal refusal = isOfNoUse(from) ? Refusal.NOT_REACHABLE : relay.admit(from.peer, now);
        Connection to = connections.get(wanted);
        if (refusal == null) {
            refusal = to == null || !to.isDirect() ? Refusal.NOT_RESERVED : relay.refusal(from.peer, wanted, now);
        }
        if (refusal != null || to == null) {
            int reason = (refusal == null ? Refusal.NOT_RESERVED : refusal).number();
            from.tell(Control.of(Control.REFUSED, 0, reason, wanted), now);
            return;
        }
        long number = relay.join(from.peer, wanted, context.randomLong(), now).id();
        to.tell(Control.of(Control.ROUTE, number, 0, from.peer), now);
        from.tell(Control.of(Control.ROUTE, number, 0, wanted), now);
    }

    /** Takes a datagram on a route; gives false if the route is not one of this relay's. */
    boolean forward(InetSocketAddress from, byte[] datagram, int length, long now) {
        Relay.Route route = relay.route(ByteBuffer.wrap(datagram).getLong(Datagram.HEADER_BYTES));
        if (route == null) {
            return false;
        }
        InetSocketAddress to = destination(route, from, now);
        if (to != null && relay.admits(route, length, now, () -> context.uploadLimit.admitRelayed(length, now))) {
            context.send(to, datagram, length);
        }
        return true;
    }

    private @Nullable InetSocketAddress destination(Relay.Route route, InetSocketAddress from, long now) {
        Connection first = connections.get(route.first());
        Connection second = connections.get(route.second());
        if (first == null || second == null || !first.isDirect() || !second.isDirect()) {
            return null;
        }
        // A NAT may have given one end's former port to the other.
        if (first.reachability.sendsFrom(from, now) && !from.equals(second.path())) {
            return second.path();
        }
        return second.reachability.sendsFrom(from, now) ? first.path() : null;
    }

    void tick(long now) {
        for (Relay.Closed closed : relay.expire(now)) {
            Control message = Control.of(
                    Control.CLOSED, closed.route().id(), closed.reason().number());
            for (PeerId end :
                    new PeerId[] {closed.route().first(), closed.route().second()}) {
                Connection connection = connections.get(end);
                if (connection != null) {
                    connection.tell(message, now);
                }
            }
        }
    }

    RelayStatus status(long now) {
        return relay.status(now);
    }
}
