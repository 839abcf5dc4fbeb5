package io.omerta.sim.economics.society;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.economics.money.MoneyParameters;
import io.omerta.sim.economics.policy.Levers;
import io.omerta.sim.economics.policy.PolicyRules;
import io.omerta.sim.economics.society.SocietyStudy.Against;
import io.omerta.sim.economics.society.script.CombinedAttack;
import io.omerta.sim.economics.society.script.ExitScam;
import io.omerta.sim.economics.society.script.LongCon;
import io.omerta.sim.economics.society.script.Metropolis;
import io.omerta.sim.economics.society.script.Overselling;
import io.omerta.sim.economics.society.script.Scripts;
import io.omerta.sim.economics.society.script.SybilExplosion;
import io.omerta.sim.economics.society.script.Whitewashing;
import io.omerta.sim.economics.study.Replicated;
import io.omerta.sim.economics.trust.AccusationRules;
import io.omerta.sim.economics.trust.TrustParameters;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.ReplicationModel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class SocietyTest {
    private static final Map<String, Levers> PERTURBED = new TreeMap<>(Map.of(
            "k of payments", Levers.PUBLISHED.withPaymentK(0.3),
            "k of transfers", Levers.PUBLISHED.withTransferK(0.03),
            "isolation threshold", Levers.PUBLISHED.withIsolationThreshold(0.5),
            "tau of transactions", Levers.PUBLISHED.withTransactionTau(100)));

    private static final EconomyRules KEPT = new EconomyRules(
            EconomyRules.CONNECTED.age(),
            EconomyRules.CONNECTED.clusters(),
            EconomyRules.CONNECTED.coins(),
            EconomyRules.CONNECTED.levers(),
            EconomyRules.CONNECTED.transferBurn(),
            EconomyRules.CONNECTED.amountBurn(),
            EconomyRules.CONNECTED.hoarding(),
            EconomyRules.CONNECTED.donations(),
            EconomyRules.CONNECTED.governance(),
            EconomyRules.CONNECTED.testimony(),
            EconomyRules.CONNECTED.liability(),
            EconomyRules.CONNECTED.views(),
            EconomyRules.Shortfall.KEPT);

    private static Map<String, Double> run(
            Script script, @Nullable PolicyRules policy, EconomyRules rules, Levers levers, Against against) {
        return run(new SocietyStudy(script, 300, policy, rules, levers, against));
    }

    private static Map<String, Double> run(SocietyStudy study) {
        EventKernel kernel = new PrimitiveKernel(QueueKind.HEAP);
        ReplicationModel model = study.model(kernel, new RandomStreams(7));
        model.start();
        kernel.runPending(EventKernel.MAX_TIME_NANOS);
        assertTrue(model.checks().stream().allMatch(check -> check.held()), model.checks()::toString);
        Map<String, Double> seen = new TreeMap<>();
        for (Observation each : model.observations()) {
            seen.put(each.name(), each.value());
        }
        return seen;
    }

    private static Map<String, Double> trustOf(Map<String, Double> seen) {
        Map<String, Double> trust = new TreeMap<>(seen);
        trust.keySet().removeIf(name -> !name.startsWith("trust.") && !name.startsWith("cluster."));
        return trust;
    }

    @Test
    void theFirstCurveIsTheTrustOfThoseWhoEarnIt() {
        SocietyStudy study = new SocietyStudy(
                SybilExplosion.THIRTY, 300, null, EconomyRules.CONNECTED, Levers.PUBLISHED, Against.NOTHING);
        CurvePanel first = (CurvePanel)
                Replicated.cut(study, 200 * VirtualTime.DAY).panels().get(0);

        assertEquals(
                List.of("honest providers", "attackers", "consumers"),
                first.curves().stream().map(CurvePanel.Curve::name).toList());
    }

    @TestFactory
    Stream<DynamicTest> everyLeverMovesSomethingInAConnectedEconomy() {
        Script script = SybilExplosion.THIRTY;
        Map<String, Double> before = run(script, null, EconomyRules.CONNECTED, Levers.PUBLISHED, Against.NOTHING);
        return PERTURBED.entrySet().stream()
                .map(lever -> DynamicTest.dynamicTest(
                        lever.getKey(),
                        () -> assertNotEquals(
                                before, run(script, null, EconomyRules.CONNECTED, lever.getValue(), Against.NOTHING))));
    }

    @TestFactory
    Stream<DynamicTest> noLeverMovesTrustAsPublished() {
        Script script = SybilExplosion.THIRTY;
        Map<String, Double> before = run(script, null, EconomyRules.PUBLISHED, Levers.PUBLISHED, Against.NOTHING);
        return PERTURBED.entrySet().stream()
                .map(lever -> DynamicTest.dynamicTest(
                        lever.getKey(),
                        () -> assertEquals(
                                trustOf(before),
                                trustOf(run(
                                        script, null, EconomyRules.PUBLISHED, lever.getValue(), Against.NOTHING)))));
    }

    @Test
    void publishedPolicyMovesNoTrustAtAll() {
        Map<String, Double> seen = run(
                new CombinedAttack(),
                PolicyRules.AGGRESSIVE,
                EconomyRules.PUBLISHED,
                Levers.PUBLISHED,
                Against.NO_POLICY);
        assertTrue(seen.get("policy.changes") > 10);
        assertEquals(0, seen.get("policy.effect.gini"));
        assertEquals(0, seen.get("policy.effect.trust"));
    }

    /** Every script under every rule: the accounts balance, and nothing that is measured depends on what happened. */
    @TestFactory
    Stream<DynamicTest> everyScriptLivesInAConnectedEconomy() {
        return Scripts.all().stream()
                .map(script -> DynamicTest.dynamicTest(script.name(), () -> {
                    SocietyStudy study = new SocietyStudy(
                            script,
                            script instanceof Metropolis ? 20 : 300,
                            PolicyRules.MODERATE,
                            EconomyRules.CONNECTED,
                            Levers.PUBLISHED,
                            Against.HONEST_USE);
                    ReplicationModel fresh = study.model(new PrimitiveKernel(QueueKind.HEAP), new RandomStreams(7));
                    assertEquals(
                            run(study).keySet().stream().toList(),
                            fresh.observations().stream()
                                    .map(Observation::name)
                                    .sorted()
                                    .toList());
                }));
    }

    private static double returnOfOverselling(EconomyRules rules) {
        EconomyParameters parameters = new EconomyParameters(
                TrustParameters.PUBLISHED, AccusationRules.PUBLISHED, MoneyParameters.DOCUMENTED.withoutMint(1000));
        Levers levers = Levers.PUBLISHED.withPaymentK(1);
        return run(new SocietyStudy(new Overselling(), 300, null, rules, levers, parameters, Against.HONEST_USE))
                .getOrDefault("attack.return", Double.NaN);
    }

    /** A tenth of all sales is inspected; each stands for ten. */
    @Test
    void whoSellsMoreThanThereIsPaysBackWhatNobodyHasSeen() {
        double kept = returnOfOverselling(KEPT);
        double refunded = returnOfOverselling(EconomyRules.CONNECTED);
        assertTrue(kept > 0, () -> "returns " + kept);
        assertTrue(refunded < kept / 2, () -> "returns " + refunded + " instead of " + kept);
    }

    @Test
    void anAttackThatNeverComesReturnsWhatHonestWorkDoes() {
        Map<String, Double> seen =
                run(Scripts.all().get(0), null, EconomyRules.CONNECTED, Levers.PUBLISHED, Against.HONEST_USE);
        assertEquals(1, seen.get("attack.honest_wealth.ratio"));
    }

    @Test
    void nothingIsSaidOfAnAttackThatIsStillToCome() {
        Map<String, Double> seen =
                run(new ExitScam(), null, EconomyRules.CONNECTED, Levers.PUBLISHED, Against.HONEST_USE);
        assertEquals(Double.NaN, seen.get("attack.success"));
        assertEquals(Double.NaN, seen.get("attack.unprofitable_until"));
    }

    @Test
    void aDoseWhoseAttackIsStillToComeHasNotBeenTried() {
        Map<String, Double> seen =
                run(new Whitewashing(), null, EconomyRules.CONNECTED, Levers.PUBLISHED, Against.HONEST_USE);
        assertEquals(240, seen.get("attack.unprofitable_until"));
    }

    @Test
    void thePartsOfTheMintAreAllOfIt() {
        Map<String, Double> seen =
                run(new Overselling(), null, EconomyRules.CONNECTED, Levers.PUBLISHED, Against.NOTHING);
        assertEquals(1, seen.get("minted.consumer") + seen.get("minted.provider") + seen.get("minted.attacker"), 1e-12);
    }

    @Test
    void nobodyComplainsOfASwindlerWhoWorksHonestly() {
        SocietyRun honest = new SocietyRun(
                new SocietyStudy(new LongCon(), 300, null, EconomyRules.PUBLISHED, Levers.PUBLISHED, Against.NOTHING),
                new RandomStreams(7),
                true);
        honest.begin();
        for (int day = 0; day < 300; day++) {
            honest.day(day);
        }
        assertEquals(0, honest.society().gate().accepted());
    }
}
