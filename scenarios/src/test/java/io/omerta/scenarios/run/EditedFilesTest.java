package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.run.folder.RunInputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Authors go on working while a study runs: it uses the files as they were when it began. */
class EditedFilesTest {
    private static final Path SHIPPED = Path.of("commit/hasty.omt");
    private static final String SWARM = "swarm={vary: [{key: workload.sessions, values: [2, 3]}]}";

    @TempDir
    Path folder;

    private Path protocol = Path.of("");

    @BeforeEach
    void copy() throws IOException {
        Files.copy(Path.of("commit/hasty.yaml"), folder.resolve("hasty.yaml"));
        protocol = Files.copy(SHIPPED, folder.resolve("hasty.omt"));
    }

    private Scenario load(String... changes) {
        return ScenarioLoader.load(folder.resolve("hasty.yaml"), List.of(changes), true);
    }

    private void edit() throws IOException {
        Files.writeString(protocol, Files.readString(Path.of("commit/commit.omt")));
    }

    private static List<String> traces(Scenario scenario) {
        return Runs.run(scenario).traces().stream()
                .map(each -> each.trace().sha256())
                .toList();
    }

    @Test
    void aSwarmRunsTheProtocolThatItBeganWith() throws IOException {
        List<String> undisturbed = traces(load(SWARM));
        Scenario scenario = load(SWARM);

        edit();

        assertEquals(undisturbed, traces(scenario));
        assertNotEquals(undisturbed, traces(load(SWARM)));
        assertEquals(List.of("hasty.omt"), RunInputs.changedSince(scenario));
    }

    @Test
    void thePointsOfADesignThatAreReadLaterHaveTheSameFiles() throws IOException {
        Scenario scenario = load("sweep={method: morris, trajectories: 2, metrics: [network.sent],"
                + " factors: [{key: workload.sessions, from: 1, to: 9, whole: true}]}");

        edit();

        Scenario point =
                Objects.requireNonNull(scenario.sweep()).points().get(1).scenario();
        assertEquals(scenario.inputs(), point.inputs());
    }

    @Test
    void theDraftsOfAHuntOutliveTheirFiles() throws IOException {
        Scenario scenario = load();

        Files.delete(protocol);

        Scenario tried = Objects.requireNonNull(
                ScenarioDraft.of(scenario).with("seed", "5").load());
        assertEquals(RunInputs.identity(scenario), RunInputs.identity(tried));
    }

    @Test
    void aRunThatBeginsLateKeepsTheFilesThatWereRead() throws IOException {
        Scenario scenario = load();

        edit();

        RunDirectory run = RunDirectory.prepare(folder.resolve("out"), scenario, "");
        assertArrayEquals(
                Files.readAllBytes(SHIPPED), Files.readAllBytes(run.draft().resolve("inputs/hasty.omt")));
        assertEquals(List.of("hasty.omt"), run.changedInputs());
    }

    @Test
    void aFolderOfSourcesIsKeptAsItWasCompiled() throws IOException {
        Path model = Files.createDirectory(folder.resolve("model"));
        Files.writeString(model.resolve("A.java"), "class A {}");
        Scenario scenario = load("plugins=[model]", SWARM);

        Files.writeString(model.resolve("A.java"), "class A { half written");
        Files.writeString(model.resolve("B.java"), "class B {}");

        assertEquals(RunInputs.identity(scenario), RunInputs.identity(scenario.of(1)));
        RunDirectory run = RunDirectory.prepare(folder.resolve("out"), scenario, "");
        assertEquals("class A {}", Files.readString(run.draft().resolve("inputs/model/A.java")));
        assertTrue(Files.notExists(run.draft().resolve("inputs/model/B.java")));
        assertEquals(List.of("model"), run.changedInputs());
    }

    @Test
    void aCassetteThatIsRecordedToIsReadAnew() throws IOException {
        Path cassette = Files.writeString(folder.resolve("answers.jsonl"), "");
        Scenario scenario = load("agents.conversations={mode: record, cassette: answers.jsonl}");

        Files.writeString(cassette, "\n");

        Scenario later = Objects.requireNonNull(ScenarioDraft.of(scenario).load());
        assertNotEquals(RunInputs.identity(scenario), RunInputs.identity(later));
    }
}
