package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.api.JobPolicy;
import io.omerta.node.api.JobRequests.Filter;
import io.omerta.node.api.TaskPlan;
import io.omerta.protocol.job.JobQueue;
import io.omerta.protocol.job.ProviderRecord;
import io.omerta.protocol.job.Waste;
import io.omerta.protocol.rental.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queued jobs with a single try, whose only provider takes its VMs back. The VMs are shells of this computer. */
@Timeout(180)
class JobNoticesIT {
    private static final long TICK_MILLIS = 20;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final String PROVIDER = ProviderRecords.id(ShellFleet.peer(1));

    /** A second attempt prints the checkpoint. A first one holds until it is signalled. */
    private static final String RESUME = "[ ! -f ~/begun ] || { cat state/step; exit; }; ";

    private static final String HOLD = "touch ~/begun; while [ -d \"$OMERTA_TASK_DIR\" ]; do sleep 0.1; done";

    @TempDir
    private Path folder;

    private final List<String> logged = new CopyOnWriteArrayList<>();
    private ShellFleet fleet;
    private ProviderRecords records;
    private Jobs jobs;
    private boolean isDetached;

    @BeforeEach
    void open() throws IOException {
        fleet = new ShellFleet(folder.resolve("vms"));
        fleet.add(1, 1);
        start();
    }

    private void start() throws IOException {
        records = new ProviderRecords(folder.resolve("providers"), logged::add);
        jobs = Jobs.open(
                folder.resolve("jobs"),
                new KeptJob.Shared(order -> fleet.forOneJob(order.id()), records, TICK_MILLIS, logged::add),
                Jobs.Limits.USUAL,
                System::currentTimeMillis);
    }

    @AfterEach
    void close() throws IOException {
        jobs.close();
        if (Files.exists(folder.resolve("vms"))) {
            Files.move(folder.resolve("vms"), folder.resolve("gone")); // ends the tasks that hold
        }
        assertEquals(List.of(), logged);
    }

