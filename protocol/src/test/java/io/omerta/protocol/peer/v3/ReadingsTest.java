package io.omerta.protocol.peer.v3;

import static io.omerta.protocol.peer.v3.Town.BALANCE;
import static io.omerta.protocol.peer.v3.Town.CREDIT;
import static io.omerta.protocol.peer.v3.Town.DAY;
import static io.omerta.protocol.peer.v3.Town.FEE;
import static io.omerta.protocol.peer.v3.Town.HOUR;
import static io.omerta.protocol.peer.v3.Town.MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What an owner reads from a ledger of protocol v3. */
class ReadingsTest {
    private static AccountSummary account(Resident owner) {
        return owner.ledger().readings().account(10, Map.of());
    }

    private static Finality finality(Town town, Resident owner) {
        return owner.ledger().readings().finality(town.nowMillis);
    }

    private static void assertAddsUp(AccountSummary account) {
        assertTrue(account.addsUp(), account.toString());
    }

    /** The firm balance, as the owner's transfers give it one by one. */
    private static void assertFirmIsAsListed(Resident owner) {
        AccountSummary account = owner.ledger().readings().account(Integer.MAX_VALUE, Map.of());
        long unfirmMicros = account.transfers().stream()
                .filter(transfer -> transfer.payee().equals(owner.id))
                .mapToLong(transfer -> transfer.paidMicros() - transfer.firmMicros())
                .sum();
        assertEquals(Math.max(0, account.freeMicros() - unfirmMicros), account.firmMicros());
    }

    @Test
    void aPaymentAndAWalletReadNoMoreWithManyTransfersThatAreNotFirm() {
        ByteStore.Use use = new ByteStore.Use();
        Town town = Town.empty(3, () -> new ByteStore(use));
        town.get(0).order(new MemberCommand.SetGrant(BALANCE));
        town.get(0).order(new MemberCommand.Admit(town.ids(1, 3)));
        town.get(0).order(new LedgerCommand.Abstain(Set.of(Role.WITNESS)));
        town.run(MINUTE);
        Resident payer = town.get(1);
        Resident payee = town.get(2);
        List<Long> reads = new ArrayList<>();
        // Whole batches of the index, so that both readings are at the same point of one.
        for (int payments : List.of(64, 256)) {
            for (int i = 1; i < payments; i++) {
                payer.pay(payee, 1);
                town.run(1);
            }
            long before = use.historyReads;
            payer.pay(payee, 1);
            account(payer);
            account(payee);
            payee.ledger().wallet();
            reads.add(use.historyReads - before);
            town.run(1);
        }

        assertTrue(reads.get(1) <= reads.get(0) + 10, reads.toString());
        assertEquals(320, finality(town, payer).undecided());
        assertEquals(BALANCE + 320, account(payee).freeMicros());
        assertEquals(BALANCE, account(payee).firmMicros());
        town.get(0).order(new LedgerCommand.Abstain(Set.of()));
        town.run(HOUR);
        assertEquals(BALANCE + 320, account(payee).firmMicros());
    }

    @Test
    void incomeThatRelease05StoredAsNotFirmStaysSoUntilItIsFirm() {
        List<Store> stores = new ArrayList<>();
        Town town = Town.empty(3, () -> {
            stores.add(new ByteStore(new ByteStore.Use()));
            return stores.get(stores.size() - 1);
        });
        town.get(0).order(new MemberCommand.SetGrant(BALANCE));
        town.get(0).order(new MemberCommand.Admit(town.ids(1, 3)));
        town.get(0).order(new LedgerCommand.Abstain(Set.of(Role.WITNESS)));
        town.run(MINUTE);
        Resident payee = town.get(2);
        Runnable batch = () -> {
            for (int i = 0; i < 70; i++) {
                town.get(1).pay(payee, 1);
                town.run(1);
            }
        };
        batch.run();

        // That release had no sum, and listed such income with the open transfers.
        Store store = stores.get(2);
        Map<Hash, Long> unfirm = store.summary("account.unfirm", Codec.HASH, Codec.LONG);
        assertFalse(unfirm.isEmpty());
        unfirm.keySet()
                .forEach(id ->
                        store.summary("account.open", Codec.HASH, Codec.FLAG).put(id, true));
        unfirm.clear();
        store.summary("account.unfirm_total", Codec.TEXT, Codec.LONG).clear();
        payee.restart();

        assertEquals(BALANCE, account(payee).firmMicros());
        batch.run();
        assertEquals(BALANCE + 140, account(payee).freeMicros());
        assertEquals(BALANCE, account(payee).firmMicros());
        town.get(0).order(new LedgerCommand.Abstain(Set.of()));
        town.run(HOUR);
        assertEquals(BALANCE + 140, account(payee).firmMicros());
    }

