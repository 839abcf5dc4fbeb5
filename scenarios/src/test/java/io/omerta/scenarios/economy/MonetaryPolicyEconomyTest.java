package io.omerta.scenarios.economy;

import static io.omerta.scenarios.economy.Economies.once;
import static io.omerta.scenarios.economy.Economies.rows;
import static io.omerta.scenarios.economy.Economies.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.study.ReplicationFindings;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MonetaryPolicyEconomyTest {
    private static final String MARKET = """
            schema_version: 3
            replications: 1
            economy:
              type: nodes
              days: 120
              groups:
                - {name: members, count: 20, buys: {per_day: 0.2, hours: 4}, sells: {}}
                - {name: others, count: 1, sells: {}}
            """;
    private static final String ON = "economy.policy={}";
    private static final String FLOOD =
            "G1={name: flood, count: 1, admitted: 0, decides: {type: sybil, from: 10 d, names: 50, admitted: 50}}";

    @Test
    void inASteadyMarketItChangesNothing() {
        String[] churn = {"G0.grows_to=20", "G0.leaves_per_year=0.5", "economy.days=120"};
        ReplicationFindings without = once(MARKET, churn);
        churn[2] = ON;
        ReplicationFindings with = once(MARKET, churn);

        assertTrue(rows(with, "policy").length > 0);
        assertTrue(Arrays.deepEquals(rows(without, "members"), rows(with, "members")));
    }

    @Test
    void inASlumpEveryMemberEndsWithTheHighestGrantAndMoreJobsAreServed() {
        String[] slump = {
            "G0.buys.hours=20",
            "G0.decides={type: node, pricing: fixed}",
            "G1={name: savers, count: 6, sells: {price: 0.9 cr, machines: 4}, decides: {type: steady}}",
            "economy.days=120"
        };
        ReplicationFindings without = once(MARKET, slump);
        slump[3] = "economy.policy={period: 5 d, grant_max: 500 cr}";
        ReplicationFindings with = once(MARKET, slump);

        assertEquals(26 * 500, value(with, "money.issued"), 1e-6);
        assertEquals(5, value(with, "policy.raises"));
        assertTrue(value(with, "trade.served") > value(without, "trade.served") + 10);
    }

    @Test
    void aFloodOfApprovalsIsReleasedAtTheOwnersPace() {
        assertEquals(50 * 320, value(once(MARKET, FLOOD), "attack.issued"));

        ReplicationFindings paced = once(MARKET, FLOOD, "economy.policy={growth: 0 %, admissions: 2, raise: 0 %}");
        assertEquals(8 * 320, value(paced, "attack.issued"));
        assertEquals(42, value(paced, "policy.waiting"));
    }

    @Test
    void aSilentStewardDecidesNothingAndMakesNothingUp() {
        ReplicationFindings findings = once(
                MARKET,
                FLOOD,
                "economy.policy={growth: 0 %, admissions: 2, raise: 0 %}",
                "economy.shocks=[{at: 5 d, for: 100 d, stewards_silent: 1}]");

        assertEquals(105, rows(findings, "policy")[0][0]);
        assertEquals(2 * 320, value(findings, "attack.issued"));
    }

    @Test
    void aDishonestOwnerBypassesThePaceAndGetsTheRaisedGrant() {
        ReplicationFindings findings = once(
                MARKET,
                "G0.buys={per_day: 1, hours: 20}",
                "G0.decides={type: node, pricing: fixed}",
                "G1={name: others, count: 1, sells: {price: 0.9 cr, machines: 40}, decides: {type: steady}}",
                "economy.policy={period: 1 d, grant_max: 400 cr, growth: 0 %}",
                "economy.shocks=[{at: 100 d, for: 1 d, group: others, steward_admits: 3650}]");

        assertEquals((21 + 10) * 400, value(findings, "money.issued"), 1e-6);
    }

    @Test
    void itKeepsTheLengthOfTheList() {
        ReplicationFindings findings = once(MARKET, FLOOD, "economy.policy={raise: 0 %}", "economy.admission.most=24");

        assertEquals(4 * 320, value(findings, "attack.issued"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "economy.supply={type: fixed} | economy.supply has none",
                "economy.policy.raise=2.5 % | only whole percent",
                "economy.policy.admissions=0 | admissions"
            })
    void refusesWhatNoStewardCanRun(String change, String words) {
        String message = assertThrows(InvalidInputException.class, () -> Economies.load(MARKET, ON, change))
                .getMessage();

        assertTrue(String.valueOf(message).contains(words), message);
    }
}
