package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sole founder leaves two members that have traded, and one that trusts nobody else. */
class DepartedAnchorTest {
    private final MoneyMesh mesh = MoneyMesh.ofLiveNodes(2, 4, 1, 14);
    private final HonestPayments payments = new HonestPayments(mesh);
    private final MoneyMesh.Node founder = mesh.nodes.get(0);
    private final MoneyMesh.Node member = mesh.nodes.get(1);

    DepartedAnchorTest() {
        mesh.runMinutes(5);
        payments.pay(0, 1, 10_000_000, 14);
        mesh.runMinutes(130);
        payments.pay(1, 2, 1_000_000, 14);
        mesh.runMinutes(130);
        founder.isAsleep = true;
    }

    @Test
    void afterADayATrustedPeerStandsInUntilTheAnchorReturns() {
        payments.pay(1, 2, 1_000_000, 14);
        mesh.runMinutes(23 * 60);
        assertFalse(member.money.isAwake());
        assertEquals(List.of(mesh.peer(0)), MoneyWarnings.of(member.money).absentAnchors());
        mesh.runMinutes(4 * 60);
        assertEquals(List.of(mesh.peer(0)), MoneyWarnings.of(member.money).departedAnchors());
        assertEquals(2_000_000, member.money.books().firm().freeMicros(mesh.peer(2)));
        assertFalse(mesh.nodes.get(3).money.isAwake(), "untrusted neighbours stand in for nobody");

        founder.isAsleep = false;
        mesh.runMinutes(5);
        founder.isAsleep = true;
        member.start();
        mesh.runMinutes(15);
        assertFalse(member.money.isAwake());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void listeningTimeAddsUpOverRestartsAndLeavesOutTimeAlone(boolean compacts) {
        for (int day = 1; day <= 3; day++) {
            member.side = 1;
            mesh.runMinutes(15 * 60);
            member.side = 0;
            if (compacts) {
                member.restartFromCheckpoint();
            } else {
                member.start();
            }
            mesh.runMinutes(9 * 60);
            assertEquals(day == 3, member.money.isAwake(), "day " + day);
        }
    }
}
