package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.EntryCodec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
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

    /** The other founder was alone meanwhile, so it counts as offline and would follow its only juror. */
    @ParameterizedTest
    @CsvSource({"0, 0", "0, 1", "1, 0", "1, 1"})
    void aJurorThatHasLostItsDiskSetsNoLedgerBack(int graceDays, int lost) {
        MoneyMesh mesh = MoneyMesh.ofLiveNodes(6, 2, 2, graceDays).listed();
        HonestPayments payments = new HonestPayments(mesh);
        MoneyMesh.Node juror = mesh.nodes.get(lost);
        mesh.runMinutes(5);
        payments.pay(0, 1, 20_000_000, graceDays);
        mesh.runMinutes(200);
        payments.abandon(payments.lock(1, 0, 1_000, graceDays));
        mesh.runMinutes(30);
        juror.isAsleep = true;
        mesh.runMinutes(80 * 60);

        juror.isAsleep = false;
        juror.journal = new ArrayList<>();
        juror.start();
        juror.journal.addAll(
                RestoredAccount.journal(mesh.nowMillis, mesh.nowMillis, false, List.of(mesh.peer(1 - lost))));
        juror.start();
        RestoredAccount account = RestoredAccount.of(juror.money);
        mesh.nodes.get(1 - lost).money.signedBy(mesh.peer(lost)).forEach(account::recall);
        account.answered(mesh.peer(1 - lost));
        account.conclude();
        mesh.runMinutes(12 * 60);

        assertTrue(account.maySign());
        assertEquals(List.of(), payments.errors());
    }

    @Test
    void withoutGraceALaterWeekendDoesNotSilenceARestoredNode() {
        MoneyMesh mesh = MoneyMesh.ofLiveNodes(6, 3, 1, 0).listed();
        HonestPayments payments = new HonestPayments(mesh);
        MoneyMesh.Node founder = mesh.nodes.get(0);
        mesh.runMinutes(5);
        payments.pay(0, 2, 20_000_000, 0);
        mesh.runMinutes(200);
        founder.journal.addAll(RestoredAccount.journal(mesh.nowMillis, mesh.nowMillis, false, List.of(mesh.peer(1))));
        founder.start();
        RestoredAccount.of(founder.money).confirm();
        mesh.runMinutes(24 * 60);
        mesh.nodes.get(2).isAsleep = true;
        payments.pay(0, 2, 3_000_000, 0);
        mesh.runMinutes(200);
        mesh.nodes.forEach(node -> node.isAsleep = true);
        mesh.runMinutes(60 * 60);

        founder.isAsleep = false;
        mesh.nodes.get(2).isAsleep = false;
        mesh.runMinutes(8 * 60);
        mesh.nodes.get(1).isAsleep = false;
        mesh.runMinutes(48 * 60);

        assertEquals(List.of(), payments.errors());
    }
}
