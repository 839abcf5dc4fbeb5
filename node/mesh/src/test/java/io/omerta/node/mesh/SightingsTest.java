package io.omerta.node.mesh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SightingsTest {
    private static final InetSocketAddress PEER = new InetSocketAddress("198.51.100.7", 9999);

    private final Sightings sightings = new Sightings();
    private final List<String> told = new ArrayList<>();

    private void listen() {
        sightings.tell((network, address) -> told.add(network + " " + address.getHostAddress()));
    }

    private static InetSocketAddress at(int last) {
        return new InetSocketAddress("203.0.113." + last, 1);
    }

    @Test
    void eachReportOverUdpOrTcpIsToldAndSoIsOneFromBeforeTheListener() {
        sightings.add(PEER, at(1));
        listen();
        sightings.add(StandIn.ofTcp(StandIn.FIRST_TCP, PEER), at(2));

        assertEquals(List.of("c63364 203.0.113.1", "c63364 203.0.113.2"), told);
    }

    @Test
    void aPeerThatCannotSeeAnIpv4AddressReportsNone() {
        listen();
        sightings.add(StandIn.ofRoute(5), at(1));
        sightings.add(new InetSocketAddress("2001:db8::1", 9999), at(1));

        assertEquals(List.of(), told);
    }
}
