package io.omerta.scenarios.economy;

import static io.omerta.scenarios.economy.Economies.load;
import static io.omerta.scenarios.economy.Economies.once;
import static io.omerta.scenarios.economy.Economies.rows;
import static io.omerta.scenarios.economy.Economies.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Small networks of the trader "node" with the supply "grant", each beside a control without the rule in question. */
class NodeMarketTest {
    private static final String CLUB =
            """
            schema_version: 3
            replications: 1
            economy:
              type: nodes
              days: 150
              supply: {type: grant, grant: 160 cr}
              groups:
                - {name: members, count: 16, balance: 160 cr, buys: {per_day: 0.2, hours: 4}, sells: {price: 2 cr}, decides: {type: node}}
            """;
    private static final String FIXED = "G0.decides.pricing=fixed";

    private static String with(String group) {
        return CLUB + "    - {name: others, " + group + "}\n";
    }

    private static void assertServed(double least, double most, ReplicationFindings run) {
        double served = value(run, "trade.served");
        assertTrue(served >= least && served <= most, served + " % served");
    }

    @Test
    void atFixedPricesTheNearestProvidersCollectTheMoney() {
        assertServed(0, 80, once(CLUB, "economy.days=300", FIXED, "G0.decides.order=nearest"));
        assertServed(99, 100, once(CLUB, "economy.days=300", "G0.decides.order=nearest"));
    }

    @Test
    void heavyUsersEarnTheirMoneyBack() {
        String uneven = with(
                "count: 3, balance: 160 cr, buys: {per_day: 0.8, hours: 4}, sells: {price: 2 cr}, decides: {type: node}");

        assertServed(90, 100, once(uneven, "G0.buys.per_day=0.05"));
        assertServed(0, 65, once(uneven, "G0.buys.per_day=0.05", FIXED, "G1.decides.pricing=fixed"));
    }

    @Test
    void anUnadmittedSellerChangesNoGrant() {
        String outsider = with("count: 1, admitted: 0, sells: {price: 1.95 cr, machines: 4}, decides: {type: steady}");
        String dear = "G1.sells.price=2.05 cr";
        String buys = "G0.decides={type: steady}";

        assertEquals(16 * 110, value(once(outsider, buys, "G0.balance=50 cr"), "money.issued"));
        assertEquals(16 * 110, value(once(outsider, buys, "G0.balance=50 cr", dear), "money.issued"));
    }

    @Test
    void newNamesDefeatTheMemoryOfFailuresButNotAdmission() {
        String renaming = with(
                "count: 3, admitted: 0, sells: {price: 2 cr, machines: 4}, decides: {type: undercutter, under: 0.1, fails: 1, renames: 5 d}");
        ReplicationFindings defended = once(renaming);

        assertServed(100, 100, defended);
        assertEquals(3 * 29, value(defended, "attack.identities"));
        assertServed(0, 20, once(renaming, "G0.decides.order=reliable"));
        assertServed(85, 100, once(renaming, "G0.decides.order=reliable", "G1.decides.renames=999 d"));
    }

    @Test
    void hoardersStarveOnlyMembersWithFixedPrices() {
        String hoarding = with("count: 5, sells: {price: 2 cr}, decides: {type: undercutter}");

        assertServed(97, 100, once(hoarding));
        assertServed(0, 75, once(hoarding, FIXED));
    }

    @Test
    void aFalseIdentityGetsOneGrant() {
        ReplicationFindings run = once(
                with("count: 1, admitted: 0, decides: {type: sybil, names: 9, admitted: 2}"),
                "economy.days=30",
                "economy.supply={type: grant, grant: 70 cr}");

        assertEquals(140, value(run, "attack.issued"));
        assertEquals(70, value(run, "attack.issued_max"));
    }

    @Test
    void aGrantWaitsForAdmissionAndTheSteward() {
        assertEquals(2 * 160, issuedToTwoNewcomers("economy.admission.after=3 d"));
        assertEquals(0, issuedToTwoNewcomers("economy.admission.after=6 d"));
        assertEquals(160, issuedToTwoNewcomers("economy.admission.most=17"));
        assertEquals(2 * 160, issuedToTwoNewcomers("economy.shocks=[{at: 0 d, for: 4 d, stewards_silent: 1}]"));
        assertEquals(0, issuedToTwoNewcomers("economy.shocks=[{at: 0 d, for: 6 d, stewards_silent: 1}]"));
    }

    private static double issuedToTwoNewcomers(String change) {
        String text = with("count: 1, admitted: 0, decides: {type: sybil, names: 2, admitted: 2}");
        return value(once(text, "economy.days=6", change), "money.issued");
    }

