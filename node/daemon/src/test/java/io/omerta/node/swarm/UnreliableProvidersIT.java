package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.JobPolicy;
import io.omerta.node.api.JobRequests.Filter;
import io.omerta.node.api.TaskPlan;
import io.omerta.node.file.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Live jobs on local shells, where $PROVIDER tells a task how to misbehave. The events of each job are also replayed. */
class UnreliableProvidersIT {
    private static final String HANG = "while [ -d \"$OMERTA_TASK_DIR\" ]; do sleep 0.5; done";

    @TempDir
    Path folder;

    private ShellFleet fleet;
    private JobOrder order;
    private ProviderRisks risks;
    private Job job;
    private Path results;
    private boolean detached;

    private static String id(int provider) {
        return ProviderRecords.id(ShellFleet.peer(provider));
    }

    private ProviderRecords records() {
        ProviderRecords records = new ProviderRecords(folder.resolve("providers"), System.err::println);
        if (risks != null) {
            records.follow(() -> TestRisks.preference(risks));
        }
        return records;
    }

    /** @param options the fields of the plan and of the policy */
    private void define(int providers, int count, String command, String options) throws IOException {
        if (fleet == null) {
            fleet = new ShellFleet(folder.resolve("vms"));
            IntStream.rangeClosed(1, providers).forEach(provider -> fleet.add(provider, 1));
        }
        ObjectNode json = (ObjectNode) new JsonMapper().readTree(options.replace('\'', '"'));
        order = new JobOrder(
                "abc",
                count,
                command.replace("~", folder.toString()),
                "",
                3,
                3,
                100_000_000,
                detached,
                TestOrders.VM,
                0,
                TestOrders.part(json, TaskPlan.class),
                TestOrders.part(json.put("default_tries", true), JobPolicy.class),
                Filter.NONE);
    }

    private void start(int providers, int count, String command, String options) throws IOException {
        define(providers, count, command, options);
        open();
    }

    private void open() throws IOException {
        fleet.reconnect();
        job = Job.start(order, Files.createDirectories(folder.resolve("job")), fleet, records(), 50);
        results = job.results();
    }

    /** Lets no task end before each provider has begun one. */
    private static String meet(int providers) {
        return "touch ~/at$PROVIDER; until [ $(ls ~/at* | wc -l) = " + providers
                + " ] || [ ! -d ~ ]; do sleep 0.2; done; ";
    }

    private void await(Callable<Boolean> condition) throws Exception {
        await(condition, () -> job.view(0, 0));
    }

    private void await(Callable<Boolean> condition, Supplier<Job.View> view) throws Exception {
        for (long began = System.nanoTime(); !condition.call(); Thread.sleep(50)) {
            assertTrue(System.nanoTime() - began < TimeUnit.SECONDS.toNanos(90), () -> "still " + view.get());
        }
    }

    private List<TaskEnd> ends() throws Exception {
        await(() -> job.state() == Job.State.DONE && job.isIdle());
        Replay.assertSameActions(job.results().getParent());
        return job.view(0, 0).ends();
    }

    private void assertAllSucceed() throws Exception {
        assertTrue(ends().stream().allMatch(TaskEnd::succeeded), () -> "" + job.view(0, 0));
    }

    private String read(String name) throws IOException {
        return Files.readString(results.resolve(name));
    }

    private ProviderSummary summary(int provider) {
        return job.providers().stream()
                .filter(each -> each.provider().equals(id(provider)))
                .findAny()
                .orElseThrow();
    }

