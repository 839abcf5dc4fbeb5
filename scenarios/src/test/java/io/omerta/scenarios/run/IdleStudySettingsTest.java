package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.omerta.scenarios.load.Examples;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.sweep.SweepReport;
import io.omerta.sim.record.RunResult;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A setting that changes nothing must not pass for one that does not matter. */
class IdleStudySettingsTest {
    private static final String SOCIETY =
            """
            schema_version: 1
            name: idle
            replications: 1
            economy: {type: society, script: combined-attack, days: 300, policy: none, against: honest-use}
            """;

    private static RunOutcome society(String rules, String... settings) {
        return Runs.run(Runs.scenario(SOCIETY.replace("policy:", "rules: {" + rules + "}, policy:"), settings));
    }

    private static List<String> warnings(RunOutcome outcome) {
        return outcome.result().warnings();
    }

    /** Where it warns the metrics are as without the setting; with the rules that it names they change, and it does not warn. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "levers.transfer_k=1 | levers: wired | levers: wired, coins: conserved",
                "levers.transfer_k=1 | coins: conserved | levers: wired, coins: conserved",
                "levers.isolation_threshold=0.1 | levers: wired | levers: wired, clusters: isolation",
                "levers.isolation_threshold=0.1 | clusters: isolation | levers: wired, clusters: isolation",
                "levers.transaction_tau_days=30 | levers: inert | levers: wired",
                "trust.age_rate=1 | age: derates | age: adds",
                "trust.age_tau_days=3 | age: derates-by-sales | age: adds",
                "trust.age_maturity_days=10 | age: adds | age: derates",
                "money.mint_factor=2 | coins: open | coins: conserved",
                "money.opening_stock=1 | coins: open | coins: conserved",
                "money.stock_days=1000 | coins: open | coins: conserved",
                "money.amount_k=3 | coins: conserved | coins: conserved, amount_burn: cumulative",
                "money.amount_k=3 | amount_burn: cumulative | coins: conserved, amount_burn: cumulative",
                "money.least_left=0.9 | coins: open | coins: conserved",
                "money.runway_days=1 | coins: open | coins: conserved",
                "money.hoarding_weight=0 | coins: open | coins: conserved",
                "money.exempt_age_days=1000 | coins: open | coins: conserved",
                "money.exempt_earnings=1e9 | coins: open | coins: conserved"
            })
    void aConstantThatTheRulesDoNotRead(String setting, String idleRules, String rules) {
        assertIdle("economy." + setting, idleRules, rules);
    }

    @Test
    void thePriceOfTrustWhereLossesAreForgiven() {
        assertIdle(
                "economy.money.trust_price=99",
                "liability: forgiven",
                "liability: covered",
                "economy.trust.pass_quality=1");
    }

    private static void assertIdle(String setting, String idleRules, String rules, String... beside) {
        String[] all = Stream.concat(Stream.of(beside), Stream.of(setting)).toArray(String[]::new);
        RunOutcome idle = society(idleRules, all);
        assertEquals(
                List.of("Warning: " + setting.substring(0, setting.indexOf('=')) + " has no effect: it needs \"" + rules
                        + "\" in economy.rules"),
                warnings(idle));
        assertEquals(Runs.metrics(society(idleRules, beside)), Runs.metrics(idle));

        RunOutcome used = society(rules, all);
        assertEquals(List.of(), warnings(used));
        assertNotEquals(Runs.metrics(society(rules, beside)), Runs.metrics(used));
    }

    /** With two levels, the first point of one of these designs has the default. */
    @ParameterizedTest
    @CsvSource({"0, 1", "1, 2"})
    void aFactorOfADesignThatTheRulesDoNotRead(int from, int to) {
        Scenario scenario = Runs.scenario(
                SOCIETY,
                "replications=2",
                "sweep={method: morris, trajectories: 2, levels: 2, metrics: [trust.mean], factors: [{key: economy.money.mint_factor,"
                        + " from: " + from + ", to: " + to + "}]}");

        assertEquals(
                List.of(
                        "Warning: economy.money.mint_factor has no effect: it needs \"coins: conserved\" in economy.rules"),
                StudiesWithGapsTest.design(scenario).warnings());
    }

    @Test
    void variantsThatRunAlikeAreNamed() {
        RunOutcome outcome = Runs.run(Runs.scenario(
                Runs.GOSSIP,
                "variants=[{name: a}, {name: b, set: {workload.fanout: 3}}, {name: c, set: {duration: 9 d}}]",
                "duration=8 d"));

        assertEquals(
                List.of("Warning: the variants a, c have the same traces and metrics: their differences had no effect"),
                warnings(outcome));
    }

    @Test
    void attacksThatFailAlikeAreNot() {
        RunOutcome outcome = Runs.run(Runs.scenario(Examples.ATTACK, "replications=1", "variants+={name: again}"));

        assertEquals(outcome.traces().get(0).trace(), outcome.traces().get(2).trace());
        assertEquals(List.of(), warnings(outcome));
    }

    @Test
    void variantsThatDifferInAMetricAloneAreNot() {
        RunOutcome outcome = society("", "variants=[{name: a}, {name: b, set: {economy.money.work_cost: 5}}]");

        assertEquals(outcome.traces().get(0).trace(), outcome.traces().get(1).trace());
        assertEquals(List.of(), warnings(outcome));
    }

    @Test
    void anAxisOfASweepThatChangesNothingIsNamed() {
        Scenario scenario = Runs.scenario(
                Runs.GOSSIP,
                "sweep={axes: [{key: kernel.queue, values: [heap, wheel]}, {key: workload.fanout, values: [2, 3]},"
                        + " {key: workload.messages, values: [2]}]}");
        Sweep sweep = Objects.requireNonNull(scenario.sweep());
        SortedMap<Integer, RunResult> points = Runs.points(sweep);
        RunResult.Manifest manifest = points.get(0).manifest();

        assertEquals(
                List.of("Warning: kernel.queue has no effect: all its values give the same traces and metrics"),
                SweepReport.of(scenario, sweep, points, manifest).warnings());
        assertEquals(
                List.of(),
                SweepReport.of(scenario, sweep, points.headMap(3), manifest).warnings());
    }
}
