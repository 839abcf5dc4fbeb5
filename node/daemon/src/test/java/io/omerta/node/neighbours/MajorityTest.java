package io.omerta.node.neighbours;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.PeerId;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MajorityTest {
    private static final PeerId ONE = peer(1);
    private static final PeerId TWO = peer(2);
    private static final PeerId THREE = peer(3);

    private long now = 1;
    private final Majority majority = new Majority(() -> now);

    private static PeerId peer(int number) {
        byte[] key = new byte[PeerId.BYTES];
        key[0] = (byte) number;
        return PeerId.of(key);
    }

    @Test
    void whatOneOfThreeSaysIsItsOwnTrouble() {
        majority.say(ONE);
        assertFalse(majority.isMostOf(Set.of(ONE, TWO, THREE)));
        majority.say(TWO);
        assertTrue(majority.isMostOf(Set.of(ONE, TWO, THREE)));
        majority.unsay(ONE);
        assertFalse(majority.isMostOf(Set.of(ONE, TWO, THREE)));
    }

    @Test
    void whatNobodyRepeatsIsForgotten() {
        assertTrue(majority.say(ONE));
        assertFalse(majority.say(ONE));
        assertTrue(majority.isMostOf(Set.of()));
        now += Majority.FORGOTTEN_NANOS + 1;
        assertFalse(majority.isMostOf(Set.of()));
        assertTrue(majority.say(ONE));
    }
}
