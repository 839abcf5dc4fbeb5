package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Table;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ordinary clubs get paid and keep their money. More of them: {@code omerta run scenarios/network/clubs.yaml --replications 1000}. */
class DrawnClubsIT {
    private static RunOutcome run(String... overrides) {
        return Runs.run(ScenarioLoader.load(Path.of("network/clubs.yaml"), List.of(overrides)));
    }

    @Test
    void twentyClubsAreGood() {
        RunOutcome run = run();
        Map<String, Double> means = Runs.metrics(run);

        run.result().verdicts().forEach(verdict -> assertEquals(Outcome.HELD, verdict.outcome(), verdict::toString));
        assertEquals(20, run.traces().size());
        assertEquals(1, means.get("club.good"));
        assertTrue(means.get("rentals.served") > 0.97 * means.get("rentals.funded"), means::toString);
        assertTrue(means.get("club.restores") > 0 && means.get("club.departures") > 0, means::toString);
    }

    @Test
    void clubsSurviveExpulsionsHandoversAndAStewardThatLeaves() {
        RunOutcome run = Runs.run(ScenarioLoader.load(
                Path.of("network/club-stewards.yaml"),
                List.of("workload.departure=0.4", "workload.days=5", "seed=100")));
        Map<String, Double> means = Runs.metrics(run);

        run.result().verdicts().forEach(verdict -> assertEquals(Outcome.HELD, verdict.outcome(), verdict::toString));
        assertEquals(Outcome.HELD, Runs.verdict(run, "expelled-isolated").outcome());
        for (String metric : List.of("club.expulsions", "club.handovers", "club.stewards_lost")) {
            assertTrue(means.get(metric) > 0, means::toString);
        }
    }

    private static RunOutcome club(String scenario, long seed, String... overrides) {
        return Runs.run(ScenarioLoader.load(
                Path.of("network", scenario + ".yaml"),
                Stream.concat(Stream.of("seed=" + seed, "replications=1"), Stream.of(overrides))
                        .toList()));
    }

    /** Members that were apart for weeks, restored providers, and members whose only neighbour is absent or not yet admitted. */
    @ParameterizedTest
    @CsvSource({
        "club-stewards, 2236981112016333404",
        "club-stewards, -5443969339360844450",
        "clubs, -5164710906209090631",
        "clubs, 8899135385289516444"
    })
    void hardClubsAreGood(String scenario, long seed) {
        assertEquals(1, Runs.metrics(club(scenario, seed)).get("club.good"));
    }

    @ParameterizedTest
    @CsvSource({"listed, HELD, HELD", "anybody, HELD, VIOLATED", "nobody, VIOLATED, HELD"})
    void aFormerKeyMustAdmitExactlyTheListedMembers(String admitted, Outcome connected, Outcome isolated) {
        RunOutcome run = club(
                "club-stewards",
                3,
                "network.nodes=4",
                "workload.days=4",
                "workload.expulsion=1",
                "workload.former_keys_admit=" + admitted);

        assertEquals(connected, Runs.verdict(run, "members-connected").outcome());
        assertEquals(isolated, Runs.verdict(run, "expelled-isolated").outcome());
    }

    @Test
    void aClubThatStaysSplitIsBadAndHasAReplayCommand() {
        RunOutcome run = run(
                "seed=1",
                "replications=1",
                "network.nodes=2",
                "workload.fewest_members=2",
                "workload.departure=0",
                "faults=[{type: partition, at: 2 d, groups: [[node_0], [node_1]]}]");

        for (String property : List.of("ledgers-agree", "balances-spendable")) {
            assertEquals(Outcome.VIOLATED, Runs.verdict(run, property).outcome(), property);
        }
        assertEquals(0, Runs.metrics(run).get("club.good"));
        Table bad = run.result().tables().stream()
                .filter(table -> table.id().equals("bad-clubs"))
                .findFirst()
                .orElseThrow();
        assertTrue(bad.rows().get(0).get(1).endsWith("--seed 1 --replications 1"), bad::toString);
    }

    @Test
    void aRunThatEndsBeforeTheAuditIsInconclusiveAndRepeatable() {
        RunOutcome run = run("replications=1", "duration=2 d");

        assertEquals(Outcome.INCONCLUSIVE, Runs.verdict(run, "ledgers-agree").outcome());
        assertEquals(
                run.traces().get(0).trace(),
                run("replications=1", "duration=2 d").traces().get(0).trace());
    }

    @Test
    void aNetworkThatCannotHoldTheClubIsRefused() {
        for (int nodes : List.of(2, 51)) {
            assertTrue(assertThrows(InvalidInputException.class, () -> run("network.nodes=" + nodes))
                    .getMessage()
                    .contains("a club has 3 to 50 members"));
        }
    }
}
