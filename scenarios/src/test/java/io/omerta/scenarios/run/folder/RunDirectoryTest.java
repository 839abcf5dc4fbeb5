package io.omerta.scenarios.run.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.reports.RunReport;
import io.omerta.scenarios.data.RunFiles;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.Runs;
import io.omerta.sim.record.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RunDirectoryTest {
    private static final Scenario SCENARIO = Runs.scenario(Runs.GOSSIP, "replications=1");
    private static RunOutcome outcome;

    @TempDir
    Path folder;

    @BeforeAll
    static void runOnce() {
        outcome = withoutCharts(Runs.run(SCENARIO));
    }

    @Test
    void runsOfVersionThreeWhoseHashesBeginAlikeHaveFoldersOfTheirOwn() {
        Scenario scenario = Runs.scenario(Runs.GOSSIP, "schema_version=3");
        String identity = RunDirectory.identity(scenario);
        Map<String, String> labels = new HashMap<>();
        String one = "";
        String other = null;
        for (int i = 0; other == null; i++) {
            one = Integer.toString(i);
            other = labels.put(TraceHash.sha256(identity + one).substring(0, 8), one);
        }

        assertNotEquals(
                RunDirectory.prepare(folder, scenario, one).draft().toString().replaceFirst("[0-9]+$", ""),
                RunDirectory.prepare(folder, scenario, other).draft().toString().replaceFirst("[0-9]+$", ""));
    }

    /** Drawing them takes a second, and says nothing of folders. */
    private static RunOutcome withoutCharts(RunOutcome whole) {
        RunResult result = whole.result();
        return new RunOutcome(
                new RunResult(
                        result.scenario(),
                        result.title(),
                        result.description(),
                        result.completion(),
                        result.manifest(),
                        result.resolvedScenario(),
                        result.verdicts(),
                        result.metrics(),
                        result.tables(),
                        List.of(),
                        result.notes()),
                whole.traces());
    }

    @Test
    void aFinishedRunStandsUnderTheNameOfItsScenarioAndSeed() throws IOException {
        Path finished = finish(RunDirectory.prepare(folder, SCENARIO, ""));

        assertEquals(folder.resolve("small-gossip"), finished.getParent());
        assertTrue(finished.getFileName().toString().startsWith("seed-1-"), finished.toString());
        assertEquals(
                TraceHash.ofRun(outcome.traces()),
                Files.readString(finished.resolve("trace.sha256")).strip());
        assertEquals(1, TraceFile.read(finished).traces().size());
    }

    @Test
    void nothingHasAVisibleNameBeforeItIsWhole() throws IOException {
        RunDirectory directory = RunDirectory.prepare(folder, SCENARIO, "");
        Files.writeString(directory.draft().resolve("events.jsonl.gz"), "half");

        assertTrue(names(folder.resolve("small-gossip")).stream().allMatch(name -> name.startsWith(".")));
        assertFalse(names(folder).contains("latest"));
    }

    @Test
    void aFinishedRunLeavesAloneWhoHasTakenTheNameOfItsDraft() {
        RunDirectory first = RunDirectory.prepare(folder, SCENARIO, "");
        finish(first);
        RunDirectory second = RunDirectory.prepare(folder, SCENARIO, "");

        first.discard();

        assertEquals(first.draft(), second.draft());
        assertTrue(Files.isDirectory(second.draft()));
    }

    /** The message, when the disk is full in the middle of a further file. */
    private String cutOff() throws IOException {
        RunDirectory directory = RunDirectory.prepare(folder, SCENARIO, "");
        Files.writeString(directory.draft().resolve(".events-0"), "{}");
        RunFiles half = new RunFiles("the large table", draft -> {
            Files.writeString(draft.resolve("large.csv"), "a,b");
            throw new IOException("No space left on device");
        });
        String message = assertThrows(
                        InvalidInputException.class, () -> directory.finish(outcome, "small.yaml", List.of(half)))
                .getMessage();
        directory.discard();
        return String.valueOf(message);
    }

    private static Path toReport(String message) {
        return Path.of(message.substring(message.indexOf("omerta report ") + "omerta report ".length()));
    }

    @Test
    void aFullDiskLeavesTheResultAndNoFileThatIsCutOff() throws IOException {
        String message = cutOff();

        assertTrue(message.contains("only a new run writes the large table;"), message);
        assertEquals(List.of("result.json", "traces.json"), names(toReport(message)));
        assertEquals(
                TraceHash.ofRun(outcome.traces()),
                RunReport.read(toReport(message)).manifest().traceSha256());
    }

    @Test
    void aSecondFailureKeepsItsResultBesideThatOfTheFirst() throws IOException {
        Path first = toReport(cutOff());
        Path second = toReport(cutOff());

        assertNotEquals(first, second);
        assertTrue(Files.exists(first.resolve("result.json")) && Files.exists(second.resolve("result.json")));
    }

    @Test
    void withoutAResultNoReportIsAdvised() throws IOException {
        RunDirectory directory = RunDirectory.prepare(folder, SCENARIO, "");
        Files.createDirectory(directory.draft().resolve("result.json"));

        String message = String.valueOf(assertThrows(InvalidInputException.class, () -> finish(directory))
                .getMessage());
        directory.discard();

        assertTrue(message.contains("nothing could be saved"), message);
        assertEquals(List.of(), names(folder.resolve("small-gossip")));
    }

    @Test
    void onlyTheRunAndTheLinkRemain() throws IOException {
        Path finished = finish(RunDirectory.prepare(folder, SCENARIO, ""));

        assertEquals(List.of(finished.getFileName().toString()), names(finished.getParent()));
        assertEquals(List.of("latest", "small-gossip"), names(folder));
    }

    @Test
    void whatWasPutIntoTheDraftIsPartOfTheRun() throws IOException {
        RunDirectory directory = RunDirectory.prepare(folder, SCENARIO, "");
        Files.writeString(directory.draft().resolve("events.jsonl.gz"), "all");

        assertEquals("all", Files.readString(finish(directory).resolve("events.jsonl.gz")));
    }

    @Test
    void whatLanguageModelsDecidedLiveIsNeverReplaced() {
        Scenario live = ScenarioLoader.load(
                Path.of(System.getProperty("basedir", "."), "agents/consumer.yaml"),
                List.of("agents.conversations.mode=live"));

        Path first = finish(RunDirectory.prepare(folder, live, ""));
        Path second = finish(RunDirectory.prepare(folder, live, ""));

        assertEquals(Path.of(first + "-2"), second);
        assertTrue(Files.exists(first.resolve("result.json")));
    }

    @Test
    void noRunIsWrittenThroughTheLinkToTheNewest() {
        finish(RunDirectory.prepare(folder, SCENARIO, ""));
        Scenario latest = Runs.scenario(Runs.GOSSIP, "name=latest");

        var refusal = assertThrows(InvalidInputException.class, () -> RunDirectory.prepare(folder, latest, ""));

        assertTrue(refusal.getMessage().contains("give the scenario another name"), refusal.getMessage());
    }

    @Test
    void theSameRunAgainTakesThePlaceOfTheFirst() throws IOException {
        Path first = finish(RunDirectory.prepare(folder, SCENARIO, ""));
        Files.writeString(first.resolve("left-over"), "");
        Path second = finish(RunDirectory.prepare(folder, SCENARIO, ""));

        assertEquals(first, second);
        assertFalse(Files.exists(second.resolve("left-over")));
        assertEquals(List.of(second.getFileName().toString()), names(second.getParent()));
    }

    @Test
    void anotherScenarioSeedOrLabelHasAnotherPlace() throws IOException {
        Path first = finish(RunDirectory.prepare(folder, SCENARIO, ""));

        assertNotEquals(first, finish(RunDirectory.prepare(folder, SCENARIO, "fanout-3")));
        assertNotEquals(
                first,
                finish(RunDirectory.prepare(
                        folder, Runs.scenario(Runs.GOSSIP, "replications=1", "workload.fanout=4"), "")));
        assertNotEquals(
                first,
                finish(RunDirectory.prepare(folder, Runs.scenario(Runs.GOSSIP, "replications=1", "seed=2"), "")));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void latestPointsAtTheNewestRunFromWhereverTheFolderIs() throws IOException {
        finish(RunDirectory.prepare(folder.resolve("out"), SCENARIO, "older"));
        Path newest = finish(RunDirectory.prepare(folder.resolve("out"), SCENARIO, ""));
        assertEquals(newest.toRealPath(), folder.resolve("out/latest").toRealPath());

        Files.move(folder.resolve("out"), folder.resolve("moved"));
        assertTrue(Files.exists(folder.resolve("moved/latest/trace.sha256")));
    }

    @Test
    void aFileInTheWayIsToldBeforeTheRun() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));

        for (Path out : List.of(file, file.resolve("below"))) {
            InvalidInputException refused =
                    assertThrows(InvalidInputException.class, () -> RunDirectory.prepare(out, SCENARIO, ""));
            String message = String.valueOf(refused.getMessage());
            assertTrue(message.contains(file.toString()) && message.contains("--out DIR"), message);
            assertEquals(1, message.lines().count(), message);
        }
    }

    @Test
    void processesThatFinishTheSameRunAtOnceLeaveOne() throws Exception {
        List<Callable<Path>> finishing = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            RunDirectory directory = RunDirectory.prepare(folder, SCENARIO, "");
            finishing.add(() -> finish(directory));
        }
        ExecutorService processes = Executors.newFixedThreadPool(finishing.size());
        try {
            for (Future<Path> finished : processes.invokeAll(finishing)) {
                assertTrue(Files.exists(finished.get().resolve("index.html")));
            }
        } finally {
            processes.shutdown();
        }
        assertEquals(1, names(folder.resolve("small-gossip")).size());
    }

    @Test
    void aRunThatFailedLeavesNothing() throws IOException {
        RunDirectory directory = RunDirectory.prepare(folder, SCENARIO, "");
        Files.createDirectories(directory.draft().resolve("charts"));
        Files.writeString(directory.draft().resolve("charts/a.svg"), "");
        directory.discard();

        assertEquals(List.of(), names(folder.resolve("small-gossip")));
    }

    @Test
    void discardingAFinishedRunKeepsIt() throws IOException {
        RunDirectory directory = RunDirectory.prepare(folder, SCENARIO, "");
        Path finished = finish(directory);
        directory.discard();

        assertTrue(Files.exists(finished.resolve("index.html")));
    }

    @Test
    void aRunThatCannotBeWrittenLeavesTheEarlierOne() throws IOException {
        Path earlier = finish(RunDirectory.prepare(folder, SCENARIO, ""));
        RunDirectory directory = RunDirectory.prepare(folder, SCENARIO, "");
        Files.delete(directory.draft());

        assertThrows(InvalidInputException.class, () -> finish(directory));
        assertTrue(Files.exists(earlier.resolve("index.html")));
        assertTrue(Files.exists(folder.resolve("latest/index.html")));
    }

    private static Path finish(RunDirectory directory) {
        return directory.finish(outcome, "small.yaml");
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
