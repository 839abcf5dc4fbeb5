package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.node.MoneyMesh.Node;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A laptop opens an account, and later confirms by itself a payment that the jury's balance has already included. */
class RestartAfterOpeningTest {
    private static final long CREDIT = 1_000_000;

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 7, 8, 9})
    void theOpenedAccountIsStillLoweredAfterARestart(int minutes) {
        MoneyMesh mesh = MoneyMesh.ofLiveNodes(1, 4, 1, 1).listed();
        HonestPayments payments = new HonestPayments(mesh);
        Node laptop = mesh.nodes.get(3);
        mesh.runMinutes(5);
        for (int member = 1; member < 4; member++) {
            payments.pay(0, member, CREDIT, 1);
        }
        mesh.runMinutes(200);
        laptop.isAsleep = true;
        payInTurn(mesh, payments, new int[][] {{0, 1, 36}, {0, 2, 21}, {1, 2, 7}, {1, 0, 9}});
        mesh.runMinutes(53 * 60);
        payInTurn(mesh, payments, new int[][] {{1, 2, 9}, {2, 0, 17}, {0, 1, 16}, {1, 2, 7}});

        laptop.isAsleep = false;
        mesh.runMinutes(minutes);
        laptop.start();
        mesh.runMinutes(12 * 60);

        assertEquals(List.of(), payments.errors());
    }

    /** Each row is a payer, a payee and credits. */
    private static void payInTurn(MoneyMesh mesh, HonestPayments payments, int[][] rows) {
        for (int[] row : rows) {
            payments.pay(row[0], row[1], row[2] * CREDIT, 1);
            mesh.runMinutes(70);
        }
    }
}
