package io.omerta.protocol.peer.v3;

import static io.omerta.protocol.peer.v3.Town.CREDIT;
import static io.omerta.protocol.peer.v3.Town.DAY;
import static io.omerta.protocol.peer.v3.Town.HOUR;
import static io.omerta.protocol.peer.v3.Town.MINUTE;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.peer.JournalAccess;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.rental.Metering;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** While a consumer is away, each side risks only its own trust in the other. */
class DetachedRentalsTest {
    /** So that a member's balance pays for three VMs for a day. */
    private static final long RATE = CREDIT;

    private Town town = club(3, 72);

    /** The steward is its only witness. Members trust each other only as providers, by admission. */
    private static Town club(int size, int memberHours) {
        return new Town(size, LedgerTerms.STANDARD).found(size, 1, RATE, setup -> setup.withMemberHours(memberHours));
    }

    private Resident consumer() {
        return town.get(1);
    }

    private Resident provider() {
        return town.get(2);
    }

    private static long price(long seconds) {
        return RATE * seconds / HOUR;
    }

    /** Rents a VM for so long, as a job does, and leaves it. It has meters in a club of eight. */
    private Rental detached(long seconds) {
        List<PeerId> meters = town.residents.size() == 8 ? town.ids(3, 8) : List.of();
        Value until = new Value.Timestamp(town.nowMillis + 1_000 * (seconds + 5 * MINUTE));
        Rental rental = new Rental(
                consumer(),
                provider(),
                town.begin(
                        consumer(),
                        ShippedTransactions.MONEY_LOCK,
                        "Consumer",
                        "lock",
                        provider().id,
                        new Value.Int(price(seconds)),
                        new Value.Int(RATE),
                        until,
                        ValueList.of(meters)));
        town.run(21);
        rental.trigger("leave", new Value.Int(price(seconds)), until);
        town.run(1);
        return rental;
    }

    private Metering metering(Rental rental) {
        return new Metering(requireNonNull(consumer()
                .machines
                .get(new SessionKey(ShippedTransactions.METERING.id(), rental.session(), "Consumer"))));
    }

    private void away(long seconds) {
        town.split(consumer());
        town.run(seconds);
        town.heal();
    }

    private long served(Rental rental) {
        return ((Value.Int) provider().variable(ShippedTransactions.METERING, rental.session(), "Provider", "owed"))
                .value();
    }

    private long paid(Rental rental) {
        return town.get(0).ledger().counted().paidMicros(rental.lock());
    }

    private long lent() {
        return provider().node().serving().memberRiskMicros(consumer().id);
    }

    private long metersLimit(Rental rental) {
        return consumer().variable(ShippedTransactions.METERING, rental.session(), "Consumer", "away")
                                instanceof Struct away
                        && away.get("limit") instanceof Value.Int limit
                ? limit.value()
                : 0;
    }

    private static void trust(Resident owner, Resident peer, long micros) {
        owner.take(new PeerCommand.Trust(peer.id, micros).toInput());
    }

    /** The provider answers meters with the VM's key, and the consumer never reaches a VM. */
    private void runNoVm() {
        consumer().senses = natives -> natives.with("omerta.vm", "is_connected", (at, in) -> Value.Bool.FALSE);
        consumer().restart();
    }

    @Test
    void theAdvanceStaysSpentIfTheProviderClosesBeforeTheConsumerHasLookedAgain() {
        town = club(8, 72);
        trust(consumer(), provider(), price(2 * HOUR));
        Rental rental = detached(4 * HOUR);
        long limit = metersLimit(rental);

        consumer().clockAheadMillis += 3_000L * HOUR;
        rental.trigger("closed");

        Value.Int lost = (Value.Int) metering(rental).machine().variable("lost");
        assertTrue(limit > price(2 * HOUR));
        assertEquals((double) limit, lost.value(), price(MINUTE));
    }

    private void assertGetsNoCredit() {
        Rental rental = detached(2 * HOUR);
        assertTrue(metering(rental).aloneMillis() < 5_000L * MINUTE);
        rental.stop();
        town.run(MINUTE);
    }

