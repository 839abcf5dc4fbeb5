package io.omerta.scenarios.economy;

import static io.omerta.scenarios.economy.Economies.once;
import static io.omerta.scenarios.economy.Economies.rows;
import static io.omerta.scenarios.economy.Economies.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.economics.nodes.api.TradingStudy;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.shared.FullNodesSpec;
import io.omerta.sim.study.ReplicationFindings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each run by {@code once} also asserts the judge's checks, and each of those has a control. */
class FullNodeEconomyIT {
    private static final String MARKET = """
            schema_version: 3
            replications: 1
            economy:
              type: nodes
              days: 12
              groups: [{name: members, count: 12, buys: {per_day: 0.4, hours: 0.25}, sells: {}}]
            """;

    /** Member 0 buys, 1 sells as a full node, and 2 sells on the shared ledger. */
    private static final String TRIO = """
            schema_version: 3
            replications: 1
            economy:
              type: nodes
              days: 3
              groups:
                - {name: buyer, count: 1, buys: {per_day: 0}}
                - {name: island, count: 1, sells: {price: 60 cr}, decides: {type: node, pricing: fixed}}
                - {name: shop, count: 6, sells: {price: 300 cr}, decides: {type: node, pricing: fixed}}
            full_nodes: {members: {buyer: 1, island: 1}}
            """;

    /** The six islands are the witnesses besides the steward, since the others are less available. */
    private static final String ISLANDS = """
            schema_version: 3
            replications: 1
            economy:
              type: nodes
              days: 20
              groups:
                - {name: buyer, count: 1, sells: {available: 0.999}}
                - {name: island, count: 6, sells: {}}
                - {name: shop, count: 6, sells: {available: 0.999}}
            full_nodes:
              members: {buyer: 1, island: 6, shop: 1}
              faults: [{type: partition, at: 1 d, duration: 19 d, groups: [{group: island}, others]}]
            """;

    private static final String PARTITION =
            "full_nodes.faults=[{type: partition, at: 1 d, duration: 4 h, groups: [[island-1], [shared]]}]";
    private static final String TWO_JOBS =
            "economy.jobs=[{at: 25 h, consumer: 0, provider: 1, hours: 1}, {at: 1510 min, consumer: 0, provider: 2, hours: 1}]";

    private static final String CHEAT =
            "full_nodes.faulty=[{nodes: [buyer-1], behaviour: two-headed-consumer, confidants: [island-1], at: 1 d, duration: 4 h}]";

    private static List<String> violated(Scenario scenario) {
        return Economies.unchecked(scenario).getFirst().checks().stream()
                .filter(check -> !check.held())
                .map(ReplicationFindings.Check::id)
                .toList();
    }

