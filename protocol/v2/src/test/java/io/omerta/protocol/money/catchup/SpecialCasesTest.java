package io.omerta.protocol.money.catchup;

import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static io.omerta.protocol.money.ledger.LedgerFixture.FUNDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For each wait and exception of catching up, an input that leaves a wrong balance without it. Peer 1 is the node itself. */
class SpecialCasesTest {
    private ScriptedJury jury = new ScriptedJury(14);
    private LedgerFixture at = jury.at;

    private void withoutGrace() {
        jury = new ScriptedJury(0);
        at = jury.at;
    }

    /** Takes 10 cr from the founder, whose new owner the ledger does not know. */
    private void leaveMoneyUnassigned() {
        at.ledger.books().correct(at.peer(0), -10 * CR);
    }

    private void watchOwnAccount() {
        jury.catchUp.replay(new CatchUpEntry.Corrected(at.seconds(), at.peer(1), 0));
    }

    private Struct pay(int from, int to, long micros) {
        Struct lock = at.lock(from, null, to, micros);
        at.receive(lock, at.closing(from, lock, to, micros));
        return lock;
    }

    /** After two days offline, the jury says that the node has this much. */
    private void returnToBalance(long micros) {
        jury.reports(1, null, micros);
        jury.offlineHours(48);
    }

    private void assertOwnBalanceWithoutCorrection(long micros) {
        assertEquals(
                List.of(),
                jury.corrections().stream().filter(change -> change != 0).toList());
        assertEquals(micros, at.freeMicros(1));
    }

    @Test
    void aPaymentThatArrivesAnHourLateIsNotCountedTwice() {
        leaveMoneyUnassigned();
        returnToBalance(CR);
        jury.runMinutes(60);
        pay(0, 1, CR);
        jury.runMinutes(90);
        assertOwnBalanceWithoutCorrection(CR);
    }

    @Test
    void aPaymentThatNeverArrivesIsAddedAfterSeventyMinutes() {
        leaveMoneyUnassigned();
        returnToBalance(CR);
        jury.runMinutes(90);
        assertEquals(List.of(CR), jury.corrections());
    }

    @Test
    void aJurorWhoseHourIsStillRunningTakesNothingAway() {
        pay(0, 1, CR);
        jury.runMinutes(61);
        watchOwnAccount();
        returnToBalance(0);
        jury.runMinutes(60);
        assertOwnBalanceWithoutCorrection(CR);
    }

    @Test
    void incomeAtTheEndOfThreePaymentsIsNotCountedTwice() {
        leaveMoneyUnassigned();
        returnToBalance(CR);
        pay(0, 2, 3 * CR);
        pay(2, 3, 2 * CR);
        pay(3, 1, CR);
        jury.runMinutes(200);
        assertOwnBalanceWithoutCorrection(CR);
    }

    @Test
    void anIncompleteLedgerExceedsTheSupplyOnlyAfterHalfAnHour() {
        withoutGrace();
        returnToBalance(CR);
        jury.runMinutes(30);
        assertOwnBalanceWithoutCorrection(0);
        jury.runMinutes(20);
        assertEquals(CR, at.freeMicros(1));
    }

    @Test
    void aDifferenceThatIsFoundOnceCorrectsNothing() {
        withoutGrace();
        returnToBalance(0);
        jury.reports(0, null, FUNDS - CR);
        jury.runUntilAsked();
        jury.reports(0, null, FUNDS);
        jury.runMinutes(30);
        assertEquals(List.of(), jury.corrections());
    }

    @Test
    void timeOfflineDoesNotCountTowardsAWait() {
        leaveMoneyUnassigned();
        returnToBalance(CR);
        jury.runMinutes(10);
        jury.offlineHours(12);
        jury.runMinutes(20);
        pay(0, 1, CR);
        jury.runMinutes(90);
        assertOwnBalanceWithoutCorrection(CR);
    }

    @Test
    void aLaptopThatIsOnlineForAnHourLearnsWhatAnAncestorPaidIt() {
        leaveMoneyUnassigned();
        watchOwnAccount();
        returnToBalance(CR);
        jury.runMinutes(60);
        assertEquals(CR, at.freeMicros(1));
    }

    @Test
    void incomeWhoseHourIsRunningIsNotAddedAsWell() {
        leaveMoneyUnassigned();
        watchOwnAccount();
        returnToBalance(CR);
        pay(0, 1, CR);
        jury.runMinutes(90);
        assertOwnBalanceWithoutCorrection(CR);
    }

    @Test
    void aCompleteLedgerNeverExceedsTheSupply() {
        returnToBalance(CR);
        jury.runMinutes(600);
        assertOwnBalanceWithoutCorrection(0);
    }

    @Test
    void aPayersLockThatNobodyDeliversDoesNotKeepThePayeeUnpaid() {
        jury.reports(0, at.lock(0, null, 1, CR), FUNDS - CR);
        returnToBalance(CR);
        jury.runMinutes(170);
        assertEquals(CR, at.freeMicros(1));
    }

    @Test
    void aJuryCannotTakeFromAnAccountWhoseSpendingTheNodeHasSeen() {
        jury.reports(0, null, 0);
        returnToBalance(0);
        jury.runMinutes(600);
        assertEquals(FUNDS, at.freeMicros(0));
    }

    @Test
    void afterAnOpeningALaptopLearnsOfEarlierPaymentsWithinItsHourOnline() {
        Struct last = at.lock(0, at.lock(0, null, 1, CR), 2, CR);
        jury.reports(0, last, FUNDS - 2 * CR);
        jury.reports(1, null, CR);
        jury.offlineHours(50 * 24);
        jury.runMinutes(10);
        assertTrue(jury.opensWith(last));
        jury.runMinutes(50);
        assertEquals(CR, at.freeMicros(1));
    }

    @Test
    void aPaymentThatGossipBringsInTheFirstMinutesIsNotCountedTwice() {
        leaveMoneyUnassigned();
        watchOwnAccount();
        returnToBalance(CR);
        jury.runMinutes(3);
        pay(0, 1, CR);
        jury.runMinutes(90);
        assertOwnBalanceWithoutCorrection(CR);
    }

    @Test
    void afterAShortAbsenceTheNodesOwnHourComesFirst() {
        withoutGrace();
        jury.reports(1, null, CR);
        jury.offlineHours(3);
        pay(0, 2, 2 * CR);
        pay(2, 1, CR);
        jury.runMinutes(150);
        assertOwnBalanceWithoutCorrection(CR);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLaggingJurorLowersABalanceOnlyOnceItHasCaughtUpOrAfterAWeek(boolean catchesUp) {
        Struct lock = pay(0, 1, CR);
        jury.runMinutes(61);
        watchOwnAccount();
        jury.reports(0, null, FUNDS);
        jury.reports(1, null, 0);
        jury.runMinutes(6 * 24 * 60);
        assertOwnBalanceWithoutCorrection(CR);

        if (catchesUp) {
            jury.reports(0, lock, at.freeMicros(0));
        }
        jury.runMinutes(catchesUp ? 5 * 60 : 28 * 60);
        assertEquals(0, at.freeMicros(1));
    }
}
