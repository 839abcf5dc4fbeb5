package io.omerta.cli.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.SmallProtocol;
import io.omerta.cli.SmallScenario;
import io.omerta.cli.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code omerta hunt} and {@code omerta minimize} say, and how they end. */
class HuntCommandTest {
    /** Half of the nodes hear a rumour by a time that a partition puts off. */
    private static final String PREY =
            SmallScenario.expecting("- {id: quick, metric: gossip.t90, over: every, at_most: 5000}");

    private static final String FAILING =
            SmallScenario.expecting("- {id: quick, metric: gossip.t90, over: every, at_most: 1}");

    /** The delay of the first replication is 127 ms, and the mean of all 159 ms. */
    private static final String MIXED = """
            schema_version: 1
            name: mixed
            replications: 5
            duration: 5 s
            network: {preset: omerta, nodes: 6}
            workload: {type: ping, interval: 1 s}
            variants: [{name: early}, {name: late}]
            expect:
              - {id: usual, metric: network.delay_mean, at_least: 130}
              - {id: silent, variant: late, metric: network.sent, over: every, at_most: 0}
            """;

    @TempDir
    Path folder;

    private final Transcript transcript = Transcript.ofFiles();

    private int run(String command, String text, String... options) {
        Path file = SmallScenario.write(folder, "small.yaml", text);
        String[] all = new String[2 + options.length];
        all[0] = command;
        all[1] = file.toString();
        for (int i = 0; i < options.length; i++) {
            all[2 + i] = options[i].replace("{}", folder.toString());
        }
        return Omerta.run(transcript.terminal(), all);
    }

    @Test
    void aHuntTriesTheSettingsThatTheScenarioDeclares() throws IOException {
        String quiet = SmallScenario.expecting("- {id: quiet, metric: network.sent, over: every, at_most: 1000}");
        String vary = ": {vary: [{key: workload.messages, values: [1, 900]}]}\n";

        assertEquals(0, run("hunt", quiet, "--runs=9", "--faults=none", "--to={}/none/f.yaml"), transcript.err());
        for (String block : List.of("swarm", "adversary")) {
            String[] options = {"--runs=9", "--faults=none", "--budget=1h", "--to={}/" + block + ".yaml"};
            assertEquals(1, run("hunt", quiet + block + vary, options), transcript.err());
        }
        assertTrue(tries().getFirst().endsWith(",workload.messages"), transcript::err);
    }

    @Test
    void whatCannotBeWrittenIsPrintedAndRunsAsAScenario() {
        assertEquals(3, run("minimize", FAILING, "--runs", "2", "--to", "{}/small.yaml/found.yaml"), transcript.err());
        assertTrue(transcript.err().contains("the failing scenario is printed instead"), transcript.err());

        assertEquals(1, run("run", transcript.out(), "--out", "{}/out"), transcript.err());
    }

    @Test
    void whatIsFoundRunsAsAScenario() {
        assertEquals(1, run("hunt", FAILING, "--runs", "5", "--to", "{}/found.yaml"), transcript.err());

        assertTrue(transcript.out().contains("replay    ./omerta run " + folder + "/found.yaml"), transcript.out());
        Transcript again = Transcript.ofFiles();
        assertEquals(
                1, Omerta.run(again.terminal(), "run", folder + "/found.yaml", "--out", folder + "/out"), again.err());
    }

    @Test
    void theCommandThatRunsWhatWasFoundIsQuotedForAShell() {
        assertEquals(1, run("minimize", FAILING, "--runs", "3", "--to", "{}/my find.yaml"), transcript.err());
        assertTrue(transcript.out().contains("./omerta run '" + folder + "/my find.yaml'\n"), transcript.out());
    }

    @Test
    void aHuntThatHasSeenNoRunEndIsInconclusive() {
        String endless = SmallScenario.expecting("- {metric: gossip.t90, over: every, at_most: 999999999}");
        assertEquals(
                2,
                run(
                        "hunt",
                        endless,
                        "--budget",
                        "1s",
                        "--set",
                        "workload.messages=1000000",
                        "--set",
                        "duration=100 d",
                        "--to",
                        "{}/found.yaml"),
                transcript.err());
        assertFalse(transcript.out().contains("nothing was violated"), transcript.out());
        assertTrue(transcript.err().contains("raise --budget"), transcript.err());
    }

    @Test
    void aHuntThatFindsNothingSaysHowMuchItLookedAt() {
        String unfailing = SmallScenario.expecting("- {metric: gossip.t90, over: every, at_most: 999999999}");
        assertEquals(0, run("hunt", unfailing, "--runs", "30", "--to", "{}/found.yaml"), transcript.err());

        assertTrue(
                transcript.out().startsWith("small: nothing was violated in 30 runs, which covered "),
                transcript.out());
        assertFalse(Files.exists(folder.resolve("found.yaml")));
    }

