package io.omerta.protocol.peer.v3;

import static io.omerta.protocol.peer.v3.Town.BALANCE;
import static io.omerta.protocol.peer.v3.Town.CREDIT;
import static io.omerta.protocol.peer.v3.Town.DAY;
import static io.omerta.protocol.peer.v3.Town.FEE;
import static io.omerta.protocol.peer.v3.Town.HOUR;
import static io.omerta.protocol.peer.v3.Town.MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole peers rent from each other on protocol v3. */
class RentalsOnV3Test {
    /** Ten minutes cost a credit; a session's own messages take less than two seconds. */
    private static void assertPaidFor(long seconds, long micros) {
        assertEquals((double) seconds * Town.RATE / HOUR, micros, 2.0 * Town.RATE / HOUR);
    }

    @Test
    void aMembersFirstRentalBeginsWithinASecondAndItsPriceIsFirmAtEveryPeer() {
        for (boolean encodes : List.of(false, true)) {
            Town town = Town.founded(8, 4);
            town.encodes = encodes;
            Resident consumer = town.get(4);
            Resident provider = town.get(7);

            Rental rental = consumer.rent(provider, 5 * CREDIT);
            town.run(1);
            assertTrue(rental.isRunning());
            assertEquals(BALANCE - 5 * CREDIT - FEE, consumer.ledger().wallet().freeMicros());
            town.run(10 * MINUTE);
            rental.stop();
            town.run(11 * MINUTE);

            assertEquals("PAID", rental.closingState());
            assertPaidFor(10 * MINUTE, rental.signedMicros());
            town.assertAgreement();
            Settled firm = town.get(2).ledger().firm();
            assertEquals(BALANCE + rental.signedMicros(), firm.freeMicros(provider.id));
            assertEquals(BALANCE - rental.signedMicros() - FEE, firm.freeMicros(consumer.id));
            assertEquals(0, provider.node().serving().memberRiskMicros(consumer.id));
            assertEquals(
                    Wallet.Step.COUNTS,
                    provider.ledger().wallet().deals().get(0).step());
        }
    }