    private void assertPaidForWhatWasServed(Rental rental) {
        assertEquals("PAID", rental.closingState());
        assertEquals((double) served(rental), paid(rental), price(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewClubOfThreeCarriesThreeVmsForADayAndPaysForThem(boolean isFirm) {
        if (!isFirm) {
            town.get(0).order(new LedgerCommand.Abstain(Set.of(Role.WITNESS, Role.STEWARD)));
        }
        List<Rental> rentals =
                Stream.generate(() -> detached(DAY - 10 * MINUTE)).limit(3).toList();
        rentals.forEach(rental -> assertTrue(metering(rental).isCovered()));

        away(DAY - 15 * MINUTE);
        for (Rental rental : rentals) {
            assertTrue(rental.isRunning());
            // As a job does whose last result has come: before the next probe, and before the provider has said how
            // long it ran.
            rental.trigger("fetched");
            rental.stop();
        }
        town.run(MINUTE);
        town.get(0).order(new LedgerCommand.Abstain(Set.of()));
        town.run(20 * MINUTE);

        for (Rental rental : rentals) {
            assertPaidForWhatWasServed(rental);
            assertTrue(paid(rental) > price(DAY - 15 * MINUTE));
        }
        assertEquals(0, lent());
        town.assertAgreement();
    }

    @Test
    void aConsumerThatIsBackSignsForItsAbsenceOnlyWhenItHasFetched() {
        Rental rental = detached(10 * HOUR);
        away(5 * HOUR);
        town.run(10 * MINUTE);
        assertEquals((double) price(12 * MINUTE), metering(rental).signedMicros(), price(2 * MINUTE));

        rental.trigger("fetched");
        town.run(1);

        assertEquals((double) price(5 * HOUR + 10 * MINUTE), metering(rental).signedMicros(), price(30));
    }

    @Test
    void aStateThatIsOvertakenByTheAnswerToAFetchCostsTheProviderNothing() {
        Rental rental = detached(10 * HOUR);
        away(5 * HOUR);
        List<Parcel> late = new ArrayList<>();
        town.isLost = (from, frame) -> from.equals(provider())
                && new String(frame.bytes(), StandardCharsets.ISO_8859_1).contains("MACHINE_STATE")
                && late.add(frame);
        provider().clockAheadMillis += 61_000; // it takes that for a sleep, and reports its state
        town.run(MINUTE);
        town.isLost = (from, frame) -> false;
        rental.trigger("fetched");
        town.run(1);
        consumer().take(new Input.MessageReceived(provider().index, late.getLast()));

        town.run(20 * MINUTE);
        rental.stop();
        rental.trigger("fetched");
        town.run(MINUTE);

        assertPaidForWhatWasServed(rental);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStopBeforeTheFirstProbeAfterASleepWaitsOnlyIfTheConsumerHasLeft(boolean hasLeft) {
        Rental rental = hasLeft ? detached(HOUR) : consumer().rent(provider(), CREDIT);
        town.run(21);
        consumer().clockAheadMillis += 120_000;

        rental.stop();

        assertEquals(hasLeft, metering(rental).machine().state().name().equals("METERED"));
    }

    @Test
    void aRenewalsStopWaitsForTheFetchOfAVmThatIsReached() {
        Rental rental = detached(10 * HOUR);
        away(5 * HOUR);
        rental.stop();
        town.run(5 * MINUTE);
        rental.trigger("fetched");
        town.run(MINUTE);

        assertPaidForWhatWasServed(rental);
    }

    @Test
    void aVmWhoseCreditIsTooShortSaysSoPausesAndGoesOnWhenItsConsumerIsBack() {
        town = club(3, 2);
        Rental rental = detached(10 * HOUR);
        assertTrue(metering(rental).isAnswered());
        assertFalse(metering(rental).isCovered());
        assertEquals(2_000.0 * HOUR, metering(rental).aloneMillis(), 2_000.0 * MINUTE);

        away(3 * HOUR);
        assertEquals("PAUSED", rental.vmState());
        town.run(25);
        assertTrue(rental.isRunning());
        rental.trigger("fetched");
        town.run(1);
        away(HOUR);

        assertTrue(rental.isRunning());
        rental.trigger("fetched");
        rental.stop();
        town.run(MINUTE);
        assertPaidForWhatWasServed(rental);
    }

    @Test
    void aConsumerThatNeverSignsCostsItsProviderItsTrustOnceUntilTheOwnerClearsIt() {
        town = club(3, 3);
        Rental first = detached(2 * HOUR);
        Rental second = detached(2 * HOUR);
        away(5 * HOUR);
        long lost = served(first) + served(second) - paid(first) - paid(second);
        assertEquals((double) price(3 * HOUR), lost, price(3 * MINUTE));
        assertTrue(lost <= price(3 * HOUR + 2 * 61), "" + lost);

        town.run(40L * DAY);
        provider().compact();
        provider().restart();
        assertTrue(town.get(0).ledger().firm().paidMicros(first.lock()) > 0);
        assertEquals((double) price(3 * HOUR), lent(), price(3 * MINUTE));
        assertGetsNoCredit();

        trust(provider(), consumer(), price(5 * HOUR));
        assertTrue(metering(detached(2 * HOUR)).isCovered());
    }

    @Test
    void trustThatAnOwnerHasSetStaysSpentTooAndTheAllowanceIsNotLent() {
        trust(provider(), consumer(), price(HOUR));
        detached(2 * HOUR);
        away(5 * HOUR);
        town.run(40L * DAY);
        provider().restart();
        assertGetsNoCredit();

        trust(provider(), consumer(), price(HOUR));

        assertEquals(1_000.0 * HOUR, metering(detached(2 * HOUR)).aloneMillis(), 5_000.0 * MINUTE);
    }

    @Test
    void aClosingThatComesWithoutAStopFreesNoCreditThatWasServed() {
        Rental rental = detached(10 * HOUR);
        away(2 * HOUR);
        consumer()
                .trigger(
                        new SessionKey(ShippedTransactions.CLOSING_V3.id(), rental.session(), "Consumer"),
                        "close",
                        Stream.of("salt", "provider", "whole", "lock_hash", "total")
                                .map(metering(rental).machine()::variable)
                                .toArray(Value[]::new));
        town.run(HOUR);

        assertEquals((double) price(2 * HOUR), lent(), price(2 * MINUTE));
    }

    @Test
    void anIdleProviderWithoutMetersEarnsNothing() {
        runNoVm();
        Rental rental = detached(4 * HOUR);
        away(3 * HOUR);
        town.run(2 * HOUR);

        assertEquals("PAID", rental.closingState());
        assertEquals(0, paid(rental));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2 * HOUR})
    void anIdleProviderEarnsOneAdvanceOverAllVmsAndNoSecond(int trustedSeconds) {
        town = club(8, 72);
        runNoVm();
        trust(consumer(), provider(), price(trustedSeconds));
        long advance = price(trustedSeconds + 10 * MINUTE);
        List<Rental> rentals = List.of(detached(4 * HOUR), detached(4 * HOUR));
        away(3 * HOUR);
        town.run(2 * HOUR);

        assertEquals(advance, rentals.stream().mapToLong(this::metersLimit).sum());
        long taken = rentals.stream().mapToLong(this::paid).sum();
        assertTrue(taken >= advance && taken <= advance + price(2 * MINUTE), taken + " of " + advance);
        assertEquals(0, metersLimit(detached(4 * HOUR)));
    }

    @Test
    void whatMetersHaveSignedRaisesNoAllowance() {
        town = club(8, 72);
        runNoVm();
        trust(consumer(), provider(), price(DAY));
        Rental rental = detached(23 * HOUR);
        away(DAY);
        town.run(HOUR);
        assertEquals(price(23 * HOUR), paid(rental));

        assertEquals(price(HOUR) + price(10 * MINUTE), metersLimit(detached(4 * HOUR)), 1);
    }

    @Test
    void aFetchFreesTheAdvanceAndItMovesOnWithWhatTheConsumerSees() {
        town = club(8, 0);
        Rental rental = detached(4 * HOUR);
        town.run(HOUR);
        away(5 * MINUTE);
        assertTrue(rental.isRunning());
        rental.trigger("fetched");
        town.run(3 * MINUTE);
        rental.stop();
        town.run(MINUTE);

        assertEquals((double) price(10 * MINUTE), metersLimit(detached(4 * HOUR)), price(MINUTE));
    }

    @Test
    void aRentalThatWasLeftToMetersBeforeThereWasCreditGoesOnFromItsJournal() {
        town = club(8, 72);
        List<Resident> parties = List.of(consumer(), provider());
        for (Resident party : parties) {
            party.programs = Programs.of(JournalAccess.transactionsBefore(6), party.identity);
            party.restart();
        }
        Rental rental = detached(4 * HOUR);
        away(HOUR);
        town.run(MINUTE);
        long signed = metering(rental).signedMicros();

        for (Resident party : parties) {
            party.programs = town.programs;
            party.restart();
        }

        assertEquals(signed, metering(rental).signedMicros());
        assertEquals(price(4 * HOUR), metersLimit(rental));
        away(HOUR);
        town.run(MINUTE);
        rental.stop();
        town.run(MINUTE);
        assertEquals((double) served(rental), paid(rental), price(2 * MINUTE));
        assertTrue(paid(rental) > price(2 * HOUR));
    }
}
