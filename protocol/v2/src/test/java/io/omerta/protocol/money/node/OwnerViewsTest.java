package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.MoneyTerms.HOUR;
import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.money.risk.RiskSettings;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node shows its owner and its host. */
class OwnerViewsTest {
    private final LoneNode payer = new LoneNode(0);
    private final LoneNode payee = new LoneNode(1);
    private final LedgerFixture at = payer.at;
    private final long start = at.seconds();
    private final Struct lock = at.lock(0, null, 1, 10 * CR, 2, 3, 4, 5, 6);
    private final Struct closing = at.closing(0, lock, 1, 4 * CR);

    private static Wallet.Deal deal(LoneNode node) {
        return node.money.wallet().deals().get(0);
    }

    @Test
    void aPayersWalletFollowsItsLock() {
        payer.receive(lock, at.writer(0).receipt(at.id(lock), 3 * CR));
        Wallet open = payer.money.wallet();
        assertEquals(
                List.of(90 * CR - 11_000, 90 * CR - 21_000, 7 * CR, 0L),
                List.of(open.freeMicros(), open.spendableMicros(), open.lockedMicros(), open.incomingMicros()));
        assertEquals(new Wallet.Deal(at.fields(lock), false, Wallet.Step.OPEN, 3 * CR, 0), deal(payer));
        assertEquals(at.peer(1), deal(payer).other());
        payer.runMinutes(10);
        payer.receive(closing);
        payer.runMinutes(60);
        assertEquals(
                new Wallet.Deal(at.fields(lock), false, Wallet.Step.CLOSED, 4 * CR, start + 601 + HOUR), deal(payer));
        payer.runMinutes(1);
        assertEquals(new Wallet.Deal(at.fields(lock), false, Wallet.Step.COUNTS, 4 * CR, 0), deal(payer));
        Struct next = at.witnessed(at.lock(0, lock, 2, CR), 2, 3, 4, 5);
        payer.receive(next);
        assertEquals(at.fields(next), deal(payer).lock());
    }

    @ParameterizedTest
    @CsvSource({"7200, true", "7201, false"})
    void incomeIsConfirmedAnHourAfterTheNodeReturnsIfThatIsInTime(long absence, boolean isInTime) {
        payee.receive(lock);
        payee.skipSeconds(absence - 1);
        payee.receive(closing);
        payee.skipSeconds(1);
        payee.runMinutes(0);
        assertEquals(isInTime ? start + 3 * HOUR : 0, deal(payee).countsFromSeconds());
        assertEquals(at.peer(0), deal(payee).other());
        payee.runMinutes(61);
        assertEquals(
                isInTime ? Wallet.Step.COUNTS : Wallet.Step.CLOSED, deal(payee).step());
        assertEquals(isInTime ? 0 : 4 * CR, payee.money.wallet().incomingMicros());
    }

    @Test
    void anUnclosedLockLapsesAndAConflictIsShown() {
        payee.money.trust(at.peer(0), CR);
        payee.receive(lock);
        payee.skipSeconds(2 * HOUR);
        assertEquals(Wallet.Step.OPEN, deal(payee).step());
        payee.skipSeconds(1);
        assertEquals(Wallet.Step.LAPSED, deal(payee).step());
        payee.receive(at.lock(0, null, 2, CR));
        assertEquals(
                List.of(Wallet.Step.CONTESTED),
                payee.money.wallet().deals().stream().map(Wallet.Deal::step).toList());
        assertEquals(
                new Wallet.Trusted(at.peer(0), 0, 0, false, true, 0),
                payee.money.wallet().trusted().get(1));
        assertTrue(payee.sent.stream().anyMatch(message -> message.statements().size() == 2), "the proof is sent");
    }

