package io.omerta.sim.network.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Rejection;
import io.omerta.protocol.host.RunningTimers;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.TestNetwork;
import io.omerta.sim.network.TestNetworks;
import io.omerta.sim.network.fault.NodeControl;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a host notes timers changes nothing that happens. */
final class BorrowedTimersTest {
    private static final long SECOND = 1_000_000_000;

    private record Run(String trace, List<String> fired, long refused) {}

    private int firedInRoom;

    /** Starts, replaces and cancels timers of three parts by chance, at every input. */
    private final class Restless implements Machine {
        private final List<RunningTimers> rooms =
                List.of(new RunningTimers(), new RunningTimers(), new RunningTimers());
        private final SplittableRandom random;
        private final boolean lends;
        private final List<String> fired;

        Restless(long seed, boolean lends, List<String> fired) {
            this.random = new SplittableRandom(seed);
            this.lends = lends;
            this.fired = fired;
        }

        @Override
        public void on(long nowNanos, Input input, Effects effects) {
            if (input instanceof Input.TimerFired timer) {
                fired.add(timer.timer() + " at " + nowNanos);
            }
            for (int i = 0; i < 5 && nowNanos < 200 * SECOND; i++) {
                int name = random.nextInt(12);
                if (i == 0) {
                    effects.cancelTimer(rooms.get(name % rooms.size()), name);
                } else {
                    effects.startTimer(rooms.get(name % rooms.size()), name, random.nextLong(1, 5 * SECOND));
                }
            }
        }

        @Override
        public boolean lendsRoomForTimers() {
            return lends;
        }

        @Override
        public void onTimer(long nowNanos, RunningTimers room, long timer, Effects effects) {
            assertEquals(rooms.get((int) timer % rooms.size()), room);
            firedInRoom++;
            Machine.super.onTimer(nowNanos, room, timer, effects);
        }
    }

    private Run run(long seed, boolean lends) {
        TestNetwork test = TestNetwork.plain(TestNetworks.fast(2));
        EventKernel kernel = test.network().kernel();
        NodeControl control = test.network().control();
        List<String> fired = new ArrayList<>();
        SimHost host = new SimHost(
                test.network(),
                "protocol",
                self -> new Restless(seed + self, lends, fired),
                new SimHostOptions(new HostLimits(0, 0, 8), 0, 0, 0, false),
                HostListener.NONE);
        host.start();
        kernel.scheduleControl(50 * SECOND, "pause", () -> control.pause(0));
        kernel.scheduleControl(60 * SECOND, "resume", () -> control.resume(0));
        kernel.scheduleControl(100 * SECOND, "crash", () -> control.crash(0, true));
        kernel.scheduleControl(101 * SECOND, "restart", () -> control.restart(0));
        test.run();
        return new Run(kernel.trace().sha256(), fired, host.rejections(Rejection.TOO_MANY_TIMERS));
    }

    @ParameterizedTest
    @ValueSource(longs = {10, 20, 30})
    void theSameTimersFireThroughAPauseACrashAndAtTheirLimit(long seed) {
        Run expected = run(seed, false);

        assertEquals(expected, run(seed, true));
        assertEquals(expected.fired().size(), firedInRoom);
        assertTrue(firedInRoom > 100 && expected.refused() > 0, expected::toString);
    }
}
