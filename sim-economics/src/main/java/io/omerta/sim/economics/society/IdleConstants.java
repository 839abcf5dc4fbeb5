package io.omerta.sim.economics.society;

import io.omerta.sim.economics.money.AmountBurn;
import io.omerta.sim.economics.money.MoneyParameters;
import io.omerta.sim.economics.policy.Levers;
import io.omerta.sim.economics.trust.AgeRule;
import io.omerta.sim.economics.trust.Liability;
import io.omerta.sim.economics.trust.TrustParameters;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;

/** The constants of a society that only some rules read. */
final class IdleConstants {
    /** @param rules that read them, as a scenario says it */
    private record Readers(String rules, Predicate<EconomyRules> apply) {}

    private record Constant(String key, Readers readers, ToDoubleBiFunction<EconomyParameters, Levers> value) {
        boolean isIdleIn(SocietyStudy study) {
            return !readers.apply.test(study.rules())
                    && value.applyAsDouble(study.parameters(), study.levers())
                            != value.applyAsDouble(EconomyParameters.DOCUMENTED, Levers.PUBLISHED);
        }
    }

    private static final Readers CONSERVED =
            new Readers("coins: conserved", rules -> rules.coins() == EconomyRules.Coinage.CONSERVED);
    private static final Readers CUMULATING = new Readers(
            "coins: conserved, amount_burn: cumulative",
            CONSERVED.apply.and(rules -> rules.amountBurn() == AmountBurn.CUMULATIVE));
    private static final Readers COVERED =
            new Readers("liability: covered", rules -> rules.liability() == Liability.COVERED);
    private static final Readers ADDING = new Readers("age: adds", rules -> rules.age() == AgeRule.ADDS);
    private static final Readers DERATING = new Readers("age: derates", ADDING.apply.negate());
    private static final Readers WIRED =
            new Readers("levers: wired", rules -> rules.levers() == EconomyRules.Wiring.WIRED);
    private static final Readers TRANSFERS =
            new Readers("levers: wired, coins: conserved", WIRED.apply.and(CONSERVED.apply));
    private static final Readers ISOLATING = new Readers(
            "levers: wired, clusters: isolation",
            WIRED.apply.and(rules -> rules.clusters() != EconomyRules.Clusters.MUTUAL_PAIRS));

    private static final List<Constant> ALL = List.of(
            lever("transfer_k", TRANSFERS, Levers::transferK),
            lever("isolation_threshold", ISOLATING, Levers::isolationThreshold),
            lever("transaction_tau_days", WIRED, Levers::transactionTau),
            trust("age_rate", ADDING, TrustParameters::ageRate),
            trust("age_tau_days", ADDING, TrustParameters::ageTau),
            trust("age_maturity_days", DERATING, TrustParameters::ageMaturity),
            money("mint_factor", CONSERVED, MoneyParameters::mintFactor),
            money("opening_stock", CONSERVED, MoneyParameters::openingStock),
            money("stock_days", CONSERVED, MoneyParameters::stockDays),
            money("amount_k", CUMULATING, MoneyParameters::amountK),
            money("least_left", CONSERVED, MoneyParameters::leastLeft),
            money("runway_days", CONSERVED, MoneyParameters::runwayDays),
            money("hoarding_weight", CONSERVED, MoneyParameters::hoardingWeight),
            money("exempt_age_days", CONSERVED, MoneyParameters::exemptAgeDays),
            money("exempt_earnings", CONSERVED, MoneyParameters::exemptEarnings),
            money("trust_price", COVERED, MoneyParameters::trustPrice));

    private IdleConstants() {}

    /** A sentence for each that differs from its default although the rules of the study do not read it. */
    static List<String> of(SocietyStudy study) {
        return ALL.stream()
                .filter(constant -> constant.isIdleIn(study))
                .map(constant -> "economy." + constant.key + " has no effect: it needs \"" + constant.readers.rules
                        + "\" in economy.rules")
                .toList();
    }

    private static Constant lever(String key, Readers readers, ToDoubleFunction<Levers> value) {
        return new Constant("levers." + key, readers, (parameters, levers) -> value.applyAsDouble(levers));
    }

    private static Constant trust(String key, Readers readers, ToDoubleFunction<TrustParameters> value) {
        return new Constant("trust." + key, readers, (parameters, levers) -> value.applyAsDouble(parameters.trust()));
    }

    private static Constant money(String key, Readers readers, ToDoubleFunction<MoneyParameters> value) {
        return new Constant("money." + key, readers, (parameters, levers) -> value.applyAsDouble(parameters.money()));
    }
}
