package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.process.ThisProgram;
import io.omerta.cli.terminal.CliExit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The program as a process, before any command has begun. */
class StartTest {
    @Test
    void tooLittleMemoryToBeginIsNoViolation() throws Exception {
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.add(1, "-XX:MaxMetaspaceSize=2m");
        words.add("--help");
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();

        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(CliExit.INTERNAL_ERROR.code(), process.waitFor(), said);
        assertTrue(said.contains("OMERTA_JAVA_OPTS") && said.contains("Error"), said);
    }
}
