package io.omerta.protocol.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.job.JobSettings.Option;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One case for each rule. Unless a test says otherwise, a job has 12 tasks of a minute and a spending limit. */
class SchedulerTest {
    private static final long MINUTE = 60_000;

    private final FakeHost host = new FakeHost(1);
    private final FakeProvider a = host.provider("a");

    private long count(TaskResult.Kind kind) {
        return host.results().stream().filter(result -> result.kind() == kind).count();
    }

    private long problems(String part) {
        return host.results().stream()
                .filter(result -> result.problem().contains(part))
                .count();
    }

    private List<String> blamed() {
        return host.providers.values().stream()
                .filter(provider -> provider.record.wrongResults() > 0)
                .map(provider -> provider.id)
                .toList();
    }

    @Test
    void aFailedSetupCostsNoTaskThoughTheGoodProviderIsStillBooting() {
        a.failsSetup = true;
        host.provider("b").bootMillis = 20 * MINUTE;
        host.run();
        assertEquals(12, host.right());
        assertEquals(1, a.rentals);
        assertEquals(1, a.record.failures());
    }

    @Test
    void aSetupThatFailsEverywhereFailsTheTasksAndBlamesNobody() {
        a.failsSetup = true;
        host.provider("b").failsSetup = true;
        host.provider("c").failsBoot = true;
        host.run();
        assertEquals(12, count(TaskResult.Kind.SETUP_FAILED));
        assertEquals(ProviderRecord.NONE, a.record);
    }

    @Test
    void aProviderWhoseVmsNeverStartIsAskedEveryEightMinutesForAsLongAsThePoolLasts() {
        host.options.remove(Option.REROUTE);
        host.tickMillis = JobSettings.TICK_MILLIS;
        a.failsBoot = true;
        a.bootMillis = 1_000;
        List<Integer> rentalsByHour = new ArrayList<>();
        IntStream.rangeClosed(1, 3).forEach(hour -> host.after(hour * 60 * MINUTE, () -> rentalsByHour.add(a.rentals)));
        host.after(181 * MINUTE, () -> a.failsBoot = false);
        host.run();
        assertEquals(List.of(12, 19, 27), rentalsByHour);
        assertEquals(12, host.right());
    }

    @Test
    void aVmWhoseTasksKeepFailingGetsNoMoreAndTheyAreNotRepeated() {
        a.fails = task -> true;
        host.provider("b");
        host.run();
        assertEquals(9, host.right());
        assertEquals(12, host.runs());
    }

    @Test
    void failedTasksRunElsewhereOnRequest() {
        a.fails = task -> true;
        host.provider("b").fails = task -> task == 0;
        host.options.add(Option.REPEAT_FAILED);
        host.run();
        assertEquals(11, host.right());
        assertEquals(List.of("a", "b"), host.begunAt.get(0));
    }

    @Test
    void aStretchOfBadInputsDoesNotCostTheJobItsProviders() {
        host.tasks = 200;
        Stream.of("a", "b", "c", "d").forEach(id -> host.provider(id).fails = task -> task >= 20 && task < 40);
        host.run();
        assertTrue(host.now < 55 * MINUTE, host.now / MINUTE + " minutes for 45 of work");
        host.providers.values().forEach(provider -> assertEquals(0, provider.record.failures()));
    }

    private void runWithInterruptions() {
        host.tasks = 1;
        host.workMillis = task -> 60 * MINUTE;
        a.lifeMillis = 11 * MINUTE;
        host.run();
    }

    @Test
    void aLossAfterANewCheckpointCostsNoTry() {
        host.checkpointMillis = 5 * MINUTE;
        runWithInterruptions();
        assertEquals(List.of(1L, 6), List.of(host.right(), host.runs()));
    }

    @Test
    void withoutALimitEveryPaidLossCostsATry() {
        host.checkpointMillis = 5 * MINUTE;
        host.microsMax = Long.MAX_VALUE;
        runWithInterruptions();
        assertEquals(List.of(1L, 3), List.of(count(TaskResult.Kind.GIVEN_UP), host.runs()));
    }

    @Test
    void aTaskThatEveryProviderLosesIsGivenUp() {
        host.provider("b").lifeMillis = MINUTE;
        runWithInterruptions();
        assertEquals(List.of(1L, 4), List.of(count(TaskResult.Kind.GIVEN_UP), host.runs()));
    }

    @Test
    void aLostTaskWaitsForTheBusyProviderThatHasNotLostIt() {
        host.tasks = 2;
        host.workMillis = task -> 30 * MINUTE;
        a.lifeMillis = MINUTE;
        host.provider("b");
        host.run();
        assertEquals(List.of("a", "b"), host.begunAt.get(0));
    }

