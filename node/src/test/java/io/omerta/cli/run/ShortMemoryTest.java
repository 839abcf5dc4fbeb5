package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Project;
import io.omerta.cli.process.ThisProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes that are asked for more than their heap has room for. */
class ShortMemoryTest {
    private static final String LARGE = """
            schema_version: 1
            name: large
            replications: 8
            network: {preset: simblock-2019, nodes: 40000, overlay: {type: random-degree}}
            workload: {type: block-propagation, blocks: 1}
            """;

    @TempDir
    Path folder;

    @Test
    void aRunComesToTheSameTraceWithFewerThreads() throws Exception {
        Files.writeString(folder.resolve("large.yaml"), LARGE);

        String crowded = said(0, "-Xmx160m", "run", "large.yaml", "--threads", "8", "--no-pictures");
        String alone = said(0, "-Xmx160m", "run", "large.yaml", "--threads", "1", "--no-pictures");

        assertTrue(crowded.contains("Warning: not enough memory for 8 replications at once"), crowded);
        assertFalse(alone.contains("not enough memory"), alone);
        assertEquals(trace(alone), trace(crowded));
    }

    @Test
    void aSearchSaysHowFarItHasCome() throws Exception {
        String shipped = Project.ROOT
                .resolve("protocol/src/main/resources/io/omerta/protocol/transaction")
                .toString();

        String said =
                said(2, "-Xmx64m", "check", shipped + "/v2/01_attestation.omt", "--root", shipped, "--drops", "2");

        assertTrue(said.contains("memory is full after ") && said.contains("inconclusive"), said);
    }

    @Test
    void aHuntDoesNotTakeItForAFinding() throws Exception {
        String lives =
                Project.ROOT.resolve("scenarios/protocol/happy-path.yaml").toString();

        String said = said(
                2,
                "-Xmx64m",
                "hunt",
                lives,
                "--runs",
                "1",
                "--set",
                "network={preset: omerta, nodes: 520, overlay: {type: random-regular, degree: 4}}",
                "--set",
                "workload={type: sessions, sessions: 1}");

        assertTrue(said.contains("a run ran out of memory"), said);
    }

    private static String trace(String said) {
        return said.lines()
                .filter(line -> line.startsWith("trace "))
                .findFirst()
                .orElseThrow();
    }

    private String said(int expectedCode, String heap, String... arguments) throws Exception {
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.add(words.indexOf("-cp"), heap);
        words.addAll(List.of(arguments));
        Path log = folder.resolve("said.txt");
        Process process = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (!process.waitFor(3, TimeUnit.MINUTES)) {
            process.destroyForcibly();
        }
        int code = process.waitFor();
        String said = Files.readString(log);
        assertEquals(expectedCode, code, said);
        return said;
    }
}
