package io.omerta.protocol.v3.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Identity;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.statement.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProviderTest {
    private static final long HOURS_72 = 72 * Member.RATE;

    private final Club club = Clubs.of(6, 4);
    private final Member provider = club.get(4);
    private final Member consumer = club.get(5);

    private void witnessesLeave() {
        club.members.subList(0, 4).forEach(club::isolate);
    }

    private Statement lock(long micros) {
        Statement lock = consumer.lock(provider, micros);
        club.run(5 * Millis.SECOND);
        return lock;
    }

    private void close(Statement lock, Identity payer, long micros) {
        provider.run(node -> node.serving().served(lock.id(), micros, club.now()));
        provider.submit(provider.identity.closing(lock.id(), payer, micros));
    }

    @Test
    void aFirmLockIsServedWithoutLimitAndItsFirmIncomeAddsTrust() {
        Statement lock = lock(10 * HOURS_72);

        assertEquals(new Service.Serve(true), provider.serve(lock, 10 * HOURS_72));
        close(lock, consumer.identity, 500);
        assertEquals(0, provider.belief().believedMicros(consumer.id, club.now() / 1000));
        club.run(Club.HOUR);

        assertEquals(500, provider.belief().believedMicros(consumer.id, club.now() / 1000));
    }

    @Test
    void withoutWitnessesAMemberGetsSeventyTwoHoursAndTheAllowanceOverAllItsLocks() {
        club.isolate(club.get(1));
        club.isolate(club.get(2));
        Statement first = lock(2 * HOURS_72);
        Statement second = lock(2 * HOURS_72);
        club.run(Club.HOUR);

        assertEquals(new Service.Serve(false), provider.serve(first, HOURS_72 - 5));
        assertEquals(new Service.Serve(false), provider.serve(second, 5 + Member.ALLOWANCE));
        assertEquals(
                new Service.LimitReached(List.of(club.get(1).id, club.get(2).id)),
                provider.serve(second, 6 + Member.ALLOWANCE));

        club.link(provider, club.get(1));
        club.run(Millis.MINUTE);

        assertEquals(0, provider.node().serving().memberRiskMicros(consumer.id));
        assertEquals(Member.ALLOWANCE, provider.belief().leftMicros(club.now() / 1000));
    }

    @Test
    void theChargeFallsToWhatWasServedAndIsReleasedAfterFourteenDaysWithoutAddingTrust() {
        witnessesLeave();
        Statement lock = lock(HOURS_72);
        provider.serve(lock, HOURS_72);
        close(lock, consumer.identity, 900);
        provider.restart();

        club.run(14 * Millis.DAY - 1);
        assertEquals(900, provider.node().serving().memberRiskMicros(consumer.id));
        club.run(1);

        assertEquals(0, provider.node().serving().memberRiskMicros(consumer.id));
        assertEquals(0, provider.belief().believedMicros(consumer.id, club.now() / 1000));
    }

    @Test
    void serviceStopsWhenTheLockLosesItsSlotAndTheLossStaysCharged() {
        Identity cheat = Clubs.funded(club, true);
        club.isolate(provider);
        Statement lock = provider.submit(cheat.lock(null, provider.id, HOURS_72, club.now()));
        assertEquals(new Service.Serve(false), provider.serve(lock, HOURS_72));
        club.get(0).tell(cheat.id, List.of(cheat.author.payment(null, consumer.id, 1, club.now())));
        club.run(Millis.MINUTE);

        club.link(provider, consumer);
        club.run(Millis.MINUTE);
        assertEquals(Service.Refuse.DOES_NOT_COUNT, provider.serve(lock, HOURS_72));
        club.get(0).dropOutsiders();
        club.run(100 * Millis.DAY);

        assertEquals(HOURS_72, provider.node().serving().memberRiskMicros(cheat.id));
        assertTrue(club.isAtRest());
    }

    @Test
    void aLossIsTakenBackWhenItsLockPaysAfterAllHoweverLate() {
        Member.Backup backup = consumer.backup();
        club.isolate(provider);
        club.isolate(consumer);
        Statement lock = provider.submit(consumer.lock(provider, HOURS_72));
        provider.serve(lock, HOURS_72);
        close(lock, consumer.identity, HOURS_72);
        consumer.restore(backup);
        consumer.pay(club.get(0), 1);
        club.meet(consumer, club.get(0));
        club.link(provider, club.get(0));
        club.run(60 * Millis.DAY);
        assertEquals(HOURS_72, provider.node().serving().memberRiskMicros(consumer.id));

        club.link(consumer, provider);
        club.run(Club.HOUR);

        assertEquals(HOURS_72, provider.firm().paidMicros(lock.id()));
        assertEquals(0, provider.node().serving().memberRiskMicros(consumer.id));
    }

    @Test
    void aCheatThatSpendsOneSlotAgainAndAgainGetsNoMoreThanItsLimit() {
        Identity cheat = Clubs.funded(club, true);
        club.isolate(provider);
        // Each wins the slot from the one before, by its lower id.
        List<Statement> locks = LongStream.range(0, 20)
                .mapToObj(i -> cheat.lock(null, provider.id, HOURS_72 + i, club.now()))
                .sorted(Comparator.comparing(Statement::id).reversed())
                .toList();
        int hours = 0;
        for (Statement lock : locks) {
            provider.submit(lock);
            for (int hour = 1;
                    hour <= 10 && provider.serve(lock, hour * Member.RATE) instanceof Service.Serve;
                    hour++) {
                hours++;
            }
        }

        assertEquals(72 + Member.ALLOWANCE / Member.RATE, hours);
    }

    /** The provider serves a lock, and is restored from before it. Then it meets the consumer again. */
    private void serveAndForget(long lockedMicros, long servedMicros, boolean closes) {
        witnessesLeave();
        Member.Backup backup = provider.backup();
        Statement lock = lock(lockedMicros);
        assertEquals(new Service.Serve(false), provider.serve(lock, servedMicros));
        if (closes) {
            close(lock, consumer.identity, servedMicros);
        }
        club.run(Millis.DAY);
        provider.restore(backup);
        club.link(provider, consumer);
        club.run(Millis.MINUTE);
    }

    @Test
    void aRestoredProviderChargesWhatItsClosingRecordsAndServesOnlyTheRest() {
        serveAndForget(2 * HOURS_72, HOURS_72 - 5, true);
        provider.restart();
        club.link(provider, consumer);
        Statement next = lock(HOURS_72);

        assertInstanceOf(Service.LimitReached.class, provider.serve(next, 6 + Member.ALLOWANCE));
        assertEquals(new Service.Serve(false), provider.serve(next, 5 + Member.ALLOWANCE));
    }

    @Test
    void withoutAClosingItChargesTheWholeLockUntilThatIsFirm() {
        serveAndForget(900, 7, false);
        assertEquals(900, provider.node().serving().memberRiskMicros(consumer.id));

        club.linkAll(club.members);
        club.run(Club.HOUR);

        assertEquals(0, provider.node().serving().memberRiskMicros(consumer.id));
    }

    @Test
    void aRecoveredChargeEndsFourteenDaysAfterItsLockBegan() {
        serveAndForget(900, 7, true);

        club.run(13 * Millis.DAY - Club.HOUR);
        assertEquals(7, provider.node().serving().memberRiskMicros(consumer.id));
        club.run(2 * Club.HOUR);

        assertEquals(0, provider.node().serving().memberRiskMicros(consumer.id));
    }

    @Test
    void aRentalThatWasRunningAtTheBackupIsChargedInFull() {
        witnessesLeave();
        Statement lock = lock(900);
        provider.serve(lock, 7);

        provider.restore(provider.backup());

        assertEquals(900, provider.node().serving().memberRiskMicros(consumer.id));
    }

    @Test
    void aLockFromLongAfterTheRestoreCostsNothingUntilItIsServed() {
        serveAndForget(900, 7, true);
        club.run(2 * Club.HOUR);

        lock(HOURS_72);

        assertEquals(7, provider.node().serving().memberRiskMicros(consumer.id));
    }

    @Test
    void strangersWaitTwoMinutesAndShareTheAllowance() {
        Identity one = Clubs.funded(club, false);
        Identity other = Clubs.funded(club, false);
        witnessesLeave();
        Statement first = provider.submit(one.lock(null, provider.id, HOURS_72, club.now()));
        Statement second = provider.submit(other.lock(null, provider.id, HOURS_72, club.now()));

        assertEquals(new Service.Wait(club.now() + 2 * Millis.MINUTE), provider.serve(first, 1));
        provider.serve(second, 1);
        club.run(2 * Millis.MINUTE);

        assertEquals(new Service.Serve(false), provider.serve(first, Member.ALLOWANCE - 1));
        assertInstanceOf(Service.LimitReached.class, provider.serve(second, 2));
        assertEquals(new Service.Serve(false), provider.serve(second, 1));
    }

    @Test
    void aLockThatCannotPayIsRefusedWithItsReason() {
        Statement closed = lock(5);
        close(closed, consumer.identity, 1);
        Statement elsewhere = consumer.lock(club.get(3), 5);
        Statement brief = consumer.submit(
                consumer.identity.lock(elsewhere.id(), provider.id, 5, club.now(), Club.HOUR + 6 * Millis.DAY));
        Statement old =
                consumer.submit(consumer.identity.lock(brief.id(), provider.id, 5, club.now() - 10 * Club.HOUR));
        Statement good = lock(5);
        Statement unfunded = lock(Club.GRANT);

        assertEquals(Service.Refuse.HAS_OUTCOME, provider.serve(closed, 1));
        assertEquals(Service.Refuse.UNKNOWN_LOCK, provider.serve(elsewhere, 1));
        assertEquals(Service.Refuse.SHORT_GRACE, provider.serve(brief, 1));
        assertEquals(Service.Refuse.ENDED, provider.serve(old, 1));
        assertEquals(Service.Refuse.DOES_NOT_COUNT, provider.serve(unfunded, 1));
        provider.belief().exclude(consumer.id);
        assertEquals(Service.Refuse.EXCLUDED, provider.serve(good, 1));
    }
}
