package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.EntryCodec;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 2 returns with a ledger whose last locks the others have long forgotten. It is the only juror that node 1 reaches. */
class StaleJurorTest {
    /** With company the juror was cut off but online, and does not know that it is behind. */
    @ParameterizedTest
    @CsvSource({
        "false, checkpoint, false",
        "true, none, false",
        "true, checkpoint, false",
        "true, journal, false",
        "true, journal, true"
    })
    void aJurorThatIsBehindCatchesUpAndSetsNoLedgerBack(boolean hadCompany, String restart, boolean isWatched) {
        MoneyMesh mesh = MoneyMesh.ofLiveNodes(6, 4, 3, 1).listed();
        HonestPayments payments = new HonestPayments(mesh);
        MoneyMesh.Node juror = mesh.nodes.get(2);
        mesh.runMinutes(5);
        payments.pay(0, 2, 5_000_000, 1);
        mesh.runMinutes(130);
        mesh.nodes.subList(2, 4).forEach(other -> other.side = 1);
        juror.isAsleep = !hadCompany;
        for (int day = 0; day < 3; day++) {
            payments.pay(0, 1, 3_000_000, 1);
            mesh.runMinutes(40 * 60);
        }
        mesh.nodes.get(0).isAsleep = true;
        mesh.nodes.get(3).isAsleep = true;
        juror.side = 0;
        juror.isAsleep = false;
        MoneyMesh.Node node = mesh.nodes.get(1);
        if (isWatched) {
            node.append(EntryCodec.encode(new CatchUpEntry.Corrected(mesh.nowMillis / 1000, mesh.peer(1), 0)));
        }
        switch (restart) {
            case "checkpoint" -> node.restartFromCheckpoint();
            case "journal" -> node.start();
            default -> {}
        }
        for (int hour = 0; hour < 30; hour++) {
            mesh.runMinutes(60);
            assertEquals(
                    List.of(),
                    payments.errors().stream()
                            .filter(error -> error.startsWith("node 1"))
                            .toList());
        }
        assertEquals(List.of(), payments.errors());
    }
}
