package io.omerta.protocol.job;

import static io.omerta.protocol.job.JobQueue.Verdict.BEHIND;
import static io.omerta.protocol.job.JobQueue.Verdict.LOADED;
import static io.omerta.protocol.job.JobQueue.Verdict.NO_OFFER;
import static io.omerta.protocol.job.JobQueue.Verdict.NO_OTHER_PROVIDER;
import static io.omerta.protocol.job.JobQueue.Verdict.NO_ROOM;
import static io.omerta.protocol.job.JobQueue.Verdict.START;
import static io.omerta.protocol.job.JobQueue.Verdict.TAKEN;
import static io.omerta.protocol.job.JobQueue.Verdict.TOO_DEAR;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.job.JobQueue.Entry;
import io.omerta.protocol.job.JobQueue.Stage;
import io.omerta.protocol.job.JobQueue.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobQueueTest {
    private static final VmOffer ANN = offer("ann", 2);
    private static final VmOffer BOB = offer("bob", 1);

    private static VmOffer offer(String provider, long free) {
        return new VmOffer(provider, provider, free, 10, false, ProviderRecord.NONE);
    }

    private static Entry job(Stage stage, String demand, VmOffer... offers) {
        return new Entry(stage, demand, List.of(offers), 10, List.of(), List.of(), 1);
    }

    private static Entry stored(VmOffer... offers) {
        return job(Stage.STORED, "small", offers);
    }

    private static Entry sized(Stage stage, long bytes) {
        return new Entry(stage, "small", List.of(ANN), 10, List.of(), List.of(), bytes);
    }

    private static List<Verdict> decide(Entry... jobs) {
        return JobQueue.decide(List.of(jobs));
    }

    @Test
    void jobsForOneProviderStartOneAtATimeAndOthersBesideThem() {
        assertEquals(List.of(START, BEHIND, START), decide(stored(ANN), stored(ANN), stored(BOB)));
    }

    @Test
    void jobsThatCannotStartHoldUpNoOther() {
        Entry poor = new Entry(Stage.STORED, "small", List.of(ANN), 9, List.of(), List.of(), 1);
        Entry unchecked = new Entry(Stage.STORED, "small", List.of(ANN), 10, List.of("ann"), List.of(), 1);
        assertEquals(
                List.of(NO_OFFER, TAKEN, TOO_DEAR, NO_OTHER_PROVIDER, LOADED, START),
                decide(
                        stored(),
                        stored(offer("bob", 0)),
                        poor,
                        unchecked,
                        job(Stage.STALLED, "small", ANN),
                        stored(ANN)));
    }

    @Test
    void theNextJobStartsOnceTheOffersShowTheRentalBeforeIt() {
        Entry reserving = new Entry(Stage.RUNNING, "small", List.of(ANN), 10, List.of(), List.of("ann"), 1);
        assertEquals(List.of(LOADED, BEHIND), decide(job(Stage.SEEKING, "small", ANN), stored(ANN)));
        assertEquals(List.of(LOADED, BEHIND), decide(reserving, stored(ANN)));
        assertEquals(List.of(LOADED, START), decide(job(Stage.RUNNING, "small", ANN), stored(ANN)));
    }

    @Test
    void onlyEqualJobsWaitBehindOneThatWasRefused() {
        assertEquals(
                List.of(LOADED, BEHIND, START),
                decide(job(Stage.REFUSED, "small", ANN), stored(ANN), job(Stage.STORED, "large", ANN)));
    }

    @Test
    void aRefusedJobHoldsUpNoneThatCanUseAnotherProvider() {
        VmOffer dear = new VmOffer("bob", "bob", 1, 20, false, ProviderRecord.NONE);
        Entry rich = new Entry(Stage.STORED, "small", List.of(ANN, dear), 20, List.of(), List.of(), 1);
        assertEquals(List.of(LOADED, START), decide(job(Stage.REFUSED, "small", ANN, dear), rich));
        Entry checking = new Entry(Stage.REFUSED, "small", List.of(ANN, BOB), 10, List.of("bob"), List.of(), 1);
        assertEquals(List.of(LOADED, START), decide(checking, stored(ANN, BOB)));
    }

    @Test
    void aJobWithResultsToJudgeNeedsNoOffer() {
        assertEquals(List.of(START), decide(job(Stage.DUE, "small")));
    }

    @Test
    void aLargeJobWaitsForMemoryAndASmallOnePassesIt() {
        long large = JobQueue.LOADED_BYTES_MAX * 2 / 3;
        assertEquals(
                List.of(LOADED, NO_ROOM, START),
                decide(sized(Stage.RUNNING, large), sized(Stage.STORED, large), sized(Stage.STORED, 1)));
        assertEquals(List.of(START), decide(sized(Stage.STORED, 2 * large)));
    }

    @Test
    void onlySoManyJobsAreLoadedWithoutAVm() {
        List<Entry> jobs = new ArrayList<>(Collections.nCopies(JobQueue.STALLED_MAX - 1, job(Stage.STALLED, "other")));
        jobs.addAll(List.of(stored(ANN), stored(BOB)));
        assertEquals(List.of(START, NO_ROOM), JobQueue.decide(jobs).subList(jobs.size() - 2, jobs.size()));
    }
}
