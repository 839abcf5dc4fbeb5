package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who has slept comes to the books of those who have not, and keeps them. */
class CatchingUpTest {

    private static final long AMOUNT = 10_000_000;
    private static final long PAID = 4_000_000;
    private static final int SELLER = 5;

    private final MoneyMesh mesh = new MoneyMesh(7, 7);
    private final MoneyMesh.Node owner = mesh.nodes.get(0);
    private final MoneyMesh.Node sleeper = mesh.nodes.get(6);

    @BeforeEach
    void letEverybodyWakeUp() {
        mesh.runMinutes(5);
    }

    @Test
    void aPaymentOfTheNightCountsInTheMorningWithWhatWasBoughtForIt() {
        sleeper.isAsleep = true;
        pay(0, null, SELLER, AMOUNT, PAID);
        mesh.runMinutes(70);
        Hash spent = pay(SELLER, null, 2, PAID / 2, PAID / 4);
        wakeAfterHours(15, 15);
        assertTrue(sleeper.money.books().own().counts(spent));
        assertSameBalances(0, SELLER, 2);
        assertEquals(0, owner.questions, "who was always awake asks nobody");
        mesh.runMinutes(180);
        assertFalse(sleeper.money.books().firm().counts(spent), "hearsay makes nothing firm");
        assertSameAfterRestarts(0, SELLER, 2);
    }

    @Test
    void whoSleepsThroughAClosingDoesNotGiveTheMoneyBackToItsOwner() {
        Struct lock = owner.lock(null, SELLER, AMOUNT);
        owner.hear(lock);
        mesh.runMinutes(20);
        sleeper.isAsleep = true;
        close(0, SELLER, mesh.id(lock), PAID);
        wakeAfterHours(16, 150);
        assertSameBalances(0, SELLER);
        assertEquals(PAID, sleeper.money.books().firm().capMicros(mesh.id(lock)));
    }

    @Test
    void aSellerThatClosesItsLidFindsItsMoneyInItsWallet() {
        pay(0, null, sleeper.place, AMOUNT, PAID);
        sleeper.isAsleep = true;
        wakeAfterHours(16, 10);
        assertEquals(PAID, sleeper.money.wallet().freeMicros());
    }

    @Test
    void ofTwoRivalsThatOneCountsWhichHadItsHourWhateverTwoLiarsSay() {
        sleeper.isAsleep = true;
        Hash sale = pay(0, null, SELLER, AMOUNT, PAID);
        mesh.runMinutes(65);
        Hash rival = pay(0, null, 1, AMOUNT, AMOUNT);
        lie(rival, AMOUNT, AMOUNT, 1, 2);
        wakeAfterHours(15, 90);
        assertTrue(sleeper.money.books().own().counts(sale));
        assertFalse(sleeper.money.books().isQuiet(rival));
        assertSameAfterRestarts(0, SELLER, 1);
    }

    @Test
    void ofTwoRivalsThatHadNoHourNoneCountsOnceTheHonestHaveGoneToSleep() {
        sleeper.isAsleep = true;
        pay(0, null, SELLER, AMOUNT, PAID);
        Hash rival = pay(0, null, 1, AMOUNT, AMOUNT);
        lie(rival, AMOUNT, AMOUNT, 1, 2);
        wakeAfterHours(3, 15);
        mesh.nodes.get(3).isAsleep = true;
        mesh.nodes.get(4).isAsleep = true;
        mesh.runMinutes(90);
        assertTrue(sleeper.money.books().isKnown(rival));
        assertFalse(sleeper.money.books().isQuiet(rival));
    }

    @Test
    void wordsOfAWholeJuryPayNoMoreThanTheOwnerHasSigned() {
        sleeper.isAsleep = true;
        Hash sale = pay(0, null, SELLER, AMOUNT, PAID);
        lie(sale, AMOUNT, 0, 0, 1, 2, 3, 4, 5);
        wakeAfterHours(5, 10);
        assertEquals(Optional.of(new Word(PAID, PAID)), sleeper.money.books().word(sale));
    }

