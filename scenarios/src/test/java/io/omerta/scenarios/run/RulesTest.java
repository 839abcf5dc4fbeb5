package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.rules.Contradiction;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.rules.Ruled;
import io.omerta.protocol.rules.Scope;
import io.omerta.scenarios.load.AttackFolder;
import io.omerta.scenarios.load.Schema;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** How scenarios set rules. {@link EveryRuleIT} shows that each has an effect. */
class RulesTest {
    private static final String NETWORK = "schema_version: 3\nnetwork: {preset: omerta, nodes: 4}\n";
    private static final String SESSIONS = NETWORK + "workload: {type: sessions, sessions: 1}\nduration: 10 min\n";
    private static final String ECONOMY =
            "schema_version: 3\neconomy: {type: nodes, groups: [{name: all, count: 3, sells: {}}]}\n";
    private static final Map<String, String> SCENARIOS = Map.of(
            "sessions",
            SESSIONS,
            "economy",
            ECONOMY,
            "club",
            NETWORK + "workload: {type: club}",
            "plan",
            NETWORK
                    + "workload: {type: plan, challenge: {name: a, title: A, means: {accounts: [{name: x}], moves: [pay]}, bound: {}}}");

    private static RuleSet rules(Scenario scenario) {
        Object subject = switch (scenario.subject()) {
            case Subject.Mesh mesh -> mesh.workload();
            case Subject.Economy economy -> economy.study();
        };
        return ((Ruled) subject).ruleSet();
    }

    private static void assertRefused(String part, Executable loading) {
        String message = String.valueOf(
                assertThrows(InvalidInputException.class, loading).getMessage());
        assertTrue(message.contains(part), message);
    }

    @ParameterizedTest
    @CsvSource({
        "sessions, workload.parameters.AHEAD_MAX=20 s, ahead_max: 20 s",
        "sessions, workload.metered.grace=8 d, grace: 8 d",
        "sessions, workload.ledger.member_trust=5 h, member_trust: 5 h",
        "club, workload.parameters.RECEIPT_EVERY=90 s, receipt_every: 90 s",
        "club, workload.grace=8 d, grace: 8 d",
        "club, workload.ledger.member_trust=5 h, member_trust: 5 h",
        "plan, workload.parameters.RECEIPT_EVERY=90 s, receipt_every: 90 s",
        "plan, workload.challenge.world.grace_days=8, grace: 8 d",
        "plan, workload.challenge.ledger.member_trust=5 h, member_trust: 5 h",
        "economy, economy.grace=8 d, grace: 8 d",
        "economy, economy.member_trust=5 h, member_trust: 5 h"
    })
    void aWorkloadsOwnKeyAndTheRuleAreOneSetting(String kind, String own, String rule) {
        String text = Objects.requireNonNull(SCENARIOS.get(kind));
        String key = own.split("=", 2)[0];
        Scenario byRule = Runs.scenario(text + "\nrules: {" + rule + "}");
        Scenario byOwnKey = Runs.scenario(text, own);

        assertEquals("{" + rule + "}", rules(byRule).toString());
        assertEquals(rules(byRule), rules(byOwnKey));
        assertFalse(byOwnKey.resolvedYaml().contains("rules:"));
        assertEquals(byRule.resolvedYaml(), Runs.scenario(byRule.resolvedYaml()).resolvedYaml());
        assertRefused(
                key + " and rules." + rule.split(":", 2)[0] + " set the same value",
                () -> Runs.scenario(byOwnKey.resolvedYaml() + "rules: {" + rule + "}"));
    }

    @Test
    void overridesVariantsAndSweepsReplaceAValueUnderEitherKey() {
        Scenario varied = Runs.scenario(
                SESSIONS + "variants: [{name: a}, {name: b, set: {workload.parameters: {AHEAD_MAX: 30 s}}}]",
                "rules.ahead_max=20 s");
        Scenario swept = Runs.scenario(
                ECONOMY + "sweep: {axes: [{key: rules.grace, values: [8 d, 9 d]}]}", "economy.grace=20 d");

        assertEquals("{ahead_max: 20 s}", rules(varied.variant("a")).toString());
        assertEquals("{ahead_max: 30 s}", rules(varied.variant("b")).toString());
        assertEquals(
                List.of("{grace: 8 d}", "{grace: 9 d}"),
                Objects.requireNonNull(swept.sweep()).points().stream()
                        .map(point -> rules(point.scenario()).toString())
                        .toList());
    }

    @Test
    void theLedgerFollowsAChangedProtocolFile() {
        Scenario changed = Runs.scenario(
                SESSIONS,
                "workload.changes=[{transaction: '00@2', replace: 'AHEAD_MAX = 60', with: 'AHEAD_MAX = 20'}]");

        assertEquals("{ahead_max: 20 s}", rules(changed).toString());
    }

