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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Appointments, prices, and statements for chosen peers, in the network of {@link AgentsInOfficeTest}. */
class AgentOrdersIT {
    private static final String READY = "{do: ready, in_state: 01@2.Provider.STARTING}";
    private static final String FOLLOW = "{do: follow, with: {member: node_1}, at: 6 min}, " + READY;
    private static final String ADMIT = "{do: admit, with: {member: node_6}, at: 20 min}";

    private static List<Integer> counts(Map<String, Double> seen, String... names) {
        return Stream.of(names)
                .map(name -> seen.get(name).isNaN() ? -1 : seen.get(name).intValue())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node_2, node_3, node_4, node_5 | 1
            node_2, node_3                 | 1
            node_2                         | 0
            node_4, node_5                 | 0
            """)
    void anAppointmentBeginsOnlyIfAQuorumOfWitnessesFollows(String followers, int begun) {
        Map<String, Double> seen = held(agent("node_1", "{do: appoint, at: 5 min}, " + ADMIT, "fallback: wait") + ", "
                + agent(followers, FOLLOW, ""));

        assertEquals(
                List.of(begun, 1 - begun, 0, 0),
                counts(seen, "members.expelled", "agents.invalid", "books.forced_terms", "books.not_guaranteed"));
    }

    @Test
    void aForcedAppointmentEndsTheWaitForAStewardAndAWitnessThatAreDown() {
        String down = "faults=[{type: crash, at: 1 min, nodes: [node_0, node_3]}]";
        String listed = "workload.ledger.admitted=[node_6]";
        String followers = ", " + agent("node_2, node_5, node_6", FOLLOW, "") + ", "
                + agent("node_4", FOLLOW + ", {do: stop, with: {reason: DONE}, at: 13 min}", "");

        assertEquals(
                List.of(0, 0),
                counts(
                        held(agent("node_1", "{do: appoint, at: 5 min}", "") + followers, down, listed),
                        "books.forced_terms",
                        "books.firm"));
        Map<String, Double> forced =
                held(agent("node_1", "{do: appoint, with: {force: true}, at: 5 min}", "") + followers, down, listed);
        assertEquals(List.of(1, 100), counts(forced, "books.forced_terms", "books.firm"));
    }

    @Test
    void aMemberThatForcesItselfInAloneTakesNothingFromTheOthers() {
        Map<String, Double> seen = held(
                agent("node_1", "{do: appoint, with: {force: true}, at: 5 min}", "") + ", "
                        + agent("node_0", ADMIT, ""),
                "faults=[{type: crash, at: 1 min, duration: 7 min, nodes: [node_2, node_3]}]");

        assertEquals(
                List.of(0, 1, 1, 0, 0),
                counts(
                        seen,
                        "books.overturned_by_force",
                        "books.forced_terms",
                        "sessions.completed",
                        "books.not_guaranteed",
                        "agents.refused_orders"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node_0 | {do: appoint, at: 6 min}
            node_6 | {do: appoint, at: 6 min}
            node_2 | {do: appoint, with: {force: true}, at: 4 min}
            node_0 | {do: follow, with: {member: node_1}, at: 6 min}
            node_2 | {do: follow, with: {member: node_1}, at: 4 min}
            node_4 | {do: set_price, with: {price: 1 cr}, at: 1 min}
            node_2 | {do: show, with: {member: node_5}, at: 1 min}
            """)
    void whatAnOwnerCouldNotOrderIsNotOffered(String node, String step) {
        Map<String, Double> seen = Runs.metrics(
                run(agent("node_1", "{do: appoint, at: 5 min}", "") + ", " + agent(node, step, "fallback: wait")));

        assertEquals(List.of(1, 1), counts(seen, "agents.invalid", "agents.commands"));
    }

    private static String provider(String steps) {
        return agent("node_5", steps + ", " + READY, "");
    }

