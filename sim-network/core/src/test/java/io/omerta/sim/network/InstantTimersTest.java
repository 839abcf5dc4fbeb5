package io.omerta.sim.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.sim.kernel.BeyondLimit;
import io.omerta.sim.kernel.SimulationFailure;
import org.junit.jupiter.api.Test;

final class InstantTimersTest {
    private final TestNetwork test = TestNetwork.plain(TestNetworks.fast(2));

    /** Its payload says how many more follow it. */
    private final int chain = test.network().timerKind("chain", this::ranOut);

    private long fired;

    private void ranOut(int node, long left) {
        fired++;
        if (left > 0) {
            test.network().startTimer(node, chain, 0, left - 1);
        }
    }

    @Test
    void eachNodeHasTheLimitAnewAtEachInstant() {
        for (int node = 0; node < 2; node++) {
            test.network().startTimer(node, chain, 0, InstantTimers.MOST);
            test.network().startTimer(node, chain, 1, InstantTimers.MOST);
        }
        test.run();
        assertEquals(4L * (InstantTimers.MOST + 1), fired);
    }

    @Test
    void oneMoreEndsTheRun() {
        test.network().startTimer(1, chain, 0, InstantTimers.MOST + 1);
        assertInstanceOf(
                BeyondLimit.class,
                assertThrows(SimulationFailure.class, test::run).getCause());
    }

    @Test
    void timersThatNoTimerStartsAreNotCounted() {
        test.network().startTimer(0, chain, 0, 0);
        test.at(1, () -> {
            for (int i = 0; i <= InstantTimers.MOST; i++) {
                test.network().startTimer(0, chain, 0, 0);
            }
        });
        test.run();
        assertEquals(InstantTimers.MOST + 2, fired);
    }
}
