package io.omerta.node.mesh;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Who gives way when there is no room for another peer. Names are free and networks are not. */
final class Crowding {
    private Crowding() {}

    /**
     * The peer that has been silent for longest; else the latest one of the network with most peers, if that is more than the
     * newcomer's would have. All that come through relays count as one network.
     *
     * @param all the oldest first
     * @param newcomer where it is, or null if this node looks for it
     */
    static @Nullable Connection givingWay(Collection<Connection> all, @Nullable InetSocketAddress newcomer) {
        Connection silent = all.stream()
                .filter(connection -> !connection.isUp())
                .min(Comparator.comparingLong(Connection::receivedAt))
                .orElse(null);
        if (silent != null) {
            return silent;
        }
        Map<ByteBuffer, List<Connection>> networks = new LinkedHashMap<>();
        all.forEach(connection -> networks.computeIfAbsent(network(connection.path()), unknown -> new ArrayList<>())
                .add(connection));
        List<Connection> most = networks.values().stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
        int beside = networks.getOrDefault(network(newcomer), List.of()).size();
        return most.size() > beside + 1 ? most.get(most.size() - 1) : null;
    }

    private static ByteBuffer network(@Nullable InetSocketAddress path) {
        return path == null
                ? ByteBuffer.allocate(0)
                : Addresses.prefix(StandIn.isRoute(path) ? path : StandIn.real(path));
    }
}
