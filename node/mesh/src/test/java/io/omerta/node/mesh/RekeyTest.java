package io.omerta.node.mesh;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.NetworkKey;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A network goes over to another key while it runs. */
class RekeyTest {
    private static final long SECOND = 1_000_000_000;
    private static final NetworkKey NEXT = SimulatedNode.network(9);

    private final SimulatedNetwork network = new SimulatedNetwork(3);

    @Test
    void membersStayConnectedAndWhoDoesNotGetTheNewKeyIsLeftOut() {
        SimulatedNode founder = SimulatedNode.at(network, 1);
        SimulatedNode member = SimulatedNode.at(network, 2).knows(founder);
        SimulatedNode other = SimulatedNode.at(network, 3).knows(founder);
        network.runFor(10 * SECOND);
        founder.core.use(List.of(NEXT, SimulatedNode.NETWORK));
        network.runFor(200 * SECOND);
        assertTrue(founder.reaches(member) && founder.reaches(other));
        member.core.use(List.of(NEXT, SimulatedNode.NETWORK));
        network.runFor(200 * SECOND);
        assertTrue(founder.reaches(member) && founder.reaches(other));
        founder.core.use(List.of(NEXT));
        member.core.use(List.of(NEXT));
        network.runFor(240 * SECOND);
        assertTrue(founder.reaches(member) && member.reaches(founder));
        assertFalse(founder.reaches(other) || member.reaches(other));
        assertTrue(founder.left.stream().noneMatch(member.id()::equals));
    }
}