    /** The script runs in a shell of its own below the task's, as {@code -- sh steps.sh} does. */
    private KeptJob begin(String id, int tasks, String script, int checkpointSeconds) throws IOException {
        Path file = Files.writeString(folder.resolve(id + ".sh"), script.replace("~", folder.toString()));
        JsonNode json = new JsonMapper()
                .createObjectNode()
                .put("queue", true)
                .put("own_folder", true)
                .put("output_bytes_max", 1L << 50)
                .put("checkpoint", "state")
                .put("checkpoint_seconds", checkpointSeconds);
        return jobs.begin(
                new JobOrder(
                        id,
                        tasks,
                        "sh " + file + " && true",
                        "",
                        1,
                        1,
                        Long.MAX_VALUE,
                        isDetached,
                        TestOrders.VM,
                        0,
                        TestOrders.part(json, TaskPlan.class),
                        TestOrders.part(json, JobPolicy.class),
                        Filter.NONE,
                        TestOrders.submission(json)),
                null);
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(TICK_MILLIS);
        }
    }

    private void awaitFile(String name) throws Exception {
        await(() -> Files.exists(folder.resolve(name)));
    }

    /** A task whose checkpoint "41" has arrived, and that does something else on SIGTERM. */
    private KeptJob beginWithACheckpoint(String onSignal) throws Exception {
        KeptJob job = begin("a", 1, RESUME + "trap '" + onSignal + "' TERM; echo 41 >s; mv s state/step; " + HOLD, 1);
        awaitFile("begun");
        await(() -> Files.exists(new JobFolder(job.results()).checkpoint(0)));
        return job;
    }

    private void assertResumesWith(String output, KeptJob job, String said) throws Exception {
        await(() -> fleet.rented() == 0);
        fleet.resume(1);
        await(() -> job.state() == Job.State.DONE);
        Job.View view = job.view(0, 0);
        assertTrue(view.ends().stream().allMatch(TaskEnd::succeeded), view::toString);
        assertEquals(output, Files.readString(job.results().resolve("0.out")));
        assertTrue(view.lines().stream().anyMatch(line -> line.contains(said)), view::toString);
        ProviderSummary summary = job.providers().get(0);
        assertEquals(
                List.of(0L, 0L, 1L), List.of(records.of(PROVIDER).failures(), summary.failures(), summary.notices()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTaskThatSavesSlowlyAndExitsWithZeroGoesOnFromItsLastStep(boolean detached) throws Exception {
        isDetached = detached;
        KeptJob job = begin(
                "a",
                2,
                "echo $OMERTA_TASK >>~/runs; [ $OMERTA_TASK = 0 ] || exit 0; " + RESUME
                        + "trap 'sleep 1; echo 41 >state/step; echo saved; exit 0' TERM; " + HOLD,
                3_600);
        awaitFile("begun");
        await(() -> !detached || job.view(0, 0).isHandedOver());
        fleet.giveNotice(1, Notice.Reason.STOP, HOUR_MILLIS);

        assertResumesWith("41\n", job, "task 0 was interrupted; it goes on from the last checkpoint");
        assertEquals(List.of("0", "0", "1"), Files.readAllLines(folder.resolve("runs")));
        assertEquals(
                List.of(2, 1),
                job.view(0, 0).ends().stream().map(TaskEnd::begun).toList());
        assertEquals(
                "saved\n", Files.readString(new JobFolder(job.results()).logs().resolve("0.1.out")));
    }

    @Test
    void aTaskThatIgnoresTheSignalIsKilledAndItsCheckpointFetched() throws Exception {
        KeptJob job = begin("a", 1, RESUME + "trap '' TERM; echo 41 >state/step; " + HOLD, 3_600);
        awaitFile("begun");
        fleet.giveNotice(1, Notice.Reason.OWNER, 25_000);

        assertResumesWith("41\n", job, "was interrupted (it did not exit on SIGTERM in time and was killed)");
    }

    @Test
    void aCheckpointThatDoesNotArriveWithinTheNoticeLeavesTheOneBefore() throws Exception {
        KeptJob job = beginWithACheckpoint("echo 42 >s; mv s state/step; exit 1");
        fleet.beforeLine = line -> {
            if (line.contains("part=CHECKPOINT running=false")) {
                fleet.endNotices();
            }
        };
        fleet.giveNotice(1, Notice.Reason.OWNER, HOUR_MILLIS);

        assertResumesWith("41\n", job, "task 0 could not be saved within the notice; it goes on from the last");
    }

    @Test
    void aCheckpointForWhichThisDiskHasNoRoomLeavesTheOneBefore() throws Exception {
        long bytes = JobFolder.spareBytes(folder) + (1L << 30);
        KeptJob job = beginWithACheckpoint("truncate -s " + bytes + " state/sparse; echo 42 >state/step; exit 1");
        fleet.giveNotice(1, Notice.Reason.OWNER, HOUR_MILLIS);

        assertResumesWith("41\n", job, "its last checkpoint cannot be stored: the disk of");
    }

    @Test
    void aRestartOfTheNodeDoesNotTakeTheExitOfASignalledTaskForItsResult() throws Exception {
        begin(
                "a",
                1,
                RESUME + "trap 'touch ~/signalled; until [ -f ~/down ]; do sleep 0.1; done;"
                        + " echo 41 >state/step; touch ~/saved; exit 0' TERM; " + HOLD,
                3_600);
        awaitFile("begun");
        fleet.giveNotice(1, Notice.Reason.OWNER, HOUR_MILLIS);
        awaitFile("signalled");
        jobs.close();
        Files.writeString(folder.resolve("down"), "");
        awaitFile("saved");
        fleet.reconnect();
        start();

        assertResumesWith("41\n", jobs.all().get(0), "task 0 was interrupted");
    }

    @Test
    void aJobMakesWayBetweenTasksWaitsForItsTurnAndKeepsItsPlace() throws Exception {
        String script =
                "echo %s$OMERTA_TASK >>~/runs; until [ -f ~/go ] || [ ! -d \"$OMERTA_TASK_DIR\" ]; do sleep 0.1; done";
        KeptJob first = begin("a", 2, script.formatted("a"), 3_600);
        awaitFile("runs");
        KeptJob second = begin("b", 1, script.formatted("b"), 3_600);
        fleet.giveNotice(1, Notice.Reason.TURN, HOUR_MILLIS);
        await(() -> first.view(0, 0).lines().toString().contains("after its task: another member waits"));
        Files.writeString(folder.resolve("go"), "");
        await(() -> fleet.rented() == 0);
        for (KeptJob job : List.of(first, second)) {
            await(() -> job.view(0, 0).waitingFor().contains(PROVIDER + ": this node is next"));
        }
        await(() -> first.entry().stage() == JobQueue.Stage.STORED);
        fleet.resume(1);

        await(() -> second.state() == Job.State.DONE);
        assertEquals(List.of("a0", "a1", "b0"), Files.readAllLines(folder.resolve("runs")));
        assertEquals(Waste.NONE, records.of(PROVIDER).waste());
    }

    @Test
    void aProviderThatKeepsWastingVmsIsPausedAlsoAfterARestart() throws Exception {
        KeptJob job = begin("a", 1, "echo >>~/runs; " + HOLD, 3_600);
        for (int notice = 1; notice <= 3; notice++) {
            int runs = notice;
            awaitFile("runs");
            await(() -> Files.size(folder.resolve("runs")) == runs);
            assertFalse(records.of(PROVIDER).isPaused(fleet.nowMillis()));
            fleet.giveNotice(1, Notice.Reason.OWNER, HOUR_MILLIS);
            await(() -> fleet.rented() == 0);
            fleet.resume(1);
        }
        await(() -> job.view(0, 0).waitingFor().contains("has ended VMs 3 times before their work could be kept"));
        ProviderRecord record = records.of(PROVIDER);
        jobs.close();
        start();

        assertEquals(record, records.of(PROVIDER));
        await(() -> jobs.all().get(0).view(0, 0).waitingFor().contains("so it is not asked until"));
        assertEquals(List.of(0L, 0), List.of(record.failures(), fleet.rented()));
    }
}
