package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.record.Verdict;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the scenarios of the protocol say when their settings change. */
class ProtocolScenariosTest {

    private static RunOutcome run(String file, String... overrides) {
        Scenario scenario = ScenarioLoader.load(Path.of("protocol", file + ".yaml"), List.of(overrides));
        return Runs.run(scenario);
    }

    private static List<String> violated(RunOutcome outcome) {
        return outcome.result().verdicts().stream()
                .filter(verdict -> verdict.outcome() == Outcome.VIOLATED)
                .map(Verdict::id)
                .toList();
    }

    private static double mean(RunOutcome outcome, String metric) {
        return outcome.result().metrics().stream()
                .filter(each -> each.name().equals(metric))
                .map(Metric::estimate)
                .findFirst()
                .orElseThrow()
                .value();
    }

    @Test
    void wholeLivesUnderFaultsViolateNothing() {
        RunOutcome outcome = run("random-swarm", "replications=3");
        assertEquals(List.of(), violated(outcome));
        assertTrue(mean(outcome, "sessions.settled") > 0);
    }

    /** The control of the expectations: nobody can afford anything. */
    @Test
    void aRunInWhichNothingHappensDoesNotPass() {
        RunOutcome outcome = run("slow-network", "replications=2", "workload.balance=0 cr");
        assertEquals(0, mean(outcome, "sessions.begun"));
        assertEquals(Outcome.VIOLATED, outcome.result().outcome());
    }

    /** The control of no-honest-condemned: a node that forgets its chain is no longer believed, and no longer counts. */
    @Test
    void aNodeThatLosesItsDiskDoesNotCount() {
        RunOutcome outcome = run("witness-crash", "replications=1", "faults[0].lose_durable_state=true");
        assertEquals(List.of(), violated(outcome));
    }

    @Test
    void whatComesOfTheSessionsOfSuchNodesIsCounted() {
        RunOutcome outcome = Runs.run(
                Runs.scenario(
                        """
                schema_version: 3
                duration: 4 h
                name: disks
                replications: 1
                network: {preset: omerta, nodes: 14, loss: off}
                workload: {type: sessions, sessions: 3, interval: 1 h, arrivals: periodic, session_duration: 1 min, amount: 1 cr, roles: {consumers: [node_3]}}
                faults: [{type: crash, at: 30 min, duration: 1 s, nodes: [node_3], lose_durable_state: true}]
                """));
        assertEquals(3, Runs.metrics(outcome).get("sessions.paid"));
        assertEquals(1, Runs.metrics(outcome).get("locks.made"));
    }

    @Test
    void realSignaturesLeadToTheSameResults() {
        RunOutcome simulated = run("balance-propagation", "replications=1");
        RunOutcome real = run("balance-propagation", "replications=1", "workload.signer=ed25519");
        assertEquals(List.of(), violated(real));
        assertEquals(mean(simulated, "sessions.locked"), mean(real, "sessions.locked"));
    }

    @Test
    void theSameSeedGivesTheSameTrace() {
        assertEquals(trace(), trace());
    }

    private static ReplicationTrace trace() {
        return run("restart-from-journal", "replications=1").traces().get(0).trace();
    }
}
