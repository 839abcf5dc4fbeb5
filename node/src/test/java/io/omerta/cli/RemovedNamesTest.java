package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.ScenarioSchema;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.load.challenge.ChallengeSchema;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.RemovedNames;
import io.omerta.sim.schema.RemovedNames.Kind;
import io.omerta.sim.schema.RemovedNames.Row;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.UnionSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No name in the table still exists, and each is refused with its successor. */
class RemovedNamesTest {
    @TempDir
    Path folder;

    private static List<Row> rows(Kind kind) {
        List<Row> rows =
                RemovedNames.all().stream().filter(row -> row.kind() == kind).toList();
        assertFalse(rows.isEmpty(), kind::toString);
        return rows;
    }

    private static String omerta(int status, String... words) {
        Transcript transcript = Transcript.ofFiles();
        assertEquals(
                status,
                Omerta.run(transcript.terminal(), words),
                () -> List.of(words) + transcript.out() + transcript.err());
        return transcript.out() + transcript.err();
    }

    @Test
    void noKeyOrValueOfTheLanguageIsInTheTable() {
        List<Row> found = new ArrayList<>();
        walk(ScenarioSchema.ROOT, "", "", found);
        walk(ChallengeSchema.FILE.root(), "", "", found);
        assertEquals(List.of(), found);
    }

    private static void walk(SchemaNode<?> declared, String type, String path, List<Row> found) {
        SchemaNode<?> schema = declared.in(Extensions.shipped());
        if (schema instanceof ObjectSchema<?> object) {
            object.keys().forEach(key -> {
                String below = path.isEmpty() ? key.name() : path + "." + key.name();
                RemovedNames.key(type, below).ifPresent(found::add);
                walk(key.type(), "", below, found);
            });
        } else if (schema instanceof UnionSchema<?> union) {
            union.kinds().forEach((name, kind) -> {
                RemovedNames.value(path + "." + union.tag(), name).ifPresent(found::add);
                walk(kind.schema(), name, path, found);
            });
        } else if (schema instanceof ChoiceSchema<?> choice) {
            choice.options()
                    .keySet()
                    .forEach(word -> RemovedNames.value(path, word).ifPresent(found::add));
        } else if (schema instanceof IntegerSchema number) {
            RemovedNames.value(path, Long.toString(number.min())).ifPresent(found::add);
        } else {
            schema.inner().forEach(inner -> walk(inner, type, path, found));
        }
    }

    @ParameterizedTest
    @CsvSource({"protocol/happy-path", "network/club-stewards", "economics/nodes/v3/club", "attacks-v3/l01-partition"})
    void noMetricOrPropertyOfAModelIsInTheTable(String name) {
        var model = UnmeasuredMetric.model(
                        ScenarioLoader.load(Project.ROOT.resolve("scenarios/" + name + ".yaml"), List.of()))
                .model();

        assertEquals(
                List.of(),
                Stream.concat(
                                model.observations().stream()
                                        .flatMap(metric -> RemovedNames.named(Kind.METRIC, metric.name()).stream()),
                                model.checks().stream()
                                        .flatMap(check -> RemovedNames.named(Kind.PROPERTY, check.id()).stream()))
                        .toList());
    }

    @Test
    void eachScenarioAndChallengeIsRefusedWithItsSuccessor() {
        for (Row row : rows(Kind.SCENARIO)) {
            Path path = Project.ROOT.resolve("scenarios/" + row.name());
            assertFalse(Files.exists(path), row::name);
            assertTrue(omerta(3, "validate", path + ".yaml").contains(row.hint()), row::name);
        }
        for (Row row : rows(Kind.CHALLENGE)) {
            assertFalse(ChallengeLoader.shippedNames().contains(row.name()), row::name);
            assertTrue(omerta(3, "redteam", row.name(), "--out=" + folder).contains(row.hint()), row::name);
        }
        assertTrue(omerta(3, "suite", "../scenarios/attacks").contains("it was removed: "));
    }

    @Test
    void noOptionOrCommandInTheTableIsDeclared() {
        for (Row row : Stream.concat(rows(Kind.FLAG).stream(), rows(Kind.COMMAND).stream())
                .toList()) {
            String[] parts = row.name().split(row.kind() == Kind.FLAG ? " (?=--)" : " (?=\\S+$)", 2);
            String help = omerta(0, (parts[0] + " --help").split(" "));
            assertFalse(
                    Pattern.compile("(?m)^ {1,6}(-\\w, )?" + Pattern.quote(parts[1]) + "[ =\\[]")
                            .matcher(help)
                            .find(),
                    row::name);
        }
    }

