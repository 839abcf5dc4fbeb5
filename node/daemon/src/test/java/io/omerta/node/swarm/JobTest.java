package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobTest {
    private static final long TICK_MILLIS = 20;
    private static final long PATIENCE_MILLIS = 60_000;

    @TempDir
    private Path folder;

    private ShellFleet fleet;
    private Job job;

    @BeforeEach
    void begin() {
        fleet = new ShellFleet(folder.resolve("machines"));
    }

    @AfterEach
    void close() throws Exception {
        job.close();
        job.awaitThreads(System.nanoTime() + 3_000_000_000L);
    }

    private void start(int count, String command, int machines, long microsMax, boolean away) throws IOException {
        JobOrder order =
                new JobOrder("abc", count, command, "'task {i}'", machines, 3, microsMax, away, TestOrders.VM, 0);
        job = Job.start(order, Files.createDirectories(folder.resolve("job")), fleet, TICK_MILLIS);
    }

    private Job.View await(Predicate<Job.View> wanted) throws InterruptedException {
        Job.View view = job.view(0, 0);
        for (long waited = 0; !wanted.test(view); waited += TICK_MILLIS) {
            assertTrue(waited < PATIENCE_MILLIS, "still " + view);
            Thread.sleep(TICK_MILLIS);
            view = job.view(0, 0);
        }
        return view;
    }

    private String output(int task) throws IOException {
        return Files.readString(job.results().resolve(task + ".out"));
    }

    /** Each task notes where it ran to the end, in a file that all share. */
    private String noting(String seconds) {
        return "sleep " + seconds + "; echo $OMERTA_TASK >>" + folder.resolve("ran") + "; echo of $OMERTA_TASKS:";
    }

    @Test
    void untilTheFirstMachineIsThereAJobSaysHowFarItIs() throws Exception {
        CompletableFuture<Boolean> seen = new CompletableFuture<>();
        fleet.add(1, 1);
        fleet.whileRenting = say -> {
            say.accept("the provider has 5 of 16 MiB of the image");
            seen.join();
        };
        start(2, "true", 2, Long.MAX_VALUE, false);

        await(view -> view.waitingFor().endsWith(": the provider has 5 of 16 MiB of the image"));

        seen.complete(true);
        assertEquals("", await(view -> view.state() == Job.State.DONE).waitingFor());
    }

    @Test
    void twentyTasksAreDoneThoughTwoOfFourProvidersDie() throws Exception {
        for (int provider = 1; provider <= 4; provider++) {
            fleet.add(provider, 2);
        }
        start(20, noting("0.2"), 20, Long.MAX_VALUE, false);
        await(view -> view.ends().size() >= 3);
        assertEquals(4, fleet.used().size(), "they are spread");
        fleet.kill(2);
        fleet.kill(3);
        Job.View view = await(now -> now.state() == Job.State.DONE);
        List<String> ran = Files.readAllLines(folder.resolve("ran"));
        for (TaskEnd end : view.ends()) {
            assertEquals(0, end.exitCode());
            assertEquals("of 20: task " + end.task() + "\n", output(end.task()));
            long times = ran.stream().filter(("" + end.task())::equals).count();
            assertTrue(times >= 1 && times <= end.begun(), "task " + end.task() + " ran more often than is said");
        }
        assertEquals(20, view.ends().size());
        assertTrue(view.lines().stream().anyMatch(line -> line.contains("its provider is dead")), "" + view.lines());
        await(now -> fleet.rented() <= 4);
    }

    @Test
    void aMachineThatIsLostBetweenTwoTasksCostsNoTaskATry() throws Exception {
        for (int provider = 1; provider <= 3; provider++) {
            fleet.add(provider, 1);
            fleet.dying.add(ShellFleet.peer(provider));
        }
        start(3, noting("0"), 1, Long.MAX_VALUE, false);

        Job.View view = await(now -> now.state() == Job.State.DONE);

        assertEquals(List.of(1, 1, 1), view.ends().stream().map(TaskEnd::begun).toList());
        assertTrue(view.lines().contains("the VM m0 is lost: its provider is dead"), "" + view.lines());
    }

    @Test
    void aMachineThatFallsSilentBetweenTwoTasksCostsNoTaskATry() throws Exception {
        fleet.add(1, 1);
        fleet.add(2, 1);
        fleet.fading.add(ShellFleet.peer(1));
        start(2, noting("0"), 1, Long.MAX_VALUE, false);

        Job.View view = await(now -> now.state() == Job.State.DONE);

        assertEquals(
                List.of("m0", "m1"), view.ends().stream().map(TaskEnd::machine).toList());
        assertEquals(List.of(1, 1), view.ends().stream().map(TaskEnd::begun).toList());
    }

    @Test
    void aMachineThatAnswersAgainTakesTheNextTask() throws Exception {
        fleet.add(1, 1);
        fleet.fading.add(ShellFleet.peer(1));
        start(2, noting("0"), 1, Long.MAX_VALUE, false);
        Job.View meanwhile = awaitLine("no provider can be reached");

        fleet.silent.clear();

        assertEquals(1, meanwhile.waiting());
        assertEquals(
                List.of("m0", "m0"),
                finished().ends().stream().map(TaskEnd::machine).toList());
    }

    @Test
    void aJobGoesOnWhereItWasAfterACrashOfItsNode() throws Exception {
        fleet.add(1, 2);
        start(6, noting("0.3"), 2, Long.MAX_VALUE, false);
        await(view -> view.ends().size() >= 2);
        job.close();
        fleet.reconnect();
        start(6, noting("0.3"), 2, Long.MAX_VALUE, false);
        await(view -> view.state() == Job.State.DONE);
        assertEquals(
                List.of("0", "1", "2", "3", "4", "5"),
                Files.readAllLines(folder.resolve("ran")).stream().sorted().toList(),
                "each ran once");
        assertEquals(2, fleet.spentMicros() / 1_000_000, "with the machines that it had");
    }

    @Test
    void machinesGoOnAloneWithAllThatWasLeft() throws Exception {
        fleet.add(1, 1);
        fleet.add(2, 1);
        start(8, noting("0.1"), 2, Long.MAX_VALUE, true);
        await(Job.View::isAlone);
        job.close();
        long waited = 0;
        while (!Files.exists(folder.resolve("ran"))
                || Files.readAllLines(folder.resolve("ran")).size() < 8) {
            assertTrue((waited += TICK_MILLIS) < PATIENCE_MILLIS);
            Thread.sleep(TICK_MILLIS);
        }
        fleet.reconnect();
        start(8, noting("0.1"), 2, Long.MAX_VALUE, true);
        Job.View view = await(now -> now.state() == Job.State.DONE);
        assertEquals(8, Files.readAllLines(folder.resolve("ran")).size(), "none ran again");
        assertTrue(view.ends().stream().allMatch(end -> end.begun() == 1));
    }

    /** Each task waits for this file. */
    private String waiting() {
        return "until [ -f " + folder.resolve("go") + " ]; do sleep 0.1; done; " + noting("0");
    }

    private Job.View awaitLine(String part) throws InterruptedException {
        return await(view -> view.lines().stream().anyMatch(line -> line.contains(part)));
    }

    private Job.View finished() throws IOException, InterruptedException {
        Files.createFile(folder.resolve("go"));
        return await(view -> view.state() == Job.State.DONE);
    }

    @Test
    void aNodeThatStartsWithoutANetworkKeepsItsMachines() throws Exception {
        fleet.add(1, 2);
        start(2, waiting(), 2, Long.MAX_VALUE, true);
        await(Job.View::isAlone);
        job.close();
        fleet.reconnect();
        fleet.isCutOff = true;

        start(2, waiting(), 2, Long.MAX_VALUE, true);
        awaitLine("no provider can be reached");
        fleet.unanswered.clear();
        await(view -> fleet.unanswered.stream()
                .anyMatch(machine -> Collections.frequency(fleet.unanswered, machine) > Job.FAILURES_MAX));
        fleet.isCutOff = false;

        assertEquals(
                List.of(1, 1), finished().ends().stream().map(TaskEnd::begun).toList());
    }

    @Test
    void aMachineThatStandsInForASilentOneGoesOnAloneToo() throws Exception {
        fleet.add(1, 1);
        start(1, waiting(), 1, Long.MAX_VALUE, true);
        await(Job.View::isAlone);
        fleet.add(2, 1);

        fleet.silent.add(ShellFleet.peer(1));

        awaitLine("m0 is lost: it has not answered for a minute");
        await(Job.View::isAlone);
        assertEquals(Set.of("m0", "m1"), fleet.left);
        assertEquals("m1", finished().ends().get(0).machine());
    }

    @Test
    void aMachineThatIsBeingGivenBackIsDealtNothing() throws Exception {
        fleet.add(1, 1);
        start(1, waiting(), 1, Long.MAX_VALUE, true);
        await(Job.View::isAlone);
        fleet.add(2, 1);
        fleet.releaseMillis = 20 * TICK_MILLIS;

        fleet.kill(1);

        awaitLine("m0 is lost");
        TaskEnd end = finished().ends().get(0);
        assertEquals(List.of("m1", 2), List.of(end.machine(), end.begun()));
    }

    @ParameterizedTest
    @CsvSource({"TOO_SHORT, does not cover the whole job", "ASKED, have not answered"})
    void aMachineThatNobodyPaysForIsNotSaidToGoOnAlone(Fleet.Leave leave, String why) throws Exception {
        fleet.add(1, 2);
        fleet.leaves.put("m1", leave);
        start(2, waiting(), 2, Long.MAX_VALUE, true);

        Job.View view = await(Job.View::isHandedOver);

        List<String> warnings = view.lines().stream()
                .filter(line -> line.startsWith("keep this node running"))
                .toList();
        assertEquals(1, warnings.size(), "" + view.lines());
        assertTrue(
                warnings.get(0).contains(why) && warnings.get(0).contains("VM m1 pauses after 2 h 5 min"),
                warnings.get(0));
        assertFalse(view.isAlone());
        fleet.leaves.clear();
        assertTrue(awaitLine("m1 now goes on without this node").isAlone());
        finished();
    }

    @Test
    void aDetachedVmIsPaidForItsCreditOnlyWhenItHasAnsweredAboutItsTasks() throws Exception {
        fleet.add(1, 1);
        start(1, waiting(), 1, Long.MAX_VALUE, true);
        await(Job.View::isAlone);
        job.close();
        fleet.reconnect();
        fleet.isCutOff = true;
        start(1, waiting(), 1, Long.MAX_VALUE, true);
        awaitLine("no provider can be reached");
        fleet.fetched.clear();
        fleet.unanswered.clear();
        await(view -> fleet.unanswered.size() > 1);
        assertEquals(Set.of(), fleet.fetched);

        fleet.isCutOff = false;
        finished();

        assertEquals(Set.of("m0"), fleet.fetched);
    }

    @Test
    void aTaskThatItsMachinesNeverSurviveIsGivenUp() throws Exception {
        fleet.add(1, 1);
        start(1, "kill -9 0; sleep 60; echo", 1, Long.MAX_VALUE, false);
        await(view -> view.running() == 1);
        fleet.kill(1);
        for (int provider = 2; provider <= 3; provider++) {
            fleet.add(provider, 1);
            int spent = provider;
            await(view -> view.running() == 1 && fleet.spentMicros() == spent * 1_000_000L);
            fleet.kill(provider);
        }
        Job.View view = await(now -> now.state() == Job.State.DONE);
        assertTrue(view.ends().get(0).givenUp());
    }

    @Test
    void noMachineIsRentedBeyondTheSum() throws Exception {
        fleet.add(1, 5);
        start(5, noting("0.05"), 5, 2_500_000, false);
        await(view -> view.state() == Job.State.DONE);
        assertEquals(2_000_000, fleet.spentMicros());
    }

    @Test
    void aProviderThatIsTooDearDoesNotKeepAJobFromACheapOne() throws Exception {
        fleet.add(1, 3);
        fleet.add(2, 1, 9_000_000);
        start(3, noting("0.5"), 3, 3_000_000, false);
        await(view -> view.state() == Job.State.DONE);
        assertEquals(3_000_000, fleet.spentMicros());
    }

    @Test
    void theEndOfAJobEndsItsMachines() throws Exception {
        fleet.add(1, 2);
        Path begun = Files.createDirectory(folder.resolve("begun"));
        start(4, "touch " + begun + "/$OMERTA_TASK; " + whileTheTestLasts(), 2, Long.MAX_VALUE, false);
        // Shells that are still starting would write into the folder while it is deleted.
        await(view -> Files.exists(begun.resolve("0")) && Files.exists(begun.resolve("1")));
        job.end();
        await(view -> fleet.rented() == 0);
        assertEquals(Job.State.ENDED, job.state());
    }

    @Test
    void aJobThatEndsJustBeforeATaskBeginsDoesNotPayForThatTask() throws Exception {
        Semaphore mayBegin = new Semaphore(0);
        fleet.beforeCommand = mayBegin::acquireUninterruptibly;
        fleet.add(1, 1);
        start(1, whileTheTestLasts(), 1, Long.MAX_VALUE, false);
        await(view -> mayBegin.hasQueuedThreads());

        job.end();
        fleet.reconnect();
        mayBegin.release();

        assertEquals(List.of(), await(view -> fleet.rented() == 0).ends());
    }

    @Test
    void whatAJobThatIsOverStillHadWhenItsNodeStoppedIsGivenBack() throws Exception {
        fleet.add(1, 1);
        start(1, noting("0"), 1, Long.MAX_VALUE, false);
        await(view -> view.state() == Job.State.DONE && fleet.rented() == 0);
        job.close();
        fleet.rent(ShellFleet.peer(1), line -> {});

        start(1, noting("0"), 1, Long.MAX_VALUE, false);

        assertEquals(0, fleet.rented());
    }

    private String whileTheTestLasts() {
        return "while [ -d " + folder + " ]; do sleep 0.1; done; echo";
    }

    @Test
    void theTimeOfATaskIsItsOwnThoughTheNodeWasAway() throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/uptime")), "machines run Linux");
        fleet.add(1, 1);
        start(2, noting("1.5"), 1, Long.MAX_VALUE, true);
        await(Job.View::isAlone);
        job.close();
        await(view -> Files.exists(folder.resolve("machines/m0/.omerta-abc/1.1/code")));
        fleet.reconnect();
        start(2, noting("1.5"), 1, Long.MAX_VALUE, true);
        for (TaskEnd end : await(view -> view.state() == Job.State.DONE).ends()) {
            assertTrue(end.seconds() > 1.45 && end.seconds() < 30, end.toString());
        }
    }

    @Test
    void whatATaskLeavesWritingDoesNotGetIntoItsErrors() throws Exception {
        fleet.add(1, 1);
        start(
                1,
                "echo trouble >&2; (i=0; while [ $i -lt 400000 ]; do echo late; i=$((i+1)); done) & :",
                1,
                Long.MAX_VALUE,
                false);
        await(view -> view.state() == Job.State.DONE);
        assertEquals("trouble\n", Files.readString(job.results().resolve("0.err")));
    }
}
