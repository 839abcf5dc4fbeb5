package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.api.JobPolicy;
import io.omerta.node.api.JobRequests.Filter;
import io.omerta.node.api.TaskPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** All jobs of a node together, on VMs that are shells of this computer. */
@Timeout(180)
class JobsIT {
    private static final long TICK_MILLIS = 10;

    @TempDir
    private Path folder;

    private final List<String> logged = new CopyOnWriteArrayList<>();
    private ShellFleet fleet;
    private Jobs jobs;
    private Jobs.Limits limits = Jobs.Limits.USUAL;
    private volatile long aheadMillis;
    private volatile UnaryOperator<String> names = provider -> "";

    @BeforeEach
    void open() throws IOException {
        fleet = new ShellFleet(folder.resolve("vms"));
        start();
    }

    private void start() throws IOException {
        ProviderRecords records = new ProviderRecords(folder.resolve("providers"), logged::add);
        jobs = Jobs.open(
                folder.resolve("jobs"),
                new KeptJob.Shared(fleets(), records, TICK_MILLIS, logged::add),
                limits,
                () -> System.currentTimeMillis() + aheadMillis);
    }

    private Fleets fleets() {
        return new Fleets() {
            @Override
            public Fleet of(JobOrder order) {
                return fleet.forOneJob(order.id());
            }

            @Override
            public String nameOf(String provider) {
                return names.apply(provider);
            }
        };
    }

    private void restart() throws IOException {
        jobs.close();
        start();
    }

    @AfterEach
    void close() throws IOException {
        jobs.close();
        assertEquals(List.of(), logged);
    }

    /** @param options the fields of the plan, the policy and the submission, and {@code sum} */
    private JobOrder order(String id, String command, String options) throws IOException {
        JsonNode json = new JsonMapper()
                .readTree(("{'queue':true" + options + "}").replace('\'', '"').replace("~", folder.toString()));
        return new JobOrder(
                id,
                1,
                command.replace("~", folder.toString()),
                "",
                2,
                3,
                json.path("sum").asLong(Long.MAX_VALUE),
                false,
                TestOrders.VM,
                0, // the order must not depend on the clock
                TestOrders.part(json, TaskPlan.class),
                TestOrders.part(json, JobPolicy.class),
                Filter.NONE,
                TestOrders.submission(json));
    }