    @ParameterizedTest
    @FieldSource("io.omerta.protocol.rules.Contradiction#ALL")
    void rulesThatContradictEachOtherAreRefusedWithBothNames(Contradiction pair) {
        ProtocolRule lower = pair.lower();
        ProtocolRule higher = pair.higher();
        long value = Math.max(higher.min(), lower.standard());
        String text = lower.scopes().contains(Scope.SESSIONS) ? SESSIONS : ECONOMY;

        assertRefused(
                "rules." + lower.key() + " (" + lower.text(value + lower.step()) + ") must "
                        + (pair.mayEqual() ? "not exceed" : "be below") + " rules." + higher.key(),
                () -> Runs.scenario(
                        text,
                        "rules." + lower.key() + "=" + lower.text(value + lower.step()),
                        "rules." + higher.key() + "=" + higher.text(value)));
    }

    @Test
    void aRuleAlsoContradictsAStandardValueOrAParameter() {
        assertRefused("rules.risk_period (30 d)", () -> Runs.scenario(ECONOMY, "rules.risk_release=31 d"));
        assertRefused(
                "rules.offer_life (20 s)",
                () -> Runs.scenario(SESSIONS, "rules.offer_timeout=20 s", "workload.parameters.OFFER_LIFE=20 s"));
    }

    @ParameterizedTest
    @CsvSource({
        "RIVAL_WAIT=20 min, rules.rival_wait (20 min) must be below rules.start_soon (10 min)",
        "OFFER_LIFE=5 s, rules.offer_timeout (10 s) must be below rules.offer_life (5 s)",
        "AHEAD_MAX=500 ms, workload.parameters.AHEAD_MAX must be 1 s to 1 h"
    })
    void aParameterIsCheckedAsItsRuleIs(String parameter, String refusal) {
        for (String kind : List.of("sessions", "club", "plan")) {
            assertRefused(
                    refusal,
                    () -> Runs.scenario(
                            Objects.requireNonNull(SCENARIOS.get(kind)), "workload.parameters." + parameter));
        }
    }

    @Test
    void aGroupWithAStrategyLowersItsPriceByTheRules() {
        String text = """
                schema_version: 3
                replications: 1
                economy:
                  type: nodes
                  days: 20
                  groups:
                    - {name: others, count: 4, sells: {price: 1 cr}, decides: {type: node, pricing: fixed}}
                    - name: spenders
                      count: 2
                      buys: {per_day: 1, hours: 4}
                      sells: {price: 4 cr}
                      decides: {type: schedule, strategies: [{price_percent: 100}]}
                """;

        assertNotEquals(
                Runs.metrics(Runs.run(Runs.scenario(text, "rules.price_fall=0"))),
                Runs.metrics(Runs.run(Runs.scenario(text, "rules.price_fall=0.5"))));
    }

    @Test
    void valuesOutsideTheLimitsAndRulesOfOtherWorkloadsAreRefused() {
        assertRefused(
                "rules.grace must be 7 d to 30 d, in steps of 1 d", () -> Runs.scenario(SESSIONS, "rules.grace=7.5 d"));
        assertRefused("rules.fee must be at most 1 cr", () -> Runs.scenario(SESSIONS, "rules.fee=2 cr"));
        assertRefused(
                "rules.fee has no meaning in the workload \"gossip\"",
                () -> Runs.scenario(Runs.GOSSIP, "rules.fee=0 cr"));
    }

    @ParameterizedTest
    @CsvSource({
        "workload.parameters.RECEIPT_EVERY=90s, {receipt_every: 90 s}, {}",
        "workload.parameters.AHEAD_MAX=20s, {ahead_max: 20 s}, {ahead_max: 20 s}",
        "rules.complaint_life=30d, {}, {complaint_life: 30 d}"
    })
    void aSuiteSetsARuleWhereverItHasAMeaning(String override, String ofFullNodes, String ofEconomy) {
        assertEquals(
                List.of(ofFullNodes, ofFullNodes, ofEconomy),
                AttackFolder.load(Path.of("attacks-v3"), List.of(override), List.of("H1", "L15", "M6")).stream()
                        .map(entry -> rules(
                                        entry.scenario().variants().getFirst().scenario())
                                .toString())
                        .toList());
    }

    @Test
    void aSuiteRefusesARuleThatNoneOfItsScenariosReads() {
        assertRefused(
                "--set rules.price_fall has no meaning in any",
                () -> AttackFolder.load(Path.of("attacks-v3"), List.of("rules.price_fall=0.1"), List.of("H1")));
    }

    @Test
    void explainListsEachRuleWithItsUnitAndReason() {
        String text = Schema.explain("rules");
        for (ProtocolRule rule : ProtocolRule.values()) {
            assertTrue(
                    text.contains(rule.key() + ": " + rule.reason() + " The "
                            + rule.unit().noun() + " is " + rule.limits()),
                    rule.key());
        }
    }
}
