package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.api.TaskPlan;
import io.omerta.protocol.wire.PeerId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts run in BusyBox if it is installed, as on a VM. JobFilesIT runs them with this computer's own tools. */
@Timeout(120)
class AttemptRunIT {
    private static final Attempt FIRST = new Attempt(0, 1);
    private static final Attempt SECOND = new Attempt(1, 1);

    @TempDir
    Path folder;

    private final Vm vm = new Vm();
    private final List<String> said = new ArrayList<>();
    private TaskFiles files;

    private final class Vm implements Fleet.Machine {
        int breaksAfterBytes = Integer.MAX_VALUE;
        Map<String, String> environment = Map.of();

        @Override
        public int run(String line, Fleet.Reader reader) throws IOException {
            Path script = Files.writeString(folder.resolve("script"), ShellFleet.inFolder(line, folder));
            ProcessBuilder builder = new ProcessBuilder(
                            "/bin/sh",
                            "-c",
                            "[ -d bin ] || { mkdir bin; busybox --install -s bin; }; HOME=$PWD PATH=$PWD/bin:$PATH; exec sh")
                    .directory(folder.toFile())
                    .redirectInput(script.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD);
            builder.environment().putAll(environment);
            Process shell = builder.start();
            byte[] output = shell.getInputStream().readAllBytes();
            reader.read(new ByteArrayInputStream(output, 0, Math.min(output.length, breaksAfterBytes)));
            if (output.length > breaksAfterBytes) {
                throw new IOException("the connection broke");
            }
            return shell.onExit().join().exitValue();
        }

        int run(String line) throws IOException {
            return run(line, output -> {});
        }

        @Override
        public String id() {
            return "vm";
        }

        @Override
        public PeerId provider() {
            return PeerId.of(new byte[32]);
        }

        @Override
        public void interrupt() {}

        @Override
        public String trouble() {
            return "";
        }

        @Override
        public boolean isSilent() {
            return false;
        }

        @Override
        public Fleet.Leave leave() {
            return Fleet.Leave.GOES_ON;
        }

        @Override
        public void release() {}
    }

    /** JUnit would warn of each link to BusyBox. */
    @AfterEach
    void deleteTools() throws IOException {
        JobFolder.delete(folder.resolve("bin"));
    }

    private AttemptRun task(String command, String plan) throws IOException {
        files = new TaskFiles(
                new JobOrder(
                        "abc",
                        2,
                        command,
                        "",
                        1,
                        1,
                        0,
                        false,
                        TestOrders.VM,
                        0,
                        TestOrders.part(new JsonMapper().readTree(plan.replace('\'', '"')), TaskPlan.class)),
                new JobFolder(Files.createDirectories(folder.resolve("results"))));
        return follow(FIRST);
    }

    private AttemptRun follow(Attempt attempt) {
        return new AttemptRun(files, vm, attempt, false, said::add);
    }

    private static AttemptRun.Result finish(AttemptRun run) throws IOException {
        Optional<AttemptRun.Result> result = run.poll(false);
        return result.isPresent() ? result.get() : finish(run);
    }

