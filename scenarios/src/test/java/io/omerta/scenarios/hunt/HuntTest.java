package io.omerta.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.Runs;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An adversary finds what a missing rule allows, and leaves a small scenario that shows it. */
class HuntTest {
    private static final String PREY = """
            schema_version: 3
            name: prey
            network: {preset: omerta, nodes: 6, loss: off}
            duration: 30 min
            workload:
              type: sessions
              sessions: 3
              interval: 5 s
              amount: 20 cr
            """;

    /** A provider serves for ten minutes without a receipt. */
    private static final String UNPAID =
            "workload.changes=[{transaction: 01@2, replace: 'ELSE MOST_SERVED(total, lock.rate, lock.amount, ahead)',"
                    + " with: 'ELSE MOST_SERVED(total, lock.rate, lock.amount, ahead) + DURATION(540)'}]";

    /** Nobody who is cut off can rent, whatever the rules are. */
    private static final String CUT_OFF =
            "faults=[{type: partition, at: 2 s, duration: 2 h, groups: [[node_0], others]}]";

    private static final String GOSSIP = "workload={type: gossip, messages: 3}";

    private static final int RUNS = 400;

    private static Scenario scenario(String... changes) {
        return ScenarioLoader.loadText("prey.yaml", PREY, Path.of(""), List.of(changes));
    }

    private static Trials trials(int runs) {
        return new Trials(new Budget(runs, Long.MAX_VALUE, () -> 0, new CancellationToken()));
    }

    private static Hunt.Result hunt(Scenario scenario, int runs) {
        return Hunt.run(scenario, Set.of(), trials(runs), (draft, trial, covered) -> {});
    }

    @Test
    void inALargeNetworkHeAimsAtThoseWhoTakePart() {
        Scenario scenario = scenario("network.nodes=100", "network.overlay={type: random-regular, degree: 4}", UNPAID);

        Failing found = Objects.requireNonNull(hunt(scenario, 100).failing());

        assertEquals("fair-pay", found.violation().id());
    }

    @Test
    void faultsStrikeAmongAllNodesOfALargeNetwork() {
        Scenario scenario = ScenarioLoader.load(
                Path.of("commit/hasty.yaml"), List.of("network.nodes=20000", "workload.sessions=2"));

        Hunt.Result result = Hunt.run(scenario, Set.of(), trials(100), (draft, trial, covered) -> {});

        assertEquals(
                "protocol.OneOutcome",
                Objects.requireNonNull(result.failing()).violation().id());
    }

    @Test
    void whatIsFoundIsWrittenThoughTheProtocolWasMendedMeanwhile(@TempDir Path folder) throws IOException {
        Path protocol = Files.copy(Path.of("commit/hasty.omt"), folder.resolve("hasty.omt"));
        Scenario scenario =
                ScenarioLoader.load(Files.copy(Path.of("commit/hasty.yaml"), folder.resolve("hasty.yaml")), List.of());
        Files.writeString(protocol, Files.readString(Path.of("commit/commit.omt")));

        Failing found = Objects.requireNonNull(hunt(scenario, 100).failing());
        FoundScenario.write(found, "hasty", folder.resolve("found.yaml"));

        assertEquals("protocol.OneOutcome", found.violation().id());
        assertEquals(List.of("hasty.omt"), FoundScenario.changedFiles(found));
    }

    @Test
    void faultsStrikeWhileMessagesTravelThoughATimerRunsForADay(@TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve("hasty.omt"),
                Files.readString(Path.of("commit/hasty.omt"))
                        .replace("parameters (", "parameters ( RETENTION = 24 hours")
                        .replace(
                                "state VOTING\n    state COMMITTED terminal",
                                "state VOTING\n    state COMMITTED\n    state GONE terminal")
                        .replace(
                                "VOTING -> ABORTED on",
                                "COMMITTED -> GONE on timeout(RETENTION)\n    VOTING -> ABORTED on"));
        Path file = Files.copy(Path.of("commit/hasty.yaml"), folder.resolve("hasty.yaml"));
        Scenario scenario = ScenarioLoader.load(file, List.of("duration=2 d"));

