package io.omerta.sim.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.sim.network.fault.Fault;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A model cannot cancel anything but its timers, whatever number it passes. */
class TimerSafetyTest {
    private final TestNetwork test = TestNetwork.plain(TestNetworks.fast(3));
    private final Network network = test.network();

    @Test
    void unsetHandlesAndSmallNumbersCancelNothing() {
        test.startTimer(0, 5, 7);
        test.faults(new Fault.Crash(10, 10, TestNetwork.nodes(1), false, Fault.InFlight.DELIVER));
        for (long number = -2; number < 200; number++) {
            assertFalse(network.cancelTimer(number));
            assertFalse(test.kernel().cancel(number));
        }
        assertEquals(
                List.of("timer 7 at n0", "crash at n1", "restart at n1"),
                test.run().story());
    }

    @Test
    void handlesOfFaultsAndMessagesAreNotTimers() {
        test.faults(new Fault.Crash(10, 10, TestNetwork.nodes(1), false, Fault.InFlight.DELIVER));
        test.send(0, 2, 10, 4);
        long timer = test.startTimer(0, 5, 7);
        for (long near = timer - 100; near < timer + 100; near++) {
            assertEquals(near == timer, network.cancelTimer(near));
        }
        assertEquals(
                List.of("crash at n1", "restart at n1", "message 4 at n2"),
                test.run().story());
    }

    @Test
    void kindsOfMessagesAndTimersCannotBeConfused() {
        int message = network.messageKind("m", (to, from, payload, size, body) -> {});
        int timer = network.timerKind("t", (node, payload) -> {});
        assertThrows(IllegalArgumentException.class, () -> network.startTimer(0, message, 1, 0));
        assertThrows(IllegalArgumentException.class, () -> network.send(0, 1, timer, 1, 0, null));
    }

    @Test
    void aNodeTimerFiresOnlyForItsLatestStartEvenAfterAPause() {
        List<String> fired = new ArrayList<>();
        NodeTimer timer = network.timer(
                "t", node -> fired.add(node + " at " + test.kernel().now()));
        test.faults(new Fault.Pause(1, 99, TestNetwork.nodes(1)));
        timer.start(0, 20);
        timer.start(1, 20);
        timer.stop(2);
        test.at(100, () -> timer.start(1, 50)).run();
        assertEquals(List.of("0 at 20", "1 at 150"), fired);
    }
}
