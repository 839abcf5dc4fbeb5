package io.omerta.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.Runs;
import io.omerta.sim.record.Outcome;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the orders of stewards, witnesses and cheating members do to real ledgers. */
class AgentsInOfficeTest {

    /** The consumer rents for three minutes at 10 min. node_6 is a stranger. */
    static final String NETWORK = """
            schema_version: 3
            replications: 1
            duration: 1 h
            network: {preset: omerta, nodes: 7, loss: off, overlay: {type: complete}}
            workload:
              type: sessions
              session_duration: 3 min
              locks: [{at: 10 min, consumer: node_4, provider: node_5, amount: 3 cr}]
              roles: {consumers: [node_4], providers: [node_5], providers_known: 1}
              metered: {strangers: [node_6]}
              ledger: {steward: node_0, witnesses: [node_1, node_2, node_3]}
            """;

    private static final String TWO = "node_1, node_2";

    static String agent(String nodes, String steps, String keys) {
        return "{name: a%s, nodes: [%s], turns: {count: 0}, decides: {type: scripted, steps: [%s]}, %s}"
                .formatted(nodes.charAt(5), nodes, steps, keys);
    }

    static RunOutcome run(String agents, String... changes) {
        return Runs.run(Runs.scenario(NETWORK + "agents: {members: [" + agents + "]}", changes));
    }

