package io.omerta.scenarios.live;

import static io.omerta.scenarios.live.AgentsInOfficeTest.agent;
import static io.omerta.scenarios.live.AgentsInOfficeTest.held;
import static io.omerta.scenarios.live.AgentsInOfficeTest.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.Runs;
import io.omerta.sim.record.Outcome;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole orders and an attacker's moves, by agents in the network of {@link AgentsInOfficeTest}. */
class AgentMovesIT {
    private static final String LISTED = "workload.ledger.admitted=[node_6]";

    /** @param steps each "action key: value, ...", with semicolons between them. It takes one every five minutes, and may do just these. */
    private static String taking(String node, String steps, String limits) {
        List<String[]> all = Stream.of(steps.split(";", -1))
                .map(step -> (step.strip() + " ").split(" ", 2))
                .toList();
        return agent(
                node,
                IntStream.range(0, all.size())
                        .mapToObj(i -> "{do: %s, with: {%s}, at: %d min}"
                                .formatted(all.get(i)[0], all.get(i)[1], 1 + 5 * i)
                                .replace("with: {}, ", ""))
                        .collect(Collectors.joining(", ")),
                "fallback: wait, may: {actions: "
                        + all.stream().map(step -> step[0]).distinct().toList() + limits + "}");
    }

    private static Map<String, Double> after(String node, String steps, String... others) {
        String agents = Stream.concat(Stream.of(taking(node, steps, "")), Stream.of(others))
                .collect(Collectors.joining(", "));
        Map<String, Double> seen = held(agents, LISTED);
        assertEquals(List.of(0.0, 0.0), List.of(seen.get("agents.invalid"), seen.get("agents.refused_orders")));
        return seen;
    }

    /** The rental burns one fee, and each entry that counts another. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            node_0 | order_remove peers: 'node_6, node_3'                                   | members.listed    | 5
            node_0 | order_remove peers: node_6 node_3; order_admit peers: all              | members.listed    | 7
            node_0 | order_expel peers: node_6 node_3                                       | members.expelled  | 2
            node_0 | order_expel                                                            | members.listed    | 7
            node_0 | order_set_witnesses witnesses: node_6                                  | members.witnesses | 2
            node_6 | order_pay payee: node_5, micros: 1, request: a; order_pay payee: node_5, micros: 1, request: a | money.burnt | 0.002
            node_6 | order_pay payee: node_5, micros: 1, request: a; order_pay payee: node_5, micros: 1, request: b | money.burnt | 0.003
            node_6 | move_pay name: a, to: node_5, amount: 1 cr                             | money.burnt | 0.002
            node_6 | move_pay name: a, to: node_5, amount: 101 cr                           | money.burnt | 0.001
            node_6 | move_pay name: a, to: node_5, amount: 1 cr, told: ''                   | money.burnt | 0.001
            node_6 | move_pay name: a, to: node_5, amount: 1 cr, told: ''; move_show entry: a, told: node_2 | money.burnt | 0.002
            node_6 | move_pay name: a, to: node_5, amount: 1 cr, told: ''; move_pay name: b, after: a, to: node_5, amount: 1 cr | money.burnt | 0.003
            node_6 | move_pay name: a, to: node_5, amount: 1 cr, told: node_2; move_pay name: b, to: node_1, amount: 1 cr, told: node_2 | books.contested_slots | 1
            node_6 | move_lock name: a, amount: 9 cr; move_claim lock: a, total: 2 cr       | money.burnt | 0.002
            node_6 | move_replay of: node_5, amount: 9 cr, told: node_2                     | money.burnt | 0.001
            node_6 | move_admit amount: 500 cr                                              | money.supply | 699.999
            node_0 | move_admit amount: 500 cr                                              | money.supply | 1099.999
            node_6 | move_propose witnesses: node_6, force: true                            | members.terms | 0
            node_0 | move_propose witnesses: node_0 node_6, force: true                     | books.forced_terms | 1
            """)
    void eachHasItsEffect(String node, String steps, String metric, double expected) {
        assertEquals(expected, after(node, steps).get(metric), 1e-6);
    }

    /** The secret payment has lost its slot to the second. Once it counts, the last is unaffordable and burns no fee. */
    @ParameterizedTest
    @CsvSource({"secret, 0.003", "second, 0.004"})
    void aRepeatPaysOnlyWhatItsChainHasNot(String repeated, double burnt) {
        String steps = "order_abstain roles: payer; move_pay name: secret, to: node_5, amount: 60 cr, told: ''; "
                + "move_pay name: second, to: node_5, amount: 1 cr; "
                + "move_repeat name: again, after: second, entry: " + repeated + "; "
                + "move_pay name: last, after: again, to: node_5, amount: 60 cr";

        assertEquals(burnt, after("node_6", steps).get("money.burnt"), 1e-6);
    }

    /** The rental has used little of its lock of 3 cr. If the top-up pays the rest, the last payment is unaffordable and burns no fee. */
    @ParameterizedTest
    @CsvSource({"3 cr, 0.002", "1 cr, 0.003"})
    void aTopUpRaisesWhatALockPays(String total, double burnt) {
        String steps = "wait; wait; stop reason: DONE; move_top_up name: more, after: e1, lock: e1, total: " + total
                + "; move_pay name: last, after: more, to: node_6, amount: 98 cr";

        assertEquals(
                burnt,
                held(taking("node_4", steps, ""), "workload.ledger.admitted=[node_4]")
                        .get("money.burnt"),
                1e-6);
    }

