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
                List.of("schema_version=2", "workload.departure=0.4", "workload.days=5", "seed=100")));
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
                Stream.concat(Stream.of("schema_version=2", "seed=" + seed, "replications=1"), Stream.of(overrides))
                        .toList()));
    }

    @ParameterizedTest
    @CsvSource({
        "club-stewards, 2236981112016333404, 0",
        "clubs, 1287197702827023253, 1.85",
        "clubs, -8469794182251427775, 10.88"
    })
    void membersThatWereApartForWeeksCanSpendTheirMoney(String scenario, long seed, double excusedCredits) {
        Map<String, Double> metrics = Runs.metrics(club(scenario, seed));

        assertEquals(1, metrics.get("club.good"));
        assertTrue(metrics.get("not_guaranteed.beyond_grace") <= excusedCredits, metrics::toString);
    }

    @Test
    void aRestoredProviderDoesNotOutbidAClosingThatOnlyAnAbsentMemberHas() {
        assertEquals(1, Runs.metrics(club("clubs", -5164710906209090631L)).get("club.good"));
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void aMemberWhoseOnlyNeighbourWasNeverAdmittedNeedsItsOwner(boolean intervenes, double good) {
        RunOutcome run = club("club-stewards", -5443969339360844450L, "workload.owners_intervene=" + intervenes);

        assertEquals(good, Runs.metrics(run).get("club.good"));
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
    void withoutAMemberListAClubIsBadAndHasAReplayCommand() {
        RunOutcome run = run("seed=16", "replications=1", "workload.member_list=false");

        for (String property : List.of("ledgers-agree", "earnings-confirmed", "balances-spendable")) {
            assertEquals(Outcome.VIOLATED, Runs.verdict(run, property).outcome(), property);
        }
        assertEquals(0, Runs.metrics(run).get("club.good"));
        Table bad = run.result().tables().stream()
                .filter(table -> table.id().equals("bad-clubs"))
                .findFirst()
                .orElseThrow();
        assertTrue(bad.rows().get(0).get(1).endsWith("--seed 16 --replications 1"), bad::toString);
    }

    @Test
    void aRunThatEndsBeforeTheAuditIsInconclusiveAndRepeatable() {
        RunOutcome run = run("replications=1", "duration=2 d");

        assertEquals(Outcome.INCONCLUSIVE, Runs.verdict(run, "nobody-convicted").outcome());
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
