package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.journal.CatchUpEntry.LateClaim;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.wire.Struct;
import org.junit.jupiter.api.Test;

/** What a node sees when the other side of a split has settled a lock differently, while its own jury agrees with it. */
class LateClaimTest {
    private final LoneNode node = new LoneNode(2);
    private final LedgerFixture at = node.at;
    private final Struct lock = at.lock(0, null, 1, 8 * CR);

    private void receiveAndWait(int minutes, Struct... statements) {
        node.receive(statements);
        node.runMinutes(minutes);
    }

    private Struct receipt(long credits) {
        return at.writer(0).receipt(at.id(lock), credits * CR);
    }

    private void assertReported(long credits) {
        node.acrossRestarts(() -> assertEquals(
                credits * CR,
                LedgerDoubts.of(node.money).lateClaim().map(LateClaim::micros).orElse(0L)));
    }

    @Test
    void aReceiptForReturnedMoneyIsReportedForTwoWeeksEvenIfItsLockIsPruned() {
        receiveAndWait(12 * 60, lock);
        receiveAndWait(1, receipt(3));
        receiveAndWait(26 * 60, at.lock(0, lock, 3, CR));
        assertNull(node.money.ledger().held(at.id(lock)));
        assertReported(3);
        node.skipSeconds(14L * MoneyTerms.DAY);
        assertReported(0);
    }

    @Test
    void aReceiptOnALockThatArrivedAfterItHadExpiredIsReported() {
        node.runMinutes(4 * 24 * 60);
        receiveAndWait(125, lock);
        receiveAndWait(1, receipt(3));
        assertReported(3);
    }

    @Test
    void aReceiptAboveAConfirmedClosingIsReported() {
        receiveAndWait(65, lock, at.closing(0, lock, 1, CR));
        receiveAndWait(1, receipt(6));
        assertReported(5);
    }

    @Test
    void aClosingBelowAConfirmedReceiptIsReported() {
        receiveAndWait(65, lock, receipt(6));
        receiveAndWait(1, at.closing(0, lock, 1, 2 * CR));
        assertReported(4);
    }

    @Test
    void anEarlierReceiptThatFollowsTheClosingIsNot() {
        receiveAndWait(65, lock, at.closing(0, lock, 1, 6 * CR));
        receiveAndWait(1, receipt(2));
        assertReported(0);
    }
}
