package io.omerta.scenarios.economy;

import static io.omerta.scenarios.economy.Economies.once;
import static io.omerta.scenarios.economy.Economies.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.study.ReplicationFindings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Single rentals of the trader "node", whose results can be worked out by hand. */
class NodeRentalsTest {
    private static final String THREE =
            """
            schema_version: 3
            replications: 1
            economy:
              type: nodes
              days: 10
              supply: {type: fixed}
              groups:
                - {name: buyer, count: 1, balance: 1000 cr, buys: {per_day: 0}, decides: {type: node}}
                - {name: cheap, count: 1, sells: {price: 2 cr}, decides: {type: node, pricing: fixed}}
                - {name: dear, count: 1, sells: {price: 3 cr}, decides: {type: node, pricing: fixed}}
              jobs: [{at: 1 h, consumer: 0, hours: 4}]
            """;
    private static final String LONG = "economy.jobs[0].hours=40";
    private static final String BY_BALANCE = "G1.decides.pricing=by-balance";

    private static double of(String metric, String... changes) {
        return value(once(THREE, changes), metric);
    }

    @Test
    void aPriceFallsSlowlyAndRisesWithTheBalanceOverTheGrant() {
        assertEquals(2 * Math.pow(0.97, 10), of("price.median.cheap", BY_BALANCE), 1e-6);
        assertEquals(8, of("price.median.cheap", BY_BALANCE, "G1.balance=640 cr"));
        assertEquals(
                4,
                of(
                        "price.median.cheap",
                        BY_BALANCE,
                        "G1.balance=640 cr",
                        "economy.supply={type: grant, grant: 320 cr}"));
    }

    @Test
    void aNodeThatIsAwayGetsItsGrantAndKeepsItsPrice() {
        ReplicationFindings run = once(THREE, BY_BALANCE, "G1.sells.available=0", "economy.supply={type: grant}");

        assertEquals(2, value(run, "price.median.cheap"));
        assertEquals(320, value(run, "money.issued.cheap"));
    }

    @Test
    void anAdmittedProviderComesFirstIfItIsAffordableAndWithinTheLimit() {
        assertEquals(3, of("price.paid", "G1.admitted=0"));
        assertEquals(2, of("price.paid", "G1.admitted=0", "G0.decides.order=reliable"));
        assertEquals(2, of("price.paid", "G1.admitted=0", "G0.balance=10 cr"));
        assertEquals(
                20,
                of(
                        "price.paid",
                        "G1.admitted=0",
                        "G0.balance=160 cr",
                        "G2.decides={type: overpricer, price: 20 cr, spends: false}"));
        assertEquals(
                2,
                of(
                        "price.paid",
                        "G1.admitted=0",
                        "G0.balance=160 cr",
                        "G2.decides={type: overpricer, price: 21 cr, spends: false}"));
        assertEquals(
                125, of("price.paid", "G1.admitted=0", "G2.decides={type: overpricer, price: 125 cr, spends: false}"));
        assertEquals(100, of("trade.declined", "G0.decides.price_max=1 cr"));
    }

    @Test
    void aProviderThatBrokeOffIsAskedLastDaysLater() {
        String twice = "economy.jobs=[{at: 1 h, consumer: 0, hours: 4}, {at: 5 d, consumer: 0, hours: 4}]";

        assertEquals(50, of("trade.served", twice, "G1.sells.breaks=1"));
        for (String order : List.of("admitted", "cheapest", "nearest")) {
            assertEquals(0, of("trade.served", twice, "G1.sells.breaks=1", "G0.decides.order=" + order), order);
        }
    }

    @Test
    void aRenewalKeepsItsPriceUntilThePresentOneIsTwiceAsHigh() {
        assertEquals(40 * 1.94, of("money.per_member.cheap", LONG, BY_BALANCE), 1e-9);

        // Sessions are renewed every nine hours. At midnight two are paid, so the price is 2 * (4 + 36) / 4.
        String[] small = {LONG, BY_BALANCE, "G1.balance=4 cr", "economy.supply={type: grant, grant: 4 cr}"};
        assertEquals(4 + 27 * 2 + 13 * 10, of("money.per_member.cheap", small), 1e-9);
    }

    @Test
    void aRentalEndsWithTheLastSessionThatItCanLock() {
        assertEquals(100.0 * 12 / 40, of("trade.served_hours", LONG, "G0.balance=47 cr"));
        assertEquals(100.0 * 21 / 40, of("trade.served_hours", LONG, "G0.balance=49 cr"));
    }

