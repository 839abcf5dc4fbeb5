package io.omerta.node.mesh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** Two nodes with the keys of one. */
class TwinTest {
    private static final long SECOND = 1_000_000_000;

    private final SimulatedNetwork network = new SimulatedNetwork(5);

    @Test
    void bothAndTheirNeighbourKnowWithinAMinute() {
        SimulatedNode neighbour = SimulatedNode.at(network, 1);
        SimulatedNode original = SimulatedNode.at(network, 2).knows(neighbour);
        network.runFor(30 * SECOND);
        SimulatedNode copy = original.copiedTo("192.0.2.77").knows(neighbour);
        network.runFor(60 * SECOND);
        assertEquals(Set.of(original.id()), neighbour.twins);
        assertEquals(copy.beganMillis, original.twinBeganMillis);
        assertEquals(original.beganMillis, copy.twinBeganMillis);
    }

    @Test
    void aNodeThatCrashesAndComesBackIsNoTwinThoughItsClockWentBack() {
        SimulatedNode neighbour = SimulatedNode.at(network, 1);
        SimulatedNode node = SimulatedNode.at(network, 2).knows(neighbour);
        network.runFor(30 * SECOND);
        SimulatedNode again = node.restarted(-60_000).knows(neighbour);
        network.runFor(120 * SECOND);
        assertTrue(neighbour.reaches(again));
        assertEquals(Set.of(), neighbour.twins);
        assertEquals(-1, again.twinBeganMillis);
    }
}
