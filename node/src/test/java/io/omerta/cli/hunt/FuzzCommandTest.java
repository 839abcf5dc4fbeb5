package io.omerta.cli.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FuzzCommandTest {
    @TempDir
    private Path out;

    private Transcript run(int exit, String command) {
        String line = command + " --out " + out;
        Transcript transcript = Transcript.ofFiles();
        assertEquals(exit, Omerta.run(transcript.terminal(), line.split(" ")), transcript.out() + transcript.err());
        return transcript;
    }

    @Test
    void theReportDoesNotDependOnTheThreads() {
        String report = run(0, "fuzz --histories 2 --seed 4 --threads 1").out();

        assertEquals(report, run(0, "fuzz --histories 2 --seed 4 --threads 2").out());
        assertTrue(report.strip().endsWith("nothing was violated in 2 histories from seed 4"), report);
    }

    @Test
    void aViolationEndsTheRunAndPrintsACommandThatReproducesIt() throws IOException {
        JsonNode report = new ObjectMapper()
                .readTree(run(1, "fuzz --without allowance --threads 1 --json").out());
        JsonNode failure = report.at("/failures/0");
        assertEquals(1, report.at("/violations/bounded-losses").asInt());
        assertEquals(failure.get("seed").asLong() + 1, report.get("histories").asLong());

        Transcript again = run(1, failure.get("command").asText().substring("omerta ".length()));

        assertTrue(
                again.out()
                        .contains("bounded-losses is violated: "
                                + failure.get("message").asText()),
                again.out());
        assertTrue(again.err().contains(", day 0, 00:00  the members are [node_0, "), again.err());
    }

    @Test
    void aViolationGetsAMinimalScenarioAReportAndAPlayback() throws IOException {
        JsonNode failure = new ObjectMapper()
                .readTree(run(1, "fuzz --without two-thirds --seed 5 --json").out())
                .at("/failures/0");
        Path scenario = Path.of(failure.get("scenario").asText());
        Path folder = Path.of(failure.get("run").asText());

        String text = Files.readString(scenario);
        assertTrue(text.contains("moves: [\"day-3@360\", \"day-3/attack@533\"]"), text);
        assertTrue(Files.readString(folder.resolve("index.html")).contains("firm-payments-stay"));
        assertTrue(Files.isRegularFile(folder.resolve("view-0.html")));
        assertTrue(
                run(1, "run " + scenario).out().contains(failure.get("message").asText()));
        run(0, "run " + scenario + " --set workload.without=[]");
    }

    @Test
    void theSeedIsToldEvenIfNothingCanBeWritten() throws IOException {
        out = Files.createFile(out.resolve("taken"));

        Transcript refused = run(3, "fuzz --without forced-first --seed 79");

        assertTrue(refused.out().contains("to reproduce: omerta fuzz --seed 79 "), refused.out());
        assertFalse(refused.out().contains("schema_version"), refused.out());
        assertTrue(refused.err().contains("cannot write " + out), refused.err());
        assertTrue(refused.err().contains("choose another folder with --out"), refused.err());
    }

    @Test
    void keepGoingRunsAllHistories() {
        String report = run(1, "fuzz --without allowance --seed 1 --histories 3 --keep-going")
                .out();

        assertTrue(report.contains(" violations in 3 histories from seed 1"), report);
    }

    @ParameterizedTest
    @CsvSource({"--without=sael, 'choose from repeat, top-up'", "--histories=0, from 1 to", "--seed=-1, from 0"})
    void aWrongOptionNamesWhatIsAllowed(String option, String allowed) {
        String error = run(3, "fuzz " + option).err();

        assertTrue(error.contains(allowed), error);
    }
}
