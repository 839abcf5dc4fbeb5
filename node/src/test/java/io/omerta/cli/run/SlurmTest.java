package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.cli.SmallScenario;
import io.omerta.cli.process.ThisProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

class SlurmTest {
    private static final String SWEEP = SmallScenario.GOSSIP
            + """
            sweep:
              axes:
                - {key: workload.fanout, values: [2, 3]}
              metrics: [gossip.t50]
            """;

    /** With what Slurm takes for a pattern in the name of a log. */
    private static final String CLUSTER = "cluster%j";

    @TempDir
    private Path folder;

    /** In a process of its own, since Slurm's programs find their cluster by the environment. */
    private String sweep(Path configuration, String out, String... more) throws Exception {
        Process process = begin(configuration, out, more);
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), text);
        return text;
    }

    private Process begin(Path configuration, String out, String... more) throws IOException {
        List<String> command = new ArrayList<>(ThisProgram.words());
        command.addAll(List.of("sweep", "small.yaml", "--out", out));
        command.addAll(List.of(more));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("SLURM_CONF", configuration.toString());
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }

    private void assertSameAsHere() throws IOException {
        for (String file : List.of("metrics.csv", "trace.sha256")) {
            assertEquals(
                    Files.readString(folder.resolve("here/latest").resolve(file)),
                    Files.readString(folder.resolve(CLUSTER + "/latest").resolve(file)));
        }
    }

    @Test
    void slurmRunsThePartsAndTheResultIsThatOfOneMachine() throws Exception {
        String missing = LocalSlurm.missing();
        assumeTrue(missing.isEmpty(), missing);
        SmallScenario.write(folder, "small.yaml", SWEEP);
        try (LocalSlurm slurm = LocalSlurm.start(Files.createDirectories(folder.resolve("slurm")), 1)) {
            String text = sweep(slurm.configuration(), CLUSTER, "--on", "slurm", "--shards", "2");
            assertTrue(text.contains("small-sweep: held, 4 replications"), text);
            sweep(slurm.configuration(), "here");
        }
        assertSameAsHere();
    }

    /** Half a minute: by -Domerta.lost-node=true. */
    @Test
    @EnabledIfSystemProperty(named = "omerta.lost-node", matches = "true")
    void ofALostNodeOnlyThatIsRunAgainWhichItHadNotFound() throws Exception {
        String missing = LocalSlurm.missing();
        assumeTrue(missing.isEmpty(), missing);
        SmallScenario.write(
                folder,
                "small.yaml",
                SWEEP.replace("nodes: 20", "nodes: 2000")
                        .replace("replications: 2", "replications: 40")
                        .replace("messages: 3", "messages: 14"));
        try (LocalSlurm slurm = LocalSlurm.start(Files.createDirectories(folder.resolve("slurm")), 2)) {
            Process study = begin(slurm.configuration(), CLUSTER, "--on", "slurm", "--shards", "2");
            Path lost = runningPart(study);
            slurm.lose("node2");
            String text = new String(study.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, study.waitFor(), text);
            String log = Files.readString(lost.resolveSibling("logs/1.txt"))
                    + Files.readString(lost.resolveSibling("logs/2.txt"));
            assertTrue(
                    log.matches("(?s).*shard 2/2: 40 of 40 replications, [1-9][0-9]* of them from an earlier run.*"),
                    log);
            sweep(slurm.configuration(), "here");
        }
        assertSameAsHere();
    }

    /** The file of the second part as soon as some replications are in it. */
    private Path runningPart(Process study) throws Exception {
        while (study.isAlive()) {
            try (Stream<Path> files = Files.walk(folder.resolve(CLUSTER))) {
                for (Path file : files.filter(each -> each.endsWith("2-of-2.part.running"))
                        .toList()) {
                    if (Files.size(file) > 20_000) {
                        return file;
                    }
                }
            } catch (NoSuchFileException | UncheckedIOException notYet) {
                // It is made, or finished, just now.
            }
            Thread.sleep(100);
        }
        throw new AssertionError(new String(study.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }
}