    @Test
    void aSessionStopsWhenItsProviderLeavesAndABatchJobResumesFromItsCheckpoint() {
        String leaves = "economy.shocks=[{at: 1 d, group: cheap, leave: 1}]";
        ReplicationFindings plain = once(THREE, LONG, leaves);
        ReplicationFindings batch = once(THREE, LONG, leaves, "G0.buys.retries=1", "G0.buys.checkpoint=3 h");

        assertEquals(100, value(plain, "trade.failed"));
        assertEquals(5, value(plain, "trade.lost_work"), 0.11);
        assertEquals(100, value(batch, "trade.served_hours"));
        assertEquals(100, value(batch, "trade.moved"));
        assertEquals(value(plain, "trade.lost_work") - 3, value(batch, "trade.lost_work"), 1e-9);
        assertEquals(19 * 3, value(batch, "money.per_member.dear"));
    }

    @Test
    void aConsumerThatIsAwayLosesLongRentalsAndPostponesShortOnes() {
        String laptop = "G0.sells={available: 0.5}";
        String week = "economy.jobs[0].hours=168";

        assertEquals(100, of("trade.failed", laptop, week));
        assertEquals(100, of("trade.served", laptop));
        assertEquals(0, of("trade.sold", "G0.sells={available: 0}"));
    }

    @Test
    void anEarlyRenewalEscapesABreakAtTheEndOfItsSession() {
        String late = "G1.decides={type: undercutter, under: 0.5, fails: 1, serves: 0.99}";

        assertEquals(100.0 * 36 / 40, of("trade.served_hours", LONG, late));
    }

    @Test
    void aVmThatRunsWhileItsRenewalsWaitFinishesInTimeAtTheSameCost() {
        String stranger = "G0.admitted=0";
        String job = "economy.jobs[0].hours=22.95";
        String leaves = "economy.shocks=[{at: 1 d, group: cheap, leave: 1}]";
        ReplicationFindings seamless = once(THREE, stranger, "G1.decides.anchors=0", job, leaves);

        assertEquals(100, value(seamless, "trade.served"));
        assertEquals(1000 - 2 * 22.95 - 3 * 0.001, value(seamless, "money.per_member.buyer"), 1e-5);
    }

    @Test
    void aProviderThatLeavesTiesUpItsLockForTheGracePeriod() {
        String jobs = "economy.jobs=[{at: 23 h, consumer: 0, hours: 12}, {at: 5 d, consumer: 0, hours: 4}]";
        String leaves = "economy.shocks=[{at: 1 d, group: cheap, leave: 1}]";
        String poor = "G0.balance=30 cr";

        assertEquals(50, of("trade.no_money", jobs, leaves, poor, "economy.days=12", "economy.jobs[1].at=10 d"));
        assertEquals(
                0,
                of(
                        "trade.no_money",
                        jobs,
                        leaves,
                        poor,
                        "economy.grace=7 d",
                        "economy.days=12",
                        "economy.jobs[1].at=10 d"));
    }

    @Test
    void aBatchJobSpreadsOverAdmittedProvidersBeforeItComparesPrices() {
        String pair = "economy.jobs=[{at: 1 h, consumer: 0, hours: 4}, {at: 1 h, consumer: 0, hours: 4}]";
        String roomy = "G1.sells.machines=2";
        String spread = "G0.decides.order=spread";

        assertEquals(2, of("price.paid", pair, roomy));
        assertEquals(2.5, of("price.paid", pair, roomy, spread));
        assertEquals(2, of("price.paid", pair, roomy, spread, "G2.admitted=0"));
        assertEquals(2, of("price.paid", pair, roomy, spread, "economy.jobs[1].at=2 d"));
    }

    @Test
    void aRentalThatIsNotRenewedMovesOnlyIfItMay() {
        String stops = "G1.sells.enough=1 cr";
        String steady = "G0.decides={type: steady}";

        assertEquals(100, of("trade.failed", LONG, stops));
        assertEquals(100, of("trade.moved", LONG, stops, "G0.buys.moves=true"));
        assertEquals(100, of("trade.moved", LONG, stops, steady));
        assertEquals(100, of("trade.failed", LONG, stops, steady, "G0.buys.moves=false"));
        assertEquals(0, of("trade.moved", LONG, steady));
    }

