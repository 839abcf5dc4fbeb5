package io.omerta.sim.network.transport;

import static io.omerta.sim.kernel.VirtualTime.SECOND;
import static io.omerta.sim.network.TestNetworks.MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.network.Contention;
import io.omerta.sim.network.DropReason;
import io.omerta.sim.network.NetworkOptions;
import io.omerta.sim.network.PathOverride;
import io.omerta.sim.network.RandomFaults;
import io.omerta.sim.network.TestNetwork;
import io.omerta.sim.network.TestNetworks;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReliableTransportTest {
    private static final int SEGMENT = 1460;

    /** So long that the 1.5 ms of a packet on the links hardly count. */
    private static final long ROUND_TRIP = 800 * MILLIS;

    private static TestNetwork reliable(TestNetwork network) {
        network.network().useReliableTransport(TransportOptions.DEFAULT);
        return network;
    }

    private static TestNetwork longPath(double loss) {
        return TestNetwork.of(
                TestNetworks.fast(2),
                new NetworkOptions(
                        Contention.NONE,
                        false,
                        Long.MAX_VALUE,
                        1000,
                        List.of(
                                new PathOverride(0, 1, ROUND_TRIP / 2, loss),
                                new PathOverride(1, 0, ROUND_TRIP / 2, 0))));
    }

    /** With an initial window of 10, r rounds carry 10 (2^r - 1) segments. The handshake takes one round trip, and the last round half of one. */
    @ParameterizedTest
    @CsvSource({"1, 1", "10, 1", "11, 2", "30, 2", "31, 3", "70, 3", "71, 4", "150, 4", "151, 5"})
    void slowStartDoublesTheWindowInEachRound(int segments, int rounds) {
        TestNetwork network =
                reliable(longPath(0)).sendAt(0, 0, 1, segments * SEGMENT, 1).run();

        assertEquals(rounds + 0.5, (double) network.arrivalTimes().get(0) / ROUND_TRIP, 0.2);
    }

    /** Mathis's formula gives sqrt(3 / 2p) segments per round trip. */
    @ParameterizedTest
    @ValueSource(doubles = {0.001, 0.003, 0.01})
    void throughputUnderRandomLossFollowsMathis(double loss) {
        int segments = (int) (500 / loss);
        TestNetwork network =
                reliable(longPath(loss)).sendAt(0, 0, 1, segments * SEGMENT, 1).run();

        double perRoundTrip =
                (double) segments * ROUND_TRIP / network.arrivalTimes().get(0);

        assertEquals(1, perRoundTrip / Math.sqrt(1.5 / loss), 0.08);
    }

    @Test
    void theReceiveWindowLimitsALongPath() {
        TestNetwork network = longPath(0);
        network.network().useReliableTransport(new TransportOptions(2, 1000, 10, 5000, true, SECOND, 60 * SECOND));

        assertEquals(
                2 + 19.5,
                (double) network.sendAt(0, 0, 1, 100_000, 1)
                                .run()
                                .arrivalTimes()
                                .get(0)
                        / ROUND_TRIP,
                0.1);
    }

    @ParameterizedTest
    @CsvSource({"true, 2.5", "false, 0.5"})
    void anIdleConnectionNeedsNoHandshakeButMayStartSlowlyAgain(boolean restart, double roundTrips) {
        TestNetwork network = longPath(0);
        network.network()
                .useReliableTransport(new TransportOptions(1, SEGMENT, 10, 1 << 20, restart, SECOND, 60 * SECOND));
        network.sendAt(0, 0, 1, 70 * SEGMENT, 1)
                .sendAt(100 * SECOND, 0, 1, 70 * SEGMENT, 2)
                .run();

        assertEquals(roundTrips, (network.arrivalTimes().get(1) - 100.0 * SECOND) / ROUND_TRIP, 0.2);
    }

    /** 2,000 packets of 1,500 bytes take 3 s at 8 Mbit/s. */
    @ParameterizedTest
    @CsvSource({"NONE, 3", "QUEUES, 6"})
    void twoTransfersShareAnUplinkOnlyWithContention(Contention contention, double seconds) {
        TestNetwork network = reliable(TestNetwork.of(TestNetworks.fast(3), contention, Long.MAX_VALUE));
        network.sendAt(0, 0, 1, 2000 * SEGMENT, 1)
                .sendAt(0, 0, 2, 2000 * SEGMENT, 2)
                .run();

        assertEquals(seconds, network.arrivalTimes().get(1) / 1e9, 0.1);
    }

    @ParameterizedTest
    @EnumSource(Contention.class)
    void messagesArriveOnceAndInOrderWhateverHappensToPackets(Contention contention) {
        for (long seed = 1; seed <= 20; seed++) {
            TestNetwork network = reliable(new TestNetwork(
                    new PrimitiveKernel(QueueKind.HEAP),
                    TestNetworks.population(TestNetworks.PARETO, "lossy", "far:slow-down"),
                    NetworkOptions.DEFAULT.with(contention),
                    seed));
            NodeSelector receiver = TestNetwork.nodes(1);
            network.faults(
                    new Fault.Duplicate(0, Fault.FOREVER, receiver, 0.2),
                    new Fault.Reorder(0, Fault.FOREVER, receiver, 0.2, SECOND),
                    new Fault.Corrupt(0, Fault.FOREVER, receiver, 0.05),
                    new Fault.Loss(3 * SECOND, 20 * SECOND, receiver, 1, null),
                    new Fault.Pause(30 * SECOND, 20 * SECOND, receiver));
            RandomStream sizes = new RandomStreams(seed).stream("sizes");
            for (int message = 0; message < 100; message++) {
                network.sendAt(message * 70 * MILLIS, 0, 1, 700 * sizes.nextInt(8), message);
            }

            assertEquals(
                    LongStream.range(0, 100).boxed().toList(), network.run().arrived(), "seed " + seed);
        }
    }

    @Test
    void underRandomFaultsEveryMessageIsAccountedFor() {
        for (long seed = 1; seed <= 30; seed++) {
            TestNetwork network = reliable(TestNetwork.queued(TestNetworks.fast(6)));
            RandomStream stream = new RandomStreams(seed).stream("test");
            network.faults(new RandomFaults(stream, 6, 40).draw(8));
            for (int message = 0; message < 200; message++) {
                network.sendAt(
                        message * 2 * MILLIS, stream.nextInt(6), stream.nextInt(6), stream.nextInt(4000), message);
            }
            for (long until = MILLIS; until < 4000 * SECOND; until *= 2) {
                network.kernel().runUntil(until);
                assertTrue(network.network().accounting().balances(), "seed " + seed);
            }
            assertEquals(network.arrived().stream().distinct().toList(), network.arrived());
            assertEquals(0, network.network().travelling(0), "seed " + seed);
        }
    }

    @Test
    void aConnectionGivesUpAndTheNextMessageOpensAnother() {
        TestNetwork network =
                reliable(longPath(0)).faults(new Fault.Loss(0, 2000 * SECOND, TestNetwork.nodes(1), 1, null));
        network.sendAt(1, 0, 1, 10, 1).sendAt(1990 * SECOND, 0, 1, 10, 2).run();

        assertEquals(List.of(DropReason.LOSS), network.dropReasons());
        assertEquals(930, network.drops().get(0).atNanos() / 1e9, 30);
        assertEquals(List.of(2L), network.arrived());
    }

    @Test
    void whatACrashedSenderHadSentArrivesAndTheRestIsDropped() {
        TestNetwork network = reliable(longPath(0))
                .faults(new Fault.Crash(SECOND, SECOND, TestNetwork.nodes(0), false, Fault.InFlight.DELIVER));
        network.sendAt(0, 0, 1, SEGMENT, 1)
                .sendAt(0, 0, 1, 50 * SEGMENT, 2)
                .sendAt(3 * SECOND, 0, 1, 1, 3)
                .run();

        assertEquals(List.of(1L, 3L), network.arrived());
        assertEquals(List.of(DropReason.SENDER_DOWN), network.dropReasons());
    }
}
