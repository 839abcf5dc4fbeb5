package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.process.ThisProgram;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The program as a process whose standard output does not take what is printed. */
@EnabledOnOs(OS.LINUX)
class LostOutputTest {
    private static ProcessBuilder printing() {
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.add("--help");
        return new ProcessBuilder(words);
    }

    private static String said(Process process) throws IOException {
        return new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void aFullDiskIsNoSuccess() throws Exception {
        Process process = printing().redirectOutput(new File("/dev/full")).start();

        String said = said(process);

        assertEquals(3, process.waitFor(), said);
        assertTrue(said.startsWith("error: the output is truncated: "), said);
    }

    @Test
    void aReaderThatHasHadEnoughIsNoFailure() throws Exception {
        Process process = printing().start();
        process.getInputStream().close();

        assertEquals("", said(process));
        assertEquals(0, process.waitFor());
    }
}
