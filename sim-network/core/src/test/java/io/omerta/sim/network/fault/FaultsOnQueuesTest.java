package io.omerta.sim.network.fault;

import static io.omerta.sim.network.TestNetwork.nodes;
import static io.omerta.sim.network.TestNetworks.MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.network.Contention;
import io.omerta.sim.network.DropReason;
import io.omerta.sim.network.TestNetwork;
import io.omerta.sim.network.TestNetworks;
import io.omerta.sim.network.fault.Fault.InFlight;
import io.omerta.sim.network.transport.TransportOptions;
import io.omerta.sim.random.law.Weibull;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Faults that begin or end while messages are queued. A link carries 1,000 bytes a millisecond, and propagation takes 10 ms. */
final class FaultsOnQueuesTest {
    /** Four messages that leave one after the other, in 100 ms each. */
    private static TestNetwork burst(Contention contention, Fault... faults) {
        TestNetwork network =
                TestNetwork.of(TestNetworks.fast(3), contention, 400 * MILLIS).faults(faults);
        LongStream.range(0, 4).forEach(i -> network.sendAt(0, 0, 1, 100_000, i));
        return network;
    }

    private static List<Long> millis(TestNetwork network) {
        return network.run().arrivalTimes().stream()
                .map(nanos -> Math.round(nanos / 1e6))
                .toList();
    }

    private static Fault partition(long atMillis, long millis) {
        return new Fault.Partition(
                atMillis * MILLIS,
                millis * MILLIS,
                Fault.PartitionShape.SYMMETRIC,
                List.of(nodes(0), nodes(1)),
                0,
                InFlight.DELIVER);
    }

    @Test
    void aCrashDeliversOnlyWhatHasLeftAndFreesTheReceiversDownlink() {
        TestNetwork network =
                burst(Contention.QUEUES, new Fault.Crash(105 * MILLIS, MILLIS, nodes(0), false, InFlight.DELIVER));
        assertEquals(List.of(110L, 131L), millis(network.sendAt(120 * MILLIS, 2, 1, 1000, 9)));
        assertEquals(Collections.nCopies(3, DropReason.SENDER_DOWN), network.dropReasons());
    }

    @Test
    void aRestartedReceiverGetsNoMessageOfWhichItMissedAPart() {
        Fault crash = new Fault.Crash(120 * MILLIS, 30 * MILLIS, nodes(1), false, InFlight.DELIVER);
        assertEquals(List.of(110L, 310L, 410L), millis(burst(Contention.QUEUES, crash)));
        TestNetwork trickling =
                TestNetwork.queued(TestNetworks.near("slow-up", "fast")).faults(crash);
        assertEquals(
                List.of(DropReason.RECEIVER_DOWN),
                trickling.sendAt(0, 0, 1, 100_000, 0).run().dropReasons());
    }

    @Test
    void aNodeThatStationaryChurnStartsOfflineHasSentNothing() {
        TestNetwork network = TestNetwork.plain(TestNetworks.fast(2))
                .faults(new Churn(
                        0,
                        50 * MILLIS,
                        nodes(0),
                        new Weibull(1, 1),
                        new Weibull(1e12, 1),
                        false,
                        Churn.Start.STATIONARY));
        network.send(0, 1, 0, 0);
        assertEquals(List.of(), millis(network));
    }

    @Test
    void aPartitionLosesWhatIsTransmittedWhileItLasts() {
        assertEquals(List.of(110L, 410L), millis(burst(Contention.QUEUES, partition(105, 100))));
        assertEquals(List.of(210L, 310L, 410L), millis(burst(Contention.QUEUES, partition(0, 50))));
    }

    @Test
    void aLossFaultMeetsMessagesWhenTheyLeave() {
        assertEquals(
                List.of(110L, 210L, 410L),
                millis(burst(Contention.QUEUES, new Fault.Loss(150 * MILLIS, 100 * MILLIS, nodes(0), 1, null))));
    }

    @Test
    void aThrottleSlowsTheBytesThatAreLeft() {
        Fault sender = new Fault.Throttle(50 * MILLIS, Fault.FOREVER, nodes(0), 0.25);
        assertEquals(List.of(260L, 660L, 1060L, 1460L), millis(burst(Contention.QUEUES, sender)));
        assertEquals(Collections.nCopies(4, 260L), millis(burst(Contention.NONE, sender)));
        assertEquals(
                List.of(260L, 660L, 1060L, 1460L),
                millis(burst(Contention.QUEUES, new Fault.Throttle(60 * MILLIS, Fault.FOREVER, nodes(1), 0.25))));
    }

    @Test
    void aThrottleLeavesNothingBehindAndDoesNotShrinkTheBuffer() {
        Fault throttle = new Fault.Throttle(0, 50 * MILLIS, nodes(0), 0.02);
        assertEquals(List.of(159L, 259L, 359L, 459L), millis(burst(Contention.QUEUES, throttle)));
        assertEquals(Collections.nCopies(4, 159L), millis(burst(Contention.NONE, throttle)));
    }

    @ParameterizedTest
    @EnumSource(Contention.class)
    void aConnectionRecoversFromAThrottleAtOnceEvenIfItsPacketsWereLost(Contention contention) {
        for (double loss : new double[] {0, 1}) {
            TestNetwork network = burst(
                    contention,
                    new Fault.Throttle(15 * MILLIS, 100 * MILLIS, nodes(0), 1e-5),
                    new Fault.Loss(15 * MILLIS, 150 * MILLIS, nodes(0), loss, null));
            network.network().useReliableTransport(TransportOptions.DEFAULT);
            long last = millis(network).get(3);
            assertTrue(last > 515 && last < (loss == 0 ? 600 : 1200), last + " ms");
        }
    }

    @ParameterizedTest
    @EnumSource(Contention.class)
    void aLinkFaultDelaysOnlyItsPairAndOnlyWhileItLasts(Contention contention) {
        TestNetwork network = TestNetwork.of(TestNetworks.fast(3), contention, 0)
                .faults(new Link(0, 5 * MILLIS, nodes(0), nodes(1), 70 * MILLIS, 0, true));
        network.sendAt(0, 0, 1, 0, 0)
                .sendAt(MILLIS, 1, 0, 0, 1)
                .sendAt(2 * MILLIS, 0, 2, 0, 2)
                .sendAt(3 * MILLIS, 2, 1, 0, 3)
                .sendAt(5 * MILLIS, 0, 1, 0, 4);
        assertEquals(List.of(12L, 13L, 15L, 80L, 81L), millis(network));
    }

    @Test
    void aLinkFaultMayLoseOneDirection() {
        TestNetwork network = TestNetwork.plain(TestNetworks.fast(2))
                .faults(new Link(0, Fault.FOREVER, nodes(0), nodes(1), 0, 1, false));
        assertEquals(
                List.of(1L),
                network.sendAt(0, 0, 1, 0, 0).sendAt(0, 1, 0, 0, 1).run().arrived());
        assertFalse(network.network().getsThrough(0, 1));
        assertTrue(network.network().getsThrough(1, 0));
    }
}