    @Test
    void lendingIsKeptApartFromGrantsAndGiftsAndGivesTheHours() {
        Town town = Town.founded(4, 4);
        Resident consumer = town.get(1);
        Resident provider = town.get(2);
        consumer.pay(provider, 20 * CREDIT);
        Rental rental = consumer.rent(provider, 10 * CREDIT);
        town.run(30 * MINUTE);

        long signed = account(provider).incomingMicros();
        assertEquals(3.0 * CREDIT, signed, 0.05 * CREDIT);
        AccountSummary renting = consumer.ledger().readings().account(10, Map.of(rental.lock(), signed));
        assertEquals(10 * CREDIT - signed, renting.lockedMicros());
        assertEquals(new Turnover(0, 0, 20 * CREDIT), account(provider).income());
        assertAddsUp(renting);

        rental.stop();
        town.run(MINUTE);

        Turnover income = account(provider).income();
        assertEquals(rental.signedMicros(), income.rentalMicros());
        assertEquals(30.0 * MINUTE, income.rentalSeconds(), 15);
        assertEquals(income, account(consumer).spending());
        assertEquals(BALANCE, account(provider).grantMicros());
        assertEquals(0, account(consumer).lockedMicros() + account(provider).incomingMicros());
    }

    @Test
    void incomeIsNotFirmUntilTheWitnessesHaveSeenItWhateverTheOwnerSpends() {
        Town town = Town.founded(6, 4);
        Resident owner = town.get(4);
        town.split(owner, town.get(5));
        town.get(5).pay(owner, 5 * CREDIT);
        owner.pay(town.get(5), 10 * CREDIT);
        town.run(HOUR);

        assertEquals(BALANCE - 10 * CREDIT - FEE, account(owner).firmMicros());
        assertEquals(2, finality(town, owner).undecided());

        town.heal();
        town.run(11 * MINUTE);
        assertEquals(BALANCE - 5 * CREDIT - FEE, account(owner).firmMicros());
        assertEquals(0, finality(town, owner).undecided());
    }

    @Test
    void aDoubleSpendShowsAsAContestAndAsTheDebtAndWaitingIncomeThatFollow() {
        Town town = Town.founded(7, 4);
        Resident cheat = town.get(4);
        Resident victim = town.get(5);
        Resident payee = town.get(6);
        cheat.order(new LedgerCommand.Abstain(Set.of(Role.PAYER)));
        town.get(0).order(new LedgerCommand.Abstain(Set.of(Role.STEWARD)));
        town.split(victim, payee);
        victim.order(LedgerCommand.Publish.of(cheat.author().payment(null, victim.id, 90 * CREDIT, town.nowMillis)));
        victim.pay(payee, 150 * CREDIT);
        cheat.pay(town.get(1), 90 * CREDIT);
        town.run(HOUR);
        assertEquals(150 * CREDIT, account(payee).income().giftMicros());

        town.heal();
        town.run(HOUR);

        assertEquals(50 * CREDIT + FEE, account(victim).debtMicros());
        assertEquals(0, account(victim).spendableMicros());
        assertEquals(Turnover.NONE, account(victim).income());
        assertEquals(
                Set.of(Transfer.State.DISPLACED, Transfer.State.WAITS),
                Set.copyOf(account(victim).transfers().stream()
                        .map(Transfer::state)
                        .toList()));
        assertEquals(150 * CREDIT, account(payee).waitingMicros());
        assertEquals(Turnover.NONE, account(payee).income());
        Finality.Contest contest = finality(town, payee).contests().get(0);
        assertEquals(cheat.id, contest.slot().account());
        assertEquals(
                List.of(4, 0),
                contest.rivals().stream().map(Finality.Rival::testimonies).toList());

        town.get(1).pay(victim, 50 * CREDIT + FEE);
        town.run(MINUTE);
        assertEquals(0, account(victim).debtMicros() + account(payee).waitingMicros());
    }

    @Test
    void aRequestIsPaidOnceAlsoAtTheSameTimeAndAfterARestart() {
        Town town = Town.founded(4, 1);
        Resident payer = town.get(1);
        LedgerCommand pay = new LedgerCommand.Pay(town.get(2).id, CREDIT, Hash.ofWords(1, 1, 1, 1));

        payer.order(pay);
        payer.order(pay);
        town.run(5);
        payer.restart();
        payer.order(pay);
        town.run(5);

        assertEquals(BALANCE - CREDIT - FEE, payer.balanceOf(payer));
        assertEquals(3, payer.payments.size());
        assertEquals(1, Set.copyOf(payer.payments).size());
    }

    @Test
    void aRepeatIsReportedForTwoWeeksAndOnlyByTheNodeThatSignedIt() {
        Town town = Town.founded(6, 4);
        Resident owner = town.get(4);
        Resident.Backup backup = owner.backup();
        owner.pay(town.get(1), 10 * CREDIT);
        town.run(HOUR);
        town.split(owner);
        owner.restore(backup);
        owner.pay(town.get(5), 20 * CREDIT);
        town.run(HOUR);
        town.heal();
        town.run(HOUR);

        Readings readings = owner.ledger().readings();
        assertEquals(
                List.of(20 * CREDIT),
                readings.repeated(town.nowMillis).stream()
                        .map(Transfer::paidMicros)
                        .toList());
        assertEquals(List.of(), readings.repeated(town.nowMillis + 15_000L * DAY));

        owner.restore(backup);
        town.run(HOUR);
        assertEquals(List.of(), owner.ledger().readings().repeated(town.nowMillis));
        assertEquals(30 * CREDIT, account(owner).spending().giftMicros());
    }

