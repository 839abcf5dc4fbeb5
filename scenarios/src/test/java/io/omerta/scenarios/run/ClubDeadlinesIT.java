package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.hunt.Trial;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Controls for what a club's audit demands of a node before it loses its disk. */
class ClubDeadlinesIT {
    private static final String CLUB = """
            schema_version: 3
            name: deadlines
            seed: 5
            replications: 1
            network: {preset: omerta, nodes: 4}
            workload:
              type: club
              fewest_members: 4
              days: 4
              rentals_per_day: 3
              holiday: 0
              departure: 0
              lost_disk: 0
              power_cut: 0
              ledger: {newcomer_grant: 1}
            """;

    /** The consumer loses its receipts during a rental, and the provider later. A long fault acts on a third node. */
    private static RunOutcome providerThatWaitsAnHour(int lossSeconds) {
        return Runs.run(Runs.scenario(CLUB, "workload.parameters={LAST_WAIT: 1 h}", """
                faults=[{type: crash, at: 42000 s, duration: 5 h, nodes: [node_1], lose_durable_state: true}, \
                {type: crash, at: %d s, duration: 1 s, nodes: [node_3], lose_durable_state: true}, \
                {type: slow, at: 1 h, duration: 3 d, nodes: [node_2], processing_delay: 1 s}]""".formatted(lossSeconds)));
    }

    @Test
    void aProviderThatHadTimeToCloseItsLockIsBlamed() {
        String measured = Runs.verdict(providerThatWaitsAnHour(45_000), "earnings-confirmed")
                .measured();

        assertTrue(measured.contains("nobody has signed for 1.283333 cr that node_3 earned"), measured);
    }

    @Test
    void aProviderThatHadNoTimeIsExcused() {
        RunOutcome run = providerThatWaitsAnHour(43_500);

        assertEquals(Outcome.HELD, Runs.verdict(run, "earnings-confirmed").outcome());
        assertEquals(1.283, Runs.metrics(run).get("not_guaranteed.lost_receipt"), 0.001);
    }

    /** A delay of 20 minutes that is no fault stands for a ledger that keeps its statements back. The steward then loses its disk. */
    @ParameterizedTest
    @CsvSource({"node_3, 0, true", "node_0, 0, false", "node_0, 590, true"})
    void aLostStatementIsExcusedOnlyByAFaultOnItsWay(String slowed, int fromSeconds, boolean isBlamed) {
        RunOutcome run = Runs.run(Runs.scenario(
                CLUB, "network={nodes: 4, preset: {latency: 20 min}}", "workload.rentals_per_day=0.01", """
                faults=[{type: crash, at: 600 s, duration: 1 s, nodes: [node_0], lose_durable_state: true, in_flight: drop}, \
                {type: slow, at: %d s, duration: 3 d, nodes: [%s], processing_delay: 1 s}]""".formatted(
                                fromSeconds, slowed)));

        String measured = Runs.verdict(run, "plain-sums").measured();
        assertEquals(isBlamed, measured.contains("is lost, although its holder had a neighbour"), measured);
        assertTrue(Runs.metrics(run).get("not_guaranteed.lost_statement") > 0);
    }

    /** A hunt forgives checks without a case if one run had some. Its faults put the audit off, so it must not forgive these. */
    @Test
    void aRunThatEndsBeforeTheAuditCountsAgainstAHunt() {
        Scenario scenario = Runs.scenario(CLUB, "duration=1 h");

        Trial trial = Objects.requireNonNull(Trial.of(scenario, Long.MAX_VALUE, () -> false));

        assertTrue(trial.inconclusive().stream().map(Check::id).anyMatch("plain-sums"::equals), trial::toString);
    }
}