    @Test
    void whoWasAwayForDaysLearnsAnAccountWhenItMeetsIt() {
        Hash first = pay(0, null, SELLER, AMOUNT, PAID);
        sleeper.isAsleep = true;
        Hash last = pay(0, pay(0, first, sleeper.place, AMOUNT, PAID), SELLER, AMOUNT, PAID);
        wakeAfterHours(40, 10);
        assertEquals(PAID, sleeper.money.wallet().freeMicros());
        Hash next = pay(0, last, 2, AMOUNT, PAID);
        Hash spent = pay(SELLER, null, 3, PAID + 1, PAID);
        mesh.runMinutes(10);
        assertTrue(sleeper.money.books().isKnown(next));
        assertTrue(sleeper.money.books().isKnown(spent));
        mesh.runMinutes(180);
        assertSameBalances(0, 2, 3, SELLER, sleeper.place);
        assertSameAfterRestarts(0, 2, 3, SELLER, sleeper.place);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "3, true", "1, false"})
    void aProviderKeepsTheLockThatItServesAndLearnsTheAccountAfterwards(int further, boolean closes) {
        Hash served = serveWhileAnAccountGoesOn();
        Hash last = served;
        for (int i = 0; i < further; i++) {
            last = pay(SELLER, last, 2, AMOUNT, PAID);
        }
        mesh.runMinutes(70);
        assertFalse(sleeper.money.books().isKnown(last), "the money for it came during the sleep");
        sleeper.asks = true;
        mesh.runMinutes(120);
        assertNotEquals(Beginning.NEVER, sleeper.money.risk().provider().begins(served));

        if (closes) {
            close(SELLER, sleeper.place, served, PAID / 2);
        }
        mesh.runMinutes(closes ? 180 : 720);
        assertTrue(sleeper.money.books().isKnown(last));
        assertSameBalances(SELLER, sleeper.place);
        assertSameAfterRestarts(SELLER, sleeper.place);
    }

    @Test
    void aLockThatIsServedHidesNoRivalOfItself() {
        Hash first = pay(0, null, SELLER, AMOUNT, PAID);
        mesh.runMinutes(180);
        sleeper.isAsleep = true;
        Hash last = pay(0, pay(0, first, SELLER, 8 * AMOUNT, 8 * AMOUNT), SELLER, PAID, PAID);
        wakeAfterHours(40, 2); // before it has asked its jury
        Struct again = owner.lock(first, sleeper.place, 8 * AMOUNT, 8);
        assertEquals(Outcome.NEW, sleeper.hear(again));
        mesh.runMinutes(30);

        assertTrue(sleeper.money.books().isKnown(last));
        assertEquals(Beginning.NEVER, sleeper.money.risk().provider().begins(mesh.id(again)));
    }

    /** The sleeper misses most of the seller's income, sells it eight hours, and cannot reach its jury. */
    private Hash serveWhileAnAccountGoesOn() {
        Hash first = pay(0, null, SELLER, AMOUNT, PAID);
        mesh.runMinutes(180);
        sleeper.isAsleep = true;
        sleeper.asks = false;
        pay(0, first, SELLER, 8 * AMOUNT, 8 * AMOUNT);
        wakeAfterHours(40, 10);
        Struct lock = mesh.nodes.get(SELLER).lock(null, sleeper.place, 3 * PAID / 4, 8);
        assertEquals(Outcome.NEW, sleeper.hear(lock));
        mesh.runMinutes(1);
        return mesh.id(lock);
    }

    @Test
    void moneyThatWasSpentLongAgoDoesNotCountAgainWithWhoWasAway() {
        sleeper.isAsleep = true;
        pay(0, pay(0, null, SELLER, 9 * AMOUNT, 9 * AMOUNT), SELLER, PAID, PAID);
        wakeAfterHours(40, 2); // before it has asked its jury
        Struct again = owner.lock(null, sleeper.place, 9 * AMOUNT);
        assertEquals(Outcome.NEW, sleeper.hear(again));
        // Whatever else it is made to wonder about meanwhile.
        for (int name = 0; name < 5_000; name++) {
            sleeper.money.catchUp().doubt(PeerId.of(Hash.ofWords(0, 0, 0, name).toByteArray()));
        }
        mesh.runMinutes(130);
        assertEquals(Beginning.NEVER, sleeper.money.risk().provider().begins(mesh.id(again)));
        assertSameBalances(0);
        assertSameAfterRestarts(0);
    }

    @Test
    void aLockBeforeThatIsNoLongerPassedOnIsLeftToTheJury() {
        sleeper.isAsleep = true;
        sleeper.asks = false;
        Hash old = pay(0, null, SELLER, AMOUNT, PAID);
        wakeAfterHours(40, 10);
        pay(0, old, SELLER, AMOUNT, PAID);
        assertTrue(sleeper.money.waiting() > 0);
        assertFalse(sleeper.money.books().isKnown(old));
        assertEquals(List.of(), sleeper.refusals);
    }

    @Test
    void anHourDoesNotPassInSleepWhenTheJournalIsReadAgain() {
        Struct lock = owner.lock(null, SELLER, AMOUNT);
        owner.hear(lock);
        mesh.runMinutes(10);
        sleeper.isAsleep = true;
        mesh.runMinutes(180);
        sleeper.hear(owner.lock(null, 1, AMOUNT));
        sleeper.start();
        assertFalse(sleeper.money.books().isQuiet(mesh.id(lock)));
    }

    /** The last case is the limit that guarantees-v2.md names, and shows that the lie is heard at all. */
    @ParameterizedTest
    @CsvSource({"0, 6, false", "3, 3, false", "40, 1, false", "40, 3, false", "40, 4, true"})
    void aFalseBalanceIsTakenOnlyAfterSleepAndFromMostOfTheJury(int sleptHours, int liars, boolean isTaken) {
        assertEquals(isTaken, takesFalseBalance(SELLER, sleptHours, liars));
    }

    /** Whether the sleeper takes a lock of somebody without money, for whom the first nodes lie. */
    private boolean takesFalseBalance(int place, int sleptHours, int liars) {
        PeerId pauper = mesh.peer(place);
        for (int liar = 0; liar < liars; liar++) {
            mesh.nodes.get(liar).falseBalances = ValueList.of(Struct.of(
                    MoneyForms.BALANCE.shape(),
                    pauper,
                    sleeper.money.ledger().lastConfirmed(pauper),
                    new Value.Int(2 * AMOUNT)));
        }
        sleeper.isAsleep = sleptHours > 0;
        wakeAfterHours(sleptHours, 10);

        Struct uncovered = mesh.nodes.get(place).lock(null, sleeper.place, AMOUNT);
        sleeper.hear(uncovered);
        mesh.runMinutes(240);

        return sleeper.money.books().isKnown(mesh.id(uncovered));
    }

    @Test
    void aJuryWhoseWordWasTakenForASaleStillTellsOfTheNextNight() {
        sellOnTheWordOfAllBut();
        sleeper.isAsleep = true;
        pay(0, sleeper.money.ledger().lastConfirmed(owner.identity.peerId()), 2, AMOUNT, PAID);
        wakeAfterHours(15, 15);
        assertSameBalances(0, 2);
    }

    @Test
    void liarsWhoVouchForNothingDoNotBecomeTheWholeJury() {
        sellOnTheWordOfAllBut(0, 1, 2);
        assertFalse(takesFalseBalance(4, 40, 3));
    }

    @Test
    void aNoWeighsAsMuchAsEverWhateverIsAtRiskWithWhoSaysIt() {
        Hash sold = sellOnTheWordOfAllBut(1, 2);
        Struct lock = mesh.nodes.get(SELLER).lock(sold, sleeper.place, AMOUNT, 8);
        assertEquals(Outcome.NEW, sleeper.hear(lock));
        Hash id = mesh.id(lock);
        sleeper.asks = false;
        mesh.runMinutes(130);
        List.of(1, 2).forEach(liar -> sleeper.money.answers().vote(mesh.peer(liar), id, Optional.of(true)));
        assertTrue(sleeper.money.risk().provider().relies(id), "nobody contradicts them");

        List.of(0, 3, 4).forEach(honest -> sleeper.money.answers().vote(mesh.peer(honest), id, Optional.of(false)));
        assertFalse(sleeper.money.risk().provider().relies(id));
    }

    /** Those with whom there is no money behind a lock keep it outside their books, and have no word for it. */
    @Test
    void whoHasNoWordForALockSaysThatItDoesNotCount() {
        Hash lock = lockOfMoneyThatOnlyTheSleeperCounts();
        lie(lock, 0, AMOUNT, 1, 2);
        mesh.runMinutes(130);
        assertFalse(sleeper.money.risk().provider().relies(lock));

        lie(lock, 0, AMOUNT, 3);
        mesh.runMinutes(15);
        assertTrue(sleeper.money.risk().provider().relies(lock), "three of six are half");
    }

    @Test
    void whoAnswersFirstDoesNotDecideWhetherALockCounts() {
        Hash lock = lockOfMoneyThatOnlyTheSleeperCounts();
        sleeper.asks = false;
        mesh.runMinutes(130);
        lie(lock, 0, AMOUNT, 1);
        assertTrue(sleeper.money.question().orElseThrow().locks().contains(lock));
        sleeper.money
                .natives()
                .hearWords(mesh.peer(1), Objects.requireNonNull(mesh.nodes.get(1).lies), ValueList.of(List.of()));
        assertFalse(sleeper.money.risk().provider().relies(lock));

        mesh.runMinutes(2);
        assertTrue(sleeper.money.risk().provider().relies(lock), "nobody else has answered in time");
    }

    private Hash lockOfMoneyThatOnlyTheSleeperCounts() {
        sleeper.isAsleep = true;
        Hash gift = pay(0, null, SELLER, 2 * AMOUNT, 2 * AMOUNT);
        pay(0, null, 1, AMOUNT, AMOUNT);
        lie(gift, 2 * AMOUNT, 2 * AMOUNT, 0, 1, 2, 3, 4, 5);
        wakeAfterHours(3, 15);
        mesh.nodes.forEach(node -> node.lies = null);
        Struct lock = mesh.nodes.get(SELLER).lock(null, sleeper.place, AMOUNT, 8);
        assertEquals(Outcome.NEW, sleeper.hear(lock));
        return mesh.id(lock);
    }

    /** The sleeper serves a lock for money that it has slept through, which puts more at risk with the voices than it believes each for. */
    private Hash sellOnTheWordOfAllBut(int... silent) {
        sleeper.isAsleep = true;
        pay(0, null, SELLER, 8 * AMOUNT, 8 * AMOUNT);
        wakeAfterHours(15, 15);
        Arrays.stream(silent).forEach(liar -> mesh.nodes.get(liar).lies = ValueList.of(List.of()));
        Struct lock = mesh.nodes.get(SELLER).lock(null, sleeper.place, 3 * AMOUNT, 8);
        assertEquals(Outcome.NEW, sleeper.hear(lock));
        mesh.runMinutes(130);
        assertTrue(sleeper.money.risk().provider().risk(mesh.id(lock)));
        assertEquals(0, sleeper.money.belief().spareMicros(mesh.peer(3), mesh.nowMillis / 1000));
        Arrays.stream(silent).forEach(liar -> mesh.nodes.get(liar).lies = null);
        return mesh.id(lock);
    }

    private Hash pay(int from, @Nullable Hash before, int to, long amount, long total) {
        Struct lock = mesh.nodes.get(from).lock(before, to, amount);
        assertEquals(Outcome.NEW, mesh.nodes.get(from).hear(lock));
        mesh.runMinutes(1);
        close(from, to, mesh.id(lock), total);
        return mesh.id(lock);
    }

    private void close(int from, int to, Hash lock, long total) {
        MoneyMesh.Node payer = mesh.nodes.get(from);
        payer.hear(
                mesh.nodes.get(to).writer().closing(lock, total, payer.writer().receipt(lock, total)));
        mesh.runMinutes(1);
    }

    private void lie(Hash lock, long paid, long cap, int... liars) {
        for (int liar : liars) {
            mesh.nodes.get(liar).lies = ValueList.of(
                    Struct.of(MoneyForms.WORD.shape(), lock, new Value.Int(paid), new Value.Int(cap), Value.Bool.TRUE));
        }
    }

    private void wakeAfterHours(int hours, int awakeMinutes) {
        mesh.runMinutes(60L * hours);
        sleeper.isAsleep = false;
        mesh.runMinutes(awakeMinutes);
    }

    private void assertSameAfterRestarts(int... accounts) {
        sleeper.start();
        assertSameBalances(accounts);
        sleeper.journal = new ArrayList<>(sleeper.money.checkpoint());
        sleeper.start();
        assertSameBalances(accounts);
    }

    private void assertSameBalances(int... accounts) {
        for (int account : accounts) {
            assertEquals(
                    mesh.nodes.get(3).money.books().own().freeMicros(mesh.peer(account)),
                    sleeper.money.books().own().freeMicros(mesh.peer(account)),
                    "account " + account);
        }
    }
}