    @Test
    void silentWitnessesAreNamedAndStallTheNetworkOnceTheyAreOverAThird() {
        Town town = Town.founded(5, 4);
        town.get(2).order(new LedgerCommand.Abstain(Set.of(Role.WITNESS)));
        town.get(4).pay(town.get(1), CREDIT);
        town.run(15 * DAY);
        assertEquals(List.of(town.get(2).id), finality(town, town.get(4)).silent());
        assertFalse(finality(town, town.get(4)).isStalled());

        town.get(3).order(new LedgerCommand.Abstain(Set.of(Role.WITNESS)));
        town.get(4).pay(town.get(1), CREDIT);
        town.run(15 * DAY);

        Finality finality = finality(town, town.get(4));
        assertTrue(finality.isStalled());
        assertEquals(
                List.of(0, 0, 1, 1),
                finality.witnesses().stream().map(Finality.Witness::behind).toList());
    }

    @Test
    void aWitnessThatSignsForTwoRivalsIsShownWithTheProof() {
        Town town = Town.founded(5, 4);
        Resident liar = town.get(1);
        town.split(town.get(4));
        for (Resident payee : List.of(town.get(2), town.get(3))) {
            Statement rival = liar.author().payment(null, payee.id, CREDIT, town.nowMillis);
            town.get(4).order(LedgerCommand.Publish.of(rival));
            town.get(4).order(LedgerCommand.Publish.of(liar.author().testimony(null, List.of(rival.id()))));
        }

        assertNotNull(finality(town, town.get(4)).witnesses().get(1).proof());
    }

    @Test
    void theOwnersLimitReplacesTheTrustThatAdmissionGrants() {
        Town town = Town.founded(4, 1);
        Resident provider = town.get(1);
        assertEquals(72 * Town.RATE, provider.node().serving().memberSpareMicros(town.get(2).id));

        provider.take(new PeerCommand.Trust(town.get(2).id, 0).toInput());
        provider.restart();

        assertEquals(0, provider.node().serving().memberSpareMicros(town.get(2).id));
        assertEquals(72 * Town.RATE, provider.node().serving().memberSpareMicros(town.get(3).id));
    }

    @Test
    void aFloodIsNamedByThoseThatGetItButNotByANodeThatCatchesUpLater() {
        Town town = Town.founded(4, 1);
        Resident late = town.get(3);
        town.split(late);
        List<Statement> flood = new ArrayList<>();
        for (int i = 0; i <= Readings.FLOOD_STATEMENTS; i++) {
            Hash previous = i == 0 ? null : flood.get(i - 1).id();
            flood.add(town.get(1).author().payment(previous, town.get(2).id, 1, town.nowMillis - 30_000L * DAY));
            if (i % 500 == 0) {
                town.get(1).order(LedgerCommand.Send.of(town.get(2).id, flood.subList(Math.max(0, i - 500), i + 1)));
            }
        }
        town.run(MINUTE);
        assertEquals(
                Set.of(town.get(1).id), town.get(2).ledger().readings().floods().keySet());

        town.heal();
        town.run(MINUTE);
        assertEquals(town.get(2).balanceOf(town.get(2)), late.balanceOf(town.get(2)));
        assertEquals(Set.of(), late.ledger().readings().floods().keySet());
    }

    /** The stores keep only bytes, and each owner has several batches of changes. */
    @Test
    void theSumsAddUpThroughSplitsRestoresAndRestarts() {
        Random random = new Random(20270104);
        Town town = Town.empty(4, () -> new ByteStore(new ByteStore.Use()));
        town.get(0).order(new MemberCommand.SetGrant(BALANCE));
        town.get(0).order(new MemberCommand.Admit(town.ids(1, 4)));
        town.run(MINUTE);
        Resident restored = town.get(3);
        Resident.Backup backup = restored.backup();
        for (int step = 0; step < 400; step++) {
            Resident payer = town.get(random.nextInt(4));
            Resident payee = town.get((payer.index + 1 + random.nextInt(3)) % 4);
            payer.pay(payee, 1 + random.nextInt(40_000_000));
            town.run(5);
            switch (step % 50) {
                case 10 -> backup = restored.backup();
                case 20 -> {
                    town.split(restored);
                    restored.restore(backup);
                }
                case 35 -> town.heal();
                case 40 -> payee.restart();
                default -> {}
            }
            assertAddsUp(account(payer));
            assertAddsUp(account(payee));
            assertFirmIsAsListed(payee);
        }
        town.run(HOUR);

        town.assertAgreement();
        town.residents.forEach(ReadingsTest::assertFirmIsAsListed);
        assertFalse(restored.ledger().readings().repeated(town.nowMillis).isEmpty());
        assertEquals(
                0,
                town.residents.stream()
                        .map(ReadingsTest::account)
                        .flatMap(account -> Stream.of(
                                account.income().giftMicros(),
                                -account.spending().giftMicros()))
                        .reduce(0L, Long::sum));
    }
}
