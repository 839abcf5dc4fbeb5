package io.omerta.node.swarm;

import static io.omerta.node.swarm.ChecksumWork.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.api.TaskPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class JobFilesIT {
    private static final String WAIT = "while [ -d \"$OMERTA_TASK_DIR\" ]; do sleep 1; done";

    @TempDir
    Path folder;

    private ShellFleet fleet;
    private Jobs jobs;
    private KeptJob job;
    private Path inputs;
    private int machines = 1;
    private long sum = Long.MAX_VALUE;
    private boolean detached;

    @BeforeEach
    void open() throws IOException {
        fleet = new ShellFleet(folder.resolve("vms"));
        fleet.add(1, 1);
        jobs = Jobs.open(folder.resolve("jobs"), order -> fleet, System.err::println);
    }

    @AfterEach
    void close() throws Exception {
        job.end();
        await(job::isIdle);
        jobs.close();
        Files.move(
                Files.createDirectories(folder.resolve("vms")),
                folder.resolve("gone")); // out of reach of tasks that still run
    }

    private void restart() throws IOException {
        jobs.close();
        fleet.reconnect();
        jobs = Jobs.open(folder.resolve("jobs"), order -> fleet, System.err::println);
        job = jobs.all().get(0);
    }

    private void start(int count, String command, String plan) throws IOException {
        start(count, command, TestOrders.part(new JsonMapper().readTree(plan.replace('\'', '"')), TaskPlan.class));
    }

    private void start(int count, String command, TaskPlan plan) throws IOException {
        job = jobs.begin(
                new JobOrder(
                        "abc",
                        count,
                        command,
                        "",
                        machines,
                        3,
                        sum,
                        detached,
                        TestOrders.VM,
                        System.currentTimeMillis(),
                        plan),
                inputs);
    }

    private List<TaskEnd> ends() throws Exception {
        await(() -> job.state() != Job.State.RUNNING);
        return job.view(0, 0).ends();
    }

    private String read(String name) throws IOException {
        Path file = job.results().resolve(name);
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private boolean says(String part) {
        return job.view(0, 0).lines().toString().contains(part);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twentyTasksEqualALocalRunThoughAProviderAndTheConsumerDie(boolean away) throws Exception {
        detached = away;
        machines = 2;
        inputs = folder.resolve("in.tar");
        InputArchive.write(inputs, ChecksumWork.write(folder.resolve("project")), List.of("."), List.of(), List.of());
        JobFolder.delete(folder.resolve("project"));
        start(
                ChecksumWork.TASKS,
                "./work",
                "{'outputs':['out'],'checkpoint':'state','checkpoint_seconds':1,'env':{'HOLD':'7'}}");
        await(() -> Files.exists(new JobFolder(job.results()).checkpoint(7))
                && read("logs/7.1.out").equals("halfway\n"));

        restart();
        fleet.add(2, 1);
        fleet.kill(1);

        assertEquals(20, ends().stream().filter(TaskEnd::succeeded).count());
        ChecksumWork.assertEqualToALocalRun(job.results(), folder);
        assertEquals("halfway\n", read("logs/7.1.out"));
        assertEquals(
                List.of("m0", "m1", "m1"), List.copyOf(fleet.uploads), "inputs once for each VM, and one checkpoint");
    }

    @Test
    void setupRunsOnceAndTextsStayText() throws Exception {
        String odd = "it's $(echo) \"FOLDER\" %s *";
        start(
                2,
                "cat built; echo changed >>built; echo x >'a $b;.txt'; printf '%s|' \"$ODD\"",
                new TaskPlan(
                        true,
                        List.of("a $b;.*", "*.txt"),
                        1 << 20,
                        Map.of("ODD", odd),
                        "echo once >>built",
                        List.of("-n", odd),
                        "",
                        1,
                        0));
        assertTrue(ends().stream().allMatch(TaskEnd::succeeded), ends().toString());
        assertEquals("once\n" + odd + "|" + odd + "|", read("1.out"));
        assertEquals("x\n", read("1/a $b;.txt"));
    }

    @Test
    void aFailedSetupRunsNoCommand() throws Exception {
        start(1, "echo ran", "{'setup':'echo why; false; true','task_seconds':60}");
        assertEquals(125, ends().get(0).exitCode());
        assertEquals("why\nomerta: the setup failed with exit status 1\n", read("0.out") + read("0.err"));
    }

    @Test
    void missingOversizedAndBrokenOutputsFailTheirTask() throws Exception {
        start(
                3,
                "echo kept >a; eval",
                "{'outputs':['a','*.csv'],'output_bytes_max':50000,'arguments':[':','head -c 60000 /dev/zero >b.csv','ln -s nowhere b.csv']}");
        assertEquals("--output *.csv matches nothing", ends().get(0).problem());
        assertEquals("kept\n", read("0/a"));
        assertTrue(ends().get(1).problem().endsWith("--output-max allows 50000"));
        assertFalse(Files.exists(job.results().resolve("1/b.csv")));
        assertEquals("kept\n", read("1/a"));
        assertTrue(ends().get(2).problem().contains("a link is broken"));
    }

    @Test
    void aTaskPastItsTimeKeepsItsFilesAndIsRetriedFromItsCheckpoint() throws Exception {
        start(
                2,
                "echo step >>s/n; [ $OMERTA_TASK = 0 ] || [ $(wc -l <s/n) = 2 ] || sleep 60",
                "{'outputs':['s'],'checkpoint':'s','task_seconds':2}");
        assertThrows(IOException.class, () -> jobs.retry(job, sum));
        assertEquals(137, ends().get(1).exitCode());
        assertTrue(read("1.err").contains("--task-time of 2 s"));
        assertEquals(
                "it was killed at its time limit; raise --task-time",
                ends().get(1).problem());
        assertEquals("step\n", read("1/s/n"));

        job = jobs.retry(job, sum);

        List<TaskEnd> ends = ends();
        assertEquals(List.of("m0", "m1"), ends.stream().map(TaskEnd::machine).toList());
        assertEquals("step\nstep\n", read("1/s/n"));
        restart();
        assertEquals(ends, ends());
    }

    @Test
    void aJobThatWasEndedCanBeRetried() throws Exception {
        start(2, "case $HOME in */m0) echo begun; " + WAIT + ";; esac", "{}");
        await(() -> read("logs/0.1.out").equals("begun\n"));
        job.end();
        job = jobs.retry(job, sum);
        assertEquals(2, ends().stream().filter(TaskEnd::succeeded).count());
    }

    @Test
    void aBusyVmIsRenewedUpToTheSpendingLimit() throws Exception {
        sum = 2_500_000;
        fleet.endMillis = System.currentTimeMillis() + 600_000;
        start(1, WAIT, "{}");
        await(() -> says("more time would exceed --sum"));
        assertEquals(List.of(3_600L, 1_727L), List.copyOf(fleet.extensions));
        assertTrue(fleet.spentMicros() <= sum);
    }

    @Test
    void aTaskThatHadTheWholeTimeIsPaidOnceAndItsPartialOutputKept() throws Exception {
        fleet.endMillis = System.currentTimeMillis() + 5_000;
        start(1, "echo progress | tee a; " + WAIT, "{'outputs':['a']}");
        await(() ->
                read("0.partial/a").equals("progress\n") && read("logs/0.1.out").equals("progress\n"));
        fleet.add(2, 1);
        fleet.kill(1);
        assertTrue(ends().get(0).givenUp() && ends().get(0).problem().contains("--time"));
        assertEquals(1_000_000, fleet.spentMicros());
    }

    @Test
    void noTaskStartsOnAVmWithTooLittleTime() throws Exception {
        fleet.endMillis = System.currentTimeMillis() + 2_000;
        start(2, "[ $OMERTA_TASK = 1 ] || sleep 2", "{}");
        assertEquals(List.of("m0", "m1"), ends().stream().map(TaskEnd::machine).toList());
    }

    @Test
    void aJobSaysThatItWaitsForMoney() throws Exception {
        fleet.lacksMoney = true;
        start(1, "true", "{}");
        await(() -> !job.view(0, 0).waitingFor().isEmpty());
        assertEquals("waiting for money: confirmed at noon", job.view(0, 0).waitingFor());
    }

    @Test
    void inputsThatArriveInPartEndTheJobBeforeAnyTask() throws Exception {
        inputs = folder.resolve("in.tar");
        InputArchive.write(inputs, folder, List.of(), List.of(), List.of());
        Files.write(inputs, Arrays.copyOf(Files.readAllBytes(inputs), 512));
        start(1, "true", "{'own_folder':true}");
        assertEquals(List.of(), ends());
        assertTrue(says("cannot unpack"));
    }

    @Test
    void aStoredJobWithoutAPlanContinuesInTheHomeFolder() throws Exception {
        Path old = Files.createDirectory(folder.resolve("jobs/abc"));
        Files.writeString(old.resolve("job.json"), """
    {"id":"abc","count":2,"command":"pwd","each":"","machines":1,"tries":3,"micros_max":9000000,
     "away":false,"since_millis":1,"machine":{"seconds":3600}}""");
        Files.writeString(old.resolve("tasks"), """
    {"what":"begun","task":0,"machine":"x"}
    {"what":"ended","task":0,"machine":"x","exit":4,"seconds":1.0}
    """);
        restart();
        assertEquals(new TaskEnd(0, "x", 4, 1, 1, false, "", ""), ends().get(0));
        assertTrue(read("1.out").endsWith("/vms/m0\n"));
    }
}