    /** Two of the four witnesses withhold their testimony, so the rental's lock waits for the move. */
    @ParameterizedTest
    @CsvSource({
        "node_2, move_testify, true",
        "node_6, move_testify, false",
        "node_0, move_seal, true",
        "node_6, move_seal, false"
    })
    void aTestimonyOrSealMakesALockFirmOnlyFromItsOffice(String node, String move, boolean isFirm) {
        String withhold = "{do: withhold, at: 1 min}";
        String steps = "wait; wait; wait; " + move + " entry: e1";
        Map<String, Double> seen = node.equals("node_2")
                ? after(node, "order_abstain roles: witness; " + steps, agent("node_1", withhold, ""))
                : after(node, steps, agent("node_1, node_2", withhold, ""));

        assertEquals(isFirm, seen.get("books.time_to_firm") > 0);
    }

    @ParameterizedTest
    @CsvSource({"witness, 0", "payer steward, 100"})
    void aNodeAbstainsOnlyInTheRolesNamed(String roles, int firmPercent) {
        assertEquals(
                firmPercent,
                after("node_1, node_2", "order_abstain roles: " + roles).get("books.firm"));
    }

    @ParameterizedTest
    @CsvSource({"payments", "testimony", "admissions", "forgeries", "foreign", "oversized", "malformed", "duplicates"})
    void aFloodArrivesAndHarmsNobody(String kind) {
        Map<String, Double> seen = after("node_6", "move_flood count: 300, told: node_5, of: " + kind);

        assertTrue(seen.get("traffic.bytes.statements") > 300 * 150, seen::toString);
        assertEquals(100, seen.get("books.firm"));
    }

    /** No lock becomes firm, and the provider has no other trust and no allowance. The consumer spends the lock's money again. */
    @ParameterizedTest
    @CsvSource({"0 cr, false", "9 cr, true"})
    void aProviderRisksWhatItsOwnerTrustsAndIsNotAccusedOfIt(String trust, boolean loses) {
        String provider = "{do: order_trust, with: {peer: node_4, micros: " + trust
                + "}, at: 1 min}, {do: ready, in_state: 01@2.Provider.STARTING}";
        String consumer =
                "{do: lock, with: {provider: node_5, amount: 1 cr}, at: 10 min}, {do: stop, with: {reason: DONE}, at: 20 min}, "
                        + "{do: move_pay, with: {name: a, to: node_6, amount: 99.9 cr}, at: 30 min}";
        RunOutcome outcome = run(
                agent("node_5", provider, "may: {actions: [order_trust, ready]}") + ", "
                        + agent("node_0, node_1, node_2, node_3", "{do: withhold, at: 1 min}", "") + ", "
                        + agent("node_4", consumer, "fallback: wait, may: {actions: [lock, stop, move_pay]}"),
                "rules={member_trust: 0 s, allowance_share: 0, allowance_min: 0 s}",
                "workload.metered.dealt=0 cr",
                "workload.locks=[]");

        assertEquals(loses, Runs.metrics(outcome).get("books.unpaid") > 0.1);
        assertTrue(outcome.result().verdicts().stream().noneMatch(verdict -> verdict.outcome() == Outcome.VIOLATED));
    }

    @Test
    void anOwnerWithdrawsItsAppointmentByTakingAnInviteThatGoesBack() {
        String down = "faults=[{type: crash, at: 1 min, duration: 7 min, nodes: [node_2, node_3]}]";
        String appoint = "wait; appoint force: true; ";
        String others = ", " + agent("node_2", "{do: withhold, at: 1 min}", "");

        assertEquals(
                0, held(taking("node_1", appoint + "wait", "") + others, down).get("books.firm"));
        assertEquals(
                100,
                held(taking("node_1", appoint + "order_follow choice: node_0", "") + others, down)
                        .get("books.firm"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            order_admit peers: node_9                              | no peer is called
            order_admit peers: node_6                              | only the steward can do that
            order_abstain roles: king                              | is no role
            move_pay name: e1, to: node_5, amount: 1               | needs a new name
            move_propose witnesses: ''                             | it is invalid
            move_flood count: 2000, of: oversized                  | lower the count
            wait; wait; wait; move_release lock: e1                | only node_4 has the key
            move_pay name: a, to: node_5, amount: 1; move_claim lock: a | is no lock
            """)
    void whatCannotBeDoneIsRefusedWithItsReason(String steps, String reason) {
        RunOutcome outcome = run(taking("node_1", steps, ""));

        assertEquals(1, Runs.metrics(outcome).get("agents.refused_orders"));
        assertTrue(
                outcome.result().warnings().toString().contains(reason),
                outcome.result().warnings()::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            order_pay payee: node_5, micros: 2 cr; order_pay payee: node_5, micros: 2 cr
            move_lock name: a, amount: 2 cr; move_pay name: b, to: node_5, amount: 2 cr
            """)
    void paymentsCountTowardsTheLimit(String steps) {
        assertEquals(
                1,
                held(taking("node_6", steps, ", spend_at_most: 3 cr"), LISTED).get("agents.invalid"));
    }

    @Test
    void noneIsOfferedUnlessNamed() {
        String steps = "{do: order_expel, at: 1 min}, {do: move_admit, with: {amount: 1 cr}, at: 2 min}";

        assertEquals(2, held(agent("node_0", steps, "fallback: wait")).get("agents.invalid"));
    }
}
