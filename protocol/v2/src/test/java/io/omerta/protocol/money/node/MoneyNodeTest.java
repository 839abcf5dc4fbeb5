package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.journal.EntryCodec;
import io.omerta.protocol.money.journal.JournalEntry;
import io.omerta.protocol.money.journal.SignatureEntry;
import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.money.ledger.StatementRefusal;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.money.risk.ProviderRisk;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements reach everybody, each is verified once, and what is wrong changes nothing. */
class MoneyNodeTest {
    private static final int SIZE = 12;
    private static final long AMOUNT = 10_000_000;

    private final MoneyMesh mesh = new MoneyMesh(7, SIZE);
    private final Node owner = mesh.nodes.get(0);
    private final Node provider = mesh.nodes.get(5);

    @BeforeEach
    void letEverybodyWakeUp() {
        mesh.runMinutes(5);
        mesh.nodes.forEach(node -> assertTrue(node.money.isAwake(), "peer " + node.place + " is not awake"));
    }

    @Test
    void everybodyCountsAPaymentAnHourAfterItWasHeard() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        Hash id = mesh.id(lock);
        assertEquals(Outcome.NEW, owner.hear(lock));
        mesh.runMinutes(1);
        Struct receipt = owner.writer().receipt(id, 4_000_000);
        assertEquals(Outcome.NEW, provider.hear(receipt));
        assertEquals(Outcome.NEW, provider.hear(provider.writer().closing(id, 4_000_000, receipt)));
        mesh.runMinutes(50);
        mesh.nodes.forEach(node -> assertFalse(books(node).own().counts(id), "too early at " + node.place));
        mesh.runMinutes(13);
        for (Node node : mesh.nodes) {
            assertTrue(books(node).own().counts(id), "at " + node.place);
            assertEquals(4_000_000, books(node).own().freeMicros(mesh.peer(5)), "at " + node.place);
            assertEquals(95_990_000, books(node).own().freeMicros(mesh.peer(0)), "at " + node.place);
            assertEquals(List.of(), node.refusals);
        }
    }

    @Test
    void eachSignatureIsVerifiedOnceByEachPeer() {
        long before = mesh.verifications;
        owner.hear(owner.lock(null, 5, AMOUNT));
        mesh.runMinutes(30);
        assertEquals(SIZE, mesh.verifications - before);
    }

    @Test
    void twoLocksAfterTheSameOneProveTheirOwnerALiarAndNoThirdIsCarried() {
        List<Hash> rivals = new ArrayList<>();
        for (int place = 1; place <= 9; place += 2) {
            Struct lock = owner.lock(null, place, AMOUNT + place);
            rivals.add(mesh.id(lock));
            mesh.nodes.get(place).hear(lock);
        }
        mesh.runMinutes(10);
        for (Node node : mesh.nodes) {
            long held = rivals.stream()
                    .filter(id -> node.money.ledger().held(id) != null)
                    .count();
            assertEquals(2, held, "peer " + node.place);
            assertTrue(node.liars.contains(mesh.peer(0)), "peer " + node.place + " knows no liar");
        }
        mesh.runMinutes(200);
        mesh.nodes.forEach(
                node -> rivals.forEach(id -> assertFalse(books(node).own().counts(id), "peer " + node.place)));
    }

    /** Decoys that are postdated, expired or unfunded, before two locks that start now or later. */
    @ParameterizedTest
    @CsvSource({"9, 1, 0", "9, 1, 1", "-100, 1, 0", "-400, 1, 0", "0, 900000000, 0", "9, 900000000, 0"})
    void aDecoyDoesNotHideAConflict(long decoyHours, long decoyMicros, long startsInHours) {
        provider.hear(owner.datedLock(null, 3, decoyMicros, 1, decoyHours));
        mesh.runMinutes(5);
        Struct one = owner.datedLock(null, 5, AMOUNT, 1, startsInHours);
        Struct other = owner.datedLock(null, 9, AMOUNT, 1, startsInHours);
        provider.hear(one);
        mesh.nodes.get(9).hear(other);
        mesh.runMinutes(140);
        for (Node node : mesh.nodes) {
            assertFalse(
                    books(node).own().counts(mesh.id(one)) || books(node).own().counts(mesh.id(other)),
                    "at " + node.place);
        }
    }

    @Test
    void postdatedAndStartedSuccessorsHaveTwoSlotsEach() {
        assertEquals(
                List.of(9, 8, 0, -1),
                IntStream.iterate(9, hours -> hours > -4, hours -> hours - 1)
                        .filter(hours -> provider.hear(owner.datedLock(null, 5, AMOUNT, 1, hours)) == Outcome.NEW)
                        .boxed()
                        .toList());
    }

    @Test
    void aStrangerIsNotServedOnceARivalOfAnEarlierLockIsKnownThoughThatOneIsFirm() {
        Struct first = owner.lock(null, 7, AMOUNT);
        owner.hear(first);
        mesh.runMinutes(150);
        Struct next = owner.lock(mesh.id(first), 5, AMOUNT);
        provider.hear(next);
        mesh.runMinutes(150);
        ProviderRisk risk = provider.money.risk().provider();
        MoneyLock third =
                mesh.reader.verifiedLock(owner.lock(mesh.id(next), 5, AMOUNT)).lock();
        assertEquals(Beginning.AT_ONCE, risk.begins(mesh.id(next)));
        assertEquals(Beginning.SOON, risk.wouldBegin(third));

        provider.hear(owner.lock(null, 3, 1));

        assertFalse(provider.money.belief().isExcluded(mesh.peer(0)));
        assertEquals(Beginning.NEVER, risk.begins(mesh.id(next)));
        assertEquals(Beginning.NEVER, risk.wouldBegin(third));
    }

    private Struct appointing(@Nullable Hash before, long amount, long aloneSeconds) {
        long now = mesh.nowMillis / 1000;
        List<PeerId> five = IntStream.rangeClosed(1, 5).mapToObj(mesh::peer).toList();
        return owner.writer()
                .lock(
                        before,
                        mesh.peer(7),
                        amount,
                        1,
                        now,
                        now + 3_600,
                        five,
                        now + aloneSeconds,
                        List.of(),
                        MoneyMesh.OFFER);
    }

    private void append(Node node, JournalEntry entry) {
        node.journal.add(EntryCodec.encode(entry));
    }

    @Test
    void aWitnessDoesNotForgetAnOpenPromiseHoweverManyFollow() {
        Struct first = owner.writer().signed(appointing(null, 1, 80_000), List.of());
        owner.hear(first);
        mesh.runMinutes(1);
        MoneyLock promised = mesh.reader.lock(appointing(mesh.id(first), 1, 0));
        MoneyLock other = mesh.reader.lock(appointing(mesh.id(first), 2, 0));
        assertTrue(provider.money.signatures().witness().sign(promised).isPresent());

        for (int more = 0; more < 70_000; more++) {
            append(
                    provider,
                    new SignatureEntry.Witnessed(mesh.nowMillis / 1000, Hash.ofWords(more, 0, 0, 0), MoneyMesh.OFFER));
        }
        provider.start();

        assertTrue(provider.money.signatures().witness().sign(other).isEmpty());
        assertTrue(provider.money.signatures().witness().sign(promised).isPresent());
        assertTrue(provider.money.checkpoint().size() < 66_000);
    }

    /** As in the journals of programs that gave such a lock up. */
    @Test
    void anOwnerDoesNotCompleteALockInWhosePlaceItHasSignedAnother() {
        Struct first = owner.writer().signed(appointing(null, 1, 600), List.of());
        owner.hear(first);
        Struct begun = owner.writer().signed(appointing(mesh.id(first), 1, 0), List.of());
        append(owner, new SignatureEntry.Begun(mesh.nowMillis / 1000, ByteString.of(StatementReader.encode(begun))));
        mesh.runMinutes(15);
        assertEquals(Outcome.NEW, owner.hear(owner.lock(mesh.id(first), 5, AMOUNT)));

        owner.start();
        mesh.runMinutes(10);

        mesh.nodes.forEach(node -> assertEquals(2, node.money.heldLocks()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anOwnerThatIsRemindedOfALockThatItHasForgottenGoesOn(int reminded) {
        Struct[] line = new Struct[3];
        for (int i = 0; i < line.length; i++) {
            line[i] = owner.lock(i == 0 ? null : mesh.id(line[i - 1]), 5, AMOUNT);
            owner.hear(line[i]);
        }
        mesh.runMinutes(30 * 60);
        assertFalse(books(owner).isKnown(mesh.id(line[reminded])));

        assertTrue(owner.money.signatures().recallLock(line[reminded]));

        assertNull(owner.money.signatures().pending().current());
    }

    @Test
    void anOwnerThatIsRemindedOfMoreThanItRemembersSignsNothing() {
        Struct first = owner.lock(null, 5, AMOUNT);
        owner.hear(first);
        mesh.runMinutes(1);
        Struct third = owner.lock(mesh.id(owner.lock(mesh.id(first), 5, AMOUNT)), 5, AMOUNT);

        assertTrue(owner.money.signatures().recallLock(third));
        mesh.runMinutes(30 * 60);

        assertNotNull(owner.money.signatures().pending().current());
    }

    @Test
    void locksWithoutMoneyAreCarriedByNobody() {
        Node poor = mesh.nodes.get(3);
        for (int i = 0; i < 50; i++) {
            Struct lock = mesh.nodes.get(3).lock(null, 5, 1 + i);
            assertEquals(Outcome.WAITS, poor.hear(lock));
        }
        mesh.runMinutes(5);
        assertEquals(0, poor.money.heldLocks());
        mesh.nodes.stream()
                .filter(node -> node != poor)
                .forEach(node -> assertEquals(0, node.money.waiting(), "peer " + node.place));
    }

    @Test
    void aLockWaitsForTheMoneyBehindItAndIsHeardThen() {
        Struct first = owner.lock(null, 5, AMOUNT);
        owner.hear(first);
        mesh.runMinutes(1);
        Hash id = mesh.id(first);
        Struct receipt = owner.writer().receipt(id, AMOUNT);
        provider.hear(provider.writer().closing(id, AMOUNT, receipt));
        Struct next = provider.lock(null, 7, AMOUNT / 2);
        assertEquals(Outcome.WAITS, provider.hear(next));
        mesh.runMinutes(64);
        for (Node node : mesh.nodes) {
            assertTrue(books(node).isKnown(mesh.id(next)), "peer " + node.place);
            assertFalse(books(node).isQuiet(mesh.id(next)), "its hour has just begun at peer " + node.place);
        }
    }

    @Test
    void whatIsWrongIsRefusedAndCountedAndChangesNothing() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        Hash id = mesh.id(lock);
        owner.hear(lock);
        mesh.runMinutes(1);
        Node other = mesh.nodes.get(4);
        // Signed by a stranger; above what a lock may be; of a time that no clock reaches; over longer than a session.
        other.hear(other.writer().receipt(id, 5));
        other.hear(other.writer().signed((Struct) owner.lock(id, 5, 1).get(0), List.of()));
        long now = mesh.nowMillis / 1000;
        for (long[] times : new long[][] {{now, now + 90_000}, {now + 10, now}, {1L << 45, (1L << 45) + 60}}) {
            other.hear(other.writer()
                    .signed(
                            other.writer()
                                    .lock(
                                            null,
                                            mesh.peer(5),
                                            1,
                                            1,
                                            times[0],
                                            times[1],
                                            List.of(),
                                            0,
                                            List.of(),
                                            MoneyMesh.OFFER),
                            List.of()));
        }
        other.hear(other.lock(null, 5, Long.MAX_VALUE));
        assertEquals(
                List.of(
                        StatementRefusal.FALSE,
                        StatementRefusal.FALSE,
                        StatementRefusal.OUT_OF_RANGE,
                        StatementRefusal.OUT_OF_RANGE,
                        StatementRefusal.OUT_OF_RANGE,
                        StatementRefusal.OUT_OF_RANGE),
                other.refusals);
        assertEquals(1, other.money.heldLocks());
        assertEquals(0, other.money.waiting());
        // A receipt above the lock is worth the lock, and no more.
        other.hear(owner.writer().receipt(id, Long.MAX_VALUE));
        mesh.runMinutes(61);
        assertEquals(AMOUNT, books(other).own().paidMicros(id));
    }

    @Test
    void aLockAfterThatOfAnotherAccountIsRefusedAndWitnessedByNobody() {
        Struct first = owner.lock(null, 5, AMOUNT);
        owner.hear(first);
        mesh.runMinutes(2);
        Struct stranger = mesh.nodes.get(3).lock(mesh.id(first), 5, 0);
        assertEquals(Outcome.REFUSED, provider.hear(stranger));
        assertEquals(1, provider.money.heldLocks());
        assertFalse(books(provider).hasRival(mesh.id(first)));
    }

    @Test
    void aThousandReceiptsTakeSixtyFivePlaces() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        Hash id = mesh.id(lock);
        owner.hear(lock);
        mesh.runMinutes(1);
        for (int i = 0; i <= 1_000; i++) {
            provider.hear(owner.writer().receipt(id, AMOUNT / 1_000 * i));
        }
        mesh.runMinutes(5);
        mesh.nodes.forEach(node -> assertEquals(
                65,
                Objects.requireNonNull(node.money.ledger().held(id)).claims().size(),
                "peer " + node.place));
    }

    @Test
    void whoWasAsleepHearsWhatItMissedAndItsHourBeginsThen() {
        Node sleeper = mesh.nodes.get(8);
        sleeper.asks = false;
        sleeper.isAsleep = true;
        mesh.runMinutes(10);
        Struct lock = owner.lock(null, 5, AMOUNT);
        Hash id = mesh.id(lock);
        owner.hear(lock);
        mesh.runMinutes(120);
        sleeper.isAsleep = false;
        mesh.runMinutes(10);
        assertTrue(books(sleeper).isKnown(id));
        mesh.runMinutes(40);
        assertFalse(books(sleeper).isQuiet(id));
        mesh.runMinutes(20);
        assertTrue(books(sleeper).isQuiet(id));
    }

    @Test
    void theHourOfALockDoesNotPassInSleep() {
        Node sleeper = mesh.nodes.get(8);
        sleeper.asks = false;
        Struct lock = owner.lock(null, 5, AMOUNT);
        Hash id = mesh.id(lock);
        owner.hear(lock);
        mesh.runMinutes(20);
        assertTrue(books(sleeper).isKnown(id));
        sleeper.isAsleep = true;
        mesh.runMinutes(180);
        sleeper.isAsleep = false;
        mesh.runMinutes(45);
        assertTrue(sleeper.money.isAwake());
        assertFalse(books(sleeper).isQuiet(id));
        mesh.runMinutes(20);
        assertTrue(books(sleeper).isQuiet(id));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whoWasAsleepCatchesUpWithHundredsOfLocksInMinutes(boolean arePaid) {
        Node sleeper = mesh.nodes.get(8);
        sleeper.isAsleep = true;
        Hash last = null;
        for (int i = 0; i < 600; i++) {
            Struct lock = owner.lock(last, 5, 1);
            last = mesh.id(lock);
            assertEquals(Outcome.NEW, owner.hear(lock));
            if (arePaid) {
                assertEquals(Outcome.NEW, owner.hear(owner.writer().receipt(last, 1)));
            }
        }
        mesh.runMinutes(10);
        assertEquals(0, sleeper.money.heldLocks());
        sleeper.isAsleep = false;
        mesh.runMinutes(3);
        mesh.nodes.forEach(node -> assertEquals(600, node.money.heldLocks(), "peer " + node.place));
        assertEquals(List.of(), sleeper.refusals);
    }

    @Test
    void aRestartFromTheJournalOrFromItsCheckpointChangesNothing() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        Hash id = mesh.id(lock);
        owner.hear(lock);
        mesh.runMinutes(2);
        provider.hear(owner.writer().receipt(id, AMOUNT / 2));
        mesh.runMinutes(200);
        Node[] both = {mesh.nodes.get(6), mesh.nodes.get(5)};
        both[1].journal = new ArrayList<>(both[1].money.checkpoint());
        assertTrue(both[1].journal.size() < both[0].journal.size());
        for (Node node : both) {
            Books before = books(node);
            long free = before.own().freeMicros(mesh.peer(5));
            long believed = node.money.belief().believedMicros(mesh.peer(0), mesh.nowMillis / 1000);
            node.start();
            assertEquals(AMOUNT / 2, free);
            assertEquals(free, books(node).own().freeMicros(mesh.peer(5)));
            assertEquals(free, books(node).firm().freeMicros(mesh.peer(5)));
            assertEquals(
                    before.own().freeMicros(mesh.peer(0)), books(node).own().freeMicros(mesh.peer(0)));
            assertEquals(before.isBacked(id), books(node).isBacked(id));
            assertEquals(believed, node.money.belief().believedMicros(mesh.peer(0), mesh.nowMillis / 1000));
        }
    }

    @Test
    void whoHasLostItsJournalIsToldWhatItSignedAndSignsNothingElse() {
        Struct first = owner.lock(null, 5, AMOUNT);
        owner.hear(first);
        mesh.runMinutes(2);
        List<byte[]> told = mesh.nodes.get(1).money.signedBy(mesh.peer(0));
        assertEquals(1, told.size());
        owner.journal = new ArrayList<>(List.of(MoneyNode.recalled(told.get(0), mesh.nowMillis)));
        owner.start();
        assertEquals(
                mesh.id(first),
                books(owner).lastLock(mesh.peer(0)).orElseThrow().id());
        assertEquals(Outcome.NEW, owner.hear(owner.lock(mesh.id(first), 7, AMOUNT)));
        mesh.runMinutes(2);
        mesh.nodes.forEach(node -> assertEquals(0, node.liars.size(), "peer " + node.place));
    }

    @Test
    void aTrueLockOfOnesOwnThatOneDoesNotKnowIsThatOfACopy() {
        long before = mesh.nowMillis;
        Struct lock = owner.lock(null, 5, AMOUNT);
        byte[] told = StatementReader.encode(lock);
        byte[] forged = told.clone();
        forged[forged.length - 2] ^= 1;
        assertTrue(owner.money.isOfAnotherSelf(told, before));
        assertFalse(owner.money.isOfAnotherSelf(forged, before));
        assertFalse(owner.money.isOfAnotherSelf(told, before + 60_000), "it may have been forgotten");
        assertFalse(mesh.nodes.get(1).money.isOfAnotherSelf(told, before));
        owner.hear(lock);
        assertFalse(owner.money.isOfAnotherSelf(told, before));
    }

    /** A lock for the provider on which three meters have signed, as everybody hears it from a keeper. */
    private Hash metered(long total) {
        long now = mesh.nowMillis / 1000;
        StatementWriter writer = owner.writer();
        List<Node> meters = mesh.nodes.subList(6, 11);
        Struct lock = writer.lock(
                null,
                mesh.peer(5),
                AMOUNT,
                AMOUNT,
                now,
                now + 3_600,
                List.of(),
                0,
                meters.stream().map(meter -> mesh.peer(meter.place)).toList(),
                MoneyMesh.OFFER);
        Hash id = mesh.reader.id(lock);
        owner.hear(writer.signed(lock, List.of()));
        owner.hear(writer.receipt(id, total / 5));
        mesh.runMinutes(1);
        Struct count = provider.writer().count(id, 3_600);
        List<Struct> totals = meters.stream()
                .limit(3)
                .map(meter -> meter.writer().meterTotal(id, total, count))
                .toList();
        Struct metered = StatementWriter.metered(writer.away(id, AMOUNT, now + 3_600, 0, 0), totals);
        assertEquals(Outcome.NEW, mesh.nodes.get(1).hear(metered));
        mesh.runMinutes(1);
        return id;
    }

    @Test
    void aProviderClosesForWhatItHasHeardThatMetersSigned() {
        Hash id = metered(AMOUNT / 2);
        assertEquals(
                Optional.of(new Claim(id, AMOUNT / 2, true)),
                provider.money.signatures().claims().close(id).flatMap(StatementReader::claim));
    }

    @Test
    void walletsShowWhatMetersHaveSigned() {
        metered(AMOUNT / 2);
        assertEquals(AMOUNT / 2, Wallet.of(provider.money).incomingMicros());
        assertEquals(AMOUNT / 2, Wallet.of(owner.money).lockedMicros());
    }

    @Test
    void aLockThatTheChainHasLostIsChargedLikeOneThatItHas() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        owner.hear(lock);
        mesh.runMinutes(1);

        Wallet.Charges recorded = Wallet.Charges.of(owner.money, List.of((Struct) lock.get(0)));

        assertEquals(mesh.terms.stampMicros(), recorded.depositsMicros());
        assertEquals(recorded, Wallet.Charges.of(owner.money, List.of()));
        assertEquals(new Wallet.Charges(0, 0), Wallet.Charges.of(provider.money, List.of()));
    }

    @Test
    void aWalletSaysThatAllOfAnOldLockCountsOnlyWhenItCanBeSpent() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        owner.hear(lock);
        mesh.runMinutes(70);
        owner.hear(owner.writer().receipt(mesh.id(lock), AMOUNT));
        mesh.runMinutes(1);
        provider.hear(provider.money.signatures().claims().close(mesh.id(lock)).orElseThrow());
        mesh.runMinutes(5);
        assertEquals(
                Wallet.Step.CLOSED, Wallet.of(provider.money).deals().get(0).step());
        mesh.runMinutes(60);
        assertEquals(
                Wallet.Step.COUNTS, Wallet.of(provider.money).deals().get(0).step());
        assertEquals(0, Wallet.of(provider.money).incomingMicros());
    }

    @Test
    void aWalletBeginsTheHourOfAPaymentAnewAfterAnAbsence() {
        provider.asks = false;
        Struct lock = owner.lock(null, 5, AMOUNT);
        Struct receipt = owner.writer().receipt(mesh.id(lock), AMOUNT);
        provider.hear(lock);
        provider.hear(receipt);
        provider.hear(provider.writer().closing(mesh.id(lock), AMOUNT, receipt));
        provider.isAsleep = true;
        mesh.runMinutes(90);
        provider.isAsleep = false;
        mesh.runMinutes(5);

        long minutes = (Wallet.of(provider.money).deals().get(0).countsFromSeconds() - mesh.nowMillis / 1_000) / 60;

        mesh.runMinutes((int) minutes - 1);
        assertEquals(
                Wallet.Step.CLOSED, Wallet.of(provider.money).deals().get(0).step());
        mesh.runMinutes(3);
        assertEquals(
                Wallet.Step.COUNTS, Wallet.of(provider.money).deals().get(0).step());
    }

    @Test
    void aWalletPromisesNothingThatComesTooLate() {
        provider.asks = false;
        Struct lock = owner.lock(null, 5, AMOUNT);
        Struct receipt = owner.writer().receipt(mesh.id(lock), AMOUNT);
        owner.hear(lock);
        mesh.runMinutes(119);
        assertEquals(Wallet.Step.OPEN, Wallet.of(provider.money).deals().get(0).step());
        mesh.runMinutes(3);
        assertEquals(
                Wallet.Step.LAPSED, Wallet.of(provider.money).deals().get(0).step());

        provider.hear(receipt);
        provider.hear(provider.writer().closing(mesh.id(lock), AMOUNT, receipt));

        assertEquals(0, Wallet.of(provider.money).deals().get(0).countsFromSeconds());
        mesh.runMinutes(70);
        assertEquals(0, books(provider).own().paidMicros(mesh.id(lock)));
    }

    @Test
    void aWalletExpectsNoMoreThanTheAmountOfALock() {
        Struct lock = owner.lock(null, 5, AMOUNT);
        owner.hear(lock);
        owner.hear(owner.writer().receipt(mesh.id(lock), 100 * AMOUNT));
        mesh.runMinutes(1);
        assertEquals(AMOUNT, Wallet.of(provider.money).incomingMicros());
    }

    @Test
    void whatBeganToCountJustBeforeANapStillCountsAfterARestart() {
        provider.asks = false;
        Struct lock = owner.lock(null, 5, AMOUNT);
        provider.hear(lock);
        provider.hear(owner.writer().receipt(mesh.id(lock), AMOUNT));
        mesh.runMinutes(59);
        provider.isAsleep = true;
        mesh.runMinutes(2);
        provider.money.advance(mesh.nowMillis);
        assertEquals(AMOUNT, books(provider).own().freeMicros(mesh.peer(5)));
        mesh.runMinutes(300);
        provider.isAsleep = false;
        mesh.runMinutes(200);
        provider.start();
        assertEquals(AMOUNT, books(provider).own().freeMicros(mesh.peer(5)), "from the journal");
        provider.journal = new ArrayList<>(provider.money.checkpoint());
        provider.start();
        assertEquals(AMOUNT, books(provider).own().freeMicros(mesh.peer(5)), "from its checkpoint");
    }

    @Test
    void damagedEntriesAreCountedAndPassedOver() {
        owner.hear(owner.lock(null, 5, AMOUNT));
        mesh.runMinutes(65);
        Node node = mesh.nodes.get(2);
        node.journal.add(3, new byte[] {1, 2, 3});
        node.start();
        assertEquals(List.of(StatementRefusal.MALFORMED), node.refusals);
        assertEquals(1, node.money.heldLocks());
    }

    private static Books books(Node node) {
        return node.money.books();
    }
}
