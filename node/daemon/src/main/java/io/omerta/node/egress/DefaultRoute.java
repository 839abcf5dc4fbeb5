package io.omerta.node.egress;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Whether this computer reaches an address as it reaches the Internet. Its links, a split VPN and a second gateway do not count; a VPN that
 * carries everything does, however it takes the default route over.
 */
final class DefaultRoute implements IntPredicate {
    /** The system's choice of a source address, which follows all routing tables and rules. */
    interface Sources {
        int towards(int address) throws IOException;
    }

    /** Stands for the Internet. It is nobody's since RFC 7526, and unlike the ranges for examples no local network borrows it. */
    private static final int ANYWHERE = Network.parse("192.88.99.254").address();

    private static final Path TABLE = Path.of("/proc/net/route");
    private static final int DISCARD_PORT = 9;

    /** @param hop the interface and the gateway */
    private record Route(Network network, String hop, long metric) {}

    private final List<Network> links;
    private final List<Route> table;
    private final Sources sources;
    private final int source;
    private final Optional<String> hop;

    /**
     * @param links the networks that the computer is in
     * @param table the lines of Linux's main table, which also shows routes that keep the source address
     * @throws IOException if there is no default route
     */
    DefaultRoute(List<Network> links, List<String> table, Sources sources) throws IOException {
        this.links = links;
        this.table = table.stream()
                .map(line -> line.split("\\s+", -1))
                .filter(columns -> columns.length > 7 && columns[1].matches("\\p{XDigit}{8}"))
                .map(DefaultRoute::route)
                .toList();
        this.sources = sources;
        this.source = sources.towards(ANYWHERE);
        this.hop = hop(ANYWHERE);
    }

    static DefaultRoute ofSystem() throws IOException {
        return new DefaultRoute(
                Network.own(),
                Files.exists(TABLE) ? Files.readAllLines(TABLE, StandardCharsets.ISO_8859_1) : List.of(),
                DefaultRoute::systemsSource);
    }

    /** Connecting a datagram socket looks the route up, and sends nothing. */
    private static int systemsSource(int address) throws IOException {
        try (DatagramChannel socket = DatagramChannel.open(StandardProtocolFamily.INET)) {
            socket.connect(new InetSocketAddress(Addressing.address(address), DISCARD_PORT));
            return Addressing.number(
                    ((InetSocketAddress) socket.getLocalAddress()).getAddress().getAddress());
        }
    }

    /** The columns are interface, destination, gateway, flags, two counters, metric and mask. */
    private static Route route(String[] columns) {
        int destination = Integer.parseUnsignedInt(columns[1], 16);
        return new Route(
                new Network(
                        ByteOrder.nativeOrder() == ByteOrder.BIG_ENDIAN
                                ? destination
                                : Integer.reverseBytes(destination),
                        Integer.bitCount(Integer.parseUnsignedInt(columns[7], 16))),
                columns[0] + " " + columns[2],
                Long.parseLong(columns[6]) & 0xffffffffL);
    }

    private Optional<String> hop(int address) {
        return table.stream()
                .filter(route -> route.network().contains(address))
                .min(Comparator.<Route>comparingInt(route -> -route.network().length())
                        .thenComparingLong(Route::metric))
                .map(Route::hop);
    }

    @Override
    public boolean test(int address) {
        try {
            return links.stream().noneMatch(link -> link.contains(address))
                    && hop(address).equals(hop)
                    && sources.towards(address) == source;
        } catch (IOException noRoute) {
            return false;
        }
    }
}
