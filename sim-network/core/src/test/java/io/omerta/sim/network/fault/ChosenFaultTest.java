package io.omerta.sim.network.fault;

import static io.omerta.sim.network.TestNetwork.nodes;
import static io.omerta.sim.network.TestNetworks.MILLIS;
import static io.omerta.sim.network.TestNetworks.NEAR_NANOS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Accounting;
import io.omerta.sim.network.Contention;
import io.omerta.sim.network.DropReason;
import io.omerta.sim.network.NetworkOptions;
import io.omerta.sim.network.TestNetwork;
import io.omerta.sim.network.TestNetworks;
import io.omerta.sim.network.fault.ChosenFault.Choice;
import io.omerta.sim.network.fault.ChosenFault.Delay;
import io.omerta.sim.network.fault.ChosenFault.Step;
import io.omerta.sim.network.transport.TransportOptions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Faults that strike one message or step, or each with a probability. */
final class ChosenFaultTest {
    private static final long SECOND = 1000 * MILLIS;
    private static final NodeSelector ALL = new NodeSelector.All();

    private static TestNetwork network(Contention contention, Fault... faults) {
        return TestNetwork.of(TestNetworks.fast(3), contention, NetworkOptions.DEFAULT.queueLimitNanos())
                .faults(faults);
    }

    /** Messages 1 to 4 from node 0 to node 1, a second apart. */
    private static TestNetwork sendFour(TestNetwork network) {
        for (int i = 1; i <= 4; i++) {
            network.sendAt(i * SECOND, 0, 1, 0, i);
        }
        return network.run();
    }

    private static Fault delay(long nth, long nanos) {
        return new ChosenFault.DelayMessage(
                0, Fault.FOREVER, nodes(0), nodes(1), List.of(), Choice.nth(nth), new Delay(nanos, false));
    }

    private static Fault drop(long at, long duration, Choice choice) {
        return new ChosenFault.DropMessage(at, duration, ALL, ALL, List.of(), choice);
    }

    private static Fault crash(int node, Step step, long nth, long downtime, Fault.InFlight inFlight) {
        return new ChosenFault.CrashAfter(
                0, Fault.FOREVER, nodes(node), step, List.of(), Choice.nth(nth), 0, downtime, false, inFlight);
    }

    @ParameterizedTest
    @EnumSource(Contention.class)
    void aDelayedMessageIsOvertakenAndCountedOnce(Contention contention) {
        TestNetwork network = sendFour(network(contention, delay(1, 1500 * MILLIS), delay(3, 10 * SECOND)));

        assertEquals(List.of(2L, 1L, 4L, 3L), network.arrived());
        assertEquals(2500 * MILLIS + NEAR_NANOS, network.arrivalTimes().get(1));
        assertEquals(new Accounting(4, 0, 4, 0, 0), network.network().accounting());
    }

    @Test
    void aFaultCountsOnlyItsPathAndWindow() {
        TestNetwork network = network(Contention.NONE, drop(2 * SECOND, SECOND, Choice.each(1)), delay(1, 9 * SECOND));
        sendFour(network.sendAt(1, 2, 1, 0, 20).sendAt(2, 0, 2, 0, 30));

        assertEquals(List.of(20L, 30L, 3L, 4L, 1L), network.arrived());
        assertEquals(List.of(DropReason.LOSS), network.dropReasons());
    }

    @Test
    void aMessageKeepsItsNumberWhateverOtherFaultsDoToEarlierOnes() {
        Fault third = drop(0, Fault.FOREVER, Choice.nth(3));
        Fault pause = new Fault.Pause(0, 2500 * MILLIS, nodes(1));

        assertEquals(
                List.of(2L, 4L),
                sendFour(network(Contention.NONE, drop(0, Fault.FOREVER, Choice.nth(1)), pause, third))
                        .arrived());
    }