    private KeptJob begin(String id, String command, String options) throws IOException {
        return jobs.begin(order(id, command, options), null);
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(TICK_MILLIS);
        }
    }

    private static void awaitReason(KeptJob job, String part) throws Exception {
        await(() -> job.waiting() != null && job.view(0, 0).waitingFor().contains(part));
    }

    private static long threads(String prefix) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(prefix))
                .count();
    }

    private List<String> ids() {
        return jobs.all().stream().map(KeptJob::id).toList();
    }

    @Test
    void aThousandWaitingJobsKeepTheirOrderAcrossARestartAndHaveNoThreads() throws Exception {
        int before = Thread.activeCount();
        for (int i = 1_000; i > 0; i--) {
            begin("w" + i, "echo " + i + " >>~/ran", "");
        }
        List<String> submitted = ids();
        assertEquals(List.of("w1000", "w999", "w998"), submitted.subList(0, 3));

        restart();

        assertEquals(submitted, ids());
        assertEquals(1_000, submitted.size());
        awaitReason(jobs.all().get(999), "no reachable peer");
        assertTrue(Thread.activeCount() < before + 10, Thread.activeCount() + " threads after " + before);

        fleet.add(1, 1);
        await(() -> jobs.all().get(4).state() == Job.State.DONE);
        fleet.silent.add(ShellFleet.peer(1));
        assertEquals(
                List.of("1000", "999", "998", "997", "996"),
                Files.readAllLines(folder.resolve("ran")).subList(0, 5));
        await(() -> threads("swarm w1000") == 0);
    }

    @Test
    void aJobThatCannotRunHoldsUpNoOtherAndAFinishedOneKeepsItsEndsAndLinesWithoutAThread() throws Exception {
        fleet.add(1, 1);
        KeptJob poor = begin("poor", "true", ",'sum':5");
        KeptJob next = begin("next", "echo hello", "");

        await(() -> next.state() == Job.State.DONE && threads("swarm next") == 0);

        awaitReason(poor, "--sum");
        assertEquals(0, threads("swarm poor"));
        Job.View view = next.view(0, 0);
        assertEquals(List.of(0), view.ends().stream().map(TaskEnd::exitCode).toList());
        assertTrue(view.lines().get(0).endsWith("is ready"), "" + view.lines());
        assertEquals("hello\n", Files.readString(next.results().resolve("0.out")));
    }

    @Test
    void aQueuedJobWaitsOnTheDiskForItsSecondProvider() throws Exception {
        fleet.add(1, 1);
        KeptJob first = begin("checked", "echo $PROVIDER >>~/ran", ",'verify':0.1");
        awaitReason(first, "second provider");
        await(() -> threads("swarm checked") == 0);

        restart();
        KeptJob job = jobs.all().get(0);
        awaitReason(job, "second provider");
        fleet.add(2, 1);

        await(() -> job.state() == Job.State.DONE);
        assertTrue(job.view(0, 0).ends().get(0).succeeded());
        assertEquals(List.of("1", "2"), Files.readAllLines(folder.resolve("ran")));
    }

    @Test
    void aJobThatIsEndedOnTheDiskPublishesTheResultThatItHeldBack() throws Exception {
        fleet.add(1, 1);
        KeptJob job = begin("held", "echo x", ",'verify':1");
        awaitReason(job, "second provider");
        await(() -> threads("swarm held") == 0);

        job.end();

        assertTrue(job.view(0, 0).ends().get(0).problem().startsWith("not verified"));
        assertEquals("x\n", Files.readString(job.results().resolve("0.out")));
    }

    @Test
    void aJobBeyondTheLimitIsRefusedUntilOneIsDeleted() throws Exception {
        limits = new Jobs.Limits(2, 1 << 20);
        restart();
        KeptJob first = begin("a", "true", "");
        String tooLarge = assertThrows(IOException.class, () -> begin("b", "x".repeat(1 << 20), ""))
                .getMessage();
        assertTrue(tooLarge.contains("at most 2 jobs, with 1 MiB"), tooLarge);
        begin("b", "true", "");
        first.end();
        String tooMany =
                assertThrows(IOException.class, () -> begin("c", "true", "")).getMessage();
        assertTrue(tooMany.contains("this one has 2 ") && tooMany.contains("--forget"), tooMany);

        jobs.forget(first);
        begin("c", "true", "");

        assertEquals(List.of("b", "c"), ids());
    }

    @Test
    void aRunningNodeDeletesJobsThirtyDaysAfterTheirEndAndKeepsWaitingOnes() throws Exception {
        begin("waits", "true", "");
        begin("over", "true", "").end();
        assertFalse(jobs.all().get(1).hasRestedSince(System.currentTimeMillis() - 60_000));

        aheadMillis = Duration.ofDays(31).toMillis();

        await(() -> !Files.exists(folder.resolve("jobs/over")));
        assertEquals(List.of("waits"), ids());
    }

    @Test
    void theNodeWritesTheResultsToTheJobsFolderOnce() throws Exception {
        Files.createDirectory(folder.resolve("got"));
        begin("out", "echo 1 >n; echo", ",'out':'~/got','outputs':['n'],'arguments':['=2']");
        restart();
        fleet.add(1, 1);
        KeptJob job = jobs.all().get(0);

        await(() -> job.state() == Job.State.DONE && !job.isDelivering());

        assertEquals("=2\n", Files.readString(folder.resolve("got/0.out")));
        assertEquals("1\n", Files.readString(folder.resolve("got/0/n")));
        assertTrue(Files.readAllLines(folder.resolve("got/tasks.csv")).get(1).matches("0,0,.*,'=2,"));
        restart();
        assertFalse(jobs.all().get(0).isDelivering());
    }

    @Test
    void aFolderThatCannotBeWrittenIsReportedAndTheResultsStay() throws Exception {
        Files.writeString(folder.resolve("file"), "");
        fleet.add(1, 1);
        KeptJob job = begin("lost", "echo kept", ",'out':'~/file/got'");

        await(() -> job.state() == Job.State.DONE && !job.isDelivering());

        assertTrue(logged.remove(0).contains("omerta swarm results lost --out DIR"));
        assertTrue(job.view(0, 0).lines().stream().anyMatch(line -> line.contains("cannot be written")));
        begin("over", "true", "").end();
        aheadMillis = Duration.ofDays(31).toMillis();
        restart();
        await(() -> !Files.exists(folder.resolve("jobs/over")));
        assertEquals("kept\n", Files.readString(job.results().resolve("0.out")));
    }

    @Test
    void aFolderThatTheNodeDoesNotSeeIsReportedAtOnceAndNotCreated() throws Exception {
        KeptJob job = begin("unseen", "true", ",'out':'~/private'");
        assertTrue(job.view(0, 0).lines().get(0).contains("finds no folder " + folder.resolve("private")));
        fleet.add(1, 1);

        await(() -> job.state() == Job.State.DONE && !job.isDelivering());

        assertFalse(Files.exists(folder.resolve("private")));
        assertTrue(logged.remove(0).contains("omerta swarm results unseen --out DIR"));
    }

    @Test
    void aDeliveryThatFailsUnexpectedlyIsReportedOnceAndKeepsNobodyWaiting() throws Exception {
        names = provider -> {
            throw new IllegalStateException("no names");
        };
        fleet.add(1, 1);
        KeptJob job = begin("odd", "true", ",'out':'~'");

        await(() -> (job.state() == Job.State.DONE && !job.isDelivering()) || logged.size() > 1);

        assertFalse(job.isDelivering());
        assertTrue(logged.remove(0).contains("no names"));
    }

    @Test
    void aFolderThatAnotherJobWillWriteOrHasWrittenIsRefused() throws Exception {
        Files.createDirectory(folder.resolve("got"));
        KeptJob first = begin("first", "echo first; false", ",'out':'~/got'");
        KeptJob apart = begin("apart", "true", ",'out':'~'");
        assertRefused(() -> begin("second", "true", ",'out':'~/./got'"), "the job first will write");
        assertRefused(() -> begin("plain", "true", ",'result_folders':['~/got']"), "the job first will write");

        fleet.add(1, 1);
        await(() -> first.state() == Job.State.DONE && !first.isDelivering() && first.isIdle());

        assertRefused(() -> begin("third", "true", ",'out':'~/got'"), "holds results of the job first");
        assertEquals(List.of(first, apart), jobs.all());
        assertEquals("first\n", Files.readString(folder.resolve("got/0.out")));
        jobs.retry(first, Long.MAX_VALUE).end();
    }

    @Test
    void aJobThatHasSpentItsLimitStillSaysSoAfterARestart() throws Exception {
        fleet.add(1, 1, 5);
        KeptJob poor = jobs.begin(order("poor", "true", ",'sum':4,'queue':false"), null);
        await(() -> poor.state() == Job.State.ENDED);
        jobs.close();
        start();

        assertEquals(
                "the rest of the spending limit pays for no VM",
                jobs.all().get(0).stoppedBecause());
    }

    @Test
    void resultsThatReachAJobsFolderWhileItWaitsAreNotReplaced() throws Exception {
        Path got = Files.createDirectory(folder.resolve("got"));
        KeptJob late = begin("late", "echo late", ",'out':'~/got'");
        new ResultFolder(got).claim("other", List.of());
        Files.writeString(got.resolve("0.out"), "other");

        fleet.add(1, 1);
        await(() -> late.state() == Job.State.DONE && !late.isDelivering());

        assertEquals("other", Files.readString(got.resolve("0.out")));
        assertTrue(logged.remove(0).contains("holds results of the job other"));
    }

    private static void assertRefused(Executable call, String... parts) {
        String refusal = assertThrows(IOException.class, call).getMessage();
        for (String part : parts) {
            assertTrue(refusal.contains(part), refusal);
        }
    }

    @Test
    void aJobsOrderIsDeletedFirstSoThatAnInterruptedDeletionCannotRunItAgain() throws Exception {
        KeptJob job = begin("gone", "true", "");
        job.end();
        try (WatchService deletions = folder.getFileSystem().newWatchService()) {
            folder.resolve("jobs/gone").register(deletions, StandardWatchEventKinds.ENTRY_DELETE);

            jobs.forget(job);

            assertEquals(
                    Path.of("job.json"), deletions.take().pollEvents().get(0).context());
        }
    }

    @Test
    void theResultsOfARetryAreDeliveredAlthoughTheNodeStopsRightAfterStoringIt() throws Exception {
        Files.createDirectory(folder.resolve("got"));
        fleet.add(1, 1);
        KeptJob first = begin("crash", "cat ~/fixed", ",'out':'~/got'");
        await(() -> first.state() == Job.State.DONE && !first.isDelivering() && first.isIdle());
        JobOrder order = first.order();
        jobs.close();
        Files.writeString(folder.resolve("fixed"), "second");

        JobRetry.store(order, order, null, folder.resolve("jobs/crash"));
        start();

        KeptJob job = jobs.all().get(0);
        await(() -> job.state() == Job.State.DONE && !job.isDelivering());
        assertEquals("second", Files.readString(folder.resolve("got/0.out")));
    }

    @Test
    void aRetryNamesAddedFilesAndUnseenInputsButNoResults() throws Exception {
        Path base = Files.createDirectories(folder.resolve("my study/got")).getParent();
        Path hidden = Files.createDirectories(folder.resolve("home"));
        Files.writeString(base.resolve("work"), "");
        Files.writeString(hidden.resolve("data"), "");
        Path archive = folder.resolve("in.tar");
        InputArchive.write(archive, base, List.of(".", "../home/data"), List.of(), List.of());
        KeptJob job = jobs.begin(
                order(
                        "in",
                        "true",
                        ",'result_folders':['~/my study/got'],'sources':{'local':'~/my study','paths':['.','../home/data']}"),
                archive);
        job.end();
        for (String name : List.of("got/0.out", "job-in/0/a", "lib/new")) {
            Files.createDirectories(base.resolve(name).getParent());
            Files.writeString(base.resolve(name), "");
        }
        assertTrue(base.resolve("work").toFile().setExecutable(true));
        JobFolder.delete(hidden);

        assertRefused(
                () -> jobs.retry(job, Long.MAX_VALUE),
                "them: work, lib/new (added), ../home/data (not compared, since the node cannot read all of it). ",
                "cd '" + base + "' && omerta swarm retry in --in . --in ../home/data");
    }

    @Test
    void aRetryWithChangedInputsIsRefusedUntilItIsToldWhichToUse() throws Exception {
        Path base = Files.createDirectories(folder.resolve("project/src")).getParent();
        for (String name : List.of("project/src/same", "project/src/edited", "project/src/gone", "outside")) {
            Files.writeString(folder.resolve(name), "old");
        }
        Path archive = folder.resolve("in.tar");
        InputArchive.write(archive, base, List.of(".", "../outside"), List.of(), List.of());
        KeptJob job =
                jobs.begin(order("in", "true", ",'sources':{'local':'~/project','paths':['.','../outside']}"), archive);
        job.end();
        Files.writeString(base.resolve("src/same"), "old");
        Files.writeString(base.resolve("src/edited"), "new");
        Files.writeString(folder.resolve("outside"), "longer");
        Files.delete(base.resolve("src/gone"));

        assertRefused(
                () -> jobs.retry(job, Long.MAX_VALUE),
                "them: outside, src/edited, src/gone (removed). ",
                "--in . --in ../outside");
        assertEquals(Job.State.ENDED, job.state());

        assertEquals(Job.State.RUNNING, jobs.retry(job, job.order(), null, true).state());
        job.end();
        Path anew = folder.resolve("new.tar");
        InputArchive.write(anew, base, List.of(".", "../outside"), List.of(), List.of());
        assertRefused(() -> jobs.retry(job, job.order(), anew, true), "not both");
        jobs.retry(job, job.order(), anew).end();
        assertEquals(Job.State.RUNNING, jobs.retry(job, Long.MAX_VALUE).state());
    }

    @Test
    void aPrivateFileThatAnEarlierReleaseHasStoredCountsOnlyIfItHasChanged() throws Exception {
        Path secret = Files.writeString(
                Files.createDirectories(folder.resolve("project")).resolve(".env"), "old");
        Path archive = folder.resolve("in.tar");
        InputArchive.writeCheckpoint(archive, folder, "project");
        KeptJob job = jobs.begin(order("in", "true", ",'sources':{'local':'~','paths':['project']}"), archive);
        job.end();

        jobs.retry(job, Long.MAX_VALUE).end();
        Files.writeString(secret, "new");
        assertRefused(() -> jobs.retry(job, Long.MAX_VALUE), "them: project/.env. ");
    }
}
