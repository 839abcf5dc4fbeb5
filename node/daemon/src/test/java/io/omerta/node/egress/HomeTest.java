package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Routes are given here; the system is not asked. */
class HomeTest {
    private static final int WEB = address("198.51.100.7");
    private static final int OTHER_WEB = address("203.0.113.7");

    private long now;
    private int asked;
    private List<Network> links = List.of();
    private DefaultRoute.Sources sources = to -> 1;
    private final Set<Integer> own = new HashSet<>();
    private final List<String> table = new ArrayList<>(
            List.of("Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT"));
    private final Home home = new Home(own::contains, this::read, () -> now);

    HomeTest() {
        route("0.0.0.0/0", "eth0", "192.168.1.1", 100);
    }

    private static int address(String text) {
        return Network.parse(text).address();
    }

    private static String hex(int address) {
        return "%08X"
                .formatted(ByteBuffer.allocate(4)
                        .putInt(address)
                        .order(ByteOrder.nativeOrder())
                        .getInt(0));
    }

    private void route(String network, String device, String gateway, int metric) {
        Network to = Network.parse(network);
        String mask = hex((int) (-1L << (32 - to.length())));
        table.add(String.join(
                "\t", device, hex(to.address()), hex(address(gateway)), "0003\t0\t0", "" + metric, mask, "0"));
        now += Home.FRESH_NANOS;
    }

    private DefaultRoute read() throws IOException {
        asked++;
        return new DefaultRoute(links, table, sources);
    }

    @Test
    void theSystemIsNotAskedForEachPacketButANewNetworkIsSoonKnown() {
        assertFalse(home.test(WEB));
        assertFalse(home.test(WEB));
        assertEquals(1, asked);

        links = List.of(new Network(WEB, 24));
        now += Home.FRESH_NANOS;

        assertTrue(home.test(WEB));
    }

    @Test
    void whileTheSystemCannotTellNothingCountsAsPublic() {
        sources = to -> {
            throw new IOException("Too many open files");
        };
        assertTrue(home.test(WEB));

        sources = to -> 1;
        now += Home.FRESH_NANOS;

        assertFalse(home.test(WEB));
    }

    @Test
    void aPublicAddressOfTheNodeIsClosedAsSoonAsItIsLearnt() {
        assertFalse(home.test(WEB));
        own.add(WEB);
        assertTrue(home.test(WEB));
        assertFalse(home.test(WEB + 1));
    }

    @Test
    void whatAnotherInterfaceOrGatewayCarriesIsAtHome() {
        route("198.51.100.0/30", "tun0", "0.0.0.0", 0);
        route("198.51.100.4/30", "eth0", "192.168.1.5", 0);
        route("198.51.100.8/30", "eth0", "0.0.0.0", 0);
        route("198.51.100.12/30", "eth0", "192.168.1.1", 0);
        route("0.0.0.0/0", "wlan0", "192.168.2.1", 600);

        assertTrue(home.test(address("198.51.100.1")));
        assertTrue(home.test(address("198.51.100.5")));
        assertTrue(home.test(address("198.51.100.9")));
        assertFalse(home.test(address("198.51.100.13")));
        assertFalse(home.test(OTHER_WEB));
    }

    @Test
    void aVpnWithATableOfItsOwnIsKnownByItsSourceAddress() {
        sources = to -> to == WEB ? 2 : 1;

        assertTrue(home.test(WEB));
        assertFalse(home.test(OTHER_WEB));
    }

    @Test
    void aVpnThatCarriesEverythingIsTheWayToTheInternet() {
        route("0.0.0.0/1", "tun0", "10.8.0.1", 0);
        route("128.0.0.0/1", "tun0", "10.8.0.1", 0);

        assertFalse(home.test(address("1.2.3.4")));
        assertFalse(home.test(WEB));
    }
}
