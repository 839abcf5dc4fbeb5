package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The program as a process, before any command has begun. */
class StartTest {
    @Test
    void tooLittleMemoryToBeginIsNoViolation() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:MaxMetaspaceSize=2m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Omerta.class.getName(),
                        "--help")
                .redirectErrorStream(true)
                .start();

        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(CliExit.INTERNAL_ERROR.code(), process.waitFor(), said);
        assertTrue(said.contains("OMERTA_JAVA_OPTS") && said.contains("Error"), said);
    }
}
