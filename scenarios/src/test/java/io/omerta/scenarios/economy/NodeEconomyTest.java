package io.omerta.scenarios.economy;

import static io.omerta.scenarios.economy.Economies.SMALL;
import static io.omerta.scenarios.economy.Economies.once;
import static io.omerta.scenarios.economy.Economies.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.study.ReplicationFindings;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeEconomyTest {
    /** One job of 50 hours, which takes sessions of 21, 21 and 8. */
    private static final String PAIR =
            """
            schema_version: 3
            replications: 1
            economy:
              type: nodes
              days: 10
              supply: {type: fixed}
              groups:
                - {name: buyer, count: 1, balance: 200 cr, buys: {per_day: 0}, decides: {type: steady}}
                - {name: seller, count: 1, sells: {price: 2 cr}, decides: {type: steady}}
              jobs: [{at: 1 d, consumer: 0, hours: 50}]
            """;

    @Test
    void welfareIsTheCloudBillSavedLessEnergyAndCapital() {
        ReplicationFindings run =
                once(PAIR, "economy.home_capital=0.4", "economy.shocks=[{at: 1 d, energy_price: 2, cloud_price: 3}]");

        assertEquals(50 * 0.3, value(run, "welfare.buyer"), 1e-9);
        assertEquals(-50 * (0.05 + 0.4 * 0.0375), value(run, "welfare.seller"), 1e-9);
        assertEquals(100, value(run, "money.per_member.seller"));
    }

    @Test
    void aLongJobGoesToTheCloudWhenItsMoneyRunsOut() {
        ReplicationFindings run = once(PAIR, "G0.balance=84.01 cr");

        assertEquals(100, value(run, "trade.no_money"));
        assertEquals(42, value(run, "trade.served_hours"), 1e-9);
        assertEquals(2.9, value(run, "cloud.revenue"), 1e-9);
    }

    @Test
    void aProviderThatAsksForMoreThanAMinuteAheadIsRefused() {
        assertEquals(100, value(once(PAIR, "G1.decides={type: degrading, ahead: 61 s}"), "trade.no_seller"));
        assertEquals(60, value(once(PAIR, "G1.decides={type: degrading, over: 1 d}"), "trade.lost_pay_max"));
    }

    @Test
    void variantsFaceTheSameDemand() {
        ReplicationFindings usual = once(SMALL, "G0.grows_to=90", "G0.leaves_per_year=2");
        ReplicationFindings other = once(
                SMALL,
                "G0.grows_to=90",
                "G0.leaves_per_year=2",
                "economy.supply={type: fixed}",
                "G0.decides={type: calculating}");

        assertEquals(value(usual, "trade.wanted"), value(other, "trade.wanted"));
        assertEquals(90, value(usual, "members"));
        assertTrue(value(other, "members") < 20);
    }

    @Test
    void shocksActOnTheirDaysOnly() {
        assertEquals(
                value(once(SMALL, "economy.days=130"), "trade.wanted"),
                value(once(SMALL, "economy.shocks=[{at: 10 d, for: 30 d, demand: 2}]"), "trade.wanted"));
        assertEquals(15, value(once(SMALL, "economy.shocks=[{at: 10 d, leave: 0.25}]"), "members"));
        assertEquals(
                8,
                value(
                        once(
                                PAIR,
                                "economy.jobs=[]",
                                "economy.shocks=[{at: 2 d, for: 1 d, group: buyer, spend_all: true}]"),
                        "money.per_member.seller"));
    }

    @Test
    void theCloudCutsItsPriceOnlyIfItLosesHalfOfItsBusiness() {
        assertTrue(value(once(SMALL, "economy.cloud={response: price-cut}"), "cloud.price") < 0.04);
        assertEquals(
                0.1,
                value(once(SMALL, "economy.cloud={response: price-cut, members_share: 0.5}"), "cloud.price"),
                1e-9);
    }

    @Test
    void anExchangeMovesDollarsFromBuyersToSellersAndCreatesNone() {
        ReplicationFindings run =
                once(PAIR, "economy.days=300", "G0.buys.per_day=0.3", "economy.exchange={}", "economy.jobs=[]");
        double hours = 4 * value(run, "trade.sold");

        assertTrue(hours > 200);
        assertEquals(0.075 * hours, value(run, "welfare"), 1e-9);
        assertEquals(value(run, "exchange.volume") - 0.025 * hours, value(run, "welfare.seller"), 1e-9);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "by-balance, wants_hours: 1000 | -1",
                "by-balance, wants_hours: 1 | 1",
                "by-load, load: 0.5 | -1",
                "by-load, load: 0 | 1"
            })
    void pricesMoveTowardsWhatATraderWants(String trader, int direction) {
        assertEquals(
                direction,
                Math.signum(value(
                                once(
                                        SMALL,
                                        "G0.buys.per_day=2",
                                        "G0.balance=300 cr",
                                        "G0.sells.enough=400 cr",
                                        "G0.decides={type: " + trader + "}"),
                                "price.median")
                        - 2));
    }

    @Test
    void moneyAndDemandAddUpInRandomEconomies() {
        List<String> traders = List.of(
                "by-load",
                "hoarder",
                "calculating",
                "ring",
                "sybil, admitted: 3",
                "dust",
                "dumper",
                "silent-witness",
                "degrading, over: 9 d");
        List<String> supplies = List.of("grant", "fixed", "per-name", "per-sale");
        for (int seed = 0; seed < traders.size() * supplies.size(); seed++) {
            ReplicationFindings run = once(
                    SMALL,
                    "seed=" + seed,
                    "economy.days=25",
                    "duration=" + (20 + seed) + " d",
                    "economy.neighbours=" + (1 + seed),
                    "economy.exchange={}",
                    "G0.balance=30 cr",
                    "G0.grows_to=30",
                    "G0.leaves_per_year=9",
                    "G0.buys={per_day: 0.5, machines: 1.5, hours: {law: lognormal, mean: 9, cv: 3}}",
                    "economy.supply={type: " + supplies.get(seed % supplies.size()) + "}",
                    "economy.groups+={name: others, count: 4, balance: 50 cr, buys: {}, sells: {spread: 1, available: 0.7}, decides: {type: "
                            + traders.get(seed % traders.size()) + "}}");

            assertEquals(
                    100,
                    Stream.of("served", "no_money", "no_seller", "declined", "failed", "outside")
                            .mapToDouble(outcome -> value(run, "trade." + outcome))
                            .sum(),
                    1e-9);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "  shocks: [{at: 100 d, demand: 2}] | 17: error: the shock of day 100 is outside the run of 100 days",
                "  shocks: [{at: 36 h, demand: 2}] | must be whole days",
                "  shocks: [{at: 1 d, group: member, demand: 2}] | did you mean \"members\"?",
                "  shocks: [{at: 1 d}] | this shock changes nothing",
                "  shocks: [{at: 1 d, stewards_silent: 6}] | from 0 to 1",
                "  shocks: [{at: 1 d, cloud_price: -1}] | cloud_price",
                "  cloud: {price: -0.1} | economy.cloud.price",
                "  jobs: [{at: 1 d, consumer: 20, hours: 1}] | numbered from 0 to 19",
                "    - {name: b, count: 1, sells: {price: -2 cr}} | sells.price",
                "    - {name: b, count: 1} | neither buys nor sells",
                "    - {name: members, count: 1, sells: {}} | two groups are named",
                "    - {name: b, count: 5, grows_to: 2, sells: {}} | cannot grow from 5 to 2",
                "    - {name: b, count: 1, decides: {type: ring, from: 200 d}} | attack of day 200 is outside",
                "    - {name: b, count: 1, buys: {hours: {law: quantiles, shares: [0, 0.5], values: [1, 2]}}} | end with 1"
            },
            ignoreLeadingAndTrailingWhitespace = false)
    void badInputIsReportedWithItsLine(String line, String expected) {
        String message = String.valueOf(assertThrows(InvalidInputException.class, () -> Economies.load(SMALL + line))
                .getMessage());

        assertTrue(message.startsWith("test.yaml:8:") && message.contains(expected.strip()), message);
    }

    @Test
    void shocksInTheOrderBookMarketPointToThisStudy() {
        String text = "schema_version: 3\neconomy: {type: compute-market, shocks: [{at: 5 d, demand: 2}]}";

        assertTrue(String.valueOf(assertThrows(InvalidInputException.class, () -> Economies.load(text))
                        .getMessage())
                .contains("economy.type: nodes"));
    }
}