    @Test
    void everyScenarioThatASuccessorNamesExists() {
        for (Row row : RemovedNames.all()) {
            Pattern.compile("scenarios/[\\w/-]+(\\.yaml)?")
                    .matcher(row.successor())
                    .results()
                    .forEach(path -> assertTrue(Files.exists(Project.ROOT.resolve(path.group())), row::toString));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            workload.knowledge=given                                     | as live ones do
            workload.version=2                                           | only protocol v3
            workload.type=payments                                       | "plan" for attacks on money
            workload.faulty=[{nodes: all, behaviour: refusing-witness}]  | use silent-witness
            expect=[{metric: proofs.informed, at_least: 1}]              | books.contested_slots
            """)
    void aChangeThatNamesOneIsRefusedWithItsSuccessor(String change, String successor) {
        String message = omerta(3, "validate", "../scenarios/protocol/happy-path.yaml", "--set", change);

        assertTrue(message.contains("it was removed: ") && message.contains(successor), message);
    }

    @ParameterizedTest
    @CsvSource({"sessions, 120 d, 0, valid", "sessions, 90 d, 3, it was removed", "ping, 120 d, 3, allowed:"})
    void aFileMayKeepARemovedKeyOnlyWithItsFormerDefault(String type, String age, int status, String said)
            throws IOException {
        Path file = Files.writeString(
                folder.resolve("old.yaml"),
                "schema_version: 1\nduration: 1 min\nnetwork: {preset: omerta, nodes: 4}\n" + "workload: {type: " + type
                        + ", age: " + age + (type.equals("ping") ? "}" : ", sessions: 1}"));

        assertTrue(omerta(status, "validate", file.toString()).contains(said));
    }

    @ParameterizedTest
    @CsvSource({
        "list ../scenarios/network",
        "schema",
        "explain schema_version",
        "explain workload",
        "explain economy",
        "suite --help"
    })
    void listsAndKeysDescribeThePresentProtocolAlone(String command) {
        Pattern earlier = Pattern.compile(
                "(?i)(frozen|(?<!/)\\bv[12]\\b(?!\\.\\d)|(?:schema_|protocol )version:? [12]|From schema_version|treasury).{0,60}");

        assertEquals(
                List.of(),
                earlier.matcher(omerta(0, command.split(" ")))
                        .results()
                        .map(found -> found.group())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "workload.payments, use \"sessions\"",
        "workload.sessions.knowledge, as live ones do",
        "workload.metered.companions, needs no jury",
        "workload.sessions.metered.companions, needs no jury",
        "economy.nodes.stamp, no deposits"
    })
    void explainNamesTheSuccessor(String key, String successor) {
        String message = omerta(3, "explain", key);

        assertTrue(message.contains("it was removed: ") && message.contains(successor), message);
    }

    /** The last is what release 0.5 has written out for protocol v3. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            02.Consumer.SETTLED                                         | 3 | nodes run "02@3"
            00@2.Consumer.LOCKED, 02@2.Consumer.PAID                    | 3 | nodes run "02@3"
            00@2.Consumer.LOCKED                                        | 0 | valid
            02.Consumer.SETTLED, 02@2.Consumer.PAID, 02@3.Consumer.PAID | 0 | valid
            """)
    void anAgentCannotWaitForAStateOfARemovedTransaction(String states, int status, String said) {
        String agents = "agents={members: [{name: a, nodes: [node_1], decides: {type: rational, successes: [" + states
                + "], options: [{do: lock, with: {amount: 1 cr}, gain: 2 cr}]}}]}";

        String message = omerta(status, "validate", "../scenarios/protocol/happy-path.yaml", "--set", agents);

        assertTrue(message.contains(said), message);
    }

    @Test
    void aFileWithoutAVersionIsToldThePresentOne() throws IOException {
        Path file = Files.writeString(
                folder.resolve("new.yaml"),
                "duration: 5 s\nnetwork: {preset: omerta, nodes: 3}\nworkload: {type: ping}");

        String message = omerta(3, "validate", file.toString());

        assertTrue(message.contains("add \"schema_version: 3\""), message);
    }

    @Test
    void aJobsRemovedOptionIsNotTakenForAMisspelling() {
        String message = omerta(3, "swarm", "run", "--exclude-ignored", "--", "true");

        assertTrue(message.contains("was removed: leave it out"), message);
    }

    @Test
    void aUsersFolderMayHaveTheNameOfARemovedOne() throws IOException {
        Path own = Files.createDirectories(folder.resolve("scenarios/attacks"));
        Files.writeString(own.resolve("flooding.yaml"), "");

        assertTrue(omerta(3, "validate", own + "/floding.yaml").contains("did you mean"));
    }

    @Test
    void theDefaultsAreThoseOfThePresentProtocol() throws IOException {
        Path file = Files.writeString(
                folder.resolve("club.yaml"),
                "schema_version: 1\neconomy: {type: nodes, groups: [{name: all, count: 2, sells: {price: 2 cr}, buys: {per_day: 1}}]}");
        String economy = omerta(0, "validate", file.toString(), "--show-config");

        assertTrue(economy.contains("type: grant\n") && economy.contains("grant: 320 cr\n"), economy);
        assertTrue(omerta(0, "validate", "../scenarios/protocol/happy-path.yaml", "--show-config")
                .contains("  version: 3\n"));
    }
}
