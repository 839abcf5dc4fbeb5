package io.omerta.sim.network;

import static io.omerta.sim.network.TestNetwork.nodes;
import static io.omerta.sim.network.TestNetworks.MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.Fault.InFlight;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A node's processor. Messages here take 10 ms. */
final class BusyTest {
    private final TestNetwork network = TestNetwork.plain(TestNetworks.fast(2));

    private void busy(int node, long millis) {
        network.network().busy(node, millis * MILLIS);
    }

    @Test
    void messagesAreHandledOneAtATimeInOrderAtAConstantCost() {
        network.onArrival(() -> busy(1, 7));
        LongStream.range(0, 500).forEach(i -> network.send(0, 1, 0, i));
        network.run();
        assertEquals(LongStream.range(0, 500).boxed().toList(), network.arrived());
        assertEquals(
                LongStream.range(0, 500).mapToObj(i -> (10 + 7 * i) * MILLIS).toList(), network.arrivalTimes());
        assertEquals(1000, network.kernel().executed());
    }

    @Test
    void anEffectWaitsOnlyForTheWorkBeforeIt() {
        network.startTimer(0, MILLIS, 1);
        network.send(0, 1, 0, 1);
        busy(0, 3);
        network.send(0, 1, 0, 2);
        busy(0, 4);
        network.send(0, 1, 0, 3);
        network.startTimer(0, MILLIS, 2);
        assertEquals(3, network.network().accounting().inFlight());
        network.run();
        assertEquals(List.of(10 * MILLIS, 13 * MILLIS, 17 * MILLIS), network.arrivalTimes());
        assertEquals(List.of(7 * MILLIS, 8 * MILLIS), network.firingTimes());
    }

    @Test
    void aCrashDiscardsTheWorkAndAllThatWaitsForIt() {
        network.faults(new Fault.Crash(20 * MILLIS, MILLIS, nodes(0), false, InFlight.DELIVER));
        network.startTimer(0, MILLIS, 0);
        busy(0, 100);
        network.send(0, 1, 0, 1);
        network.send(1, 0, 0, 2);
        network.sendAt(30 * MILLIS, 1, 0, 0, 3).run();
        assertEquals(List.of(DropReason.SENDER_DOWN, DropReason.RECEIVER_DOWN), network.dropReasons());
        assertEquals(List.of(40 * MILLIS), network.arrivalTimes());
        assertEquals(List.of(), network.firings());
        assertTrue(network.network().accounting().balances());
    }

    @Test
    void aPauseSuspendsTheWorkAndKeepsTheOrder() {
        network.faults(new Fault.Pause(15 * MILLIS, 100 * MILLIS, nodes(0)));
        busy(0, 20);
        network.send(0, 1, 0, 3);
        network.send(1, 0, 0, 1);
        network.sendAt(30 * MILLIS, 1, 0, 0, 2).run();
        assertEquals(List.of(1L, 2L, 3L), network.arrived());
        assertEquals(List.of(120 * MILLIS, 120 * MILLIS, 130 * MILLIS), network.arrivalTimes());
    }

    @Test
    void theQueueOfABusyNodeIsBounded() {
        busy(1, 20);
        LongStream.range(0, 1001).forEach(i -> network.send(0, 1, 0, i));
        assertEquals(List.of(DropReason.QUEUE_FULL), network.run().dropReasons());
    }
}
