package io.omerta.protocol.money.catchup;

import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static io.omerta.protocol.money.ledger.LedgerFixture.FUNDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CatchUpTest {
    private final ScriptedJury jury = new ScriptedJury(14);
    private final LedgerFixture at = jury.at;

    @Test
    void aNodeThatWasAlwaysOnlineAsksOnlyAfterADay() {
        jury.runMinutes(23 * 60);
        assertEquals(List.of(), jury.questions);
        jury.runMinutes(75);
        assertEquals(
                new Question(List.of(at.peer(9)), List.of(), List.of(at.peer(0), at.peer(1))), jury.questions.get(0));
    }

    @Test
    void aStaleNodeReportsABalanceOnlyOnceItsJuryAgrees() {
        jury.offlineHours(20 * 24);
        jury.runMinutes(20);
        assertEquals(Optional.empty(), jury.catchUp.report(at.peer(0)));
        jury.reports(0, null, FUNDS);
        jury.runMinutes(20);
        assertEquals(Optional.of(FUNDS), jury.catchUp.report(at.peer(0)).map(Balance::freeMicros));
    }

    @Test
    void aListedMemberThatWasPaidDuringALongAbsenceIsAskedAbout() {
        Struct last = at.lock(0, at.lock(0, null, 5, 30 * CR), 1, 10 * CR);
        jury.reports(0, last, 60 * CR);
        jury.reports(1, null, 10 * CR);
        jury.reports(5, null, 30 * CR);
        jury.risk.known().list(Set.of(at.peer(5)));
        jury.offlineHours(50 * 24);
        jury.runMinutes(6);
        assertTrue(jury.opensWith(last));
        jury.runMinutes(10);

        assertEquals(30 * CR, at.freeMicros(5));
    }

    @Test
    void aBalanceThatStaysDifferentIsShownUntilTheJurorAgrees() {
        jury.reports(0, null, 93 * CR);
        jury.offlineHours(30);
        jury.runMinutes(4 * 60);
        assertEquals(List.of(), jury.catchUp.disagreements());

        jury.runMinutes(24 * 60);
        assertEquals(
                List.of(new DifferingJurors.Disagreement(at.peer(9), at.peer(0), FUNDS, 93 * CR)),
                jury.catchUp.disagreements());

        jury.reports(0, null, FUNDS);
        jury.runMinutes(24 * 60);
        assertEquals(List.of(), jury.catchUp.disagreements());
    }

    /** The example in money-v2.md. */
    @Test
    void aLastLockBehindAGapOpensItsAccountAndTheBalancesFollow() {
        Struct first = at.lock(0, null, 1, 30 * CR);
        Struct last = at.lock(0, first, 1, 10 * CR);
        jury.reports(0, last, 60 * CR);
        jury.reports(1, null, 40 * CR);
        jury.offlineHours(50 * 24);

        jury.runMinutes(4);
        assertEquals(List.of(), jury.questions);
        jury.runMinutes(2);
        assertFalse(jury.opensWith(first));
        assertTrue(jury.requested.contains(at.id(last)));
        assertEquals(List.of(FUNDS, 0L), List.of(at.freeMicros(0), at.freeMicros(1)));

        assertTrue(jury.opensWith(last));
        jury.runMinutes(1);
        assertEquals(List.of(0L, 0L), List.of(at.freeMicros(0), at.freeMicros(1)));
        jury.runMinutes(1);
        assertEquals(List.of(60 * CR, 40 * CR), List.of(at.freeMicros(0), at.freeMicros(1)));
    }
}
