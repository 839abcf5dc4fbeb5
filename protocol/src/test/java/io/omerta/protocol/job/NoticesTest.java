package io.omerta.protocol.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.job.JobSettings.Option;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One case for each rule about notices. Unless a test says otherwise, a job has one task of ten minutes and a single try. */
class NoticesTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;

    private final FakeHost host = new FakeHost(1);
    private final FakeProvider a = host.provider("a");

    @BeforeEach
    void define() {
        host.name = "ann";
        host.tasks = 1;
        host.workMillis = task -> 10 * MINUTE;
        host.tries = 1;
        host.options.remove(Option.SPARE_TRIES);
        a.places = new FakePlaces(1, 5 * MINUTE);
    }

    private void pauseAt(long atMillis, long noticeMillis) {
        host.after(atMillis, () -> a.places.pause(host, noticeMillis, 5 * MINUTE));
    }

    private void assertSaid(String part) {
        assertTrue(host.lines.stream().anyMatch(line -> line.contains(part)), host.lines::toString);
    }

    @Test
    void anInterruptedTaskLosesNoWorkAndNoTryAndItsProviderHasNoFailure() {
        host.checkpointMillis = 4 * MINUTE;
        pauseAt(7 * MINUTE, 25_000);
        host.after(7 * MINUTE + 5_001, () -> assertEquals(0, host.vms(), "given back as soon as it is saved"));
        host.run();
        assertEquals(List.of(1L, 10 * MINUTE), List.of(host.right(), host.workedMillis));
        assertEquals(List.of(0L, Waste.NONE), List.of(a.record.failures(), a.record.waste()));
        assertSaid("the VM anna-1 ends in 25 s: the provider's owner takes the computer back");
        assertSaid("task 0 was interrupted; it goes on from the last checkpoint");
    }

    @Test
    void aConsumerThatHearsNoNoticeLosesItsTry() {
        host.hearsNotices = false;
        host.provider("b").fullUntilMillis = HOUR;
        pauseAt(7 * MINUTE, 25_000);
        host.run();
        assertEquals(List.of(0L, 1L), List.of(host.right(), a.record.failures()));
    }

    @Test
    void aCheckpointThatIsTooLargeForTheNoticeLeavesTheOneBefore() {
        host.checkpointMillis = 4 * MINUTE;
        host.savingMillis = 40_000;
        pauseAt(7 * MINUTE, 25_000);
        host.run();
        assertEquals(6 * MINUTE, host.results().get(0).millis());
        assertEquals(0, a.record.failures());
        assertSaid("task 0 could not be saved within the notice; it goes on from the last checkpoint");
    }

    @Test
    void aVmThatOutlivesItsNoticeIsNotPaidFor() {
        a.places.endsVms = false;
        host.savingMillis = HOUR;
        pauseAt(7 * MINUTE, 25_000);
        host.after(7 * MINUTE + 25_000 + host.tickMillis, () -> assertEquals(0, host.vms()));
        host.run();
        assertEquals(1, host.right());
    }

    @ParameterizedTest
    @ValueSource(longs = {3_000, HOUR})
    void aCrashOfTheConsumerDuringTheNoticeCostsNoTry(long downMillis) {
        pauseAt(7 * MINUTE, 25_000);
        host.after(7 * MINUTE + 1_000, () -> host.crash(downMillis));
        host.run();
        assertEquals(List.of(1L, 0L), List.of(host.right(), a.record.failures()));
    }

    @Test
    void aJobThatHasGivenUpItsVmsClaimsTheNextOneAndThenRests() {
        List<JobQueue.Stage> stages = new ArrayList<>();
        host.tasks = 2;
        pauseAt(15 * MINUTE, 25_000);
        host.after(16 * MINUTE, () -> stages.add(host.stage()));
        host.after(19 * MINUTE, () -> stages.add(host.stage()));
        host.run();
        assertEquals(List.of(JobQueue.Stage.SEEKING, JobQueue.Stage.DORMANT), stages);
    }

    @Test
    void aTaskWaitsForTheProviderThatHasGivenNoticeRatherThanFailAtABrokenOne() {
        FakeProvider broken = host.provider("b");
        broken.failsSetup = true;
        broken.offersFromMillis = 10 * MINUTE;
        pauseAt(7 * MINUTE, 25_000);
        host.run();
        assertEquals(List.of(1L, 1), List.of(host.right(), broken.rentals));
    }

    @Test
    void aPauseWhileSeveralVmsBootIsOneRefusal() {
        host.provider("b").failsSetup = true;
        host.tasks = 8;
        a.places = new FakePlaces(4, 0);
        a.places.withdrawsOffer = false;
        a.bootMillis = MINUTE;
        pauseAt(MINUTE / 2, 25_000);
        host.run();
        assertEquals(8, host.right());
    }

    private FakeHost bob(long atMillis) {
        FakeHost bob = host.member("bob", atMillis);
        bob.tasks = 1;
        bob.provider("a").places = a.places;
        return bob;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTurnComesBetweenTasksAndCutsNone(boolean isDetached) {
        host.tasks = 6;
        if (isDetached) {
            host.options.add(Option.DETACH);
        }
        FakeHost bob = bob(12 * MINUTE);
        host.after(24 * MINUTE, () -> assertEquals(List.of(1L, 2L), List.of(bob.right(), host.right())));
        host.run();
        assertEquals(List.of(6L, 6, 2), List.of(host.right(), host.runs(), a.rentals));
        assertEquals(new ProviderRecord(2, 0, 0, 0, 0), a.record);
        assertSaid("is given back after its task: another member waits for its turn");
    }

    @Test
    void aVmStaysIfTheMemberWhoWaitedHasLeft() {
        host.tasks = 2;
        FakeHost bob = bob(6 * MINUTE);
        host.after(7 * MINUTE, () -> bob.tell(new JobEvent.Cancelled()));
        host.run();
        assertEquals(List.of(2L, 1, 1), List.of(host.right(), a.rentals, a.places.turns));
    }

    @Test
    void aVmThatBreaksDuringTheLongNoticeOfATurnIsLost() {
        a.lifeMillis = 8 * MINUTE;
        bob(MINUTE);
        host.run();
        assertEquals(List.of(0L, 1L, 1), List.of(host.right(), a.record.failures(), a.places.turns));
    }

    /** Forty tasks of ten minutes at {@code a}, and a second provider that takes payment for three minutes of nothing. */
    private FakeProvider abuser() {
        host.tasks = 40;
        FakeProvider abuser = host.provider("abuser");
        abuser.places = new FakePlaces(1, 0);
        abuser.idles = true;
        abuser.noticeAfterMillis = 3 * MINUTE;
        return abuser;
    }

    @Test
    void anAbuserIsPausedForLongerEachTime() {
        FakeProvider abuser = abuser();
        host.run();
        // Pauses of 12, 25, 49, 99 and 197 minutes fill the job's 400.
        assertEquals(List.of(40L, 7, 0L), List.of(host.right(), abuser.rentals, abuser.record.failures()));
        assertTrue(abuser.record.isSuspect(host.now));
        assertTrue(abuser.paidMicros < a.paidMicros / 15, abuser.paidMicros + " of " + a.paidMicros);
    }

    @Test
    void withoutTheRecordItEarnsNearlyAsMuchAsAnHonestProvider() {
        FakeProvider abuser = abuser();
        host.keepsRecords = false;
        host.run();
        assertTrue(abuser.paidMicros > a.paidMicros * 3 / 4, abuser.paidMicros + " of " + a.paidMicros);
    }

    @Test
    void fakedCheckpointsAreNotBelievedForEverWithoutASpendingLimit() {
        FakeProvider abuser = abuser();
        abuser.fakesCheckpoints = true;
        host.tasks = 1;
        host.microsMax = Long.MAX_VALUE;
        host.checkpointMillis = MINUTE;
        a.offersFromMillis = 24 * HOUR;
        host.after(12 * HOUR, () -> assertTrue(host.status().waitingFor().contains("so it is not asked until")));
        host.run();
        assertEquals(List.of(1L, 19), List.of(host.right(), abuser.rentals));
    }

    @Test
    void anOwnerWhoTakesTheComputerBackEveryHourIsNeverPaused() {
        host.tasks = 100;
        for (int hour = 1; hour < 20; hour++) {
            pauseAt(hour * HOUR, 25_000);
            host.after(hour * HOUR + MINUTE, () -> assertEquals(Waste.NONE, a.record.waste()));
        }
        host.run();
        assertEquals(List.of(100L, 19), List.of(host.right(), a.places.notices));
    }

    @Test
    void anOwnerWhoEndsEightVmsAtOnceHasGivenOneNotice() {
        host.tasks = 8;
        host.workMillis = task -> 50 * MINUTE;
        a.places = new FakePlaces(8, 0);
        pauseAt(45 * MINUTE, 25_000);
        host.after(46 * MINUTE, () -> assertEquals(1, a.record.waste().notices()));
        host.run();
        assertEquals(List.of(8L, 8), List.of(host.right(), a.places.notices));
        assertTrue(host.now < 2 * HOUR, () -> host.now / MINUTE + " minutes");
    }

    @Test
    void aConsumerThatHasRestartedDoesNotTakeItsVmForFruitless() {
        host.tasks = 6;
        host.after(55 * MINUTE, () -> host.crash(3_000));
        pauseAt(56 * MINUTE, 25_000);
        host.after(57 * MINUTE, () -> assertEquals(Waste.NONE, a.record.waste()));
        host.run();
        assertEquals(List.of(6L, 1), List.of(host.right(), a.places.notices));
    }

    @Test
    void wasteOnVmsThatAlwaysOverlapStillCounts() {
        Waste waste = Waste.NONE;
        for (long vm = 0; vm < 7; vm++) {
            waste = waste.plus(Waste.ofNotice(HOUR + vm * 4 * MINUTE, 0, 10 * MINUTE));
        }
        assertEquals(new Waste(3, 70 * MINUTE, HOUR + 24 * MINUTE, 10 * MINUTE), waste);
    }

    /** Each night ends with an unfinished task, which at worst was nearly as long as the finished one. */
    @ParameterizedTest
    @ValueSource(longs = {170, 245})
    void anOwnerWhoseNightsAreLongEnoughForATaskIsNeverPaused(long taskMinutes) {
        host.tasks = 8;
        host.tickMillis = MINUTE;
        host.workMillis = task -> taskMinutes * MINUTE;
        for (int day = 0; day < 8; day++) {
            host.after((day * 24 + 8) * HOUR, () -> a.places.pause(host, 25_000, 16 * HOUR));
            host.after((day * 24 + 9) * HOUR, () -> assertEquals(Waste.NONE, a.record.waste()));
        }
        host.run();
        assertEquals(8, host.right());
    }

    @Test
    void usefulWorkPaysOffWhatNoticesHaveWasted() {
        Waste twice = Waste.ofNotice(1, 0, 10 * MINUTE).plus(Waste.ofNotice(HOUR / 2, 0, 10 * MINUTE));
        Waste thrice = twice.plus(Waste.ofNotice(HOUR, 0, 0));
        assertEquals(List.of(0L, HOUR + 4 * MINUTE), List.of(twice.pausedUntilMillis(), thrice.pausedUntilMillis()));
        assertEquals(3, thrice.plus(Waste.ofWork(20 * MINUTE)).notices());
        assertEquals(Waste.NONE, thrice.plus(Waste.ofWork(21 * MINUTE)));

        a.record = ProviderRecord.of(false, twice);
        host.tasks = 9;
        host.run();
        assertEquals(Waste.NONE, a.record.waste());
        assertFalse(a.record.isSuspect(host.now));
    }
}
