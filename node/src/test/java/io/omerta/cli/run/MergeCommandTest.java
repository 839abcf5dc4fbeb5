package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.SmallScenario;
import io.omerta.cli.Transcript;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergeCommandTest {
    private static final String GRID = SmallScenario.GOSSIP
            + """
            sweep:
              axes:
                - {key: workload.fanout, values: [2, 3]}
                - {key: workload.interval, values: [4 s, 8 s]}
              metrics: [gossip.t50]
            """;

    /** Its factors do not stand out from sampling noise, so it is inconclusive. */
    private static final String DESIGN = SmallScenario.GOSSIP
            + """
            sweep:
              method: sobol
              rows: 4
              metrics: [gossip.t50]
              factors:
                - {key: workload.messages, from: 3, to: 4, whole: true}
                - {key: workload.interval, from: 4, to: 9, unit: s}
            """;

    @TempDir
    private Path folder;

    private final Transcript transcript = Transcript.ofFiles();

    private int omerta(String... arguments) {
        return Omerta.run(transcript.terminal(), arguments);
    }

    private int omerta(String command, Path scenario, String out, String... more) {
        List<String> all = new ArrayList<>(List.of(
                command,
                scenario.toString(),
                "--threads",
                "1",
                "--out",
                folder.resolve(out).toString()));
        all.addAll(List.of(more));
        return omerta(all.toArray(String[]::new));
    }

    private Path scenario(String text) {
        return SmallScenario.write(folder, "small.yaml", text);
    }

    /** The one folder of parts below the results. */
    private Path parts(String out) throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve(out))) {
            return all.filter(path -> path.getFileName().toString().startsWith("parts-"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private void assertMergedIsWhole(int status, String command, String text) throws IOException {
        Path scenario = scenario(text);
        omerta(command, scenario, "whole");
        for (int part = 1; part <= 3; part++) {
            assertEquals(0, omerta(command, scenario, "parts", "--shard", part + "/3"), transcript.err());
        }
        int exit = omerta(
                "merge",
                parts("parts").toString(),
                "--out",
                folder.resolve("parts").toString());
        assertEquals(status, exit, transcript.err());
        for (String file : List.of("metrics.csv", "trace.sha256", "summary.json")) {
            assertEquals(
                    Files.readString(folder.resolve("whole/latest").resolve(file)),
                    Files.readString(folder.resolve("parts/latest").resolve(file)),
                    file);
        }
    }

    @Test
    void thePartsOfASweepGiveWhatOneMachineGives() throws IOException {
        assertMergedIsWhole(0, "sweep", GRID);
    }

    @Test
    void thePartsOfADesignGiveWhatOneMachineGives() throws IOException {
        assertMergedIsWhole(2, "sweep", DESIGN);
    }

    @Test
    void thePartsOfARunWithVariantsGiveWhatOneMachineGives() throws IOException {
        assertMergedIsWhole(0, "run", SmallScenario.GOSSIP + SmallScenario.VARIANTS);
    }

    @Test
    void thePartsKeepTheEventsThatOneMachineKeeps() throws IOException {
        // The second variant is the scenario as it is, which is run only once.
        Path scenario = scenario(
                SmallScenario.GOSSIP
                        + """
                variants:
                  - {name: plain, set: {workload.fanout: 4}}
                  - {name: same, set: {workload.fanout: 4}}
                """);
        omerta("run", scenario, "whole", "--events");
        for (int part = 1; part <= 2; part++) {
            assertEquals(0, omerta("run", scenario, "parts", "--events", "--shard", part + "/2"), transcript.err());
        }
        Path parts = parts("parts");
        String out = folder.resolve("parts").toString();
        assertEquals(0, omerta("merge", parts.toString(), "--out", out), transcript.err());

        assertEquals(events("whole"), events("parts"));
        assertTrue(events("parts").contains("\"variant\":\"same\",\"replication\":1"), events("parts"));

        try (Stream<Path> files = Files.list(parts.resolve("2-of-2.events"))) {
            Path cut = files.sorted().findFirst().orElseThrow();
            cutOff(cut);
            assertEquals(3, omerta("merge", parts.toString(), "--out", out));
            assertTrue(transcript.err().contains(cut + " is truncated or damaged"), transcript.err());
        }

        Files.move(parts.resolve("2-of-2.events"), folder.resolve("elsewhere"));
        assertEquals(3, omerta("merge", parts.toString(), "--out", out));
        assertTrue(transcript.err().contains("folders together with the shard files"), transcript.err());
    }

    private static void cutOff(Path file) throws IOException {
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 4));
    }

    @Test
    void aDamagedPartIsNamedAndMendedByTheCommandThatIsNamed() throws IOException {
        Path scenario = scenario(GRID);
        omerta("sweep", scenario, "parts", "--shard", "1/2");
        omerta("sweep", scenario, "parts", "--shard", "2/2");
        Path cut = parts("parts").resolve("2-of-2.part");
        cutOff(cut);
        String[] merge = {
            "merge",
            parts("parts").toString(),
            "--out",
            folder.resolve("merged").toString()
        };

        assertEquals(3, omerta(merge));
        assertTrue(transcript.err().contains("--shard 2/2\n" + cut + " is truncated or damaged"), transcript.err());
        assertEquals(0, omerta("sweep", scenario, "parts", "--shard", "2/2"), transcript.err());
        assertTrue(transcript.out().contains("4 of 4 replications, 3 of them from an earlier run"), transcript.out());
        assertEquals(0, omerta(merge), transcript.err());
    }

    @Test
    void aWarmProcessGoesOnWithPartsThatNobodyRuns() throws IOException {
        Path scenario = scenario(GRID);
        omerta("sweep", scenario, "parts", "--shard", "1/4");
        Path parts = parts("parts");
        Files.createFile(parts.resolve("4-of-4.part.running")); // of a node that was lost

        try (FileChannel other = FileChannel.open(
                parts.resolve("3-of-4.part.running"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertTrue(other.lock().isValid());
            assertEquals(0, omerta("sweep", scenario, "parts", "--shard", "2/4", "--and-others"), transcript.err());
        }
        assertTrue(Files.exists(parts.resolve("4-of-4.part")));
        assertTrue(Files.notExists(parts.resolve("3-of-4.part")));
    }

    @ParameterizedTest
    @CsvSource({
        "--shards=4, add --on slurm",
        "--sbatch=--time=10, is for --on slurm",
        "--image=omerta, are for --on kubernetes",
        "--claim=a:/b, are for --on kubernetes",
        "--and-others, add --shard"
    })
    void whatIsMeantForAClusterDoesNotRunHere(String option, String advice) {
        assertEquals(3, omerta("sweep", scenario(GRID), "parts", option));
        assertTrue(transcript.err().contains(advice), transcript.err());
        assertTrue(Files.notExists(folder.resolve("parts")));
    }

    private String events(String out) throws IOException {
        try (InputStream events =
                new GZIPInputStream(Files.newInputStream(folder.resolve(out).resolve("latest/events.jsonl.gz")))) {
            return new String(events.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void theTableOfASweepHasItsSettingsAsColumns() throws IOException {
        assertEquals(0, omerta("sweep", scenario(GRID), "out"), transcript.err());
        List<String> rows = Files.readAllLines(folder.resolve("out/latest/metrics.csv"));
        assertEquals(
                "metric,label,unit,replication,value,quantity,scenario,variant,point,seed,"
                        + "workload.fanout,workload.interval,workload.interval (s)",
                rows.get(0));
        assertEquals(1 + 4 * 2, rows.size());
        assertTrue(rows.get(8).endsWith(",3,8 s,8.0"), rows.get(8));
        assertTrue(rows.get(8).contains(",gossip.t50,small,,3,"), rows.get(8));
    }

    @Test
    void partsAreMergedWhenTheirScenarioIsGone() throws IOException {
        Path scenario = scenario(DESIGN);
        assertEquals(0, omerta("sweep", scenario, "parts", "--shard", "1/1"), transcript.err());
        Files.delete(scenario);
        assertEquals(
                2,
                omerta(
                        "merge",
                        parts("parts").toString(),
                        "--out",
                        folder.resolve("merged").toString()),
                transcript.err());
        assertTrue(Files.isRegularFile(folder.resolve("merged/latest/metrics.csv")));
    }

    @Test
    void aMissingPartIsNamedAndNothingIsWritten() throws IOException {
        assertEquals(0, omerta("sweep", scenario(GRID), "parts", "--shard", "1/2"), transcript.err());
        assertEquals(
                3,
                omerta(
                        "merge",
                        parts("parts").toString(),
                        "--out",
                        folder.resolve("merged").toString()));
        assertTrue(transcript.err().contains("those of shard 2 of 2"), transcript.err());
        assertTrue(Files.notExists(folder.resolve("merged")));
    }

    @Test
    void aPartOutsideTheRangeIsRefusedBeforeAnythingRuns() {
        assertEquals(3, omerta("sweep", scenario(GRID), "parts", "--shard", "0/2"));
        assertTrue(transcript.err().contains("numbered from 1 to 2; add 1"), transcript.err());
        assertTrue(Files.notExists(folder.resolve("parts")));
    }
}
