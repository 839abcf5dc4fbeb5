package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.SmallScenario;
import io.omerta.cli.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SuiteCommandTest {
    private static final String SUITE = "schema_version: 1\nname: all\ntitle: All\nsuite: [one.yaml, two.yaml]\n";

    /** A time of some hundred milliseconds, which differs between the two replications. */
    private static final String FIGURES =
            "figures:\n  - {id: %s, label: %s, metric: gossip.t50, published: %s, tolerance: {absolute: 1000}}\n";

    @TempDir
    private Path folder;

    private final Transcript transcript = Transcript.ofFiles();

    @Test
    void figuresOfAllScenariosAreSummedUpInOneTable() {
        write("one.yaml", "one", "100");
        write("two.yaml", "two", "200");

        assertEquals(0, suite(SUITE), transcript.err());

        String out = transcript.out();
        assertTrue(out.startsWith("all: held, 4 replications, "), out);
        assertTrue(out.lines().anyMatch(line -> line.strip().matches("one +held +2 +1 of 1 +.*")), out);
        assertTrue(out.contains("one: time of one"), out);
        assertTrue(out.contains("two: time of two"), out);
        assertTrue(Files.isRegularFile(folder.resolve("out/latest/index.html")), out);
        assertTrue(Files.isDirectory(folder.resolve("out/two")), out);
    }

    @Test
    void oneFigureThatComesOutOtherwiseViolatesTheSuite() {
        write("one.yaml", "one", "100");
        write("two.yaml", "two", "9000000");

        assertEquals(1, suite(SUITE), transcript.err());
        assertTrue(
                transcript.out().contains("violated      two: published: time of two 9,000,000 ms"), transcript.out());
    }

    @Test
    void aBrokenScenarioIsFoundBeforeAnyIsRun() {
        write("one.yaml", "one", "100");
        SmallScenario.write(folder, "two.yaml", "schema_version: 2\n");

        assertEquals(3, suite(SUITE));
        assertTrue(Files.notExists(folder.resolve("out")));
    }

    @Test
    void runningASuiteAsAScenarioTellsTheCommand() {
        SmallScenario.write(folder, "suite.yaml", SUITE);

        assertEquals(
                3,
                Omerta.run(
                        transcript.terminal(),
                        "run",
                        folder.resolve("suite.yaml").toString()));
        assertTrue(transcript.err().contains("run it with: omerta suite "), transcript.err());
    }

    @Test
    void theCommandOfOneScenarioLacksTheRulesThatItDoesNotRead() throws IOException {
        write("one.yaml", "one", "100");
        SmallScenario.write(
                folder,
                "two.yaml",
                "schema_version: 3\nreplications: 1\neconomy: {type: nodes, days: 2, groups: [{name: all, count: 3, sells: {}}]}\n");

        suite(SUITE, "--set=workload.parameters.AHEAD_MAX=20s");

        assertEquals(List.of(), changesToRepeat("one"));
        assertEquals(List.of("--set rules.ahead_max=20s"), changesToRepeat("two"));
    }

    private List<String> changesToRepeat(String scenario) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("out").resolve(scenario))) {
            String page = Files.readString(files.filter(file -> file.endsWith("index.html"))
                    .findFirst()
                    .orElseThrow());
            return Pattern.compile("--set [\\w.=]+")
                    .matcher(page)
                    .results()
                    .map(MatchResult::group)
                    .distinct()
                    .toList();
        }
    }

    @Test
    void aValueThatCountsInNoScenarioIsRefused() {
        SmallScenario.write(folder, "one.yaml", SmallScenario.GOSSIP + SmallScenario.VARIANTS);
        String alone = SUITE.replace(", two.yaml", "");

        assertEquals(3, suite(alone, "--set=workload.fanout=4"));
        assertTrue(transcript.err().contains("workload.fanout has no effect in few, many"), transcript.err());
        assertEquals(3, suite(alone, "--set=workload.messages=4", "--set=workload={type: gossip}"));
        assertTrue(transcript.err().contains("workload.messages has no effect: a later --set"), transcript.err());
    }

    @Test
    void replicationsThatAVariantOverrulesAreWarnedOf() {
        write("one.yaml", "one", "100");
        SmallScenario.write(
                folder, "two.yaml", SmallScenario.GOSSIP + "variants: [{name: long, set: {replications: 3}}]\n");

        assertEquals(0, suite(SUITE, "--replications", "2"), transcript.err());
        assertEquals(
                List.of("Warning: small: the value given for replications has no effect in long"),
                transcript
                        .err()
                        .lines()
                        .filter(line -> line.contains("no effect"))
                        .map(line -> line.replaceFirst(": the variant.*", ""))
                        .toList());
    }

    private void write(String file, String name, String published) {
        SmallScenario.write(
                folder,
                file,
                SmallScenario.GOSSIP.replace("name: small", "name: " + name)
                        + FIGURES.formatted(name, "time of " + name, published));
    }

    private int suite(String text, String... options) {
        SmallScenario.write(folder, "suite.yaml", text);
        List<String> arguments = new ArrayList<>(List.of(
                "suite",
                folder.resolve("suite.yaml").toString(),
                "--threads",
                "1",
                "--out",
                folder.resolve("out").toString()));
        arguments.addAll(List.of(options));
        return Omerta.run(transcript.terminal(), arguments.toArray(String[]::new));
    }
}
