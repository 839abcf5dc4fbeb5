package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.node.MissingWitnesses;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Text;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocksWithGraceTest {
    private static final long DAY = 24 * HOUR;

    private MoneyHarness harness = MoneyHarness.withGrace(2, MoneyChoices.DEFAULT);

    private MoneyLock lastLock() {
        return harness.consumer().money.books().lastLock(harness.peer(CONSUMER)).orElseThrow();
    }

    private Hash lock(long credits, long hours) {
        Hash session = harness.lock(credits * CREDIT, hours, false);
        harness.runSeconds(70);
        return session;
    }

    @ParameterizedTest
    @CsvSource({"10, 14", "60, 7"})
    void serviceEndsAtTheOfferedTime(long credits, long graceDays) {
        Hash session = lock(credits, 1);
        assertEquals(graceDays * DAY, lastLock().graceSeconds());
        harness.runSeconds(HOUR - 80);
        assertEquals("METERED RUNNING", harness.states("01", session));
        harness.runSeconds(30);
        assertEquals("PAID CLOSED", harness.states("02", session));
        harness.assertSound();
    }

    @Test
    void aLargeGiftWaitsForItsRecipientForDays() {
        harness.provider().isAsleep = true;
        MoneyScripts.give(harness, PROVIDER, 90 * CREDIT);
        harness.runSeconds(9 * DAY);
        harness.provider().wake();
        harness.runSeconds(2 * HOUR);
        assertEquals(90 * CREDIT, harness.free(CONSUMER, PROVIDER));
        assertEquals(90 * CREDIT, harness.free(PROVIDER, PROVIDER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"now - HOUR", "asked"})
    void anOfferWhoseEndWouldBeReadAsGraceIsNotSigned(String offered) {
        harness.provider()
                .turnBad(Variant.of(ShippedTransactions.MONEY_LOCK)
                        .with("MIN(asked, now + SESSION_MAX - 2 * CLOCK_SKEW)", offered)
                        .compile());
        Hash session = lock(60, 50);
        assertEquals(
                new Text("the lock is malformed"), harness.variable(CONSUMER, "00", session, "Consumer", "reason"));
        assertEquals(0, harness.consumer().money.heldLocks());
    }

    @Test
    void aProviderThatIgnoredSuchALockBeforeItsUpgradeStillReplaysItsJournal() {
        harness.provider()
                .turnBad(Variant.of(ShippedTransactions.MONEY_LOCK)
                        .with("is_revised(2)", "false")
                        .compile());
        Hash session = lock(10, 1);
        harness.provider().last.clear();
        harness.provider().run(MoneyHarness.SHIPPED);
        assertEquals("EXPIRED", harness.state(PROVIDER, "00", session, "Provider"));
    }

    private void appoint(MoneyChoices.Witnesses witnesses) {
        harness = MoneyHarness.withGrace(7, new MoneyChoices(witnesses, 10));
        harness.runSeconds(120);
        MoneyScripts.stop(harness, lock(1, 1));
    }

    @ParameterizedTest
    @CsvSource({"AUTO, 0", "OFF, 0", "ON, 5"})
    void witnessesAreAppointedOnlyOnRequest(MoneyChoices.Witnesses choice, int count) {
        appoint(choice);
        assertEquals(count, lastLock().witnesses().size());
    }

    @Test
    void nothingIsSignedWhileTwoWitnessesAreAway() {
        appoint(MoneyChoices.Witnesses.ON);
        List<MoneyPeer> away = lastLock().witnesses().stream()
                .map(id -> harness.peers.get(harness.address(id).orElseThrow()))
                .filter(peer -> peer != harness.provider())
                .limit(2)
                .toList();
        away.forEach(peer -> peer.isAsleep = true);
        harness.runSeconds(400);
        assertEquals(
                Optional.of(new MissingWitnesses(
                        away.stream().map(MoneyPeer::id).toList(), lastLock().aloneFromSeconds() + 60)),
                MissingWitnesses.of(harness.consumer().money));
        assertEquals(
                new Text("too few witnesses are connected"),
                harness.variable(CONSUMER, "00", lock(1, 1), "Consumer", "reason"));
        assertEquals(1, harness.blocks(CONSUMER, "MONEY_LOCK").size());

        away.get(0).wake();
        harness.runSeconds(10);
        assertEquals("METERED", harness.state(CONSUMER, "01", lock(1, 1), "Consumer"));
    }

    @Test
    void aLockThatItsWitnessesNeverSignIsClosedAfterADay() {
        appoint(MoneyChoices.Witnesses.ON);
        MoneyScripts.lose(harness, "LOCK_SIGNED");
        lock(20, 1);
        harness.runSeconds(DAY + 2 * HOUR);
        assertEquals(20 * CREDIT, lastLock().amountMicros());
        assertEquals(
                0, harness.consumer().money.books().own().capMicros(lastLock().id()));
        harness.assertSound();
    }
}