    private static double credits(ReplicationFindings findings, int founder) {
        return rows(findings, "balances")[founder][1] / 1e6;
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 12})
    void realSessionsLeaveTheBalancesOfModelledOnes(int inFull) {
        String fixed = "G0.decides={type: steady}";
        ReplicationFindings modelled = once(MARKET, fixed);
        ReplicationFindings real = once(MARKET, fixed, "full_nodes.members.members=" + inFull);

        assertEquals(value(modelled, "trade.sold"), value(real, "trade.sold"));
        assertEquals(inFull == 12, value(real, "full.sessions") == value(real, "trade.sold"));
        assertTrue(value(real, "full.sessions") > 20);
        assertEquals(0, value(real, "full.contested"));
        for (int member = 0; member < 12; member++) {
            assertEquals(credits(modelled, member), credits(real, member), 0.001);
        }
    }

    @Test
    void aRenewalPaysForNoTimeTwice() {
        ReplicationFindings run =
                once(TRIO, "economy.session=1 h", "economy.jobs=[{at: 1 h, consumer: 0, provider: 1, hours: 2.5}]");

        assertEquals(100, value(run, "trade.served"));
        assertTrue(value(run, "full.sessions") >= 3);
        assertEquals(320 + 150, credits(run, 1), 0.5);
    }

    @Test
    void aRefusedRentalGoesToTheNextProvider() {
        ReplicationFindings run = once(
                TRIO,
                "full_nodes.faulty=[{nodes: [island-1], behaviour: silent-peer}]",
                "economy.jobs=[{at: 1 h, consumer: 0, hours: 0.1}]");

        assertEquals(1, value(run, "full.refused"));
        assertEquals(100, value(run, "trade.served"));
        assertEquals(320, credits(run, 1));
    }

    @Test
    void aVmOutOfReachIsNotServed() {
        ReplicationFindings run = once(
                TRIO,
                "full_nodes.faults=[{type: partition, at: 70 min, duration: 4 h, groups: [[island-1], others]}]",
                "economy.jobs=[{at: 1 h, consumer: 0, provider: 1, hours: 1}]");

        assertEquals(100, value(run, "trade.failed"));
        assertEquals(320 + 10, credits(run, 1), 2.5);
    }

    @Test
    void placesPassOnWhileMembersComeGoSleepAndCrash() {
        ReplicationFindings run = once(
                MARKET,
                "economy.days=25",
                "G0.grows_to=12",
                "G0.leaves_per_year=20",
                "G0.sells={available: 0.7, breaks: 0.1}",
                "full_nodes={members: {members: 12}, faults: [{type: crash, at: 5 d, duration: 1 d, nodes: {count: 2}, lose_durable_state: true}]}");

        assertTrue(rows(run, "members").length > 20);
        assertTrue(value(run, "full.sessions") >= value(run, "trade.sold"), "newcomers were left on the shared ledger");
    }

    @Test
    void aTwoHeadedConsumerRobsTheSideWithoutWitnessesWithinItsTrust() {

        ReplicationFindings robbed = once(TRIO, PARTITION, TWO_JOBS, CHEAT);
        ReplicationFindings guarded =
                once(TRIO, PARTITION, TWO_JOBS, CHEAT, "rules={member_trust: 10 min, allowance_min: 10 min}");

        assertEquals(1, value(robbed, "full.contested"));
        assertEquals(60, value(robbed, "full.lost"), 0.5);
        assertEquals(320, credits(robbed, 1));
        assertLinesMatch(
                List.of("island-1 lost [0-9.]+ cr to buyer-1 on day 1"),
                robbed.highlights().losses());
        // Its trust in a member, 1 % of its 25 hours online, its trust in an anchor, and up to a minute more.
        assertEquals(10 + 15 + 20 + 0.5, value(guarded, "full.lost"), 0.5);
        assertEquals(robbed.trace(), once(TRIO, PARTITION, TWO_JOBS, CHEAT).trace());
    }

    @Test
    void anHonestConsumerOnBothSidesSignsNoRival() {
        ReplicationFindings run = once(TRIO, PARTITION, TWO_JOBS);

        assertEquals(0, value(run, "full.contested"));
        assertEquals(320 + 60, credits(run, 1), 0.5);
    }

    @Test
    void aPlanSignsRivalsAfterWhatItsMemberHasSigned() {
        ReplicationFindings run = once(
                TRIO,
                PARTITION,
                "full_nodes.members.shop=1",
                "economy.jobs=[{at: 1 h, consumer: 0, provider: 1, hours: 0.1}]",
                """
                full_nodes.moves=[
                  {type: pay, at: 25 h, name: first, by: buyer-1, to: shop-1, amount: 300 cr, told: [shared]},
                  {type: pay, at: 26 h, name: second, by: buyer-1, to: island-1, amount: 300 cr, told: [island-1]}]""");

        assertEquals(1, value(run, "full.contested"));
        assertEquals(320 + 300, credits(run, 2));
        assertEquals(320 + 6, credits(run, 1), 0.1);
    }

    @Test
    void theOwnerReplacesSilentWitnessesByForce() {
        ReplicationFindings run = once(
                MARKET,
                "economy.days=20",
                "full_nodes.members.members=3",
                "economy.shocks=[{at: 2 d, witnesses_silent: 3}]");

        assertEquals(1, value(run, "full.forced_terms"));
        assertEquals(0, value(run, "ledger.undecided"));
    }

    /** Member 0 leaves, and 1 gets its place. Without the testimony of 1 there is no quorum. */
    @Test
    void aGuestThatGetsAPlaceTestifiesThere() {
        ReplicationFindings run = once(
                MARKET,
                "economy.days=4",
                "economy.groups=[{name: pair, count: 2, sells: {}}, {name: third, count: 1, sells: {}}]",
                "full_nodes.members.pair=1",
                "economy.shocks=[{at: 1 d, group: pair, leave: 0.5}]",
                "economy.jobs=[{at: 1 h, consumer: 0, provider: 1, hours: 0.1}, {at: 50 h, consumer: 2, provider: 1, hours: 0.1}]");

        assertEquals(2, value(run, "full.sessions"));
        assertEquals(0, value(run, "full.waiting"));
    }

    @Test
    void aNodeThatHasSleptRentsAtTheStartOfTheNextDay() {
        String[] sleepers = {
            "economy.days=8",
            "G0={name: buyer, count: 1, sells: {available: 0.5}, decides: {type: schedule, strategies: [{extra_rentals: 1, rental_hours: 1}]}}",
            "G1.sells.price=1 cr"
        };

        assertEquals(
                credits(once(TRIO.replaceFirst("full_nodes.*", ""), sleepers), 1),
                credits(once(TRIO, sleepers), 1),
                0.1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pause", "crash"})
    void aPlacePassesOnWhileAFaultKeepsItsNodeFromStarting(String fault) {
        ReplicationFindings run = once(
                TRIO,
                "economy.days=5",
                "G1.decides={type: undercutter, renames: 1 d}",
                "full_nodes.faults=[{type: " + fault + ", at: 30 h, duration: 2 d, nodes: [island-1]}]",
                "full_nodes.moves=[{type: pay, at: 50 h, name: gift, by: island-1, to: buyer-1, amount: 1 cr}]");

        assertEquals(320 + 1, credits(run, 0));
    }

    @Test
    void aNodeThatWaitsToRestartMakesNoGift() {
        String pause = "{type: pause, at: 1 h, duration: 2 d, nodes: [island-1]}";
        String ring = "G1.decides={type: ring, names: 1}";
        ReplicationFindings run = once(
                TRIO,
                ring,
                "full_nodes.faults=[" + pause + ", {type: crash, at: 2 h, duration: 1 h, nodes: [island-1]}]");

        assertEquals(1 + 2, value(run, "attack.fake_sales"));
    }

    @Test
    void whatSilentWitnessesLeaveUndecidedIsCountedBeforeTheyReturnForTheJudge() {
        String[] silence = {"economy.days=4", "economy.shocks=[{at: 1 d, witnesses_silent: 3}]"};

        assertEquals(
                value(once(MARKET, silence), "ledger.undecided"),
                value(once(MARKET + "full_nodes: {members: {members: 4}}", silence), "ledger.undecided"),
                1);
    }

    /** The islands are a quorum, until the steward's owner gives up on them. */
    @Test
    void aForcedTermMayOverturnWhatTheWitnessesBeyondAPartitionHaveDecided() {
        ReplicationFindings run = once(
                ISLANDS,
                "full_nodes.moves=[{type: pay, at: 25 h, name: first, by: buyer-1, to: island-1, amount: 300 cr, told: [island-1]},"
                        + " {type: pay, at: 18 d, name: second, by: buyer-1, to: shop-1, amount: 300 cr, told: [shared]}]");

        assertEquals(1, value(run, "full.overturned_by_force"));
    }

    @Test
    void aFirmLockMayBeLostWithTheLastMembersThatHaveIt() {
        ReplicationFindings run = once(
                ISLANDS,
                "economy.days=4",
                "full_nodes.faults[0].duration=3 d",
                "G1.decides={type: undercutter, renames: 2 d}",
                "economy.jobs=[{at: 25 h, consumer: 1, provider: 2, hours: 0.1}]");

        assertEquals(1, value(run, "full.sessions"));
    }

    @Test
    void withoutTestimonyAFirmLockIsLost() {
        assertEquals(
                List.of("earnings-firm"),
                violated(Economies.load(TRIO, PARTITION, TWO_JOBS, CHEAT, "full_nodes.without=[testimony]")));
    }

    @Test
    void withoutTheAllowanceALossExceedsItsBound() {
        String untrusted = "rules={member_trust: 0 h, allowance_min: 10 min}";

        assertEquals(List.of(), violated(Economies.load(TRIO, PARTITION, TWO_JOBS, CHEAT, untrusted)));
        assertEquals(
                List.of("bounded-losses"),
                violated(
                        Economies.load(TRIO, PARTITION, TWO_JOBS, CHEAT, untrusted, "full_nodes.without=[allowance]")));
    }

    @Test
    void withoutRepeatsALostDiskCostsAProviderItsEarnings() {
        String jobs =
                "economy.jobs=[{at: 25 h, consumer: 0, provider: 1, hours: 0.1}, {at: 27 h, consumer: 0, provider: 2, hours: 0.1}]";
        String faults = """
        full_nodes.faults=[
          {type: partition, at: 24 h, duration: 2 h, groups: [[shared], others]},
          {type: partition, at: 26 h, duration: 4 h, groups: [[island-1], others]},
          {type: crash, at: 26 h, duration: 1 min, nodes: [buyer-1], lose_durable_state: true}]""";

        assertEquals(320 + 6, credits(once(TRIO, jobs, faults), 1), 0.1);
        assertEquals(
                List.of("plain-sums", "earnings-confirmed"),
                violated(Economies.load(TRIO, jobs, faults, "full_nodes.without=[repeat]")));
    }

    /** A scenario cannot have such a fault. */
    @Test
    void aPartitionWithoutEndLeavesLedgersApart() {
        Scenario scenario = Economies.load(TRIO, TWO_JOBS);
        TradingStudy study = (TradingStudy) ((Subject.Economy) scenario.subject()).study();
        FullNodesSpec usual = study.fullNodes();
        Fault endless = new Fault.Partition(
                1,
                Fault.FOREVER,
                Fault.PartitionShape.SYMMETRIC,
                List.of(new NodeSelector.Ids(List.of("island-1")), new NodeSelector.Others()),
                0,
                Fault.InFlight.DROP);
        EconomicStudy apart = study.with(new FullNodesSpec(
                usual.places(),
                usual.terrain(),
                List.of(endless),
                List.of(),
                usual.plan(),
                List.of(),
                usual.protocol()));

        assertTrue(violated(scenario.with(new Subject.Economy(apart, AgentsSpec.NONE)))
                .contains("ledgers-agree"));
    }
}