        Hunt.Result result = Hunt.run(scenario, Set.of(), trials(100), (draft, trial, covered) -> {});

        assertEquals(
                "protocol.OneOutcome",
                Objects.requireNonNull(result.failing()).violation().id());
    }

    @Test
    void aRunThatFailsHasTheEventsThatLedThere(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("restless.omt"), """
                transaction restless "Restless"
                parameters ( AT_ONCE = 0 seconds )
                actor Sleeper (
                    trigger lie_down() in [UP]
                    state UP initial idle
                    state TURNING idle
                    UP -> TURNING on lie_down
                    TURNING -> TURNING on timeout(AT_ONCE)
                )
                """);
        Scenario restless = ScenarioLoader.loadText(
                "prey.yaml",
                PREY,
                folder,
                List.of(
                        "duration=1 min",
                        "workload={type: protocol, file: restless.omt, calls: [\"Sleeper.lie_down()\"], sessions: 1}"));

        Trial failed = Objects.requireNonNull(Trial.of(restless, Long.MAX_VALUE, () -> false));

        assertNotNull(failed.of(Trial.FAILURE));
        assertEquals(failed, Trial.of(restless, failed.events(), () -> false));
        assertNull(Trial.of(restless, failed.events() - 1, () -> false));
    }

    @Test
    void aMissingRuleIsFoundAndExplainedInFewSteps(@TempDir Path folder) throws IOException {
        Failing found = Objects.requireNonNull(hunt(scenario(UNPAID), RUNS).failing());
        Failing least = Minimiser.minimise(found, trials(40), smaller -> {});

        assertEquals("fair-pay", least.violation().id());
        assertTrue(FoundScenario.steps(least.draft()) <= 10, () -> least.draft().text());
        assertTrue(least.events() <= found.events());

        Path file = folder.resolve("found.yaml");
        String trace = FoundScenario.write(least, "prey", file);
        Trial again =
                Objects.requireNonNull(Trial.of(ScenarioLoader.load(file, List.of()), Long.MAX_VALUE, () -> false));
        assertNotNull(again.of("fair-pay"));
        assertEquals(trace, again.trace());
        assertEquals(least.events(), again.events());
    }

    /** The rules allow the loss of an hour's price, so a larger loss takes a longer session than the scenario has. */
    @Test
    void sessionsOfOverAnHourAreTried() {
        List<String> lengths = new ArrayList<>();

        Hunt.run(
                scenario("workload.session_duration=2 min"),
                Set.of(),
                trials(12),
                (draft, trial, covered) -> lengths.add(draft.value("workload.session_duration")));

        assertTrue(lengths.contains("80 min") || lengths.contains("140 min"), lengths::toString);
    }

    @Test
    void theSameBudgetOfRunsFindsTheSame() {
        assertEquals(
                Objects.requireNonNull(hunt(scenario(UNPAID), RUNS).failing())
                        .draft()
                        .text(),
                Objects.requireNonNull(hunt(scenario(UNPAID), RUNS).failing())
                        .draft()
                        .text());
    }

    /** The control: with all its rules the protocol withstands the same runs. */
    @Test
    void nothingIsFoundByTheShippedRules() {
        Hunt.Result result = hunt(scenario(), 10);

        assertNull(result.failing(), () -> String.valueOf(result.failing()));
        assertTrue(result.covered() > 50);
    }

    /** In the last of these runs, a rule on a step that faults make common reaches the limit of its firings. */
    @Test
    void aDefaultHuntOfSessionsHasNoEndlessRule() {
        List<Integer> faults = new ArrayList<>();

        Hunt.Result result = Hunt.run(
                ScenarioLoader.load(Path.of("protocol/healed-core-v3.yaml"), List.of()),
                Set.of(),
                trials(9),
                (draft, trial, covered) -> faults.add(draft.length("faults")));

        assertTrue(faults.getLast() > Hunt.RULE_FIRINGS_MAX, faults::toString);
        assertEquals(0, result.endless());
    }

    private static Scenario weakenedSessions(String variant, String... changes) {
        return variant("weakened-sessions.yaml", variant, changes);
    }

    private static Scenario variant(String file, String variant, String... changes) {
        return ScenarioLoader.load(Path.of("hunts", file), List.of(changes)).variants().stream()
                .filter(each -> each.name().equals(variant))
                .findFirst()
                .orElseThrow()
                .scenario();
    }

    /** What a liar does in the two sessions of node 0 with nodes 1 and 2 is harmless with all rules, and not without one. */
    @ParameterizedTest
    @CsvSource({"any-count-is-believed, node_1, MACHINE_STATE, count, more, fair-pay"})
    void aLieThatTheHunterHasNeedsItsRuleToBeMissing(
            String variant, String liar, String message, String field, String twist, String property) {
        String[] lying = {
            "replications=1",
            "workload.locks=[{at: 2 min, consumer: node_0, provider: node_1, amount: 10 cr},"
                    + " {at: 150 s, consumer: node_0, provider: node_2, amount: 10 cr}]",
            "workload.metered.dealt=20 cr",
            "agents.members=[{name: liar, nodes: [" + liar
                    + "], decides: {type: honest, sessions: 0}, turns: {count: 0},"
                    + " departures: [{type: alter, messages: [" + message + "], field: " + field + ", twist: " + twist
                    + "}]}]"
        };

        List<String> violated = violated(weakenedSessions(variant, lying));
        assertTrue(violated.contains(property), violated::toString);
        assertEquals(List.of(), violated(weakenedSessions("all-rules", lying)));
    }

    /** The ledger refuses the receipt of another provider's lock by itself, so both locks are for one provider. */
    @Test
    void aReceiptCarriedFromAnotherSessionNeedsItsRuleToBeMissing() {
        String locks = "workload.locks=[{at: 2 min, consumer: node_0, provider: node_1, amount: 10 cr},"
                + " {at: 150 s, consumer: node_0, provider: node_1, amount: 10 cr}]";
        String liar =
                "agents.members=[{name: liar, nodes: [node_0], decides: {type: honest, sessions: 0}, turns: {count: 0},"
                        + " departures: [{type: alter, messages: [RECEIPT, CLOSE], field: receipt, twist: carried}]}]";
        String anyLock =
                "workload.changes=[{transaction: 01@2, replace: RETURN receipt.lock == lock_hash and, with: RETURN}]";
        Scenario whole = weakenedSessions("all-rules", "replications=1", locks, liar);
        Scenario weakened = weakenedSessions("all-rules", "replications=1", locks, liar, anyLock);

        assertEquals(List.of(), violated(whole));
        assertEquals(List.of("bounded-losses"), violated(weakened));
    }

    private static List<String> violated(Scenario scenario) {
        return Objects.requireNonNull(Trial.of(scenario, Long.MAX_VALUE, () -> false)).violated().stream()
                .map(Trial.Violation::id)
                .toList();
    }

    @Test
    void whatTheShippedRulesViolateAsWellIsNotOwedToAChange() {
        Hunt.Result result = hunt(
                scenario(
                        "workload.changes=[{transaction: 00@2, replace: RIVAL_WAIT = 120, with: RIVAL_WAIT = 121}]",
                        CUT_OFF,
                        "workload.roles.consumers=[node_0]",
                        "expect=[{id: none-fails, metric: sessions.failed, over: every, at_most: 0}]"),
                2);

        assertNull(result.failing());
        assertEquals(Set.of("none-fails"), result.anyway());
    }

    @Test
    void thereIsNothingToViolateWhereOnlySuccessIsExpected() {
        assertTrue(Hunt.hasPrey(scenario()));
        assertEquals(
                List.of(false, true),
                List.of(
                        Hunt.hasPrey(scenario(GOSSIP, "expect=[{metric: gossip.coverage, at_least: 0.5}]")),
                        Hunt.hasPrey(scenario(GOSSIP, "expect=[{metric: gossip.t50, at_most: 900}]"))));
    }

    /** What a language model did in a run is found like anything else, and repeats itself by its recorded answers. */
    @Test
    void whatALanguageModelDidIsFoundAndReplayed(@TempDir Path folder) throws IOException {
        Path agents = Path.of("agents").toAbsolutePath();
        Scenario provider = ScenarioLoader.load(
                agents.resolve("provider.yaml"),
                List.of("expect=[{id: idle, metric: agents.commands, over: every, at_most: 0}]"));

        Failing found = Objects.requireNonNull(Hunt.run(provider, Set.of(), trials(5), (draft, trial, covered) -> {})
                .failing());
        Failing least = Minimiser.minimise(found, trials(20), smaller -> {});
        Path file = folder.resolve("found.yaml");
        FoundScenario.write(least, "provider", file);

        Trial again =
                Objects.requireNonNull(Trial.of(ScenarioLoader.load(file, List.of()), Long.MAX_VALUE, () -> false));
        assertNotNull(again.of("idle"));
        assertEquals(least.events(), again.events());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "over: interval, at_most: 5",
                "over: rate, at_most: 5, in_at_least: 0.5",
                "over: rate, at_least: 5, in_at_most: 0.5",
                "over: every, at_least: 0, at_most: 5",
                "over: every, equals: 0, tolerance: {absolute: 0}"
            })
    void everyWayToExpectLittleCanBeViolatedByOneRun(String little) {
        Scenario noisy = scenario(GOSSIP, "expect=[{id: quiet, metric: network.sent, " + little + "}]");

        assertTrue(Hunt.hasPrey(noisy));
        assertEquals("quiet", violated(hunt(noisy, 1).failing()));
        assertEquals("quiet", violated(FirstFailure.of(noisy, null, trials(1))));
    }

    @ParameterizedTest
    @CsvSource({"'id: quiet,', quiet, quiet", "'', attack.resisted[0], attack-resisted-0"})
    void whatAnAttackIsToBeResistedByIsHuntedAndMinimised(String id, String property, String found) {
        Scenario attacked = scenario(
                GOSSIP,
                "attack={id: A1, attacker: all, idea: Noise., defence: None.,"
                        + " happened: [{metric: gossip.coverage, over: any, at_least: 0.01}],"
                        + " resisted: [{" + id + " metric: network.sent, over: every, at_most: 5}]}");

        UnmeasuredMetric.refuseProperties(attacked, List.of(property), "--property");
        assertTrue(Hunt.hasPrey(attacked));
        assertEquals(found, violated(hunt(attacked, 1).failing()));
        assertEquals(found, violated(FirstFailure.of(attacked, property, trials(1))));
    }

    @Test
    void whatIsExpectedOfAnyReplicationFailsOnlyIfItFailsInAll() {
        String few = "workload={type: gossip, messages: 1, fanout: 2}";
        DoubleSummaryStatistics sent = Runs.run(scenario(few, "replications=6")).result().metrics().stream()
                .filter(metric -> metric.name().equals("network.sent"))
                .flatMap(metric -> metric.perReplication().stream())
                .mapToDouble(Double::doubleValue)
                .summaryStatistics();
        String expect = "expect=[{id: quiet, metric: network.sent, over: any, at_most: ";
        Scenario once = scenario(few, "replications=6", expect + sent.getMin() + "}]");
        Scenario never = scenario(few, "replications=6", expect + (sent.getMin() - 1) + "}]");

        assertTrue(sent.getMin() < sent.getMax(), "replications differ");
        assertEquals("nothing", violated(FirstFailure.of(once, null, trials(6))));
        assertEquals("quiet", violated(FirstFailure.of(never, null, trials(6))));
        assertFalse(Hunt.hasPrey(once));
    }

    private static String violated(@Nullable Failing failing) {
        return failing == null ? "nothing" : failing.violation().id();
    }
}