    @Test
    void trustIsListedFromTheHighestWithItsRisk() {
        payee.journal.add(MoneyNode.believed(at.peer(0), 30 * CR, payee.nowMillis()));
        payee.restart();
        payee.money.trust(at.peer(3), 0);
        payee.receive(lock);
        payee.call("book_risk", at.id(lock));
        assertEquals(
                List.of(
                        new Wallet.Trusted(at.peer(0), 30 * CR, 2 * CR, false, false, 0),
                        new Wallet.Trusted(at.peer(9), 20 * CR, 0, true, false, 0)),
                payee.money.wallet().trusted());
        assertEquals(at.peers(0, 9), payee.money.meters());
        assertEquals(at.peers(0, 9), payee.money.jurors());
        assertEquals(20 * CR, payee.money.weightMicros(at.peer(0)));
        assertTrue(payee.money.nextAudit().isPresent());
    }

    @Test
    void chargesCountEachLockOfTheChainAndOfTheLedgerOnce() {
        payer.receive(lock);
        List<Struct> chain =
                List.of((Struct) lock.get(0), (Struct) at.lock(0, lock, 1, CR).get(0));
        assertEquals(new Wallet.Charges(1_000, 10_000), payer.money.charges(List.of()));
        assertEquals(new Wallet.Charges(1_000, 20_000), payer.money.charges(chain));
        payer.skipSeconds(30L * DAY);
        assertEquals(new Wallet.Charges(1_000, 0), payer.money.charges(chain));
    }

    @Test
    void twoAbsentWitnessesBlockTheAccountUntilTheirTermEnds() {
        payer.receive(lock);
        payer.greetedBy(2, 3, 4, 5);
        assertEquals(at.peers(2, 3, 4, 5, 6), payer.money.witnesses());
        assertEquals(Value.Bool.FALSE, payer.call("lacks_witnesses"));
        payer.money.leave(at.peer(5));
        assertEquals(
                Optional.of(new MissingWitnesses(at.peers(5, 6), start + DAY + 60)), MissingWitnesses.of(payer.money));
        assertEquals(Value.Bool.TRUE, payer.call("lacks_witnesses"));
        assertEquals(Value.Absent.INSTANCE, payer.call("next_lock"));
        Struct next = at.lock(0, lock, 1, CR);
        assertEquals(Value.Bool.TRUE, payer.call("recall_lock", next));
        assertEquals(next, payer.call("known_lock", at.id(next)));
        assertEquals(
                Optional.of(new UnsignedLock(CR, at.peers(2, 3, 4, 5, 6), start + DAY + 60)),
                UnsignedLock.of(payer.money));
        payer.skipSeconds(DAY + 60);
        assertEquals(Optional.empty(), MissingWitnesses.of(payer.money));
        payer.runMinutes(0);
        assertEquals(2, payer.money.heldLocks());
    }

    @Test
    void aNodeSaysWhyItIsOffline() {
        assertEquals(Optional.of(OfflineReason.NO_NEIGHBOUR), payer.money.whyOffline());
        payer.greetedBy(2);
        assertEquals(Optional.of(OfflineReason.NO_KNOWN_NEIGHBOUR), payer.money.whyOffline());
        assertEquals(at.peers(9), MoneyWarnings.of(payer.money).absentAnchors());
        payer.greetedBy(9);
        payer.money.receive(at.peer(9), StatementMessages.greeting(0), payer.nowMillis());
        assertEquals(Optional.of(OfflineReason.CLOCK), payer.money.whyOffline());
        assertEquals(List.of(), MoneyWarnings.of(payer.money).absentAnchors());
        payer.runMinutes(1);
        assertEquals(Optional.empty(), payer.money.whyOffline());
        payer.skipSeconds(301);
        payer.restart();
        assertEquals(List.of(at.peer(9), true, false), payer.observed);
    }

    @Test
    void onlyATrustedPeersGracePeriodSuggestsOtherTerms() {
        LedgerFixture other = new LedgerFixture(9, 14);
        payer.receive(other.lock(2, null, 1, CR), at.lock(9, null, 1, CR, 2));
        assertEquals(Optional.empty(), MoneyWarnings.of(payer.money).refusedGrace());
        Struct withGrace = other.lock(9, null, 1, CR);
        payer.receive(withGrace);
        assertEquals(
                Optional.of(at.fields(withGrace)), MoneyWarnings.of(payer.money).refusedGrace());
    }