    @ParameterizedTest
    @EnumSource(Contention.class)
    void aCopyArrivesAfterItsDelay(Contention contention) {
        TestNetwork network = sendFour(network(
                contention,
                new ChosenFault.DuplicateMessage(
                        0, Fault.FOREVER, ALL, ALL, List.of(), Choice.nth(1), new Delay(2500 * MILLIS, false))));

        assertEquals(List.of(1L, 2L, 3L, 1L, 4L), network.arrived());
        assertEquals(new Accounting(4, 1, 5, 0, 0), network.network().accounting());
    }

    private static TestNetwork reliable(Fault... faults) {
        TestNetwork network = network(Contention.NONE, faults);
        network.network().useReliableTransport(TransportOptions.DEFAULT);
        return sendFour(network);
    }

    @Test
    void theReliableTransportKeepsItsOrderAndLosesNothing() {
        TestNetwork network = reliable(delay(2, 1500 * MILLIS), drop(0, Fault.FOREVER, Choice.each(1)));

        assertEquals(List.of(1L, 2L, 3L, 4L), network.arrived());
        assertEquals(network.arrivalTimes().get(1), network.arrivalTimes().get(2));
    }

    @Test
    void aLateMessageOfABrokenConnectionDoesNotReachTheRestartedNode() {
        TestNetwork network = reliable(
                delay(2, 5 * SECOND), new Fault.Crash(3500 * MILLIS, MILLIS, nodes(1), false, Fault.InFlight.DELIVER));

        assertEquals(List.of(1L, 4L), network.arrived());
        assertEquals(new Accounting(4, 0, 2, 2, 0), network.network().accounting());
    }

    @Test
    void aNodeFinishesItsStepAndTakesNoOtherOfTheSameInstant() {
        TestNetwork network =
                network(Contention.NONE, crash(1, Step.RECEIVE, 2, 1500 * MILLIS, Fault.InFlight.DELIVER));
        sendFour(network.sendAt(2 * SECOND, 2, 1, 0, 20));

        assertEquals(List.of(1L, 2L, 4L), network.arrived());
        assertEquals(List.of(DropReason.RECEIVER_DOWN, DropReason.RECEIVER_DOWN), network.dropReasons());
    }

    @Test
    void aCrashAfterASendCanTakeTheMessageWithIt() {
        assertEquals(
                List.of(1L, 3L, 4L),
                sendFour(network(Contention.NONE, crash(0, Step.SEND, 2, MILLIS, Fault.InFlight.DROP)))
                        .arrived());
    }

    @Test
    void aCrashAfterATimerDiscardsTheOthers() {
        TestNetwork network = network(Contention.NONE, crash(0, Step.TIMER, 1, 1, Fault.InFlight.DELIVER));
        network.startTimerAt(0, 0, SECOND, 1).startTimerAt(0, 0, SECOND, 2).run();

        assertEquals(1, network.firings().size());
    }

    /** Binomial(4000, 0.25): beyond five standard deviations with probability below 1e-6. */
    @Test
    void aProbabilityStrikesItsShareWithDelaysUpToTheLimit() {
        TestNetwork network = network(
                Contention.NONE,
                new ChosenFault.DelayMessage(
                        0, Fault.FOREVER, ALL, ALL, List.of(), Choice.each(0.25), new Delay(SECOND, true)));
        for (int i = 0; i < 4000; i++) {
            network.sendAt(0, 0, 1, 0, i);
        }
        List<Long> times = network.run().arrivalTimes();

        assertEquals(1000, times.stream().filter(time -> time > NEAR_NANOS).count(), 5 * Math.sqrt(750));
        assertTrue(times.get(3999) > 900 * MILLIS && times.get(3999) < SECOND + NEAR_NANOS);
    }

    @Test
    void aFaultIsHealedWhenItsLastMessageCanHaveArrived() {
        assertEquals(
                7,
                new ChosenFault.DelayMessage(1, 2, ALL, ALL, List.of(), Choice.nth(1), new Delay(4, true)).healedAt());
        assertEquals(Fault.FOREVER, delay(1, EventKernel.MAX_TIME_NANOS).healedAt());
    }
}
