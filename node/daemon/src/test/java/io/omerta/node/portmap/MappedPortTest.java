package io.omerta.node.portmap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.portmap.PortMapping.State;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MappedPortTest {
    private static final Set<String> BOTH = Set.of("UDP 9999", "TCP 9999");

    private final FakeRouter router = new FakeRouter("UPnP");
    private final MappedPort port = new MappedPort(router, 9999, true, new byte[12]);

    private PortMapping refreshed() {
        port.refresh(() -> false);
        return port.status();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void aForgottenMappingIsBackWithinAMinute(String protocol) {
        router.protocol = protocol;
        assertEquals(Duration.ofMinutes(1), port.refresh(() -> false));
        router.table.clear();
        assertEquals(State.MAPPED, refreshed().state());
        assertEquals(BOTH, router.table.keySet());
        assertEquals(Optional.empty(), port.release());
        assertEquals(Map.of(), router.table);
    }

    @ParameterizedTest
    @CsvSource({"30, 15", "1, 4", "-1, 60"})
    void aLeaseIsRenewedAtHalfItsTimeWithinBounds(int granted, int pause) {
        router.protocol = "PCP";
        router.leaseSeconds = granted;
        assertEquals(Duration.ofSeconds(pause), port.refresh(() -> false));
    }

    @ParameterizedTest
    @CsvSource({
        "10.1.1.1, DOUBLE_NAT",
        "100.127.0.1, DOUBLE_NAT",
        "192.0.0.2, DOUBLE_NAT",
        "0.0.0.0, DOUBLE_NAT",
        "127.0.0.1, REFUSED",
        "224.0.0.1, REFUSED"
    })
    void anAddressThatNobodyCanReachIsNotPublished(String address, State state) {
        for (String protocol : List.of("UPnP", "PCP", "NAT-PMP")) {
            FakeRouter each = new FakeRouter(protocol);
            each.external = address;
            MappedPort mapped = new MappedPort(each, 9999, true, new byte[12]);
            mapped.refresh(() -> false);
            assertEquals(state, mapped.status().state(), protocol);
            assertEquals(Optional.empty(), mapped.status().publicAddress());
            mapped.release();
            assertEquals(Map.of(), each.table);
        }
    }

    @Test
    void anAddressIsWithdrawnAtTheSecondRenewalWithoutAnAnswer() {
        router.protocol = "PCP";
        refreshed();
        router.protocol = "none";
        assertEquals(State.MAPPED, refreshed().state());
        assertEquals(State.NO_ANSWER, refreshed().state());
        assertEquals(
                List.of(16L, 32L, 60L, 60L),
                Stream.generate(() -> port.refresh(() -> false).toSeconds())
                        .limit(4)
                        .toList());
        assertTrue(port.release().orElseThrow().detail().endsWith("release of UDP port 9999 and TCP port 9999"));
    }

    @Test
    void aTcpPortOfAnotherNumberIsReleasedAndUdpGoesOn() {
        router.protocol = "NAT-PMP";
        router.tcpPort = 1234;
        assertTrue(refreshed().detail().contains("UDP only"));
        assertEquals(Set.of("UDP 9999"), router.table.keySet());
    }

    @ParameterizedTest
    @CsvSource({"192.168.1.3, Omerta, 10000", "192.168.1.2, by hand, 9999"})
    void entriesOfOthersAreLeftAlone(String client, String description, int granted) {
        Map<String, String> before = Map.of("UDP 9999", FakeRouter.entry(client, description, 5));
        router.table.putAll(before);
        assertEquals(granted, refreshed().publicAddress().orElseThrow().getPort());
        port.release();
        assertEquals(before, router.table);
    }

    @Test
    void anEntryIsWrittenAgainOnlyWhenHalfItsLeaseIsOver() {
        refreshed();
        refreshed();
        assertEquals(2, router.writes);
        router.table.put("UDP 9999", FakeRouter.entry("192.168.1.2", "Omerta", 1_700));
        refreshed();
        assertEquals(3, router.writes);
    }

    @Test
    void aRouterWithoutLeasesGetsAPermanentMapping() {
        router.onlyPermanent = true;
        assertEquals(State.MAPPED, refreshed().state());
        assertEquals(BOTH, router.table.keySet());
    }

    @Test
    void aRouterThatOnlySaysYesIsFoundOut() {
        router.keepsNothing = true;
        assertTrue(refreshed().detail().contains("accepts the mapping but does not keep it"));
    }

    @ParameterizedTest
    @CsvSource({
        "http://192.168.1.7/a, /c",
        "http://192.168.1.1@192.168.1.7/, /c",
        "http://192.168.1.1/, http://192.168.1.7/c"
    })
    void aUrlOnAnotherHostIsNotFetched(String location, String control) {
        router.location = location;
        router.control = control;
        assertTrue(
                refreshed().detail().contains("not on the router"),
                port.status().detail());
        router.fetched.forEach(uri -> assertEquals("192.168.1.1", uri.getHost()));
    }

    @Test
    void xmlWithEntitiesIsNotParsed() {
        router.damage = text -> text.replace("<root", "<!DOCTYPE root [<!ENTITY a 'b'>]><root");
        assertTrue(refreshed().detail().contains("DOCTYPE"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void damagedAnswersEndInAPrintableStatus(String protocol) {
        Random random = new Random(1);
        router.protocol = protocol;
        router.damage = text -> {
            int at = random.nextInt(text.length());
            return switch (random.nextInt(6)) {
                case 0 -> text.substring(0, at);
                case 1 -> text.substring(0, at) + (char) random.nextInt(256) + text.substring(at + 1);
                default -> text;
            };
        };
        Set<State> seen = EnumSet.noneOf(State.class);
        for (int i = 0; i < 2_000; i++) {
            seen.add(refreshed().state());
            assertTrue(
                    port.status().describe().matches("[ -~]{20,300}"),
                    port.status().describe());
        }
        assertTrue(seen.containsAll(Set.of(State.MAPPED, State.REFUSED)), seen.toString());
    }

    @Test
    @Timeout(60)
    void aLaptopGetsAPortOnEachNetwork() throws InterruptedException {
        AtomicReference<Gateway> current = new AtomicReference<>();
        BlockingQueue<PortMapping> changes = new LinkedBlockingQueue<>();
        FakeRouter second = new FakeRouter("PCP");
        try (PortMapper mapper =
                PortMapper.start(() -> Optional.ofNullable(current.get()), 9999, false, "a", changes::add)) {
            assertEquals(State.NO_GATEWAY, changes.take().state());
            for (FakeRouter each : List.of(router, second)) {
                current.set(each);
                mapper.networkChanged();
                assertEquals(State.MAPPED, changes.take().state());
                assertEquals(Set.of("UDP 9999"), each.table.keySet());
            }
        }
        assertEquals(Map.of(), second.table);
    }

    @Test
    void theDefaultRouteOfTheLowestMetricNamesTheGateway() {
        String wifi = "wlan0\t00000000\t0A01010A\t0003\t0\t0\t600\t00000000\t0\t0\t0";
        String cable = "eth0\t00000000\t0A02020A\t0003\t0\t0\t100\t00000000\t0\t0\t0";
        String half = "tun0\t00000000\t0A03030A\t0003\t0\t0\t0\t00000080\t0\t0\t0";
        String vpn = "tun0\t00000000\t00000000\t0001\t0\t0\t50\t00000000\t0\t0\t0";
        assertEquals(
                Optional.of(FakeRouter.ip("10.2.2.10")), DefaultGateway.inRoutes(List.of("Iface", wifi, half, cable)));
        assertEquals(Optional.empty(), DefaultGateway.inRoutes(List.of(wifi, vpn)));
    }
}
