package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** A violation of `payments` says who disagrees about what, and whether the guarantees cover that. */
class PaymentDisputesTest {
    private static final String LIMITS = "; limits of the guarantees that were reached: ";

    /** The same money goes to node_0 and, 61 minutes later, to a name of the attacker. */
    private static final String RIVALS =
            """
            schema_version: 2
            name: rivals
            replications: 1
            network: {preset: omerta, nodes: 8}
            workload:
              type: payments
              hourly_rate: 10 cr
              waits: true
              attack:
                accounts: [{name: thief, money: 11 cr}]
                moves:
                  - {type: lock, at: 1 h, lock: sale, by: thief, to: [node_0], amount: 10 cr, told: [node_0]}
                  - {type: lock, at: 121 min, lock: rival, by: thief, to: [mule], amount: 10 cr, told: [node_7]}
            """;

    private static final String SALE = "the lock of 10 cr from thief to node_0 that starts at 60 min";

    private static String measured(String check, String... settings) {
        return Runs.verdict(Runs.run(Runs.scenario(RIVALS, settings)), check).measured();
    }

    @Test
    void rivalsOnBothSidesOfALongDivision() {
        String division = LIMITS + "a partition delayed gossip for over half an hour";
        String news = "workload.news={split_at: 30 min, split_for: 6 h}";
        assertEquals(
                "node_0 vouches for " + SALE
                        + ", node_4 for a conflicting lock, the lock of 10 cr from thief to mule that"
                        + " starts at 121 min" + division,
                measured("one-word", news));
        assertEquals(
                "10 cr unpaid, first: node_0 served 10 cr on " + SALE
                        + ", and node_4 refuses it because of a conflicting lock" + division,
                measured("relied-is-paid", news));
    }

    @Test
    void slowNewsIsALimit() {
        String text = measured("one-word", "workload.news={within: 5 h}");
        assertTrue(text.endsWith(LIMITS + "gossip takes over half an hour"), text);
    }

    @Test
    void aRuleThatIsTakenOutIsNoLimit() {
        String text = measured(
                "one-word",
                "workload.without=[hour]",
                "workload.news={within: 29 min}",
                "workload.attack.moves[1].at=61 min");
        assertTrue(text.endsWith("to mule that starts at 61 min"), text);
    }

    @Test
    void sleepersSayWhoseWordTheyTook() {
        String text = measured(
                "one-word",
                "workload.awake_hours=8",
                "workload.attack.moves[1].at=5 h",
                "workload.attack.accounts=[{name: thief, money: 11 cr}, {name: 'liar-{n}', times: 3, dealt: 70 cr}]");
        assertTrue(
                text.contains(" was offline, and followed a jury in which Byzantine nodes had 60 % of the trust"),
                text);
    }

    /** Who believes two cannot get three answers. */
    @Test
    void sleepersWithTwoAcquaintancesLearnWhatTheyMissed() {
        RunOutcome outcome = Runs.run(Runs.scenario(
                RIVALS,
                "workload.attack={}",
                "workload.acquaintances=2",
                "workload.dealt=1 cr",
                "workload.always_on=0.875",
                "workload.awake_hours=8",
                "workload.purchases={per_day: 0.5}"));
        assertTrue(Runs.metrics(outcome).get("payments.sold") > 5);
        assertEquals(0, Runs.metrics(outcome).get("payments.unpaid"));
    }
}
