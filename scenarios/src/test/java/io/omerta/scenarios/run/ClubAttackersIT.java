package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.hunt.Budget;
import io.omerta.scenarios.hunt.FirstFailure;
import io.omerta.scenarios.hunt.Minimiser;
import io.omerta.scenarios.hunt.Trials;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.view.ReplicationView;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.schema.ChoiceSchema;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Any member of a drawn club can be an attacker. */
class ClubAttackersIT {
    private static Scenario club(long seed, String faulty, String... overrides) {
        Stream<String> small = Stream.of(
                "seed=" + seed,
                "replications=1",
                "network.nodes=3",
                "workload.days=4",
                "workload.rentals_per_day=5",
                "workload.expulsion=0",
                "workload.departure=0",
                "workload.handover=0",
                "workload.owners_intervene=false",
                "workload.ledger.newcomer_grant=1",
                "adversary.controls=[node_1]",
                "workload.faulty=" + faulty);
        return ScenarioLoader.load(
                Path.of("hunts", "club-attackers.yaml"),
                Stream.concat(small, Stream.of(overrides)).toList());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "AS_WRITTEN")
    void aClubStaysGoodWhenItsStewardMisbehaves(Behaviour behaviour) {
        RunOutcome run =
                Runs.run(club(5, "[{nodes: [node_0], behaviour: " + ChoiceSchema.word(behaviour) + ", after: 1 d}]"));

        assertEquals(List.of(), Runs.unmet(run.result()));
        assertEquals(Outcome.HELD, Runs.verdict(run, "earnings-firm").outcome());
        assertEquals(1, Runs.metrics(run).get("club.good"));
    }

    @Test
    void onlyTheAllowanceBoundsWhatACheatGetsWhileTheWitnessIsSilent() {
        String faulty = "[{nodes: [node_0], behaviour: silent-witness, after: 1 d},"
                + " {nodes: [node_1], behaviour: chain-writing-peer, after: 1 d}]";

        RunOutcome defended = Runs.run(club(17, faulty, "workload.ledger.member_trust=0 s"));
        RunOutcome control =
                Runs.run(club(17, faulty, "workload.ledger.member_trust=0 s", "workload.without=[allowance]"));

        assertEquals(Outcome.HELD, Runs.verdict(defended, "bounded-losses").outcome());
        assertEquals(Outcome.VIOLATED, Runs.verdict(control, "bounded-losses").outcome());
        assertTrue(Runs.metrics(control).get("club.attacker_gain")
                > Runs.metrics(defended).get("club.attacker_gain"));
    }

    @Test
    void trustThatWasEarnedOnALostDiskStillCoversALoss() {
        RunOutcome run = Runs.run(Runs.scenario("""
                schema_version: 3
                name: lost-disk
                seed: 7668174264677612891
                replications: 1
                network: {preset: omerta, nodes: 3}
                workload:
                  type: club
                  days: 6
                  rentals_per_day: 12
                  departure: 0
                  ledger: {newcomer_grant: 1, member_trust: 0 s}
                  faulty:
                    - {nodes: [node_0], behaviour: silent-witness}
                    - {nodes: [node_1], behaviour: two-headed-consumer}
                faults: [{type: crash, at: 47 h, duration: 1 s, nodes: [node_2], lose_durable_state: true}]
                """));

        assertTrue(Runs.metrics(run).get("club.attacker_gain") > 9, Runs.metrics(run)::toString);
        assertEquals(Outcome.HELD, Runs.verdict(run, "bounded-losses").outcome());
    }

    @Test
    void aSilentMemberLowersNoShareOfHonestRentalsAndLeavesNoPropertyUnchecked() {
        RunOutcome run = Runs.run(club(5, "[{nodes: [node_2], behaviour: silent-peer, after: 0 s}]"));

        assertEquals(Outcome.HELD, run.result().outcome(), run.result().verdicts()::toString);
        assertEquals(1, Runs.metrics(run).get("rentals.served_share"));
    }

    @Test
    void anAttackerThatBeginsAfterTheEndMakesTheRunInconclusive() {
        RunResult result = Runs.run(club(2, "[{nodes: [node_1], behaviour: silent-peer, after: 300 d}]"))
                .result();

        assertEquals(Outcome.INCONCLUSIVE, result.outcome());
        assertTrue(result.verdicts().toString().contains("silent-peer never acted"), result.verdicts()::toString);
    }

