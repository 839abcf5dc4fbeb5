package io.omerta.sim.economics.society.script;

import io.omerta.sim.economics.money.MoneyParameters;
import io.omerta.sim.economics.money.MoneySchema;
import io.omerta.sim.economics.policy.Levers;
import io.omerta.sim.economics.policy.LeversSchema;
import io.omerta.sim.economics.policy.PolicyRules;
import io.omerta.sim.economics.society.EconomyParameters;
import io.omerta.sim.economics.society.EconomyRules;
import io.omerta.sim.economics.society.EconomyRulesSchema;
import io.omerta.sim.economics.society.Script;
import io.omerta.sim.economics.society.SocietyStudy;
import io.omerta.sim.economics.society.SocietyStudy.Against;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.economics.trust.AccusationRules;
import io.omerta.sim.economics.trust.TrustParameters;
import io.omerta.sim.economics.trust.TrustSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Declares the study of a society. */
public final class SocietySchema implements StudyKinds {
    private static final Key<Script> SCRIPT =
            Key.required("script", new ChoiceSchema<>(scripts()), "The population and its behaviour.");
    private static final Key<Long> DAYS = Key.withDefault(
            "days",
            new IntegerSchema(1, 36_500),
            "720",
            "Length of the run. An attack that begins later is not measured.");
    private static final Key<Optional<PolicyRules>> POLICY = Key.withDefault(
            "policy",
            new ChoiceSchema<>(policies()),
            "moderate",
            "How aggressively the controller adjusts the policy parameters.");
    private static final Key<Levers> LEVERS =
            Key.withDefault("levers", LeversSchema.ROOT, "{}", "Initial values of the policy parameters.");
    private static final Key<TrustParameters> TRUST =
            Key.withDefault("trust", TrustSchema.ROOT, "{}", "Parameters of the trust score.");
    private static final Key<AccusationRules> ACCUSATIONS = Key.withDefault(
            "accusations", TrustSchema.ACCUSATIONS, "{}", "Rules for accusations, and how often trades are verified.");
    private static final Key<MoneyParameters> MONEY =
            Key.withDefault("money", MoneySchema.ROOT, "{}", "Money parameters; used with coins: conserved.");
    private static final Key<EconomyRules> RULES = Key.withDefault(
            "rules",
            EconomyRulesSchema.ROOT,
            "{base: published}",
            "The rules of the economy: published, connected, or some of each.");
    private static final Key<Against> AGAINST = Key.withDefault(
            "against",
            ChoiceSchema.of(Against.class),
            "nothing",
            "A reference run with the same random numbers: without policy (no-policy), or with attackers"
                    + " doing the same work honestly (honest-use).");

    private static final UnionSchema.Kind<SocietyStudy> KIND = new UnionSchema.Kind<>(
            "society",
            "Identities that trade, vouch and cheat, under published or connected rules.",
            ObjectSchema.of(
                    "society",
                    List.of(SCRIPT, DAYS, POLICY, LEVERS, TRUST, ACCUSATIONS, MONEY, RULES, AGAINST),
                    fields -> new SocietyStudy(
                            fields.get(SCRIPT),
                            fields.get(DAYS).intValue(),
                            fields.get(POLICY).orElse(null),
                            fields.get(RULES),
                            fields.get(LEVERS),
                            new EconomyParameters(fields.get(TRUST), fields.get(ACCUSATIONS), fields.get(MONEY)),
                            fields.get(AGAINST))));

    @Override
    public List<UnionSchema.Kind<? extends EconomicStudy>> kinds() {
        return List.of(KIND);
    }

    private static Map<String, Script> scripts() {
        Map<String, Script> scripts = new LinkedHashMap<>();
        Scripts.all().forEach(script -> scripts.put(script.name(), script));
        return scripts;
    }

    private static Map<String, Optional<PolicyRules>> policies() {
        Map<String, Optional<PolicyRules>> policies = new LinkedHashMap<>();
        policies.put("none", Optional.empty());
        policies.put("conservative", Optional.of(PolicyRules.CONSERVATIVE));
        policies.put("moderate", Optional.of(PolicyRules.MODERATE));
        policies.put("aggressive", Optional.of(PolicyRules.AGGRESSIVE));
        return policies;
    }
}