    @Test
    void aHuntIsInconclusiveIfMostRunsGrowTooLongToBeJudged() {
        SmallProtocol.write(
                folder,
                "storm.omt",
                SmallProtocol.CLEAN
                        .replace("parameters (", "parameters ( AGAIN = 1 milliseconds")
                        .replace("state DEAF terminal", "state DEAF idle")
                        .replace("LISTENING -> DEAF", "DEAF -> DEAF on timeout(AGAIN)\n    LISTENING -> DEAF"));
        String storm = """
                schema_version: 1
                duration: 10 min
                network: {preset: omerta, nodes: 3, loss: off}
                workload: {type: protocol, file: storm.omt, sessions: 12, calls: ['Caller.greet(Host, "hi")']}
                """;

        assertEquals(2, run("hunt", storm, "--runs", "40", "--to", "{}/found.yaml"), transcript.err());

        assertTrue(transcript.err().contains(" of 40 runs did not finish"), transcript.err());
        assertTrue(transcript.err().contains(" of 40 runs had no verdict"), transcript.err());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{type: crash, at: 1 s, duration: 1 s, nodes: {fraction: 0.01}} | faults[0] has no node",
                "{type: drop-message, at: 0 s, messages: [nothing]} | faults[0]"
            })
    void aHuntInWhichNoRunWasTheScenariosExperimentIsInconclusive(String fault, String reason) {
        String unfailing = SmallScenario.expecting("- {metric: network.sent, over: every, at_most: 999999999}");

        assertEquals(
                2,
                run("hunt", unfailing + "faults: [" + fault + "]", "--runs=6", "--faults=crash", "--to={}/f.yaml"),
                transcript.err());
        assertTrue(transcript.err().contains("inconclusive, because " + reason), transcript.err());
    }

    /** Whoever wants to know whether a run of the table is true gives its seed and its settings to {@code omerta run}. */
    @Test
    void everyRunIsARowThatCanBeRunAgain() throws IOException {
        String unfailing = SmallScenario.expecting("- {metric: gossip.t90, over: every, at_most: 999999999}");
        assertEquals(
                0,
                run("hunt", unfailing, "--runs", "6", "--faults", "crash", "--to", "{}/found.yaml"),
                transcript.err());

        List<String> rows = tries();
        assertEquals(1 + 6, rows.size());
        assertEquals(
                "try,seed,outcome,violated,variant,events,virtual_time_s,trace,"
                        + "faults,workload.faulty,workload.locks,agents.members,"
                        + "workload.session_duration,workload.metered,duration,workload.attack.moves",
                rows.get(0));
        Matcher row = rows.stream()
                .map(Pattern.compile("[0-9]+,(-?[0-9]+),held,,,[0-9]+,[^,]+,([0-9a-f]{64}),\"(\\[.+])\",,,.*")::matcher)
                .filter(Matcher::matches)
                .findFirst()
                .orElseThrow(() -> new AssertionError(String.join("\n", rows)));
        Transcript again = Transcript.ofFiles();
        Omerta.run(
                again.terminal(),
                "run",
                folder + "/small.yaml",
                "--replications=1",
                "--seed=" + row.group(1),
                "--set=faults=" + row.group(3).replace("\"\"", "\""),
                "--out=" + folder + "/out");
        assertTrue(again.out().contains(row.group(2)), again.out() + again.err());
    }

    private List<String> tries() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return Files.readAllLines(
                    files.filter(file -> file.getFileName().toString().startsWith("tries-"))
                            .findFirst()
                            .orElseThrow());
        }
    }

    @Test
    void noFindingIsLostToALaterOneNorKeptTwice() throws IOException {
        String variants = FAILING + "variants:\n  - {name: many}\n  - {name: none, set: {expect: []}}\n";
        Path found = folder.resolve("found/minimal-many.yaml");
        List<String> texts = new ArrayList<>();
        for (String seed : List.of("1", "1", "2", "1", "2")) {
            assertEquals(1, run("hunt", variants, "--runs", "1", "--seed", seed, "--to", "{}/found"), transcript.err());
            texts.add(Files.readString(found));
            assertEquals(texts.size() > 2, Files.exists(found.resolveSibling("earlier-1-minimal-many.yaml")));
        }

        assertEquals(texts.get(0), Files.readString(found.resolveSibling("earlier-1-minimal-many.yaml")));
        assertEquals(texts.get(2), Files.readString(found.resolveSibling("earlier-2-minimal-many.yaml")));
        assertFalse(Files.exists(found.resolveSibling("earlier-3-minimal-many.yaml")));
        assertTrue(transcript.err().contains("is saved as " + folder), transcript.err());
    }

    @Test
    void everyVariantIsHuntedInItsTurn() {
        String variants = FAILING + "variants:\n  - {name: many}\n  - {name: none, set: {expect: []}}\n";
        assertEquals(1, run("hunt", variants, "--runs", "3", "--to", "{}/found"), transcript.err());

        assertTrue(transcript.out().contains("many     quick "), transcript.out());
        assertTrue(transcript.out().contains("none     nothing "), transcript.out());
        assertTrue(transcript.out().endsWith("1 of 2 variants have a violation\n"), transcript.out());
        assertTrue(Files.exists(folder.resolve("found/minimal-many.yaml")));
    }

    @Test
    void thereIsNothingToMinimiseWhereNothingIsViolated() {
        assertEquals(0, run("minimize", SmallScenario.GOSSIP), transcript.err());
        assertEquals("small: nothing is violated; there is nothing to minimise\n", transcript.out());
    }

    private int minimizeRunOf(String variant, String... options) {
        List<String> all = new ArrayList<>(
                List.of("minimize", folder + "/out/latest", "--runs", "30", "--to", folder + "/found.yaml"));
        all.addAll(List.of(options));
        Path file = SmallScenario.write(folder, "mixed.yaml", MIXED);
        List<String> first = new ArrayList<>(List.of("run", file.toString(), "--out", folder + "/out"));
        first.addAll(variant.isEmpty() ? List.of() : List.of("--variant", variant));
        assertEquals(1, Omerta.run(Transcript.ofFiles().terminal(), first.toArray(String[]::new)));
        return Omerta.run(transcript.terminal(), all.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "late"})
    void aRunIsMinimisedToWhatItViolatedAndNotToAMeanThatItMet(String variant) {
        assertEquals(1, minimizeRunOf(variant), transcript.err());
        assertTrue(transcript.err().contains("silent is violated with seed"), transcript.err());
    }

    @Test
    void aMeanThatOneReplicationOfAFileMissesIsToldAsSuch() {
        assertEquals(1, run("minimize", MIXED, "--runs", "30", "--to", "{}/found.yaml"), transcript.err());
        assertTrue(transcript.err().contains("usual is violated with seed"), transcript.err());
        assertTrue(transcript.err().contains("may hold for them"), transcript.err());
    }

    @ParameterizedTest
    @CsvSource({"--variant, early, 0", "--variant, erly, 3", "--seed, 7, 3", "--set, network.nodes=9, 3"})
    void noOptionIsPassedOverForARun(String option, String value, int exit) {
        assertEquals(exit, minimizeRunOf("", option, value), transcript.err());
    }

    @Test
    void aBudgetThatIsSpentBeforeAFailureIsInconclusive() {
        assertEquals(2, run("minimize", PREY, "--runs", "1"), transcript.err());
        assertEquals("no failing run was found within the budget\n", transcript.out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hunt     | --budget=0s        | invalid value for option '--budget': '0s' is not a time above 0
            hunt     | --runs=0           | invalid value for option '--runs': '0' is not a whole number from 1
            minimize | --runs=-3          | invalid value for option '--runs': '-3' is not a whole number from 1
            hunt     | --to={}/small.yaml | {}/small.yaml exists; choose another name with --to, or remove it
            minimize | --to={}/small.yaml | {}/small.yaml exists; choose another name with --to, or remove it
            minimize | --property=quikc   | {}/small.yaml: unknown property "quikc" in --property; did you mean "quick"?
            hunt     | --except=quikc     | {}/small.yaml: unknown property "quikc" in --except; did you mean "quick"?
            hunt     | --variant=few      | {}/small.yaml: unknown variant "few"; the scenario has no variants
            """)
    void aMistakeIsOneLine(String command, String option, String expected) throws IOException {
        assertEquals(3, run(command, FAILING, option), transcript.out());

        assertEquals(1, transcript.err().lines().count(), transcript.err());
        assertTrue(
                transcript.err().startsWith("error: " + expected.replace("{}", folder.toString())), transcript.err());
        assertEquals(FAILING, Files.readString(folder.resolve("small.yaml")));
    }

    @Test
    void aScenarioThatNobodyCanViolateIsRefused() {
        assertEquals(3, run("hunt", SmallScenario.GOSSIP));
        assertTrue(transcript.err().contains("nothing in this scenario can be violated"), transcript.err());
    }

    @Test
    void anUnknownScenarioIsNamed() {
        assertEquals(3, Omerta.run(transcript.terminal(), "hunt", folder + "/smal.yaml"));
        assertTrue(transcript.err().contains("no such file"), transcript.err());
    }
}