    @Test
    void anIdleVmRepeatsTheSlowestTaskOnRequest() {
        a.slowdown = 50;
        host.provider("b");
        host.options.add(Option.REPEAT_SLOW);
        host.run();
        assertEquals(12, host.now / MINUTE);
        assertTrue(a.record.timePercent() > 1_000, a.record::toString);
    }

    @Test
    void aSlowVmMakesRoomForAnotherProvider() {
        host.tasks = 60;
        host.vmsMax = 2;
        a.slowdown = 50;
        host.provider("b");
        host.provider("c");
        host.options.add(Option.REPEAT_SLOW);
        host.run();
        assertTrue(host.now < 35 * MINUTE, host.now / MINUTE + " minutes");
    }

    @Test
    void aSlowVmIsNotReplacedByAProviderThatCannotTakeTheWaitingTasks() {
        host.vmsMax = 1;
        host.verify = 1;
        FakeProvider slow = host.provider("b");
        slow.slowdown = 5;
        host.options.add(Option.REPEAT_SLOW);
        host.run();
        assertEquals(12, host.right());
        assertEquals(1, slow.rentals);
    }

    @Test
    void aDetachedJobMovesTasksThatHaveNotBegun() {
        a.slowdown = 15;
        host.provider("b");
        host.options.add(Option.DETACH);
        host.run();
        assertEquals(List.of(15L, 12), List.of(host.now / MINUTE, host.runs()));
    }

    @Test
    void aDetachedJobRunsWhileItsConsumerIsDown() {
        host.options.add(Option.DETACH);
        host.after(MINUTE, () -> host.crash(20 * MINUTE));
        host.run();
        assertEquals(List.of(21L, 12), List.of(host.now / MINUTE, host.runs()));
    }

    @Test
    void recordAndAcceleratorDecideBetweenOffers() {
        host.vmsMax = 1;
        a.microsPerSecond = 1;
        a.record = ProviderRecord.WRONG_RESULT;
        host.provider("emulated");
        host.provider("slow").isAccelerated = true;
        host.provider("slow").record = ProviderRecord.speed(400);
        host.provider("best").isAccelerated = true;
        host.run();
        assertEquals(List.of("best"), host.begunAt.get(0));
    }

    @Test
    void aLimitBelowTheWholeTimeOfAVmBuysAShorterOne() {
        host.microsMax = 15 * 60 * a.microsPerSecond;
        host.run();
        assertEquals(List.of(12L, 1), List.of(host.right(), a.rentals));
    }

    @Test
    void aJobStopsOnlyWhenItsLimitIsSpent() {
        host.microsMax = 330 * a.microsPerSecond;
        host.run();
        assertTrue(host.isOutOfMoney);
        assertEquals(5, host.right());
    }

    @Test
    void aTaskWithoutATryLeftSaysWhatBecameOfItsVm() {
        host.options.remove(Option.SPARE_TRIES);
        a.lifeMillis = 30_000;
        host.run();
        assertEquals(12, problems("its last VM was lost: "));
    }

    @Test
    void aQueuedJobWaitsForAnOfferThatItCanAfford() {
        host.microsMax = 0;
        host.provider("friend").microsPerSecond = 0;
        host.provider("friend").offersFromMillis = 600 * MINUTE;
        host.run();
        assertTrue(host.isOutOfMoney && host.now < 3 * MINUTE);
        host.options.add(Option.QUEUE);
        host.retry();
        assertEquals(12, host.right());
    }

    @Test
    void aQueuedJobWaitsForItsSecondProviderLongerThanADay() {
        host.options.add(Option.QUEUE);
        host.verify = 0.1;
        host.provider("late").offersFromMillis = 3_000 * MINUTE;
        host.run();
        assertEquals(12, host.right());
        assertTrue(host.now > 3_000 * MINUTE);
    }

    @Test
    void verificationRepeatsItsShareAndOneTaskOfEachProvider() {
        host.tasks = 100;
        host.verify = 0.2;
        host.provider("b");
        host.run();
        assertEquals(100, host.right());
        assertEquals(121, host.runs(), 1);
        host.begunAt
                .values()
                .forEach(at -> assertEquals(at.size(), Set.copyOf(at).size()));
    }

    @Test
    void anOutvotedProvidersTasksAreRedone() {
        host.verify = 0.01;
        a.lies = task -> true;
        a.slowdown = 0.01;
        host.provider("b");
        host.provider("c");
        host.run();
        assertEquals(12, host.right());
        assertEquals(List.of("a"), blamed());
    }

