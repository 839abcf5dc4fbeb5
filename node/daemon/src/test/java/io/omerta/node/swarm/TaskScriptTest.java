package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class TaskScriptTest {
    private static final Attempt FIRST = new Attempt(0, 1);

    @TempDir
    private Path folder;

    @TempDir
    private Path machine;

    private IOException refusal(String said) {
        IOException refusal = assertThrows(
                IOException.class,
                () -> TaskScript.keep(new ByteArrayInputStream(said.getBytes(StandardCharsets.US_ASCII)), 7, folder));
        assertEquals(0, folder.toFile().list().length, "files that are left");
        return refusal;
    }

    @Test
    void resultsThatWouldFillTheDiskAreNotBegun() {
        for (String lengths :
                new String[] {Long.MAX_VALUE + " 0", "0 " + (1L << 60), Long.MIN_VALUE + " " + (1L << 60)}) {
            assertTrue(refusal("omerta 0 " + lengths + "\nabc") instanceof TaskScript.KeepingException, lengths);
        }
    }

    @Test
    void nothingStaysOfResultsThatBreakOff() {
        assertEquals(
                "the connection to the VM broke", refusal("omerta 0 9 0\nabc").getMessage());
    }

    /** Runs a script with this computer's shell, and a folder of the test in place of /tmp. */
    private String run(String script) throws IOException {
        Process shell = new ProcessBuilder("/bin/sh", "-c", ShellFleet.inFolder(script, machine))
                .redirectErrorStream(true)
                .start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void aTaskWritesAsAnyCommandDoes() throws Exception {
        TaskScriptTrial.assertTasksWriteAsAnyCommand(this::run);
    }

    @Test
    void aTaskMayTidyUp() throws IOException {
        assertEquals(
                "omerta 0 2 0\na\n",
                run(TaskScriptTrial.of("a", "echo a; rm -rf " + machine + "/*").result(FIRST)));
    }

    @Test
    void aTaskThatRemovesItsResultsIsNotRunWithoutEnd() throws IOException {
        String said =
                run(TaskScriptTrial.of("a", "sleep 2; rm -r /tmp/.omerta-a").result(FIRST));

        assertEquals(
                "task 7 has removed what it wrote: leave /tmp/.omerta-* on its VM alone",
                refusal(said).getMessage());
    }

    @Test
    void aTaskWhoseShellIsKilledIsNotWaitedForWithoutEnd() throws IOException {
        String said = run(TaskScriptTrial.of("a", "kill -9 $PPID").result(FIRST));

        assertEquals(
                "the shell that waited for task 7 was killed, by a task or for want of memory",
                refusal(said).getMessage());
    }

    @Test
    void outputThatCannotBeWrittenIsNoResult() throws IOException {
        TaskScript script = TaskScriptTrial.of("a", "yes | head -c 40000 || true");
        String said = run("ulimit -f 20\n{\n" + script.result(FIRST) + "} >/dev/null\n" + script.symptoms(FIRST));

        assertEquals("cut\n", said);
        assertTrue(new Symptoms(0, List.of(said.strip())).problem().contains("the logs are cut short"));
    }

    @Test
    void aPipelineThatItsReaderCutsOffFailsWithAdvice() throws IOException {
        String said = run(TaskScriptTrial.of("a", "yes | head -n 1").result(FIRST));

        assertEquals("omerta 141 2 0\ny\n", said);
        assertTrue(new Symptoms(141, List.of()).problem().contains("(COMMAND || [ $? = 141 ]) | head"));
    }

    @Test
    void whatAnEarlierVersionHasLeftOnAMachineIsFound() throws IOException {
        Path own = Files.createDirectories(machine.resolve("omerta-a").resolve(FIRST.name()));
        Files.writeString(own.resolve("code"), "0\n");
        Files.writeString(own.resolve("out"), "old\n");
        Files.writeString(own.resolve("err"), "");

        assertEquals(
                "omerta 0 4 0\nold\n", run(TaskScriptTrial.of("a", "echo new").result(FIRST)));
    }
}