    @Test
    void aRentalBeginsAfterThreeMessages() {
        Town town = Town.founded(4, 4);
        Rental rental = town.get(1).rent(town.get(3), CREDIT);
        List<Boolean> isRunning = new ArrayList<>();

        town.after(3 * 40 + 1, () -> isRunning.add(rental.isRunning()));
        town.run(1);

        assertEquals(List.of(true), isRunning);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRequestThatArrivesWithoutTheExchangeMakesTheProviderFetchTheConsumersIncome(boolean encodes) {
        Town town = Town.founded(4, 4);
        town.encodes = encodes;
        Resident consumer = town.get(1);
        Resident provider = town.get(3);
        town.isCut = (from, to) -> to == provider;
        town.get(2).pay(consumer, 50 * CREDIT);
        town.run(1);
        town.isCut = (from, to) -> false;

        town.isLost = (from, frame) -> Town.isOfLedger(frame);
        Rental rental = consumer.rent(provider, BALANCE + CREDIT);
        town.isLost = (from, frame) -> false;
        town.run(4);

        assertTrue(rental.isRunning());
    }

    @Test
    void aRestoredConsumerSignsItsLockOnlyWhenItHasTheProvidersStatements() {
        Town town = Town.founded(4, 4);
        Resident consumer = town.get(1);
        Resident provider = town.get(3);
        Resident.Backup backup = consumer.backup();
        consumer.pay(provider, CREDIT);
        town.run(MINUTE);
        town.isCut = (from, to) -> (from == consumer || to == consumer) && from != provider && to != provider;
        consumer.restore(backup);

        Rental rental = consumer.rent(provider, CREDIT);
        town.run(2);

        assertTrue(rental.isRunning());
        assertEquals(
                consumer.payments.get(0),
                provider.node().archive().statement(rental.lock()).lock().before());
    }

    @ParameterizedTest
    @ValueSource(ints = {90, -90, 2 * HOUR, -2 * HOUR, 22 * HOUR, -22 * HOUR})
    void aRentalIsServedAndPaidAlthoughTheClocksDiffer(int consumerAheadSeconds) {
        Town town = Town.founded(4, 4);
        town.get(1).clockAheadMillis = 1_000L * consumerAheadSeconds;
        town.get(1).restart();

        Rental rental = town.get(1).rent(town.get(3), 5 * CREDIT);
        town.run(10 * MINUTE);
        rental.stop();
        town.run(11 * MINUTE);

        assertPaidFor(10 * MINUTE, rental.signedMicros());
        assertEquals(BALANCE + rental.signedMicros(), town.get(0).balanceOf(town.get(3)));
        town.assertAgreement();
    }

    @ParameterizedTest
    @ValueSource(ints = {DAY, -DAY, 30 * DAY, -30 * DAY})
    void aRentalThatHasEndedByTheOthersClockCostsNothing(int consumerAheadSeconds) {
        Town town = Town.founded(4, 4);
        Resident consumer = town.get(1);
        (consumerAheadSeconds > 0 ? consumer : town.get(3)).clockAheadMillis = 1_000L * Math.abs(consumerAheadSeconds);

        Rental rental = consumer.rent(town.get(3), 5 * CREDIT);
        town.run(MINUTE);

        assertEquals("", rental.vmState());
        assertEquals(BALANCE, consumer.balanceOf(consumer));
    }

    @Test
    void aNetworkWithoutTradeHasNoTimerAndNoMessage() {
        Town town = Town.founded(8, 4);
        Rental rental = town.get(4).rent(town.get(7), CREDIT);
        town.run(MINUTE);
        rental.stop();
        town.run(9 * DAY);
        long events = town.events;

        town.run(300L * DAY);

        assertEquals(events, town.events);
        town.residents.forEach(resident -> assertEquals(Map.of(), resident.timers));
    }

    @Test
    void rentalsThatAreAskedForAtOnceAllBeginWithoutAFork() {
        Town town = Town.founded(8, 4);
        Resident consumer = town.get(0);

        List<Rental> rentals = IntStream.range(1, 7)
                .mapToObj(provider -> consumer.rent(town.get(provider), CREDIT))
                .toList();
        town.run(2);

        assertTrue(rentals.stream().allMatch(Rental::isRunning));
        assertEquals(6, consumer.node().history().ledger().account(consumer.id).length());
    }

    @Test
    void aRenewalIsLockedWhileTheOldSessionRunsAndBothArePaid() {
        Town town = Town.founded(4, 4);
        Rental first = town.get(1).rent(town.get(3), 2 * CREDIT);
        town.run(10 * MINUTE);

        Rental next = town.get(1).rent(town.get(3), 2 * CREDIT);
        town.run(1);
        next.trigger("renews", new Value.Int(600_000), new Value.Int(0));
        first.stop();
        town.run(10 * MINUTE);
        next.stop();
        town.run(MINUTE);

        assertPaidFor(10 * MINUTE, next.signedMicros());
        assertEquals(
                BALANCE + first.signedMicros() + next.signedMicros(),
                town.get(0).balanceOf(town.get(3)));
    }

    @Test
    void metersSignForAConsumerThatIsAwayAndAreNotPaid() {
        Town town = Town.founded(8, 4);
        Resident consumer = town.get(6);
        Rental rental = consumer.rent(town.get(7), 10 * CREDIT, town.ids(0, 5).toArray(PeerId[]::new));
        consumer.take(new PeerCommand.Trust(town.get(7).id, 3 * CREDIT).toInput());
        town.run(MINUTE);
        rental.trigger("leave", new Value.Int(3 * CREDIT), new Value.Timestamp(town.nowMillis + 5_000L * HOUR));
        town.run(5);

        town.split(consumer);
        town.run(20 * MINUTE);
        assertTrue(rental.isRunning());
        town.run(2 * HOUR);
        town.heal();
        town.run(MINUTE);

        town.assertAgreement();
        assertEquals(BALANCE + 3 * CREDIT, consumer.balanceOf(town.get(7)));
        assertEquals(BALANCE - 3 * CREDIT - FEE, consumer.balanceOf(consumer));
        assertEquals(BALANCE, consumer.balanceOf(town.get(1)));
    }

    @Test
    void aRentalOutlastsRestartsOfBothSidesAndSoDoesTheTrustThatItEarns() {
        Town town = Town.founded(4, 1);
        Resident consumer = town.get(1);
        Resident provider = town.get(3);
        Rental rental = consumer.rent(provider, 5 * CREDIT);
        town.run(5 * MINUTE);

        provider.compact();
        provider.restart();
        consumer.restart();
        town.run(5 * MINUTE);
        assertTrue(rental.isRunning());
        rental.stop();
        town.run(11 * MINUTE);
        provider.restart();

        assertPaidFor(10 * MINUTE, rental.signedMicros());
        assertEquals(
                rental.signedMicros(), provider.ledger().belief().believedMicros(consumer.id, town.nowMillis / 1_000));
        town.run(5);
        town.assertAgreement();
    }

    @Test
    void aProviderFetchesTheMoneyBehindALockBeforeItAnswers() {
        Town town = Town.founded(6, 1);
        Resident consumer = town.get(1);
        Resident provider = town.get(4);
        town.split(provider);
        town.get(2).pay(consumer, 90 * CREDIT);
        town.run(MINUTE);
        town.isCut = (from, to) -> false;

        Rental rental = consumer.rent(provider, 150 * CREDIT);
        town.run(1);

        assertTrue(rental.isRunning());
    }

    @Test
    void aMemberIsServedWithoutWitnessesUpToItsTrustAndGoesOnWhenTheyAreBack() {
        Town town = new Town(4, LedgerTerms.STANDARD).found(4, 1, setup -> setup.withMemberHours(1));
        Resident provider = town.get(3);
        town.split(town.get(0));

        Rental rental = town.get(2).rent(provider, 50 * CREDIT);
        town.run(115 * MINUTE);
        assertTrue(rental.isRunning(), "an hour of trust and an hour of allowance");
        provider.restart();
        town.run(10 * MINUTE);

        assertEquals("PAUSED", rental.vmState());
        assertEquals(List.of(town.get(0).id), provider.missingWitnesses);
        assertEquals(Town.RATE, provider.node().serving().memberRiskMicros(town.get(2).id));
        town.heal();
        town.run(MINUTE);
        assertTrue(rental.isRunning());
        assertEquals(0, provider.node().serving().memberRiskMicros(town.get(2).id));
    }

    @Test
    void aStrangerWaitsTwoMinutesAndIsThenServedAndCharged() {
        Town town = new Town(5, LedgerTerms.STANDARD).found(4, 4, setup -> setup);
        Resident stranger = town.get(4);
        town.get(1).pay(town.get(0), 1);
        town.run(5);

        Rental rental = stranger.rent(town.get(2), 5 * CREDIT);
        town.run(118);
        assertEquals("", rental.vmState());
        town.run(3);
        assertTrue(rental.isRunning());
        town.run(10 * MINUTE);
        rental.stop();
        town.run(MINUTE);

        town.assertAgreement();
        assertEquals(BALANCE - rental.signedMicros() - FEE, town.get(1).balanceOf(stranger));
    }

    @Test
    void aLockThatLosesItsSlotStopsItsVm() {
        Town town = Town.founded(4, 1);
        Resident cheat = town.get(2);
        cheat.order(new LedgerCommand.Abstain(Set.of(Role.PAYER)));
        town.split(cheat, town.get(3));
        Rental rental = cheat.rent(town.get(3), 90 * CREDIT);
        town.run(MINUTE);
        assertTrue(rental.isRunning());

        Statement rival = cheat.author().payment(null, town.get(1).id, 90 * CREDIT, town.nowMillis);
        town.get(1).order(LedgerCommand.Publish.of(rival));
        town.run(MINUTE);
        town.heal();
        town.run(MINUTE);

        assertEquals("PAUSED", rental.vmState());
        assertEquals(Decline.CONFLICT, town.get(3).declines.get(0));
        town.assertAgreement();
    }

    @Test
    void aLockWhoseProviderIsGoneIsReleasedForWhatItsConsumerHasSigned() {
        Town town = Town.founded(4, 1);
        Resident consumer = town.get(1);
        Resident provider = town.get(2);
        Rental rental = consumer.rent(provider, 50 * CREDIT);
        town.run(10 * MINUTE);
        town.split(provider);
        town.run(7 * DAY);
        assertEquals(BALANCE - 50 * CREDIT - FEE, consumer.balanceOf(consumer));

        town.run(DAY);

        assertEquals("UNCLOSED", rental.closingState());
        assertTrue(rental.signedMicros() > 0.9 * CREDIT);
        assertEquals(BALANCE + rental.signedMicros(), town.get(0).balanceOf(provider));
        town.heal();
        town.run(HOUR);
        town.assertAgreement();
        assertEquals(BALANCE + rental.signedMicros(), provider.balanceOf(provider));
    }

    @Test
    void aLockServesOnlyTheSessionThatBroughtIt() {
        Town town = Town.founded(4, 1);
        Rental rental = town.get(1).rent(town.get(2), CREDIT);
        Rental other = town.get(3).rent(town.get(2), CREDIT);
        town.run(2);
        LedgerNatives calls = town.get(2).ledger().natives();
        Struct lock = calls.statementOfLock(rental.lock()).orElseThrow().struct();

        assertTrue(calls.hearLock(lock, rental.session()));
        assertFalse(calls.hearLock(lock, other.session()));
        assertFalse(calls.hearLock(lock, Hash.ofWords(9, 9, 9, 9)));
    }
}
