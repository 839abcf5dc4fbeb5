package io.omerta.scenarios.economy;

import static io.omerta.scenarios.economy.Economies.load;
import static io.omerta.scenarios.economy.Economies.once;
import static io.omerta.scenarios.economy.Economies.rows;
import static io.omerta.scenarios.economy.Economies.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.study.ReplicationFindings;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The economy of nodes: its defaults, grants, steward and witnesses. */
class V3EconomyTest {
    private static final String CLUB =
            """
            schema_version: 3
            replications: 1
            economy:
              type: nodes
              days: 60
              groups:
                - {name: members, count: 12, buys: {per_day: 0.2, hours: 4}, sells: {}}
            """;

    private static final String PAIR =
            """
            schema_version: 3
            replications: 1
            economy:
              type: nodes
              days: 40
              groups:
                - {name: consumer, count: 1, buys: {per_day: 0}}
                - {name: provider, count: 1, sells: {}, decides: {type: node, pricing: fixed, anchors: 0}}
            """;

    private static final String NO_TESTIMONY = "economy.shocks=[{at: 0 d, stewards_silent: 1}]";

    /** One job of twelve hours on each of some days. */
    private static String jobs(IntStream days) {
        return days.mapToObj(day -> "{at: " + (24 * day + 1) + " h, consumer: 0, provider: 1, hours: 12}")
                .collect(Collectors.joining(", ", "economy.jobs=[", "]"));
    }

