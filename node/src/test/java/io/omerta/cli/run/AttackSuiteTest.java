package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.SmallScenario;
import io.omerta.cli.Transcript;
import io.omerta.reports.RunReport;
import io.omerta.scenarios.suite.AttackRecord;
import io.omerta.scenarios.suite.AttackResult;
import io.omerta.sim.record.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttackSuiteTest {
    /** Rumours do not get around where nodes tell one other alone. */
    private static final String SILENCE =
            """
            schema_version: 1
            title: %s
            replications: 2
            network: {preset: omerta, nodes: 20}
            workload: {type: gossip, messages: 3, interval: 1 s, fanout: 8}
            variants:
              - {name: defended, set: {workload.fanout: %s}}
              - {name: silent, set: {workload.fanout: 1}}
            attack:
              id: %s
              attacker: nobody
              idea: Few are told.
              defence: Many are.
              happened:
                - {metric: gossip.coverage, over: any, at_least: 0.01}
              resisted:
                - {metric: gossip.coverage, over: every, at_least: 0.5}
              controls:
                - {variant: silent, without: many-ears}
            """;

    @TempDir
    private Path folder;

    private Path attacks = Path.of("");

    private final Transcript transcript = Transcript.ofFiles();

    @BeforeEach
    void makeFolder() throws Exception {
        attacks = Files.createDirectory(folder.resolve("attacks"));
    }

    @Test
    void eachAttackHasALineWithItsBoundAndWhatItDoesWithoutTheDefence() {
        write("one.yaml", "Silence", 8, "A1");

        assertEquals(0, suite(), transcript.err());

        assertEquals(
                "A1  Silence  held          0 of 2 seeds: probability below 77.6 %, with 95 % confidence; without many-ears it succeeds in 2 of 2",
                transcript.out().lines().findFirst().orElseThrow());
        assertEquals(
                1, AttackRecord.read(folder.resolve("out/latest")).attacks().size());
    }

    @Test
    void thePageBeginsWithTheAttacksByName() throws Exception {
        write("one.yaml", "Silence", 8, "A1");

        assertEquals(0, suite(), transcript.err());

        String page = Files.readString(folder.resolve("out/latest/index.html"));
        String lead = page.substring(page.indexOf("<main>"), page.indexOf("id=\"about\""));
        assertTrue(lead.contains("A1 Silence") && !lead.contains("<figure"), lead);
    }

    @Test
    void anAttacksChartsAreOnItsPageAndInNoFiles() throws Exception {
        write("one.yaml", "Silence", 8, "A1");

        assertEquals(0, suite(), transcript.err());

        try (Stream<Path> all = Files.walk(folder.resolve("out/one"))) {
            List<Path> files = all.toList();
            assertEquals(
                    List.of(),
                    files.stream()
                            .filter(file -> file.toString().matches(".*\\.(svg|png)"))
                            .toList());
            Path page = files.stream()
                    .filter(file -> file.endsWith("index.html"))
                    .findFirst()
                    .orElseThrow();
            assertTrue(Files.readString(page).contains("<figure"));
        }
    }

    /** After no success in two seeds the bound is 1 - sqrt(0.05) for one statement, and 1 - sqrt(0.05 / 2) for each of two. */
    @Test
    void boundsForAllAtOnceCountEveryStatementThatMayBeWrong() throws Exception {
        write("one.yaml", "Silence", 8, "A1");
        assertEquals(0, suite(), transcript.err());
        assertEquals("below 77.6 %", allAtOnce());

        Path scenario = attacks.resolve("one.yaml");
        Files.writeString(
                scenario,
                Files.readString(scenario)
                        .replace(
                                "resisted:\n",
                                "resisted:\n    - {id: soon, metric: gossip.t50, over: every, at_most: 1 min}\n"));
        assertEquals(0, suite(), transcript.err());
        assertEquals("below 84.2 %", allAtOnce());
    }

    @Test
    void aVariantIsMeasuredByTheMetricThatItNamesItself() {
        SmallScenario.write(
                attacks,
                "one.yaml",
                SILENCE.formatted("Silence", "8, attack.measures.return: gossip.t50", "A1")
                        + "  measures: {return: gossip.coverage}\n");

        assertEquals(0, suite(), transcript.err());

        assertEquals(
                List.of("ms", ""),
                AttackRecord.read(folder.resolve("out/latest")).attacks().get(0).measures().stream()
                        .map(AttackResult.Measure::unit)
                        .toList());
    }

    @Test
    void aChangedSettingReachesTheAttacksAndTheReplayCommandRepeatsTheComparison() throws Exception {
        write("one.yaml", "Silence", 8, "A1");
        assertEquals(0, suite(), transcript.err());
        Path baseline = Files.copy(folder.resolve("out/latest/attacks.json"), folder.resolve("before.json"));

        assertEquals(
                1,
                suite(
                        "--only",
                        "A1",
                        "--set",
                        "variants[0].set={workload.fanout: 1}",
                        "--baseline",
                        baseline.toString()),
                transcript.err());

        String replay = RunReport.read(folder.resolve("out/latest")).manifest().replayCommand();
        assertTrue(replay.contains(" --set ") && replay.endsWith(" --baseline " + baseline), replay);
    }

    private String allAtOnce() throws Exception {
        Table table = RunReport.read(folder.resolve("out/latest")).tables().stream()
                .filter(each -> each.columns().contains("all at once"))
                .findFirst()
                .orElseThrow();
        return table.rows().get(0).get(table.columns().indexOf("all at once"));
    }

    @Test
    void theReplayOfAFailureHasTheTraceThatTheSuiteNames() {
        write("one.yaml", "Silence", 1, "A1");
        assertEquals(1, suite());
        String replay = after("replay  ./omerta ");
        String trace = after("trace   ");

        Transcript again = Transcript.ofFiles();
        List<String> command = Stream.concat(
                        Stream.of(replay.split(" ")),
                        Stream.of("--out", folder.resolve("again").toString()))
                .toList();
        Omerta.run(again.terminal(), command.toArray(String[]::new));

        assertTrue(again.out().contains("trace   " + trace), again.out() + again.err());
    }

    @Test
    void twoAttacksOfOneIdentifierAndLevelAreRefused() {
        write("one.yaml", "Silence", 8, "A1");
        write("two.yaml", "Silence again", 8, "A1");

        assertRefused("are both the attack A1 at the level of messages");
    }

    @Test
    void aScenarioWithoutAttackIsRefused() {
        SmallScenario.write(attacks, "one.yaml", SmallScenario.GOSSIP);

        assertRefused("one.yaml defines no attack");
    }

    @Test
    void aFolderWithoutScenariosIsRefused() {
        assertRefused("holds no scenarios");
    }

    @Test
    void aFolderThatIsNotThereIsRefused() throws Exception {
        Files.delete(attacks);

        assertRefused("there is no folder or suite file " + attacks);
    }

    @Test
    void anEmptyNameMeansNoAttack() {
        write("one.yaml", "Silence", 8, "A1");

        assertRefused("has no attack \"\"", "--only", "");
    }

    @Test
    void aBaselineIsNotReplacedByTheRunThatItIsComparedWith() throws IOException {
        write("one.yaml", "Silence", 8, "A1");
        suite();
        Path baseline = folder.resolve("out/latest/attacks.json").toRealPath();
        String before = Files.readString(baseline);
        write("one.yaml", "Silence", 1, "A1");

        suite("--baseline", baseline.toString());

        assertNotEquals(before, Files.readString(folder.resolve("out/latest/attacks.json")));
        assertEquals(before, Files.readString(baseline));
    }

    @Test
    void thePageAndTheConsoleHaveTheComparisonWithTheBaseline() throws IOException {
        write("one.yaml", "Silence", 8, "A1");
        suite("--no-pictures");
        Path baseline = folder.resolve("out/latest/attacks.json").toRealPath();
        write("one.yaml", "Silence", 1, "A1");

        suite("--no-pictures", "--baseline", baseline.toString());

        String page = Files.readString(folder.resolve("out/latest/index.html"));
        assertTrue(page.contains("Significant differences from") && page.contains(">before<"), page);
        assertFalse(page.contains("<p class=\"changes\">"), page);
        assertFalse(transcript.out().contains("(file: "), transcript.out());
    }

    @Test
    void aBaselineThatIsNoJsonIsRefused() {
        write("one.yaml", "Silence", 8, "A1");
        Path baseline = SmallScenario.write(folder, "notes.json", "held");

        assertRefused("notes.json:1:1: cannot be parsed", "--baseline", baseline.toString());
    }

    @Test
    void anAttackThatIsNotThereIsRefusedWithTheNearest() {
        write("one.yaml", "Silence", 8, "A1");

        assertRefused("has no attack \"A2\"; did you mean \"A1\"?", "--only", "A2");
    }

    @Test
    void aBaselineOfAnotherVersionIsRefusedBeforeAnythingIsRun() {
        write("one.yaml", "Silence", 8, "A1");
        Path baseline = SmallScenario.write(folder, "old.json", "{\"schema_version\": 7}");

        assertRefused("schema_version is 7, this program reads version 1", "--baseline", baseline.toString());
    }

    @Test
    void aBaselineOfOtherAttacksIsRefused() {
        write("one.yaml", "Silence", 8, "A1");
        Path baseline = SmallScenario.write(folder, "other.json", new AttackRecord("unknown", List.of()).text());

        assertRefused("covers other attacks", "--baseline", baseline.toString());
    }

    private void write(String file, String title, int fanout, String id) {
        SmallScenario.write(attacks, file, SILENCE.formatted(title, fanout, id));
    }

    private void assertRefused(String message, String... arguments) {
        assertEquals(3, suite(arguments));
        assertTrue(transcript.err().contains(message), transcript.err());
        assertEquals(1, transcript.err().lines().count(), transcript.err());
        assertTrue(Files.notExists(folder.resolve("out")));
    }

    /** The rest of the first line that begins so, apart from blanks. */
    private String after(String start) {
        return transcript
                .out()
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith(start))
                .findFirst()
                .orElseThrow(() -> new AssertionError(transcript.out() + transcript.err()))
                .substring(start.length());
    }

    private int suite(String... arguments) {
        List<String> command = Stream.concat(
                        Stream.of(
                                "suite",
                                attacks.toString(),
                                "--threads",
                                "1",
                                "--out",
                                folder.resolve("out").toString()),
                        Stream.of(arguments))
                .toList();
        return Omerta.run(transcript.terminal(), command.toArray(String[]::new));
    }
}
