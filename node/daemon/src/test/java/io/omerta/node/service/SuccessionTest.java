package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SuccessionTest {
    private static final long MINUTE = 60_000;
    private static final long ORIGINAL = 1_000 * MINUTE;
    private static final long COPY = 2_000 * MINUTE;

    private final Succession original = new Succession(ORIGINAL, MINUTE);
    private final Succession copy = new Succession(COPY, MINUTE);

    private static boolean ends(Succession node, long otherBegan, boolean acts, boolean wasAway, long now) {
        Neighbours.Twin other =
                new Neighbours.Twin(otherBegan, new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), Set.of());
        return node.ending(other, acts, wasAway, now).isPresent();
    }

    @Test
    void aCopyThatListensEndsEvenIfTheOriginalWasAway() {
        assertTrue(ends(copy, ORIGINAL, false, false, COPY + MINUTE / 2));
        assertFalse(ends(original, COPY, true, true, COPY + MINUTE / 2));
    }

    @Test
    void anOriginalThatWasAwayGivesWayToACopyThatActs() {
        assertFalse(ends(copy, ORIGINAL, true, false, COPY + 2 * MINUTE));
        assertTrue(ends(original, COPY, true, true, COPY + 2 * MINUTE));
    }

    @Test
    void aCopyThatActsEndsIfTheOriginalDoesNot() {
        assertFalse(ends(original, COPY, true, false, COPY + 2 * MINUTE));
        assertFalse(ends(copy, ORIGINAL, true, false, COPY + 2 * MINUTE));
        assertFalse(ends(copy, ORIGINAL, true, false, COPY + 2 * MINUTE + 9_000));
        assertTrue(ends(copy, ORIGINAL, true, false, COPY + 2 * MINUTE + 10_000));
    }

    @Test
    void eachOriginalIsGivenItsTime() {
        assertFalse(ends(copy, ORIGINAL, true, false, COPY + 2 * MINUTE));
        assertFalse(ends(copy, ORIGINAL + 1, true, false, COPY + 9 * MINUTE));
    }
}
