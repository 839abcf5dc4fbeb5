package io.omerta.cli.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Project;
import io.omerta.cli.SmallScenario;
import io.omerta.cli.Transcript;
import io.omerta.cli.terminal.CliExit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordedRunTest {
    private static final String NETWORK = """
            name: two-towns
            title: Two towns
            source: made up
            regions:
              - {key: north, name: North, share: 0.5, upload: 50 Mbit/s, download: 100 Mbit/s}
              - {key: south, name: South, share: 0.5, upload: 50 Mbit/s, download: 100 Mbit/s}
            mean_delay:
              unit: ms
              matrix:
                north: [1, 40]
                south: [40, 1]
            delay_law: {law: pareto}
            assignment: quota
            connections: [{key: dc, name: DC, share: 1}]
            """;

    private static final String SCENARIO = """
            schema_version: 1
            replications: 2
            duration: 5 s
            network: {preset: nets/two-towns.yaml, nodes: 6}
            workload: {type: ping, interval: 1 s}
            """;

    private static final String VARIANTS = """
            variants: [{name: few}, {name: many, set: {network.nodes: 8}}]
            expect:
              - {variant: few, metric: network.sent, at_most: 0}
              - {variant: many, metric: network.sent, at_least: 1}
            """;

    @TempDir
    Path folder;

    private final Transcript transcript = Transcript.ofFiles();

    private Path runOfOneVariant(String more) throws IOException {
        Path scenario = Files.writeString(scenario(), SCENARIO + VARIANTS + more);
        run(
                0,
                "run",
                scenario.toString(),
                "--variant",
                "many",
                "--out",
                folder.resolve("out").toString());
        return latest();
    }

    @Test
    void aRunOpensWithParametersThatANewScenarioMayNotHave() throws IOException {
        Path file = Files.writeString(folder.resolve("rental.yaml"), """
                schema_version: 3
                replications: 1
                duration: 10 min
                network: {preset: omerta, nodes: 4}
                workload: {type: sessions, sessions: 1, session_duration: 20 s, parameters: {OFFER_LIFE: 59 s}}
                """);
        run(0, "run", file.toString(), "--out", folder.resolve("out").toString());
        Path stored = latest().resolve("scenario.resolved.yaml");
        Files.writeString(stored, Files.readString(stored).replace("OFFER_LIFE: 59 s", "OFFER_LIFE: 7 s"));

        String opened = RecordedRun.open(latest()).scenario().resolvedYaml();
        assertTrue(opened.contains("OFFER_LIFE: 7 s"), opened);
        run(3, "validate", stored.toString());
    }

    /** The command that a verdict prints to repeat a replication makes such a run. */
    @ParameterizedTest
    @ValueSource(strings = {"", "swarm: {vary: [{key: workload.interval, values: [1 s, 2 s]}]}"})
    void theRunOfOneVariantIsRepeatedViewedAndRunAnewAsThatVariant(String more) throws IOException {
        Path run = runOfOneVariant(more);

        run(0, "replay", run.toString());
        run(0, "view", run.toString());
        run(
                0,
                "run",
                run.resolve("scenario.resolved.yaml").toString(),
                "--out",
                folder.resolve("out").toString());
        run(0, "diff", run.toString(), latest().toString());
    }

    @Test
    void aFolderThatDoesNotNameItsVariantIsRepeatedToo() throws IOException {
        Path run = runOfOneVariant("");
        Path text = run.resolve("scenario.resolved.yaml");
        Files.writeString(text, Files.readString(text).replaceAll("as_variant: .*", ""));

        run(3, "validate", text.toString());
        run(0, "replay", run.toString());
        run(0, "view", run.toString());
    }

    @Test
    void aChangedNetworkFileGivesAnotherFolderAndLeavesTheEarlierRunRepeatable() throws IOException {
        Path scenario = scenario();
        run(0, "run", scenario.toString(), "--out", folder.resolve("out").toString());
        Path first = latest();
        Files.writeString(folder.resolve("nets/two-towns.yaml"), NETWORK.replace("40", "90"));
        run(0, "run", scenario.toString(), "--out", folder.resolve("out").toString());

        assertNotEquals(first, latest());
        run(0, "replay", first.toString());
        assertTrue(transcript.out().contains("identical: 2 replications"), transcript.out());
    }

    @Test
    void theFolderOfARunIsEnoughToRepeatItElsewhere() throws IOException {
        Path scenario = scenario();
        run(0, "run", scenario.toString(), "--out", folder.resolve("out").toString());
        String trace = Files.readString(latest().resolve("trace.sha256")).strip();
        Path elsewhere = folder.resolve("another/machine");
        Files.createDirectories(elsewhere.getParent());
        Files.move(latest(), elsewhere);
        delete(folder.resolve("nets"));
        Files.delete(scenario);

        run(0, "replay", elsewhere.toString());
        run(
                0,
                "run",
                elsewhere.resolve("scenario.resolved.yaml").toString(),
                "--out",
                folder.resolve("again").toString());
        assertTrue(transcript.out().contains("trace   " + trace), transcript.out());
    }

    @ParameterizedTest
    @CsvSource({
        "commit.omt, own/shared",
        "deep/commit.omt, own/shared",
        "../other/commit.omt, shared",
        "../other/commit.omt, own/shared",
        "{}/other/commit.omt, other/shared"
    })
    void whatAProtocolImportsIsFoundInTheFolderOfTheRun(String named, String imported) throws IOException {
        Path shipped = Project.ROOT.resolve("scenarios/commit");
        Path work = folder.resolve("work");
        Path own = Files.createDirectories(work.resolve("own"));
        String path = named.replace("{}", work.toString());
        Path protocol = own.resolve(path).normalize();
        Files.createDirectories(protocol.resolveSibling(""));
        Files.writeString(
                protocol,
                Files.readString(shipped.resolve("hasty.omt"))
                        .replace("parameters (", "imports shared/pair\n\nparameters ("));
        Files.writeString(
                Files.createDirectories(work.resolve(imported)).resolve("pair.omt"), "struct Pair (\n    a uint\n)\n");
        Path scenario = SmallScenario.write(
                own, "own.yaml", Files.readString(shipped.resolve("hasty.yaml")).replace("hasty.omt", path));
        run(
                0,
                "run",
                scenario.toString(),
                "--replications",
                "1",
                "--out",
                folder.resolve("out").toString());
        Files.move(work, folder.resolve("gone"));

        run(0, "replay", latest().toString());
    }

    @Test
    void aReplayThatDiffersNamesTheFileThatHasChanged() throws IOException {
        run(0, "run", scenario().toString(), "--out", folder.resolve("out").toString());
        Files.writeString(latest().resolve("inputs/two-towns.yaml"), NETWORK.replace("40", "90"));

        run(4, "replay", latest().toString());
        assertTrue(transcript.out().contains("the file inputs/two-towns.yaml has changed"), transcript.out());
        assertFalse(transcript.out().contains("not deterministic"), transcript.out());
    }

    @Test
    void aDifferenceThatWasLookedForInAChangedRunSaysSo() throws IOException {
        run(0, "run", scenario().toString(), "--out", folder.resolve("out").toString());
        Path first = latest();
        run(
                0,
                "run",
                scenario().toString(),
                "--seed",
                "2",
                "--out",
                folder.resolve("out").toString());
        Files.writeString(first.resolve("inputs/two-towns.yaml"), NETWORK.replace("40", "90"));

        run(1, "diff", first.toString(), latest().toString());

        assertTrue(
                transcript
                        .err()
                        .contains(first
                                + " was rerun to find the event, and may differ from its recording: the file inputs/"),
                transcript.err());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void whatComesThroughPipesIsRunAndKept() throws Exception {
        pipe(folder.resolve("net.yaml"), NETWORK);
        String scenario = pipe(folder.resolve("piped.yaml"), SCENARIO.replace("nets/two-towns", "net"));
        String out = folder.resolve("out").toString();

        run(0, "run", scenario, "--out", out);

        run(0, "replay", latest().toString());
        run(3, "run", scenario, "--out", out, "--shard", "1/2");
        assertTrue(transcript.err().contains("is a pipe, and every shard has to read it"), transcript.err());
    }

    private static String pipe(Path file, String text) throws Exception {
        assertEquals(0, new ProcessBuilder("mkfifo", file.toString()).start().waitFor());
        Thread writer = new Thread(new FutureTask<>(() -> Files.writeString(file, text)));
        writer.setDaemon(true);
        writer.start();
        return file.toString();
    }

    @Test
    void theSummaryOfASuiteIsToldFromARun() throws IOException {
        Path suite = SmallScenario.write(
                folder,
                "all.yaml",
                "schema_version: 1\nname: all\ntitle: All\nsuite: ["
                        + scenario().getFileName() + "]\n");
        run(0, "suite", suite.toString(), "--out", folder.resolve("out").toString());

        run(3, "view", folder.resolve("out/latest").toString());

        assertTrue(
                transcript.err().contains("it summarises a suite or a sweep; give the folder of one"),
                transcript.err());
    }

    @Test
    void aViewOfSomethingElseThanWasRecordedSaysSo() throws IOException {
        run(
                0,
                "run",
                scenario().toString(),
                "--set",
                "title=a {{data}} $1",
                "--out",
                folder.resolve("out").toString(),
                "--view");
        Path page = latest().resolve("view-0.html");
        assertTrue(Files.readString(page).contains("<p id=\"warning\"></p>"));
        assertTrue(Files.readString(page).contains("<h1>a {{data}} $1</h1>"));
        Files.writeString(latest().resolve("inputs/two-towns.yaml"), NETWORK.replace("40", "90"));

        run(0, "view", latest().toString());

        String warning = "differs from the recorded run: the file inputs/two-towns.yaml has changed";
        assertTrue(transcript.err().contains(warning), transcript.err());
        assertTrue(Files.readString(page).contains(warning));
    }

    @Test
    void aReplayCountsOnlyTheReplicationsThatItCompared() throws IOException {
        run(0, "run", scenario().toString(), "--out", folder.resolve("out").toString());
        Path resolved = latest().resolve("scenario.resolved.yaml");
        String text = Files.readString(resolved);

        Files.writeString(resolved, text.replace("replications: 2", "replications: 5"));
        run(0, "replay", latest().toString());
        assertTrue(transcript.out().endsWith(" has 2, the replay has 5\n"), transcript.out());

        Files.writeString(resolved, text.replace("replications: 2", "replications: 1"));
        run(CliExit.INCONCLUSIVE.code(), "replay", latest().toString());

        Files.writeString(
                latest().resolve("traces.json"), "{\"schema_version\": 1, \"scenario_file\": \"x\", \"traces\": []}");
        run(CliExit.INCONCLUSIVE.code(), "replay", latest().toString());
        assertTrue(transcript.out().contains("nothing to compare"), transcript.out());
    }

    @Test
    void runsOfTheSameEventsSayWhatTheyMeasuredDifferently() throws IOException {
        String out = folder.resolve("out").toString();
        run(0, "run", scenario().toString(), "--out", out);
        Path first = latest();
        run(0, "replay", first.toString());
        assertFalse(transcript.out().contains("these metrics differ"), transcript.out());
        run(0, "run", scenario().toString(), "--set", "warm_up=2 s", "--out", out);

        run(0, "diff", first.toString(), latest().toString());
        assertTrue(transcript.out().contains("the events are identical, but these metrics differ: "), transcript.out());
    }

    @Test
    void theSeedAndTheReplicationsThatAreAskedForWinOverThoseOfTheChosenVariant() throws IOException {
        Path scenario = scenario();
        Files.writeString(scenario, SCENARIO + "variants: [{name: a, set: {seed: 5, replications: 3}}]\n");

        run(
                0,
                "run",
                scenario.toString(),
                "--variant",
                "a",
                "--seed",
                "9",
                "--replications",
                "1",
                "--out",
                folder.resolve("out").toString());

        String resolved = Files.readString(latest().resolve("scenario.resolved.yaml"));
        assertTrue(resolved.contains("\nseed: 9\nreplications: 1\n"), resolved);
    }

    /** The folder was written by the program before run folders kept the files that scenarios name. */
    @Test
    void aRunOfAnEarlierProgramIsShownReplayedAndCompared() throws IOException {
        Path recorded = copy("recorded-run");

        run(0, "report", recorded.toString());
        run(0, "replay", recorded.toString());
        run(0, "diff", recorded.toString(), recorded.toString());

        assertTrue(Files.exists(recorded.resolve("index.html")));
        assertTrue(
                transcript
                        .out()
                        .contains("identical: 2 replications, 173 events, trace"
                                + " bc013ca05614a5a2e829e53993dc430a4a7ccb41b2c3ff7cfd91f769b8dd2f43"),
                transcript.out());
        assertTrue(transcript.out().endsWith("identical in 2 replications\n"), transcript.out());
    }

    /** Written by 5ebfdf4b, whose statistics of delays held the region of every node. */
    @Test
    void aRunWithDelaysByRegionOfAnEarlierProgramIsShownAndReplayed() throws IOException {
        Path recorded = copy("recorded-delays");

        run(0, "report", recorded.toString());
        run(0, "replay", recorded.toString());

        assertTrue(Files.size(recorded.resolve("charts/delay-by-region.svg")) > 0);
        assertTrue(
                transcript
                        .out()
                        .contains("identical: 2 replications, 172 events, trace"
                                + " 4808627808407ce3eacffc8585b0a0b536545b3f298f0a71267df35eba5c540e"),
                transcript.out());
    }

    /** Of the same run. Where one is missing, to run it now would not help either. */
    @ParameterizedTest
    @ValueSource(strings = {"", "1-of-2.part"})
    void partsOfAnEarlierProgramAreRefusedWithWhatToDo(String named) throws IOException {
        Path parts = copy("recorded-parts");

        run(
                3,
                "merge",
                parts.resolve(named).toString(),
                "--out",
                folder.resolve("out").toString());

        assertTrue(
                transcript
                        .err()
                        .matches(
                                "error: .*1-of-2.part was written by another build \\(5ebfdf4b.*; use it, or rerun the study: omerta run ring.yaml\n"),
                transcript.err());
        assertFalse(Files.exists(folder.resolve("out")));
    }

    @Test
    void attacksOfAnEarlierProgramAreABaseline() throws IOException {
        Path recorded = copy("recorded-attacks");

        run(
                0,
                "suite",
                recorded.toString(),
                "--baseline",
                recorded.resolve("attacks.json").toString(),
                "--out",
                folder.resolve("out").toString());
        assertFalse(transcript.out().contains(" was "), transcript.out());
    }

    private Path scenario() throws IOException {
        Files.createDirectories(folder.resolve("nets"));
        Files.writeString(folder.resolve("nets/two-towns.yaml"), NETWORK);
        return Files.writeString(folder.resolve("pings.yaml"), SCENARIO);
    }

    private Path latest() throws IOException {
        return folder.resolve("out/latest").toRealPath();
    }

    private void run(int code, String... arguments) {
        assertEquals(code, Omerta.run(transcript.terminal(), arguments), transcript.out() + transcript.err());
    }

    private Path copy(String name) throws IOException {
        Path to = Files.createDirectory(folder.resolve(name));
        try (Stream<Path> files = Files.list(
                Path.of(Objects.requireNonNull(getClass().getResource(name)).toURI()))) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(String.valueOf(file.getFileName())));
            }
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
        return to;
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            files.forEach(file -> {
                try {
                    Files.delete(file);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
        Files.delete(directory);
    }
}