    @Test
    void oneCheapOfferDoesNotPutARichNetworkOverThePriceLimit() {
        String bait = with(
                "count: 1, admitted: 0, sells: {price: 2 cr}, decides: {type: undercutter, under: 0.02, fails: 1}");

        assertServed(100, 100, once(bait, "economy.days=20", "G0.balance=4000 cr"));
        assertServed(0, 0, once(bait, "economy.days=20", "G0.balance=4000 cr", "G0.decides.price_max=20 cr"));
    }

    @Test
    void anOversizedVmAndAnIdleCycleAreWarnedOf() {
        String brief = CLUB.replace("days: 150", "days: 3").replace("balance: 160 cr", "balance: 0 cr");

        assertEquals(List.of(), once(brief).notices());
        assertTrue(once(brief, "G0.buys.size=2").notices().toString().contains("fit no seller"));
        assertTrue(UnusedSettings.of(load(with("count: 1, decides: {type: undercutter, cycle: 90 d}")))
                .toString()
                .contains("\"cycle\" has no effect"));
    }

    @Test
    void onlyThoseWhoQuitByAShockStillCountAsDemand() {
        assertEquals(50, value(once(CLUB, "economy.shocks=[{at: 0 d, leave: 0.5}]"), "trade.outside"), 8);
        assertEquals(0, value(once(CLUB, "G0.leaves_per_year=3"), "trade.outside"));
    }

    @Test
    void theTableOfMembersIncludesNewcomersAndAddsUpToTheMetrics() {
        ReplicationFindings run = once(with("count: 1, grows_to: 8, buys: {per_day: 1}"));
        Records table = run.records().get(1);

        assertEquals(24, rows(run, "members").length);
        int group = table.columns().indexOf("group");
        assertEquals("others", table.text(group, table.rows()[23][group]).orElseThrow());
        assertEquals(value(run, "trade.wanted"), sum(table, "wanted"));
        assertEquals(value(run, "trade.sold"), sum(table, "served"));
        assertEquals(
                16 * 160 + value(run, "money.issued") - 0.001 * value(run, "trade.sold"),
                sum(table, "balance_ucr") / 1e6,
                1e-6,
                "each lock burns a fee");
    }

    private static double sum(Records table, String column) {
        return Arrays.stream(table.rows())
                .mapToDouble(row -> row[table.columns().indexOf(column)])
                .sum();
    }

    /** A rental that is lost, or finished twice, would make the demand differ from that of the plain network. */
    @Test
    void moneyAndDemandAddUpWhateverOwnersAndAttackersDo() {
        String text = with("count: 3, balance: 400 cr, sells: {price: 2 cr, machines: 2}, decides: {type: undercutter}")
                // A member that is away on the last day never asks again, so the last ten days have no new jobs.
                .replace("days: 150", "days: 35\n  shocks: [{at: 25 d, demand: 0}]")
                .replace("hours: 4}", "hours: {law: exponential, mean: 25}}, grows_to: 20, leaves_per_year: 6");
        List<String> changes = List.of(
                "G0.buys.retries=2",
                "G0.buys.waits=30 h",
                "G0.buys.own_use=true",
                "G0.buys.moves=false",
                "G0.buys.size={law: choice, values: [1, 2]}",
                "G0.sells.machines=3",
                "G0.sells.available=0.6",
                "G0.sells.breaks=0.2",
                "G0.sells.enough_hours=90",
                "G0.sells.price=0 cr",
                "G0.sells.price=0.000001 cr",
                "G0.sells.price=5 cr",
                "G0.decides.order=nearest",
                "economy.prepaid=true",
                "economy.details=[attackers-everywhere]",
                "economy.neighbours=8",
                "economy.session=3 h",
                "economy.admission={after: 2 d, most: 15}");
        List<String> attackers = List.of(
                "undercutter, fails: 0.5, silent: true, renames: 2 d",
                "undercutter, dumps: true, from: 15 d, hours: 100",
                "undercutter, bargain: 1.9 cr",
                "giver, amount: 30 cr, keeps: 100 cr",
                "parker",
                "overpricer");
        double wanted = value(once(text), "trade.wanted");
        Random random = new Random(1);
        for (int i = 0; i < Integer.getInteger("omerta.economies", 18); i++) {
            String[] drawn = Stream.concat(
                            Stream.of("G1.decides={type: " + attackers.get(i % attackers.size()) + "}"),
                            changes.stream().filter(change -> random.nextInt(3) == 0))
                    .toArray(String[]::new);

            assertEquals(wanted, value(once(text, drawn), "trade.wanted"), Arrays.toString(drawn));
        }
    }
}