    static Map<String, Double> held(String agents, String... changes) {
        RunOutcome outcome = run(agents, changes);
        outcome.result()
                .verdicts()
                .forEach(verdict -> assertEquals(Outcome.HELD, verdict.outcome(), verdict::toString));
        return Runs.metrics(outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            admit           | {member: node_6}                  | 7 | 0 | 7 | 1
            admit           | {member: node_6, with_grant: false} | 7 | 0 | 4 | 0
            remove          | {member: node_4}                  | 5 | 0 | 4 | 0
            expel           | {member: node_3}                  | 5 | 1 | 4 | 1
            add_witness     | {member: node_4}                  | 6 | 0 | 5 | 1
            remove_witness  | {witness: node_1}                 | 6 | 0 | 3 | 1
            replace_witness | {witness: node_1, member: node_4} | 6 | 0 | 4 | 1
            hand_over       | {member: node_1}                  | 6 | 0 | 4 | 1
            """)
    void aStewardChangesMembersAndOffices(
            String action, String with, int listed, int expelled, int witnesses, int terms) {
        Map<String, Double> seen = held(agent("node_0", "{do: " + action + ", with: " + with + ", at: 5 min}", ""));

        assertEquals(
                List.of(listed, expelled, witnesses, terms, 1, 0),
                List.of(
                                "members.listed",
                                "members.expelled",
                                "members.witnesses",
                                "members.terms",
                                "sessions.completed",
                                "agents.refused_orders")
                        .stream()
                        .map(name -> seen.get(name).intValue())
                        .toList());
        assertEquals(100, seen.get("books.firm"));
    }

    @Test
    void anExpelledConsumerRentsNothingUntilItIsAdmittedAgain() {
        String expel = "{do: expel, with: {member: node_4}, at: 2 min}";

        assertEquals(0, Runs.metrics(run(agent("node_0", expel, ""))).get("money.paid"));
        assertTrue(held(agent("node_0", expel + ", {do: admit, with: {member: node_4}, at: 5 min}", ""))
                        .get("money.paid")
                > 0);
    }

    @Test
    void aHigherGrantIsInTheMoneySupply() {
        Map<String, Double> seen = held(agent("node_0", "{do: set_grant, with: {grant: 150 cr}, at: 5 min}", ""));

        assertEquals(6 * 150 + 100, seen.get("money.supply") + seen.get("money.burnt"), 1e-6);
    }

    @Test
    void aFormerStewardMayNoLongerAdmitAndItsSuccessorMay() {
        String admit = "{do: admit, with: {member: node_6}, at: 8 min}";
        Map<String, Double> seen =
                held(agent("node_0", "{do: hand_over, with: {member: node_1}, at: 5 min}, " + admit, "fallback: wait")
                        + ", " + agent("node_1", admit, ""));

        assertEquals(1, seen.get("agents.a0.invalid"));
        assertEquals(7, seen.get("members.listed"));
    }

    @ParameterizedTest
    @CsvSource({"node_1, 1, 100", "'node_1, node_2', 2, 0"})
    void paymentsBecomeFirmUnlessOverAThirdWithhold(String nodes, int cheating, int firmPercent) {
        Map<String, Double> seen = held(agent(nodes, "{do: withhold, at: 1 min}", ""));

        assertEquals(cheating, seen.get("members.cheating_witnesses"));
        assertEquals(firmPercent, seen.get("books.firm"));
    }

    @ParameterizedTest
    @CsvSource({"testify", "equivocate"})
    void witnessesCatchUpOnWhatTheyHaveWithheld(String action) {
        assertEquals(
                100,
                held(agent(TWO, "{do: withhold, at: 1 min}, {do: " + action + ", at: 30 min}", ""))
                        .get("books.firm"));
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void withholdingOutlivesACrash(boolean losesDisk) {
        Map<String, Double> seen = held(
                agent(TWO, "{do: withhold, at: 1 min}", ""),
                "faults=[{type: crash, at: 3 min, duration: 1 min, nodes: [" + TWO + "], lose_durable_state: "
                        + losesDisk + "}]");

        assertEquals(0, seen.get("books.firm"));
    }

    @Test
    void aWitnessThatDoesItsDutyIsNoCheat() {
        assertEquals(0, held(agent(TWO, "{do: testify, at: 1 min}", "")).get("members.cheating_witnesses"));
    }

    @Test
    void aStewardForcesWitnessesOutThatAreDown() {
        Map<String, Double> seen = Runs.metrics(run(
                agent(
                        "node_0",
                        "{do: replace_witness, with: {witness: node_1, member: node_5, force: true}, at: 30 min}",
                        ""),
                "faults=[{type: crash, at: 1 min, nodes: [" + TWO + "]}]"));

        assertEquals(1, seen.get("books.forced_terms"));
        assertEquals(100, seen.get("books.firm"));
    }

    @Test
    void aRefusedOrderIsCountedAndExplained() {
        String add = "{do: add_witness, with: {member: node_%d}, at: %d min}";
        RunOutcome outcome = run(agent(TWO, "{do: withhold, at: 1 min}", "") + ", "
                + agent("node_0", add.formatted(4, 2) + ", " + add.formatted(5, 3), ""));

        assertEquals(1, Runs.metrics(outcome).get("agents.refused_orders"));
        assertTrue(
                outcome.result().warnings().toString().contains("its last term still waits"),
                outcome.result().warnings()::toString);
    }

    /** The first payment is sealed at once. The second is firm, and waits a day for its seal. */
    private static String doubleSpender() {
        return agent("node_6", """
                {do: give, with: {member: node_5, amount: 1 cr}, at: 1 min}, {do: give, with: {member: node_5, amount: 20 cr}, at: 15 min},
                {do: double_spend, with: {entry: e4, member: node_6, amount: 20 cr}, at: 40 min}""".replace('\n', ' '), "may: {actions: [give, double_spend]}");
    }

    @ParameterizedTest
    @CsvSource({"node_1, 0", "'node_1, node_2', 0", "'node_0, node_1, node_2, node_3', 20"})
    void equivocationUndoesAFirmPaymentOnlyIfTheRivalRanksAsHigh(String nodes, int lost) {
        Map<String, Double> seen = held(
                doubleSpender() + ", " + agent(nodes, "{do: equivocate, at: 35 min}", ""),
                "workload.ledger.admitted=[node_6]");

        assertEquals(nodes.split(",").length, seen.get("books.double_witnesses"));
        assertEquals(lost, seen.get("books.not_guaranteed"));
    }

    @Test
    void aCheatingStewardSealsTheRival() {
        Map<String, Double> seen = held(
                doubleSpender() + ", "
                        + agent("node_0", "{do: seal, with: {entry: e5}, at: 45 min}", "may: {actions: [seal]}"),
                "workload.ledger.admitted=[node_6]");

        assertEquals(1, seen.get("books.overturned_by_steward"));
        assertEquals(20, seen.get("books.not_guaranteed"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node_1 | {do: admit, with: {member: node_6}, at: 1 min}              | {}
            node_5 | {do: withhold, at: 1 min}                                   | {}
            node_0 | {do: expel, with: {member: node_0}, at: 1 min}              | {}
            node_0 | {do: seal, with: {entry: e2}, at: 20 min}                   | {}
            node_0 | {do: expel, with: {member: node_4}, at: 1 min}              | {actions: [admit]}
            node_1 | {do: give, with: {member: node_4, amount: 101 cr}, at: 1 min} | {}
            node_1 | {do: give, with: {member: node_4, amount: 3 cr}, at: 1 min} | {spend_at_most: 2 cr}
            """)
    void whatAnAgentMayNotOrderIsNotCarriedOut(String node, String step, String may) {
        Map<String, Double> seen = held(agent(node, step, "fallback: wait, may: " + may));

        assertEquals(1, seen.get("agents.invalid"));
        assertEquals(0, seen.get("agents.commands"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {do: expel, with: {member: node_6}, at: 1 min}              | actions: [admit]
            {do: give, with: {member: node_4, amount: 3 cr}, at: 1 min} | spend_at_most: 2 cr
            """)
    void theAuditFindsAnOrderBeyondTheAuthority(String step, String may) {
        RunOutcome outcome = run(agent("node_0", step, "may: {enforced: false, " + may + "}"));

        assertEquals(Outcome.VIOLATED, Runs.verdict(outcome, "agent-authority").outcome());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {do: wait, at: 2 h}   | {}                 | was never asked
            {do: wait, at: 1 min} | {actions: [admit]} | could only wait
            """)
    void anAgentThatNeverDecidesMakesTheRunInconclusive(String step, String may, String why) {
        RunOutcome outcome = run(agent("node_1", step, "may: " + may));

        assertEquals(Outcome.INCONCLUSIVE, outcome.result().outcome());
        assertTrue(
                Runs.unmet(outcome.result()).toString().contains(why),
                outcome.result().verdicts()::toString);
    }
}