    @Test
    void aPatientJobWaitsForMoney() {
        String[] earns = {
            "G0.balance=0 cr",
            "G0.sells={price: 1 cr}",
            "G0.decides.pricing=fixed",
            "G2.balance=100 cr",
            "economy.jobs+={at: 12 h, consumer: 2, provider: 0, hours: 10}",
            "G0.buys.waits=20 h"
        };
        assertEquals(50, of("trade.no_money", earns));
        earns[5] = "G0.buys.waits=30 h";
        assertEquals(21.5, of("trade.wait_max", earns), 0.6);
    }

    @Test
    void freeLeasesAndOwnVmsNeedNoMoney() {
        assertEquals(0, of("price.spread", "G1.sells.price=0 cr"));
        assertEquals(0, of("trade.served", LONG, "G0.balance=0 cr"));
        assertEquals(100, of("trade.served", LONG, "G0.balance=0 cr", "G1.sells.price=0 cr", BY_BALANCE));
        assertEquals(100, of("trade.served", LONG, "G0.balance=0 cr", "G0.sells={}", "G0.buys.own_use=true"));
    }

    @Test
    void aLargeVmNeedsALargeSellerAndPaysForEachMachine() {
        ReplicationFindings run =
                once(THREE, "economy.jobs=[]", "G0.buys={per_day: 1, hours: 1, size: 2}", "G2.sells.machines=2");

        assertEquals(3, value(run, "price.paid"));
        assertEquals(6 * value(run, "trade.sold"), value(run, "money.per_member.dear"));
    }

    @Test
    void anAnchorDoesNotWaitLikeAStranger() {
        assertEquals(0, of("trade.wait", "G0.admitted=0"));
        assertEquals(120, of("trade.wait", "G0.admitted=0", "G1.decides.anchors=0"));
    }

    @Test
    void anOwnerCanStopSellingAtSoManyHoursOfTheMedianPrice() {
        assertEquals(3, of("price.paid", "G1.balance=30 cr", "G1.sells.enough_hours=10"));
        assertEquals(2, of("price.paid", "G1.balance=29 cr", "G1.sells.enough_hours=10"));
    }

    @Test
    void aGiftRaisesACompetitorsPrice() {
        ReplicationFindings run =
                once(THREE, BY_BALANCE, "G2.balance=500 cr", "G2.decides={type: giver, amount: 480 cr, under: 0.5}");

        assertEquals(480, value(run, "attack.gifts"));
        assertEquals(6, value(run, "price.median.cheap"));
        assertEquals(3, value(run, "price.median.dear"));
    }

    @Test
    void parkedMoneyDoesNotRaiseAPrice() {
        String parker = "G2.decides={type: parker, spends: false, keeps: %d cr}";

        assertEquals(30, of("price.median.dear", "G2.balance=1600 cr", parker.formatted(1600)));
        assertEquals(
                3 * (160 - 0.001) / 160, of("price.median.dear", "G2.balance=1600 cr", parker.formatted(160)), 1e-6);
    }

    @Test
    void aPluginSeesAdmissionAndOutcomesAndReportsAMetric(@TempDir Path folder) throws IOException {
        Path plugin = Files.writeString(
                folder.resolve("Wary.java"),
                """
                import io.omerta.sim.economics.nodes.api.*;
                import io.omerta.sim.schema.UnionSchema.Kind;
                import java.util.List;

                public final class Wary implements TraderKinds, TraderSpec, Trader {
                    public List<Kind<? extends TraderSpec>> kinds() {
                        return List.of(Kind.of("wary", "Counts losses.", List.of(), fields -> this));
                    }
                    public Trader create() { return this; }
                    public List<Metric> metrics() { return List.of(new Metric("wasted", "paid in vain", "cr")); }
                    public Offer choose(Member self, Job job, List<Offer> offers) {
                        return offers.stream().filter(Offer::isAdmitted).findFirst().orElse(null);
                    }
                    public void ended(Member self, Outcome outcome) {
                        self.report("wasted", outcome.isComplete() ? 0 : outcome.paidMicros() / 1e6);
                    }
                }
                """);
        String text = THREE.replace("{type: node}", "{type: wary}") + "plugins: ['" + plugin + "']\n";

        assertEquals(6, value(once(text, "G1.admitted=0", "G2.sells.breaks=1"), "trader.wasted.buyer"));
    }
}
