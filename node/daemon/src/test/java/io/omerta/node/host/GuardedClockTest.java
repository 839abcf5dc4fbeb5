package io.omerta.node.host;

import static io.omerta.node.host.SetClock.ahead;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GuardedClockTest {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration NIGHT = Duration.ofHours(8);

    private final SetClock computer = new SetClock();
    private final GuardedClock clock = new GuardedClock(computer);

    @Test
    void itFollowsEveryJumpUntilItGuards() {
        computer.move(YEAR);
        assertEquals(YEAR, ahead(clock.wallNanos()));
        computer.move(YEAR.negated());
        assertEquals(Duration.ZERO, ahead(clock.wallNanos()));
        assertFalse(clock.guards());
    }

    @ParameterizedTest
    @ValueSource(longs = {90, -90, 10_800, -10_800, 31_536_000, -1_700_000_000})
    void aJumpIsSatOut(long seconds) {
        clock.guard();
        computer.move(Duration.ofSeconds(seconds));
        assertEquals(Duration.ZERO, ahead(clock.wallNanos()));
        assertTrue(clock.read().isHeld());
        computer.move(Duration.ofSeconds(30 - seconds));
        assertEquals(Duration.ofSeconds(30), ahead(clock.wallNanos()));
        assertFalse(clock.read().isHeld());
    }

    @Test
    void sleepIsNoDoubtAndHidesNone() {
        clock.guard();
        computer.sleep(NIGHT);
        assertEquals(NIGHT, ahead(clock.wallNanos()));
        assertFalse(clock.read().isHeld());
        computer.move(YEAR).sleep(NIGHT);
        assertEquals(NIGHT.multipliedBy(2), ahead(clock.wallNanos()));
    }

    @Test
    void aWordOnOneJumpDoesNotHoldForTheNext() {
        clock.guard();
        computer.move(NIGHT);
        GuardedClock.Reading judged = clock.read();
        computer.move(YEAR);
        assertFalse(clock.guard(judged));
        assertEquals(Duration.ZERO, ahead(clock.wallNanos()));
        assertTrue(clock.guard(clock.read()));
        assertEquals(YEAR.plus(NIGHT), ahead(clock.wallNanos()));
    }

    @Test
    void othersAreToldAHeldTimeOnlyWhileItIsConfirmed() {
        clock.guard();
        computer.move(YEAR);
        assertEquals(YEAR, ahead(clock.toldNanos()));
        assertTrue(clock.confirm(clock.read()));
        assertFalse(clock.confirm(clock.read()));
        assertEquals(Duration.ZERO, ahead(clock.toldNanos()));
        computer.move(NIGHT);
        assertEquals(YEAR.plus(NIGHT), ahead(clock.toldNanos()));
    }
}