    private static String price(String credits, int minute) {
        return "{do: set_price, with: {price: %s cr}, at: %d min}".formatted(credits, minute);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5  | 1  | 0.5 | []
            5  | 1  | 0.5 | [{type: crash, at: 3 min, duration: 1 min, nodes: [node_5]}]
            5  | 11 | 1   | []
            11 | 1  | 0   | []
            """)
    void aPriceHoldsForLaterRentalsAndOutlivesACrash(String credits, int minute, double share, String faults) {
        String rate = "workload.hourly_rate=10 cr";
        double usual = held(provider(price("10", 1)), rate).get("money.paid");
        RunOutcome outcome = run(provider(price(credits, minute)), rate, "faults=" + faults);

        assertTrue(usual > 0.4);
        assertEquals(share * usual, Runs.metrics(outcome).get("money.paid"), 0.01);
        assertTrue(outcome.result().verdicts().stream().noneMatch(verdict -> verdict.outcome() == Outcome.VIOLATED));
    }

    /** At the scenario's price the provider's trust and allowance would be a small part of this loss. */
    @Test
    void aDearerProviderRisksMoreAndIsNotAccusedOfItAfterACut() {
        Map<String, Double> seen = held(
                provider(price("60", 1) + ", " + price("0.01", 40)) + ", "
                        + agent("node_1, node_2", "{do: withhold, at: 1 min}", "") + ", "
                        + agent(
                                "node_4",
                                "{do: lock, with: {provider: node_5, amount: 5 cr, rate_max: 60 cr}, at: 10 min}, "
                                        + "{do: double_spend, with: {entry: e1, member: node_4, amount: 99 cr}, at: 30 min}, "
                                        + "{do: wait, at: 45 min}",
                                "may: {actions: [lock, double_spend]}")
                        + ", " + agent("node_3", "{do: equivocate, at: 29 min}", "") + ", "
                        + agent("node_0", "{do: equivocate, at: 29 min}", ""),
                "workload.hourly_rate=0.01 cr",
                "workload.metered.dealt=0 cr",
                "workload.locks=[]");

        assertTrue(seen.get("books.unpaid") > 2, seen::toString);
        assertEquals(0, seen.get("books.not_guaranteed"));
    }

    /** node_3 is down when the rival is sent to it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node_3 | wait                         | 0
            node_3 | show, with: {member: node_2} | 1
            node_2 | wait                         | 1
            all    | wait                         | 1
            """)
    void aRivalReachesOnlyTheChosenPeerWhichPassesItOn(String to, String then, int contested) {
        Map<String, Double> seen = held(
                agent(
                        "node_6",
                        "{do: give, with: {member: node_5, amount: 1 cr}, at: 1 min}, "
                                + "{do: double_spend, with: {entry: e1, member: node_6, amount: 1 cr, to: " + to
                                + "}, at: 21 min}, {do: " + then + ", at: 30 min}",
                        "may: {actions: [give, double_spend, show]}"),
                "workload.ledger.admitted=[node_6]",
                "faults=[{type: crash, at: 20 min, duration: 3 min, nodes: [node_3]}]");

        assertEquals(List.of(contested, 0), counts(seen, "books.contested_slots", "books.not_guaranteed"));
    }

    @ParameterizedTest
    @CsvSource({"all, true", "node_5, true", "node_6, true", "node_3, false"})
    void aTestimonyForOnePeerMakesNoHonestNodeLookWrong(String to, boolean isFirmAtProvider) {
        Map<String, Double> seen = held(
                agent("node_1", "{do: withhold, at: 1 min}", "") + ", "
                        + agent(
                                "node_2",
                                "{do: withhold, at: 1 min}, {do: testify_for, with: {entry: e1, to: " + to
                                        + "}, at: 20 min}",
                                ""),
                "faults=[{type: crash, at: 19 min, duration: 3 min, nodes: [node_3]}]");

        assertEquals(isFirmAtProvider, seen.get("books.time_to_firm") > 0);
    }
}
