package io.omerta.sim.network.host;

import static io.omerta.sim.network.TestNetwork.nodes;
import static io.omerta.sim.network.TestNetworks.MILLIS;
import static io.omerta.sim.network.TestNetworks.NEAR_NANOS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.sim.network.TestNetwork;
import io.omerta.sim.network.TestNetworks;
import io.omerta.sim.network.Traffic;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.Fault.InFlight;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Messages that are sent again until they have arrived. */
final class RepetitionTest {
    private static final long FIRST_PATIENCE = 300 * MILLIS;
    private static final long MINUTE = 60_000 * MILLIS;

    private final TestNetwork network = TestNetwork.plain(TestNetworks.fast(2));

    /** When node 1 was given a message. */
    private final List<Long> given = new ArrayList<>();

    /** Lets node 0 send an empty message at each of these times, and runs until nothing is left to happen. */
    private void sendAt(boolean repeated, long... times) {
        Machine machine = (nowNanos, input, effects) -> {
            if (input instanceof Input.Command) {
                effects.send(1, new byte[0]);
            } else if (input instanceof Input.MessageReceived) {
                given.add(nowNanos);
            }
        };
        SimHostOptions options = new SimHostOptions(HostLimits.DEFAULT, 0, 0, 0, true, repeated);
        SimHost host = new SimHost(network.network(), "protocol", self -> machine, options, HostListener.NONE);
        host.start();
        for (long time : times) {
            host.command(0, "send", new byte[0], time);
        }
        network.run();
    }

    private long sent() {
        return network.network().traffic().stream()
                .filter(traffic -> traffic.kind().equals("protocol"))
                .mapToLong(Traffic::sent)
                .sum();
    }

    private static Fault lost(long at, long duration) {
        return new Fault.Loss(at, duration, nodes(0, 1), 1, null);
    }

    @Test
    void aLostMessageArrivesWithItsNextCopy() {
        network.faults(lost(0, 100 * MILLIS));
        sendAt(true, MILLIS);
        assertEquals(List.of(MILLIS + FIRST_PATIENCE + NEAR_NANOS), given);
    }

    @Test
    void withoutRepetitionALostMessageIsGone() {
        network.faults(lost(0, 100 * MILLIS));
        sendAt(false, MILLIS);
        assertEquals(List.of(), given);
    }

    @Test
    void eachCopyWaitsTwiceAsLongAsTheOneBefore() {
        network.faults(lost(0, 1_000 * MILLIS));
        sendAt(true, 0);
        assertEquals(List.of((1 + 2 + 4) * FIRST_PATIENCE + NEAR_NANOS), given);
    }

    @Test
    void whatArrivesTwiceIsGivenOnce() {
        network.faults(new Fault.Duplicate(0, Fault.FOREVER, nodes(0), 1));
        sendAt(true, MILLIS, 2 * MILLIS);
        assertEquals(List.of(MILLIS + NEAR_NANOS, 2 * MILLIS + NEAR_NANOS), given);
    }

    @Test
    void aMessageThatTakesLongerThanExpectedIsRepeatedAndGivenOnce() {
        network.faults(new Fault.Slow(0, Fault.FOREVER, nodes(0), 400 * MILLIS));
        sendAt(true, 0);
        assertEquals(2, sent());
        assertEquals(List.of(400 * MILLIS + NEAR_NANOS), given);
    }

    @Test
    void patienceFollowsFromEarlierRoundTrips() {
        long last = 10_000 * MILLIS;
        long[] times = new long[21];
        for (int i = 0; i < 20; i++) {
            times[i] = i * 100 * MILLIS;
        }
        times[20] = last;
        network.faults(lost(last, 1));
        sendAt(true, times);
        assertEquals(21, given.size());
        long taken = given.get(20) - last;
        assertTrue(taken > 2 * NEAR_NANOS && taken < 5 * NEAR_NANOS, taken + " ns");
    }

    @Test
    void afterAMinuteAMessageIsGivenUp() {
        network.faults(lost(0, MINUTE + 5_000 * MILLIS));
        sendAt(true, 0);
        assertEquals(List.of(), given);
        assertTrue(network.kernel().now() >= MINUTE && sent() > 10, sent() + " copies");
    }

    @Test
    void aCopyThatArrivesAfterItsSenderHasGivenUpIsGivenOnce() {
        network.faults(new Fault.Slow(0, Fault.FOREVER, nodes(0), 2 * MINUTE));
        sendAt(true, 0);
        assertEquals(List.of(2 * MINUTE + NEAR_NANOS), given);
    }

    @Test
    void aNodeThatHasCrashedRepeatsNothing() {
        network.faults(lost(0, 100 * MILLIS), new Fault.Crash(50 * MILLIS, MILLIS, nodes(0), false, InFlight.DELIVER));
        sendAt(true, MILLIS);
        assertEquals(List.of(), given);
        assertEquals(1, sent());
    }

    @Test
    void aNodeThatIsDownIsGivenTheMessageWhenItIsBack() {
        network.faults(new Fault.Crash(0, 200 * MILLIS, nodes(1), false, InFlight.DELIVER));
        sendAt(true, MILLIS);
        assertEquals(List.of(MILLIS + FIRST_PATIENCE + NEAR_NANOS), given);
    }
}