    @Test
    void theDefaultsAreThoseOfANewNetworkAndItsResolvedScenarioLoads() {
        String resolved = load(CLUB).resolvedYaml();

        for (String usual : new String[] {"type: grant", "grant: 320 cr", "price: 1 cr", "type: node\n"}) {
            assertTrue(resolved.contains(usual), usual + " in " + resolved);
        }
        assertFalse(resolved.contains("stamp"), resolved);
        assertEquals(resolved, load(resolved).resolvedYaml());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "economy.stamp=0.01 cr | it was removed: there are no deposits",
                "economy.witnesses=false | it was removed: the member list names",
                "economy.supply={type: grant, reserve: 5 cr} | it was removed: there is no reserve",
                "economy.supply={type: grant, stewards: 1} | it was removed: a network has one steward",
                "economy.supply={type: treasury} | it was removed: use the supply",
                "economy.shocks=[{at: 1 d, group: members, stewards_steal: 1}] | it was removed: there is no reserve",
                "economy.details=[away-witnesses] | it was removed: a witness that is away",
                "economy.shocks=[{at: 1 d, stewards_silent: 2}] | from 0 to 1",
                "economy.shocks=[{at: 1 d, steward_admits: 2}] | nobody receives the grants",
                "economy.grace=6 d | 7 d"
            })
    void aRemovedOrImpossibleSettingIsRefusedByName(String change, String message) {
        String said =
                assertThrows(RuntimeException.class, () -> load(CLUB, change)).getMessage();
        assertTrue(said.contains(message), said);
    }

    @Test
    void aGrantCanBeSpentAtOnceAndEachLockBurnsAFee() {
        double[][] balances = rows(once(PAIR, jobs(IntStream.of(0))), "balances");

        assertEquals(307_999_000, balances[0][1]);
        assertEquals(332_000_000, balances[1][1]);
    }

    @Test
    void aFoundersBalanceCountsTowardsItsGrantAndOnlyAnAdmissionCreatesOne() {
        assertEquals(12 * 220, value(once(CLUB, "G0.balance=100 cr"), "money.issued"));
        assertEquals(0, value(once(CLUB, "G0.balance=1000 cr"), "money.issued"));
        assertEquals(0, value(once(CLUB, "G0.admitted=0"), "money.issued"));
    }

    @Test
    void moneyAddsUpInARunThatEndsDuringASession() {
        assertEquals(
                1, once(PAIR, jobs(IntStream.of(0)), "duration=5 h").checks().size());
    }

    @Test
    void nobodyIsAdmittedWhileTheStewardIsSilent() {
        assertEquals(24 * 320, value(once(CLUB, "G0.grows_to=24"), "money.issued"));
        assertEquals(12 * 320, value(once(CLUB, "G0.grows_to=24", NO_TESTIMONY), "money.issued"));
    }

    @Test
    void withoutTestimonyAMemberGets72HoursUntilThoseAreFourteenDaysOld() {
        String jobs = jobs(IntStream.concat(IntStream.range(0, 10), IntStream.of(16)));

        ReplicationFindings silent = once(PAIR, jobs, NO_TESTIMONY);

        assertEquals(11, value(once(PAIR, jobs), "trade.sold"));
        assertEquals(6 + 1, value(silent, "trade.sold"));
        assertTrue(value(silent, "ledger.limit_reached") >= 4);
    }

    @Test
    void aFirmLockIsServedBeyondAllLimits() {
        String jobs = jobs(IntStream.range(0, 3));

        assertEquals(3, value(once(PAIR, jobs, "economy.member_trust=0 h"), "trade.sold"));
        assertEquals(0, value(once(PAIR, jobs, "economy.member_trust=0 h", NO_TESTIMONY), "trade.sold"));
    }

    @Test
    void aStrangerWaitsTwoMinutesAndAMemberDoesNot() {
        String job = jobs(IntStream.of(0));

        assertEquals(0, value(once(PAIR, job), "trade.wait"));
        assertEquals(120, value(once(PAIR, job, "G0.admitted=0", "G0.balance=20 cr"), "trade.wait"));
    }

    @ParameterizedTest
    @CsvSource({"0, 2, false", "1, 1, false", "0, 3, true", "1, 2, true"})
    void fiveOfSevenWitnessesDecide(int stewards, int witnesses, boolean isStuck) {
        String shock = "economy.shocks=[{at: 0 d, stewards_silent: %d, witnesses_silent: %d}]";

        assertEquals(
                isStuck ? 100 : 0,
                value(once(CLUB, "economy.days=14", shock.formatted(stewards, witnesses)), "ledger.undecided"));
    }

    @Test
    void theOwnerReplacesWitnessesThatHaveLeft() {
        String groups = "economy.groups=[{name: first, count: 6, sells: {}},"
                + " {name: later, count: 1, grows_to: 40, buys: {per_day: 1, hours: 1}, sells: {available: 0.99}}]";
        String leave = "economy.shocks=[{at: %d d, group: first, leave: 1}]";

        assertEquals(0, value(once(CLUB, groups, leave.formatted(30)), "ledger.undecided"));
        assertTrue(value(once(CLUB, groups, leave.formatted(50)), "ledger.undecided") > 10);
    }

    /** Too few members are left for the places, so the list shrinks to the steward or to four, who then decide everything. */
    @ParameterizedTest
    @CsvSource({"3, 3", "3, 2", "6, 3", "8, 6"})
    void silentWitnessesOfAClubAreNotChosenAgain(int members, int silent) {
        String shock = "economy.shocks=[{at: 1 d, witnesses_silent: %d}]".formatted(silent);

        assertEquals(0, value(once(CLUB, "G0.count=" + members, "economy.days=30", shock), "ledger.undecided"));
    }

    /** Of four witnesses one is removed. Three would need unanimity, so the steward is left alone, as on a live node. */
    @Test
    void aShrunkenListOfWitnessesHasADefaultSize() {
        String groups = "economy.groups=[{name: first, count: 1, sells: {}}, {name: second, count: 1, sells: {}},"
                + " {name: third, count: 1, buys: {per_day: 1, hours: 1}, sells: {}},"
                + " {name: unlisted, count: 1, admitted: 0, sells: {}}]";
        String leave = "economy.shocks=[{at: 1 d, group: first, leave: 1}, {at: 50 d, group: second, leave: 1}]";

        assertEquals(0, value(once(CLUB, groups, leave), "ledger.undecided"));
    }

    @Test
    void aStewardsOwnIdentitiesHandTheirGrantsToItsAccomplice() {
        ReplicationFindings run = once(
                CLUB + "    - {name: steward, count: 1, decides: {type: dumper, hours: 4}}\n",
                "economy.shocks=[{at: 0 d, for: 15 d, group: steward, steward_admits: 52}]");

        assertEquals(3, value(run, "attack.identities"));
        assertEquals(4 * 320, value(run, "attack.issued"));
        assertTrue(value(run, "attack.rented") > 320);
    }
}