    @Test
    void theObserverSeesWhatIsAcceptedAndRefused() {
        payer.journal.add(new byte[] {1});
        payer.restart();
        payer.receive(lock, (Struct) lock.get(0));
        payer.money.leave(at.peer(9));
        payer.money.receive(at.peer(9), StatementMessages.greeting(0), payer.nowMillis());
        assertEquals(
                List.of(StatementRefusal.MALFORMED, lock, StatementRefusal.MALFORMED, StatementRefusal.OVER_RATE),
                payer.observed);
    }

    @Test
    void aFloodOfForgeriesIsCutOff() {
        payer.receive(Collections.nCopies(300, at.writer(1).signed((Struct) lock.get(0), List.of()))
                .toArray(Struct[]::new));
        assertEquals(StatementRefusal.OVER_RATE, payer.observed.get(payer.observed.size() - 1));
    }

    @Test
    void aLateJoinerShowsHowFarItHasCaughtUp() {
        payer.skipSeconds(3 * DAY);
        payer.runMinutes(0);
        payer.receive(at.lock(2, null, 1, CR));
        assertEquals(new LedgerProgress(1, 1, 1, true, false), LedgerProgress.of(payer.money));
        assertEquals(1, payer.money.waiting());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoredAccountIsReleasedByItsPeersOrItsOwner(boolean byOwner) {
        byte[] forgotten = StatementReader.encode(lock);
        assertFalse(RestoredAccount.of(payer.money).wasRestored());
        assertTrue(RestoredAccount.of(payer.money).isForgottenLock(forgotten));
        at.passMinutes(5);
        payer.journal.addAll(RestoredAccount.journal(payer.nowMillis(), payer.nowMillis(), false, List.of()));
        payer.restart();
        RestoredAccount account = RestoredAccount.of(payer.money);
        assertTrue(account.wasRestored() && account.isAsking());
        assertFalse(account.maySign() || account.isForgottenLock(forgotten));
        account.recall(forgotten);
        assertEquals(List.of(lock), payer.observed);
        assertEquals(List.of(at.fields(lock)), account.ownLocks());
        assertEquals(Optional.of(at.fields(lock)), account.lastLock());
        account.expect(Stream.of(at.peer(9)));
        account.silent().forEach(account::answered);
        assertEquals(7, account.answers());
        if (byOwner) {
            account.confirm();
        } else {
            account.conclude();
        }
        assertTrue(account.maySign());
        assertEquals(byOwner, account.isConfirmedByOwner());
        assertFalse(account.isAsking() || account.lacksOwnLock() || account.hasTwin() || account.hasConflict());
        payer.receive(at.lock(0, null, 2, CR), at.lock(0, at.lock(0, lock, 2, CR), 2, CR));
        assertTrue(account.hasTwin() && account.hasConflict() && account.lacksOwnLock());
    }

    @Test
    void aMemberTrustsItsInviterAndTheRichestFounders() {
        Map<PeerId, Long> grants = Map.of(at.peer(0), 1L, at.peer(1), 4L, at.peer(2), 3L, at.peer(3), 2L);
        assertEquals(
                Set.copyOf(at.peers(7, 1, 2)),
                Anchors.introductions(at.peer(8), grants, at.peers(7)).keySet());
        assertEquals(
                Set.copyOf(at.peers(0, 2, 3)),
                Anchors.introductions(at.peer(1), grants, at.peers(7)).keySet());
    }

    @Test
    void settingsAreCheckedAndKept() {
        MoneySetup changed = payer.setup.withCompanions(0).withProvenSeconds(7).withCarried(CarriedBalances.NONE);
        assertEquals(new RiskSettings(at.peers(9), 0, 1, true, 2 * CR, 7, start), changed.riskSettings());
        assertThrows(IllegalArgumentException.class, () -> changed.withCompanions(-1));
        assertTrue(new MoneyChoices(MoneyChoices.Witnesses.ON, 0).appointsWitnesses(changed.terms(), 0));
        assertFalse(new MoneyChoices(MoneyChoices.Witnesses.OFF, 50).appointsWitnesses(changed.terms(), 0));
        assertThrows(IllegalArgumentException.class, () -> new MoneyChoices(MoneyChoices.Witnesses.ON, 51));
    }
}