    @AfterEach
    void close() throws Exception {
        if (job != null) {
            job.close();
            job.awaitThreads(System.nanoTime() + 3_000_000_000L);
        }
        Files.move(folder.resolve("vms"), folder.resolve("gone")); // ends the tasks that hang
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailedSetupCostsNoTask(boolean away) throws Exception {
        detached = away;
        start(2, 6, "true", "{'setup':'" + meet(2).replace("~", folder.toString()) + "[ $PROVIDER = 2 ]'}");
        assertAllSucceed();
        assertEquals(List.of(0, 6), List.of(summary(1).tasks(), summary(2).tasks()));
        assertTrue(summary(1).failures() > 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailingProviderGetsNoMoreAndItsTasksAreRepeatedOnlyOnRequest(boolean repeats) throws Exception {
        start(2, 12, meet(2) + "[ $PROVIDER = 2 ] && sleep 0.2", "{'repeat_failed':" + repeats + "}");
        long failed = ends().stream().filter(end -> !end.succeeded()).count();
        assertEquals(repeats ? 0 : summary(1).failures(), failed);
        assertTrue(summary(1).failures() > 0 && summary(1).failures() < 6, () -> "" + job.view(0, 0));
    }

    @Test
    void aTaskWhoseCheckpointAdvancesOutlivesMoreVmsThanItHasTries() throws Exception {
        start(
                1,
                1,
                "echo step >>s/n; [ $PROVIDER = 4 ] || " + HANG,
                "{'outputs':['s'],'checkpoint':'s','checkpoint_seconds':1}");
        Path checkpoint = new JobFolder(job.results()).checkpoint(0);
        for (int night = 1; night <= 3; night++) {
            String steps = "step\n".repeat(night);
            await(() -> Files.exists(checkpoint)
                    && Files.readString(checkpoint, StandardCharsets.ISO_8859_1).contains(steps));
            fleet.kill(night);
            await(() -> job.view(0, 0).machines() == 0);
            fleet.add(night + 1, 1);
        }
        assertAllSucceed();
        assertEquals("step\n".repeat(4), read("0/s/n"));
    }

    @Test
    void aLostTaskWaitsForTheBusyProviderThoughTheCheapOneThatLostItIsFree() throws Exception {
        start(2, 2, meet(2) + "until [ -f ~/go$PROVIDER ] || [ ! -d ~ ]; do sleep 0.2; done", "{}");
        await(() -> Files.exists(folder.resolve("at1")) && Files.exists(folder.resolve("at2")));
        fleet.kill(1);
        await(() -> job.view(0, 0).machines() == 1);
        fleet.add(1, 1, 1);
        await(() -> job.view(0, 0).waitingFor().contains("waiting for another provider"));
        Files.createFile(folder.resolve("go2"));
        assertAllSucceed();
        assertEquals(List.of(1L, 2), List.of(summary(1).failures(), summary(2).tasks()));
    }

    @Test
    void aJobComplainsOfALostVmButNotOfASetupThatFailsAtOneProvider() throws Exception {
        risks = TestRisks.open(folder, () -> 0, System.err::println);
        start(
                3,
                3,
                "touch ~/at$PROVIDER; until [ -f ~/go ] || [ ! -d ~ ]; do sleep 0.2; done",
                "{'setup':'[ $PROVIDER != 2 ]'}");
        await(() -> Files.exists(folder.resolve("at1")) && Files.exists(folder.resolve("at3")));
        await(() -> job.view(0, 0).lines().stream().anyMatch(line -> line.contains("setup")));
        fleet.kill(1);
        await(() -> TestRisks.blame(risks, ShellFleet.peer(1)) == Blame.PUBLIC);
        Files.createFile(folder.resolve("go"));
        assertAllSucceed();

        await(() -> TestRisks.blame(risks, ShellFleet.peer(2)) != Blame.NONE);
        assertEquals(Blame.PRIVATE, TestRisks.blame(risks, ShellFleet.peer(2)));
    }

    @Test
    void anIdleVmRepeatsTheSlowestTask() throws Exception {
        start(2, 4, meet(2) + "[ $PROVIDER = 2 ] || " + HANG, "{'repeat_slow':true}");
        assertAllSucceed();
        assertEquals(4, summary(2).tasks());
    }

    @Test
    void unbegunTasksOfADetachedJobMoveAndRunOnce() throws Exception {
        detached = true;
        start(2, 6, "until [ -f ~/go$PROVIDER ] || [ ! -d ~ ]; do sleep 0.2; done; echo $OMERTA_TASK >>~/ran", "{}");
        await(() -> job.view(0, 0).isAlone());
        Files.createFile(folder.resolve("go2"));
        await(() -> job.view(0, 0).ends().size() == 5);
        Files.createFile(folder.resolve("go1"));
        assertAllSucceed();
        assertEquals(6, Files.readAllLines(folder.resolve("ran")).size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWrongOutputFileIsOutvotedAcrossARestartAndTheNextJobAvoidsItsProvider(boolean away) throws Exception {
        detached = away;
        start(
                3,
                6,
                meet(3) + "echo $PROVIDER >&2; echo $((OMERTA_TASK + (PROVIDER == 1))) >n",
                "{'outputs':['n'],'verify':0.1}");
        await(() -> job.providers().stream().anyMatch(each -> each.tasks() > 0));
        job.close();
        open();

        assertAllSucceed();
        for (int task = 0; task < 6; task++) {
            assertEquals(task + "\n", read(task + "/n"));
        }
        assertTrue(records().of(id(1)).wrongResults() > 0 && summary(1).wrong() > 0);
        assertEquals(0, records().of(id(2)).wrongResults() + records().of(id(3)).wrongResults());

        job.close();
        Files.move(folder.resolve("job"), folder.resolve("first"));
        start(3, 1, "[ $PROVIDER != 1 ]", "{}");
        assertAllSucceed();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aMismatchWithoutAMajorityIsReportedWithAllOutputsAndBlamesNobody(int providers) throws Exception {
        start(providers, 1, "echo $PROVIDER", "{'verify':1}");
        assertFalse(ends().get(0).problem().isEmpty());
        assertEquals(
                providers - 1,
                JobFolder.content(job.results().resolve("attempts")).size());
        assertEquals(
                0, job.providers().stream().mapToLong(ProviderSummary::wrong).sum());
    }

    @Test
    void endingAJobKeepsTheResultsThatWaitForTheirCheck() throws Exception {
        start(1, 1, "echo kept", "{'verify':1,'queue':true}");
        await(() -> job.providers().stream().anyMatch(each -> each.tasks() > 0));
        job.end();
        assertFalse(ends().get(0).problem().isEmpty());
        assertEquals("kept\n", read("0.out"));
    }

    @Test
    void aQueuedJobWaitsForAnOfferAcrossARestart() throws Exception {
        start(0, 1, "true", "{'queue':true}");
        await(() -> job.view(0, 0).waitingFor().contains("no reachable peer"));
        job.close();
        open();
        fleet.add(1, 1);
        assertAllSucceed();
    }

    @Test
    void aResultThatCannotBePublishedWaitsUntilItCan() throws Exception {
        Path obstacle = Files.createDirectories(folder.resolve("job/results/0.out/in the way"));
        start(1, 2, "echo kept", "{}");
        await(() -> job.view(0, 0).waitingFor().contains("can be saved"));
        assertEquals(List.of(), job.view(0, 0).ends());
        JobFolder.delete(obstacle.getParent());
        assertAllSucceed();
        assertEquals("kept\n", read("0.out"));
    }

    /** The VM's files are as those releases leave them: task 0 has ended unfetched, and task 1 still runs. */
    @ParameterizedTest
    @ValueSource(strings = {"omerta-abc", ".omerta-abc"})
    void aRunningJobOfAnEarlierReleaseFinishesWithoutRepeatingATask(String guestFolder) throws Exception {
        detached = true;
        define(1, 4, "echo new", "{}");
        fleet.rent(ShellFleet.peer(1), line -> {});
        Path guest = folder.resolve("vms/m0").resolve(guestFolder);
        for (String attempt : List.of("0.1", "1.2")) {
            Files.writeString(Files.createDirectories(guest.resolve(attempt)).resolve("out"), "old\n");
            Files.createFile(guest.resolve(attempt).resolve("err"));
        }
        Files.writeString(guest.resolve("0.1/code"), "0\n");
        Files.writeString(
                Files.createDirectories(folder.resolve("job")).resolve("tasks"),
                """
                {"what":"begun","task":0,"machine":"m0"}
                {"what":"begun","task":1,"machine":"lost"}
                {"what":"begun","task":2,"machine":"over"}
                {"what":"lost","task":1,"machine":"lost","running":true}
                {"what":"begun","task":1,"machine":"m0"}
                """);
        open();
        await(() -> job.view(0, 0).ends().size() == 1);
        DurableFile.write(guest.resolve("1.2/code"), "0\n");
        assertAllSucceed();
        assertEquals("old\nold\nnew\nnew\n", read("0.out") + read("1.out") + read("2.out") + read("3.out"));
    }

    @Test
    void aRetryWithNewInputsKeepsFinishedTasksAndCheckpoints() throws Exception {
        define(1, 3, "echo step >>s/n; sh work", "{'checkpoint':'s','arguments':['0','1','2']}");
        try (Jobs jobs = Jobs.open(folder.resolve("jobs"), any -> fleet, System.err::println)) {
            KeptJob kept = jobs.begin(order, inputs("echo first; exit $1"));
            ends(kept);
            define(1, 3, "cat work s/n || true; echo", "{'checkpoint':'s','arguments':['other','1','2']}");
            assertThrows(IOException.class, () -> jobs.retry(kept, order, null));
            define(1, 3, "cat work s/n || true; echo", "{'checkpoint':'s','arguments':['0','1','fixed']}");
            jobs.retry(kept, order, inputs("second\n"));
            ends(kept);
        }
        assertEquals("first\nsecond\nstep\n1\n", read("0.out") + read("1.out"));
        assertEquals("second\nfixed\n", read("2.out"), "a new argument starts without the checkpoint");
    }

    /** One provider cannot verify its own result. The retry has a second one. */
    @ParameterizedTest
    @CsvSource({
        "cat work, old, 1, 2, old",
        "cat work, old, 0, 1, old",
        "cat work, new, 1, 3, new",
        "printf new, old, 1, 3, new"
    })
    void aRetryOnlyChecksAnUnverifiedResultUnlessItsWorkHasChanged(
            String command, String input, int verify, int runs, String output) throws Exception {
        define(1, 1, "echo >>~/ran; cat work | tee n", "{'verify':1,'outputs':['n']}");
        try (Jobs jobs = Jobs.open(folder.resolve("jobs"), any -> fleet, System.err::println)) {
            KeptJob kept = jobs.begin(order, inputs("old"));
            assertTrue(ends(kept).get(0).problem().startsWith("not verified"));
            fleet.add(2, 1);
            define(2, 1, "echo >>~/ran; " + command + " | tee n", "{'verify':" + verify + ",'outputs':['n']}");
            jobs.retry(kept, order, inputs(input));
            assertTrue(ends(kept).stream().allMatch(TaskEnd::succeeded), () -> "" + kept.view(0, 0));
        }
        assertEquals(List.of(output, output), List.of(read("0.out"), read("0/n")));
        assertEquals(runs, Files.readAllLines(folder.resolve("ran")).size());
        assertEquals(List.of(), JobFolder.content(results.resolve("attempts")));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aRetryReplacesADisputedResult(int verify) throws Exception {
        String command = "mkdir ~/first && echo wrong || echo right";
        define(2, 1, command, "{'verify':1}");
        try (Jobs jobs = Jobs.open(folder.resolve("jobs"), any -> fleet, System.err::println)) {
            KeptJob kept = jobs.begin(order, null);
            assertTrue(ends(kept).get(0).problem().startsWith("mismatch"));
            assertEquals("wrong\n", read("0.out"));
            fleet.add(3, 1);
            define(3, 1, command, "{'verify':" + verify + "}");
            jobs.retry(kept, order, null);
            assertTrue(ends(kept).stream().allMatch(TaskEnd::succeeded), () -> "" + kept.view(0, 0));
        }
        assertEquals("right\n", read("0.out"));
    }

    private List<TaskEnd> ends(KeptJob kept) throws Exception {
        results = kept.results();
        await(() -> kept.state() == Job.State.DONE && kept.isIdle(), () -> kept.view(0, 0));
        Replay.assertSameActions(results.getParent());
        return kept.view(0, 0).ends();
    }

    private Path inputs(String work) throws IOException {
        Files.writeString(folder.resolve("work"), work);
        Path archive = Files.createTempFile(folder, "in", ".tar");
        InputArchive.write(archive, folder, List.of("work"), List.of(), List.of());
        return archive;
    }
}
