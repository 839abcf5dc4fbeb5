package io.omerta.sim.network.transport;

import static io.omerta.sim.network.TestNetwork.nodes;
import static io.omerta.sim.network.TestNetworks.MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.network.TestNetwork;
import io.omerta.sim.network.TestNetworks;
import io.omerta.sim.network.fault.Fault;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No message of a reliable connection is lost without an event. */
final class DisconnectTest {
    private final List<String> told = new ArrayList<>();

    private TestNetwork network(Fault... faults) {
        TestNetwork network = TestNetwork.plain(TestNetworks.fast(3)).faults(faults);
        network.network().useReliableTransport(TransportOptions.DEFAULT);
        network.network().onDisconnect((node, peer, reason) -> told.add(node + " " + peer + " " + reason));
        return network;
    }

    private static Fault crash(int node, long atMillis, long millis) {
        return new Fault.Crash(atMillis * MILLIS, millis * MILLIS, nodes(node), false, Fault.InFlight.DELIVER);
    }

    @Test
    void aCrashResetsEachConnectionOnceWhoeverOpenedIt() {
        network(crash(1, 100, 50))
                .sendAt(0, 0, 1, 10, 1)
                .sendAt(0, 1, 0, 10, 2)
                .sendAt(0, 1, 2, 10, 3)
                .run();
        assertEquals(List.of("0 1 RESET", "2 1 RESET"), told);
    }

    @Test
    void theResetFollowsTheLastMessageOfTheCrashedPeer() {
        TestNetwork network = TestNetwork.plain(TestNetworks.fast(2)).faults(crash(1, 100, 500));
        network.network().useReliableTransport(TransportOptions.DEFAULT);
        network.network().onDisconnect((node, peer, reason) -> told.add(reason + " after " + network.arrived()));
        network.sendAt(0, 1, 0, 10, 1)
                .sendAt(0, 0, 1, 10, 2)
                .sendAt(99 * MILLIS, 1, 0, 10, 3)
                .run();
        assertEquals(3, network.arrived().size());
        assertEquals(List.of("RESET after " + network.arrived()), told);
    }

    @Test
    void aNodeThatIsDownRefuses() {
        TestNetwork network =
                network(crash(1, 0, 50)).sendAt(MILLIS, 0, 1, 10, 1).sendAt(60 * MILLIS, 0, 1, 10, 2);
        assertEquals(List.of(2L), network.run().arrived());
        assertEquals(List.of("0 1 REFUSED"), told);
    }

    @Test
    void aSenderThatGivesUpIsTold() {
        network(new Fault.Loss(0, Fault.FOREVER, nodes(1), 1, null))
                .sendAt(1, 0, 1, 10, 1)
                .run();
        assertEquals(List.of("0 1 TIMED_OUT"), told);
    }

    @Test
    void aFullBufferBreaksTheConnectionAndLeavesNoGap() {
        TestNetwork network = network();
        for (int i = 0; i < 100_002; i++) {
            network.send(0, 1, 1, i);
        }
        assertEquals(List.of(), network.run().arrived());
        assertEquals(List.of("0 1 OVERFLOW"), told);
    }

    @Test
    void aBusyNodeOpensNoNewConnectionBeforeItHasHeardOfTheOldOne() {
        TestNetwork network = network(crash(1, 100, 1)).sendAt(0, 0, 1, 10, 1);
        network.at(95 * MILLIS, () -> {
            network.send(0, 1, 10, 2);
            network.network().busy(0, 50 * MILLIS);
            network.send(0, 1, 10, 3);
        });
        network.sendAt(200 * MILLIS, 0, 1, 10, 4).run();
        assertEquals(List.of(1L, 4L), network.arrived());
        assertEquals(List.of("0 1 RESET"), told);
    }

    @Test
    void aRestartedNodeHearsNothingOfItsEarlierConnections() {
        network(crash(0, 35, 1), crash(1, 37, 50))
                .sendAt(0, 0, 1, 10, 1)
                .sendAt(34 * MILLIS, 0, 1, 10, 2)
                .run();
        assertEquals(List.of(), told, "node 1 crashed before the last message, so it hears nothing either");
    }
}
