package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Decline;
import io.omerta.scenarios.run.model.RunSetup;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.TimelinePanel;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run says why rentals failed, which attackers never acted, and what was sent. */
class SessionReasonsTest {
    private static final String RENTAL = """
            schema_version: 3
            replications: 1
            duration: 12 min
            network: {preset: omerta, nodes: 3, loss: off}
            workload:
              type: sessions
              session_duration: 1 min
              locks: [{at: 3 min, consumer: node_0, provider: node_1, amount: 5 cr}]
            """;

    private static RunOutcome run(String... overrides) {
        return Runs.run(Runs.scenario(RENTAL, overrides));
    }

    static List<String> reasons(RunOutcome run) {
        Records table = run.data().findings().get("").get(0).records().get(0);
        int column = table.columns().indexOf("reason");
        return Stream.of(table.rows())
                .map(row -> table.text(column, row[column]).orElseThrow())
                .toList();
    }

    private static List<String> idle(RunOutcome run) {
        return Runs.unmet(run.result());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "seed=2 | ''",
                "workload.balance=1 cr | the account cannot spend so much",
                "faults=[{type: crash, at: 1 min, nodes: [node_1]}] | the provider is offline",
                "faults=[{type: partition, at: 1 min, groups: [[node_1], others]}] | a network fault separates consumer and provider",
                "faults=[{type: clock, at: 0 s, nodes: [node_0], offset: 2 d}] | the clock of node_0 is 172800 s fast"
            })
    void theSessionsTableHasTheCauseOfAFailure(String change, String reason) {
        assertEquals(List.of(reason), reasons(run(change)));
    }

    @Test
    void aRefusalHasTheProvidersReason() {
        RunOutcome run = run("workload.changes=[{transaction: 00@2, replace: '+ lock_grace()', with: ''}]");

        assertEquals(List.of(Decline.SHORT_GRACE.text()), reasons(run));
    }

    @Test
    void witnessesThatTheListDoesNotNameAreInconclusiveWithTheKeyToSet() {
        String silent = "workload.faulty=[{nodes: [node_2], behaviour: silent-witness}]";
        RunOutcome off = run(silent);
        assertTrue(idle(off).get(0).matches(".*silent-witness never acted: .*workload.ledger.witnesses.*"));
        assertEquals(List.of(), idle(run(silent, "workload.ledger.witnesses=[node_2]")));
    }

    @Test
    void aRunNamesItsProtocolAndGracePeriod() {
        RunOutcome run = run("schema_version=1");
        assertEquals("v3", RunSetup.lines(run.result()).get("Protocol"));
        assertEquals("14 d", RunSetup.lines(run.result()).get("Grace period"));
        assertTrue(run.result().resolvedScenario().startsWith("schema_version: 3\n"));
        assertEquals(run().traces().get(0).trace(), run.traces().get(0).trace());
    }

    @ParameterizedTest
    @CsvSource({"idle-provider, node_1", "reckless-consumer, node_0", "twice-locking-consumer, node_0"})
    void aBehaviourActsOnlyInItsRole(String behaviour, String party) {
        String faulty = "workload.faulty=[{behaviour: " + behaviour + ", nodes: [";

        assertEquals(List.of(), idle(run(faulty + party + "]}]")));
        assertEquals(1, idle(run(faulty + "node_2]}]")).size());
    }

    @Test
    void eachDeviationMustMeetAMessage() {
        List<String> idle = idle(
                run(
                        "agents={members: [{name: mute, nodes: [node_1], decides: {type: honest, sessions: 0}, departures: [{type: withhold, messages: [OFFER]}, {type: withhold, messages: [LOCK_MADE]}]}]}"));

        assertEquals(1, idle.size(), idle::toString);
        assertEquals(-1, idle.get(0).indexOf("departures[0]"), idle::toString);
        assertTrue(idle.get(0).contains("agents.members[0].departures[1] never acted"));
    }

    @Test
    void anAttackWhoseAttackerNeverActedIsNotResisted() {
        String faulty = "workload.faulty=[{behaviour: idle-provider, nodes: [node_2]}]";
        RunOutcome attack = run(
                faulty,
                "attack={id: X1, attacker: a provider, idea: It has no VM., defence: Probes., happened: [{metric: sessions.begun, over: every, at_least: 1}], resisted: [{property: fair-pay}]}");

        assertEquals(Outcome.INCONCLUSIVE, attack.attacks().get(0).outcome());
        assertEquals(Outcome.INCONCLUSIVE, Runs.verdict(attack, "attack.acted").outcome());
        assertEquals(
                Outcome.INCONCLUSIVE, Runs.verdict(run(faulty), "attack.acted").outcome());

        assertEquals(List.of(), idle(run()));
    }

    @Test
    void aWorkloadsWarningHasTheIdOfItsCause() {
        RunOutcome run = run("faults=[{type: clock, at: 0 s, nodes: [node_0], offset: 2 d}]");

        assertTrue(run.result().identifiedWarnings().stream().anyMatch(each -> each.id() == WarningId.CLOCK_SKEW));
    }

    @Test
    void theTrafficChartsShowTheKindsOfFrames() {
        List<List<String>> series = run().data().findings().get("").get(0).panels().stream()
                .filter(panel -> panel.id().matches("traffic|bandwidth"))
                .map(panel -> ((TimelinePanel) panel).series())
                .toList();

        assertEquals(Collections.nCopies(2, List.of("session", "statements")), series);
    }
}
