package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The routes through relays of which this node is an end, by their numbers. */
final class Routes {
    private record Route(Connection relay, PeerId peer) {}

    private final Map<Long, Route> routes = new LinkedHashMap<>();

    /** Writes a datagram as it travels on a route, and gives its length. */
    static int wrap(long number, byte[] datagram, int length, byte[] to) {
        ByteBuffer.wrap(to)
                .putInt(Datagram.MAGIC)
                .put(Datagram.RELAYED)
                .putLong(number)
                .put(datagram, 0, length);
        return Datagram.ROUTE_HEADER_BYTES + length;
    }

    /** Notes a route; gives false if another relay has one with that number. */
    boolean add(long number, Connection relay, PeerId peer, int countMax) {
        Route known = routes.remove(number);
        if (known != null && known.relay != relay) {
            routes.put(number, known);
            return false;
        }
        routes.put(number, new Route(relay, peer));
        if (routes.size() > countMax) {
            routes.remove(routes.keySet().iterator().next());
        }
        return true;
    }

    /** Ends a route, if it is that relay's; gives to whom it led then. */
    @Nullable
    PeerId remove(long number, Connection relay) {
        Route route = relay(number) == relay ? routes.remove(number) : null;
        return route == null ? null : route.peer;
    }

    /** Who carries what is sent on a route, or null if there is none. */
    @Nullable
    Connection relay(long number) {
        Route route = routes.get(number);
        return route == null ? null : route.relay;
    }

    boolean leadTo(PeerId peer) {
        return routes.values().stream().anyMatch(route -> route.peer.equals(peer));
    }

    /** Forgets the routes of relays that cannot be reached directly any more. */
    void removeLost(Map<PeerId, Connection> connections) {
        routes.values().removeIf(route -> !route.relay.isDirect() || connections.get(route.relay.peer) != route.relay);
    }
}