    /** The names and sizes of the files in a folder. */
    private String list(String name) throws IOException {
        Path top = folder.resolve(name);
        try (Stream<Path> all = Files.walk(top)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> top.relativize(file) + "=" + file.toFile().length())
                    .sorted()
                    .collect(Collectors.joining(" "));
        }
    }

    private String outputs() throws IOException {
        return list("results/attempts/0.1/0");
    }

    @Test
    void aScriptStopsAtItsFirstFailedLine() throws IOException {
        AttemptRun.Result result = finish(task("echo 1 >a; false || true\n(exit 7)\necho 2 >b", "{'outputs':['?']}"));

        assertEquals(7, result.exitCode());
        assertEquals("a=2", outputs());
    }

    @Test
    void aPipelineFailsWithAnyOfItsCommands() throws IOException {
        assertEquals(7, finish(task("(exit 7) | cat\necho survived", "{}")).exitCode());
    }

    @Test
    void bashReadsNoStartUpFileWhereItStandsInForDash() throws IOException {
        assertEquals(0, vm.run("[ ! -x /bin/dash ] || ln -sf /bin/dash bin/sh"));
        vm.environment = Map.of("BASH_ENV", "" + Files.writeString(folder.resolve("start-up"), "cd /\n"));

        assertEquals(0, finish(task("[ $PWD != / ]", "{}")).exitCode());
    }

    /** Debian's and Ubuntu's images have dash as their sh. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "(exit 7) | cat;{};7",
                "(exit 7) | cat;{'task_seconds':60};7",
                "true;{'setup':'false | cat'};125",
                "[ $(echo 'a\\nb' | wc -l)$(echo {1,2} | wc -w) = 21 ];{};0"
            })
    void soItDoesUnderDash(String command, String plan, int status) throws IOException {
        assertEquals(0, vm.run("[ ! -x /bin/dash ] || ln -sf /bin/dash bin/sh"));

        assertEquals(status, finish(task(command, plan)).exitCode());
    }

    /** The stand-in for grep shows the kernel's count of kills, which the task raises. */
    @Test
    void aKillForMemoryFailsATaskThatExitsWithZero() throws IOException {
        vm.run("""
                rm bin/grep; echo 'oom_kill 0' >kills
                printf '#!/bin/sh\\n[ "$2" != ^oom_kill ] || exec cat "$HOME/kills"\\nexec busybox grep "$@"' >bin/grep
                chmod +x bin/grep""");
        assertEquals(
                "",
                finish(task("[ $OMERTA_TASK = 0 ] || echo 'oom_kill 1' >~/kills", "{}"))
                        .problem());

        AttemptRun.Result killed = finish(follow(SECOND));

        assertEquals(0, killed.exitCode());
        assertEquals("the VM ran out of memory; raise --memory", killed.problem());
    }

    @Test
    void outputsSurviveAConnectionThatBreaksAnywhere() throws IOException {
        AttemptRun run = task("echo 1 >a; head -c 9000 /dev/zero >b", "{'outputs':['a','b']}");
        for (int bytes : new int[] {5, 14, 300, 1026, 1538, 6000, 10_754}) {
            vm.breaksAfterBytes = bytes;
            assertThrows(IOException.class, () -> finish(run));
            assertFalse(list("results").contains("b="), list("results"));
        }
        vm.breaksAfterBytes = Integer.MAX_VALUE;
        assertEquals("", finish(run).problem());
        assertEquals("a=2 b=9000", outputs());
        assertEquals(outputs(), list(".omerta-abc/work/0.1"));
        run.forget();
        assertEquals("", list(".omerta-abc/work"));
    }

    @Test
    void pastTheLimitTheSmallestFilesArrive() throws IOException {
        String problem = finish(task(
                        "head -c 900 /dev/zero >a; head -c 600 /dev/zero >b; echo >'c  d'",
                        "{'outputs':['*','b'],'output_bytes_max':1000}"))
                .problem();
        assertTrue(problem.contains("a (900 bytes)") && problem.contains("--output-max"), problem);
        assertEquals("b=600 c  d=1", outputs());
    }

    @Test
    void namesThatAreNotUtf8StayApart() throws IOException {
        assertEquals(
                "",
                finish(task(
                                "echo >n%FC; echo 2 >$(printf 'n\\374'); echo 33 >$(printf 'n\\366')",
                                "{'outputs':['n%FC','n*']}"))
                        .problem());
        assertEquals("n%F6=3 n%FC=1 n%FC~1=2", outputs());
        assertTrue(said.toString().contains("not UTF-8"));
        String refusal = assertThrows(
                        IllegalArgumentException.class,
                        () -> InputArchive.write(
                                folder.resolve("in.tar"),
                                folder,
                                List.of(".omerta-abc/work/0.1"),
                                List.of(),
                                List.of()))
                .getMessage();
        assertTrue(refusal.contains("n%F6 is not UTF-8"), refusal);
    }

    @Test
    void aPipeOrBrokenLinkDoesNotCostTheOtherFiles() throws IOException {
        String problem = finish(task("mkfifo a; ln -s gone b; echo >c", "{'outputs':['*']}"))
                .problem();
        assertTrue(problem.contains("not a plain file") && problem.contains("link is broken"), problem);
        assertEquals("c=1", outputs());
    }

    @ParameterizedTest
    @ValueSource(strings = {"cp", "ln -s"})
    void aQueueKeepsOnlyOutputsAsTheyWereAtTheEnd(String copy) throws IOException {
        task(
                "mkdir o; echo >junk; echo 1 >best; echo >>~/shared; " + copy + " $PWD/best ~/shared o",
                "{'outputs':['o']}");
        vm.run(files.script().queue(List.of(FIRST, SECOND))
                + "until [ -f /tmp/.omerta-abc/1.1/code ]; do sleep 0.1; done");
        assertFalse(list(".omerta-abc/work").contains("junk"));
        assertEquals("", finish(follow(FIRST)).problem());
        assertEquals("o/best=2 o/shared=1", outputs());
    }

    @ParameterizedTest
    @CsvSource({"99999, 0, a=2 b=9000", "4096, 1, a=2"})
    void anArchiveThatAnEarlierReleaseHasPackedIsCollected(int roomBytes, int status, String expected)
            throws IOException {
        vm.run(
                "mkdir -p /tmp/.omerta-abc/0.1 /tmp/.omerta-abc/work; cd /tmp/.omerta-abc; echo 0 >0.1/code; touch 0.1/out 0.1/err work/0.1.started;"
                        + " echo 1 >a; head -c 9000 /dev/zero >b; tar -chf - ./a ./b | head -c " + roomBytes
                        + " >work/0.1.OUTPUTS.tar; echo " + status + " >work/0.1.OUTPUTS.note");
        assertEquals(
                status == 0,
                finish(task("exit 9", "{'outputs':['*']}")).problem().isEmpty());
        assertEquals(expected, outputs());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "exit 125|{}|NONE",
                "kill -9 $$|{}|NONE",
                "true|{'setup':'false'}|SETUP",
                "true|{'setup':'sleep 99','task_seconds':1}|SETUP",
                "sleep 99|{'task_seconds':1}|TASK_TIME",
                "LC_ALL=C dd if=/dev/zero of=/dev/full|{}|DISK"
            })
    void theCauseOfAFailureIsNamed(String command, String plan, AttemptRun.Cause cause) throws IOException {
        assertEquals(cause, finish(task(command, plan)).cause());
    }

    @Test
    void aCheckpointAdvancesOnlyWithNewContent() throws IOException {
        AttemptRun run = task("echo 1 >s/n; false", "{'checkpoint':'s'}");
        finish(run);
        assertTrue(run.takeCheckpointAdvanced());
        vm.run("touch -t 200101010000 /tmp/.omerta-abc/work/0.1/s/n");
        finish(run);
        assertFalse(run.takeCheckpointAdvanced());
        vm.run("echo 2 >/tmp/.omerta-abc/work/0.1/s/n");
        finish(run);
        assertTrue(run.takeCheckpointAdvanced());
    }

    @Test
    void aWaitingAttemptIsWithdrawnAndARunningOneCancelled() throws IOException {
        task("echo >~/ran$OMERTA_TASK; [ $OMERTA_TASK = 2 ] || sleep 100", "{}");
        TaskScript script = files.script();
        Attempt last = new Attempt(2, 1);
        vm.run(script.queue(List.of(FIRST, SECOND, last)) + "until [ -f ran0 ]; do sleep 0.1; done");
        assertEquals(1, vm.run(script.withdraw(FIRST)));
        assertEquals(0, vm.run(script.withdraw(SECOND)));
        assertEquals(0, vm.run(script.withdraw(SECOND)));
        assertEquals(0, vm.run(script.cancel(FIRST)));
        assertEquals(0, finish(follow(last)).exitCode());
        assertThrows(IOException.class, () -> finish(follow(SECOND)));
        assertFalse(Files.exists(folder.resolve("ran1")));
    }

    @Test
    void savedOutputsOutlastAnAttemptThatHasNoneYet() throws IOException {
        finish(task("echo >a", "{'outputs':['a']}"));
        files.fetchPartialOutputs(vm, FIRST);
        files.fetchPartialOutputs(vm, new Attempt(0, 2));
        assertEquals("a=1", list("results/0.partial"));
    }
}
