package io.omerta.node.mesh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnAddressesTest {
    private final OwnAddresses addresses = new OwnAddresses(List.of());

    private static InetSocketAddress port(int port) {
        return SimulatedNetwork.address("8.8.8.8", port);
    }

    private void seen(int peer, int network, InetSocketAddress address) {
        addresses.observed(
                SimulatedNode.identity(peer).peerId(),
                SimulatedNetwork.address("9.0." + network + ".1", 1),
                address,
                0);
    }

    @Test
    void theNamesOfOneNetworkDoNotSayWhereANodeIs() {
        seen(1, 1, port(1000));
        seen(2, 2, port(1000));

        for (int peer = 10; peer < 80; peer++) {
            seen(peer, 9, SimulatedNetwork.address("6.6.6.6", 666));
        }

        assertEquals(List.of(port(1000)), addresses.toAnnounce());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 6, 64})
    void aRouterThatGivesEachPeerAnotherPortIsNoReasonToAnnounceAgain(int peers) {
        for (int turn = 0; turn < 3 * peers; turn++) {
            seen(turn % peers, turn % peers, port(1000 + turn % peers));
            assertEquals(List.of(port(1000)), addresses.toAnnounce());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 6})
    void anotherPortForAllIsAnnounced(int peers) {
        for (int port : new int[] {1000, 2000}) {
            for (int peer = 0; peer < peers; peer++) {
                seen(peer, peer, port(port));
            }
            assertEquals(List.of(port(port)), addresses.toAnnounce());
        }
    }

    @Test
    void anotherRouterIsAnnouncedThoughItGivesEachPeerAnotherPort() {
        seen(1, 1, port(1000));
        seen(2, 2, port(1001));

        seen(1, 1, SimulatedNetwork.address("7.7.7.7", 1));
        seen(2, 2, SimulatedNetwork.address("7.7.7.7", 2));

        assertEquals(List.of(SimulatedNetwork.address("7.7.7.7", 1)), addresses.toAnnounce());
    }
}