    @Test
    void everyResultOfAKnownLiarIsChecked() {
        host.verify = 0.01;
        a.record = ProviderRecord.WRONG_RESULT;
        a.lies = task -> task > 8;
        a.slowdown = 0.01;
        host.provider("b");
        host.provider("c");
        host.run();
        assertEquals(12, host.right());
    }

    @Test
    void twoProvidersThatDisagreeAreReportedAndNotBlamed() {
        host.verify = 0.1;
        a.lies = task -> true;
        host.provider("b");
        host.run();
        assertTrue(problems("no third provider") > 0);
        assertEquals(0, host.wrong());
        assertEquals(List.of(), blamed());
    }

    @Test
    void aTaskThatIsNotDeterministicBlamesNobody() {
        host.verify = 1;
        Stream.of("a", "b", "c", "d").forEach(id -> host.provider(id).lies = task -> task == 5);
        host.run();
        assertEquals(List.of(11L, 1L), List.of(host.right(), problems("may not be deterministic")));
        assertEquals(List.of(), blamed());
    }

    /** Of all 128 ways in which seven runs can fall, 64 begin with a mismatch. */
    @Test
    void aCoinTossBlamesAProviderAfterOneMismatchInSixteen() {
        int blaming = 0;
        int reported = 0;
        for (int tosses = 0; tosses < 128; tosses++) {
            int bits = tosses;
            FakeHost job = new FakeHost(1);
            job.tasks = 1;
            job.verify = 1;
            job.output = task -> "" + (bits >> (job.runs() - 1) & 1);
            Stream.of("a", "b", "c").forEach(job::provider);
            job.run();
            blaming += job.providers.values().stream().anyMatch(each -> each.record.wrongResults() > 0) ? 1 : 0;
            reported += job.results().get(0).problem().contains("varies") ? 1 : 0;
        }
        assertEquals(List.of(4, 60), List.of(blaming, reported));
    }

    @Test
    void oneTaskWhoseOutputVariesKeepsTheOthersFromBlaming() {
        host.tasks = 2;
        host.verify = 1;
        host.workMillis = task -> task == 0 ? MINUTE : 20 * MINUTE;
        List<String> outputs = List.of("0101010101", "0100000000");
        host.output =
                task -> "" + outputs.get(task).charAt(host.begunAt.get(task).size() - 1);
        Stream.of("b", "c", "d", "e").forEach(host::provider);
        host.run();
        assertTrue(host.lines.toString().contains("is not blamed"), host.lines::toString);
        assertEquals(List.of(), blamed());
    }

    @Test
    void aProviderThatIsWrongOnceIsBlamedOnceAcrossACrash() {
        host.tasks = 1;
        host.verify = 1;
        a.lies = task -> host.runs() == 1;
        Stream.of("b", "c").forEach(host::provider);
        host.after(6 * MINUTE, () -> host.crash(MINUTE));
        host.run();
        assertEquals(List.of(1L, 1L, 7, 1), List.of(host.right(), a.record.wrongResults(), host.runs(), host.crashes));
    }

    @Test
    void aCancelledJobPublishesHeldResultsAsNotVerified() {
        host.verify = 0.1;
        host.after(5 * MINUTE, () -> host.tell(new JobEvent.Cancelled()));
        host.run();
        assertEquals(4, problems("not verified"));

        host.provider("b");
        host.retry();
        assertEquals(12, host.right());
        IntStream.range(0, 4).forEach(task -> assertEquals(1, Collections.frequency(host.begunAt.get(task), "a")));
        assertTrue(host.runs() <= 12 + 1 + 3, "one run was cancelled, and three are checks");
    }

    @Test
    void honestChecksDoNotVouchForAProvidersOwnTasks() {
        host.verify = 0.01;
        a.bootMillis = 90_000;
        a.lies = task -> host.begunAt.get(task).size() == 1;
        host.provider("b");
        host.provider("c").bootMillis = 5 * MINUTE;
        host.run();
        assertEquals(List.of("b", "a"), host.begunAt.get(0).subList(0, 2));
        assertEquals(12, host.right());
    }

    @Test
    void probationEndsAfterTenRentalsHoweverManyCameBefore() {
        ProviderRecord record = new ProviderRecord(500, 0, 0, 0, 0).plus(ProviderRecord.WRONG_RESULT);
        for (int i = 0; i < 10; i++) {
            assertTrue(record.isOnProbation());
            record = record.plus(ProviderRecord.COMPLETED);
        }
        assertFalse(record.isOnProbation());
    }

    @Test
    void aRetryKeepsWhatHasSucceeded() {
        a.fails = task -> task < 2;
        host.run();
        a.fails = task -> false;
        host.retry();
        assertEquals(List.of(12L, 14), List.of(host.right(), host.runs()));
    }
}