    @Test
    void noCrashSwallowsTheAuditsOrderToPay() {
        RunOutcome run = Runs.run(ScenarioLoader.load(
                Path.of("hunts", "club-attackers.yaml"),
                List.of(
                        "seed=522389085",
                        "replications=1",
                        "workload.faulty=[{nodes: [node_1], behaviour: unpaying-consumer}]",
                        "faults=[{type: crash, at: 1094160002.601 ms, duration: 5200 ms, nodes: [node_2]}]")));

        assertEquals(Outcome.HELD, Runs.verdict(run, "balances-spendable").outcome());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1466233877 | 7 | hardships: {rollback: 0.3}                             | {type: pause, at: 487380457 ms, duration: 5000 min, nodes: [node_2]}
        1877578891 | 3 | hardships: {rollback: 1}, ledger: {newcomer_grant: 1} | {type: slow, at: 5000 min, duration: 40000 s, nodes: [node_0], processing_delay: 500 min}
        1046622369 | 6 | handover: 1E-38                                        | {type: pause, at: 500000 s, duration: 200 h, nodes: [node_5]}
        522389085  | 3 | days: 4                                                | {type: crash, at: 1 ms, duration: 50 d, nodes: [node_2]}
        """)
    void theAuditBlamesNoNodeForWhatAFaultKeptItFrom(long seed, int nodes, String keys, String fault) {
        RunOutcome run = Runs.run(Runs.scenario("{schema_version: 3, name: hindered, replications: 1, seed: " + seed
                + ", network: {preset: omerta, nodes: " + nodes + "}, workload: {type: club, " + keys + "}, faults: ["
                + fault + "]}"));

        assertEquals(1, Runs.metrics(run).get("club.good"), run.result().verdicts()::toString);
    }

    @Test
    void theAuditJudgesAgainIfAForcedTermDecidesAnAttackersRivalsOtherwise() {
        RunOutcome run = Runs.run(Runs.scenario("""
        schema_version: 3
        name: late-term
        seed: 434453981
        replications: 1
        network: {preset: omerta, nodes: 7}
        workload:
          type: club
          owners_intervene: true
          ledger: {newcomer_grant: 0.4}
          faulty: [{nodes: {count: 1}, behaviour: twice-locking-consumer}]
        """));

        assertEquals(1, Runs.metrics(run).get("club.good"), run.result().verdicts()::toString);
        assertEquals(29.27, Runs.metrics(run).get("club.attacker_gain"), 0.01);
    }

    @Test
    void theKeyOfAnAppointmentThatStillWaitsIsTheNewest() {
        RunOutcome run = Runs.run(Runs.scenario("""
        schema_version: 3
        name: waiting-appointment
        seed: 1109257152
        replications: 1
        network: {preset: omerta, nodes: 7}
        workload:
          type: club
          handover: 1E-38
          owners_intervene: true
          hardships: {rollback: 1}
          ledger: {newcomer_grant: 1}
          faulty: [{nodes: {count: 1}, behaviour: twice-locking-consumer}]
        """));

        assertEquals(Outcome.HELD, Runs.verdict(run, "members-connected").outcome());
    }

    /** Two handovers of one steward; an appointment that a restored member forgets; an expulsion during a handover. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1267526032 | 7 | handover: 0.1, faulty: [{nodes: [node_3], behaviour: two-headed-consumer, after: 3 d}]
        787956409  | 7 | handover: 1E-38, owners_intervene: true, hardships: {rollback: 0.2}, \
            faulty: [{nodes: {count: 1}, behaviour: twice-locking-consumer}, {nodes: [node_3], behaviour: two-headed-consumer}]
        144095257  | 6 | handover: 0.1, expulsion: 0.03, ledger: {newcomer_grant: 1}
        """)
    void theMembersEndUnderOneStewardAndWithoutTheExpelled(long seed, int nodes, String keys) {
        RunOutcome run = Runs.run(Runs.scenario("{schema_version: 3, name: stewards, replications: 1, seed: " + seed
                + ", network: {preset: omerta, nodes: " + nodes + "}, workload: {type: club, " + keys + "}}"));

        assertEquals(1, Runs.metrics(run).get("club.good"), run.result().verdicts()::toString);
    }

    @Test
    void minimisingMakesNoFaultLastForEver() {
        Scenario scenario = ScenarioLoader.load(
                Path.of("hunts", "club-attackers.yaml"),
                List.of(
                        "seed=522389085",
                        "replications=1",
                        "network.nodes=3",
                        "workload.faulty=[]",
                        "adversary.controls=[node_0]",
                        "workload.days=4",
                        "faults=[{type: crash, at: 1 ms, duration: 1000 d, nodes: [node_2]}]"));
        Trials trials = new Trials(new Budget(40, Long.MAX_VALUE, () -> 0, new CancellationToken()));

        Minimiser.Failing least = Minimiser.minimise(FirstFailure.of(scenario, null, trials), trials, less -> {});

        assertTrue(least.draft().has("faults[0].duration"), least.draft()::text);
    }

    @Test
    void theDefaultsOfManyFaultsAreLeftOut() {
        String faults = IntStream.rangeClosed(1, 200)
                .mapToObj(i -> "{type: crash, at: " + i + " s, duration: 1 ms, nodes: [node_0], lose_durable_state: "
                        + (i == 190) + "}")
                .toList()
                .toString();

        ScenarioDraft draft =
                Minimiser.withoutDefaults(ScenarioDraft.of(club(2, "[]")).with("faults", faults));

        assertEquals(
                List.of("faults[189].lose_durable_state"),
                draft.keys().stream()
                        .filter(key -> key.endsWith("lose_durable_state"))
                        .toList());
    }

    @Test
    void oneMemberIsLeftToBeJudged() {
        RunOutcome run = Runs.run(club(2, "[{nodes: all, behaviour: replaying-peer}]"));

        assertEquals(2, Runs.metrics(run).get("club.departures"));
        assertTrue(Runs.verdict(run, "ledgers-agree").measured().contains("only one honest member stays"));
        assertEquals(Outcome.HELD, Runs.verdict(run, "earnings-firm").outcome());
    }

    @Test
    void thePlaybackShowsTheAttackerAndTheStatementsAndChangesNothing() throws Exception {
        Scenario scenario = club(3, "[{nodes: [node_1], behaviour: chain-writing-peer, after: 1 d}]");

        ReplicationView.Seen seen = ReplicationView.record(scenario, 3, "", events -> {});

        assertEquals(Runs.run(scenario).traces().getFirst().trace().sha256(), seen.trace());
        String all = PlanPlaybackTest.exported(seen);
        for (String step : List.of(
                "node_1 begins to act as a chain-writing-peer",
                "signs testimony for lock",
                "is off the winning chain")) {
            assertTrue(all.contains(step), step);
        }
        assertFalse(all.contains("lost: "));
    }
}
