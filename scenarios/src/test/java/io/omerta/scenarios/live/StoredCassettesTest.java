package io.omerta.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ModelLoader;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.RecordedScenario;
import io.omerta.sim.agents.llm.Recording;
import io.omerta.sim.record.Outcome;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cassettes that earlier releases shipped. */
class StoredCassettesTest {
    private static final String SUFFIX = ".cassette.jsonl";

    @TempDir
    Path folder;

    /** Unpacks a release's scenarios, and returns its cassettes. */
    private List<Path> unpack(String release) throws Exception {
        Path archive = Path.of(getClass()
                .getResource("/io/omerta/scenarios/compatibility/" + release + ".zip")
                .toURI());
        try (FileSystem zip = FileSystems.newFileSystem(archive);
                Stream<Path> files = Files.walk(zip.getPath("/"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = folder.resolve(file.toString().substring(1));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(SUFFIX))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @CsvSource({"656e286f, 6", "d89fd0c5a, 8", "9a313360e, 10"})
    void eachOpensWithAllItsAnswers(String release, int count) throws Exception {
        List<Path> cassettes = unpack(release);

        assertEquals(count, cassettes.size());
        for (Path cassette : cassettes) {
            List<Recording> recordings = ModelLoader.rules(cassette, true).recordings();
            assertFalse(recordings.isEmpty(), cassette::toString);
            assertEquals(Files.readAllLines(cassette).size(), recordings.size(), cassette::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"656e286f", "d89fd0c5a", "9a313360e"})
    void thatOfAnOwnerSaysHowToRecordAgain(String release) throws Exception {
        unpack(release);
        Scenario consumer = ScenarioLoader.load(
                Path.of("agents", "consumer.yaml"),
                List.of("agents.conversations.cassette=" + folder.resolve("agents/consumer" + SUFFIX)));

        String message = String.valueOf(assertThrows(InvalidInputException.class, () -> RecordedScenario.run(consumer))
                .getMessage());

        assertTrue(
                message.endsWith(
                        "record again with --set agents.conversations.mode=record --set agents.conversations.cassette=NEW.jsonl"),
                message);
    }

    @Test
    void thatOfATraderAnswersTheScenarioThatItCameWith() throws Exception {
        unpack("9a313360e");

        assertEquals(
                Outcome.HELD,
                RecordedScenario.run(ScenarioLoader.load(folder.resolve("agents/local-trader.yaml"), List.of()))
                        .result()
                        .outcome());
    }
}
