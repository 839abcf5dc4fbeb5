package io.omerta.sim.economics.trust;

import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import java.util.List;

/** Declares the constants of trust and of accusations; the defaults are those of the published programs. */
public final class TrustSchema {
    private static final Key<Double> AGE_RATE = Key.withDefault(
            "age_rate",
            new NumberSchema(Range.atLeast(0)),
            "0.01",
            "Long-run trust gained per day of age, with age: adds.");
    private static final Key<Double> AGE_TAU_DAYS = Key.withDefault(
            "age_tau_days",
            new NumberSchema(Range.above(0)),
            "30",
            "Time constant with which an identity approaches that rate, in days.");
    private static final Key<Double> AGE_MATURITY_DAYS = Key.withDefault(
            "age_maturity_days",
            new NumberSchema(Range.above(0)),
            "90",
            "Age in days from which trust is no longer derated, with age: derates.");
    private static final Key<Double> BASE_CREDIT = Key.withDefault(
            "base_credit",
            new NumberSchema(Range.atLeast(0)),
            "0.1",
            "Trust earned for a perfectly served hour of a standard computer.");
    private static final Key<Double> PASS_QUALITY = Key.withDefault(
            "pass_quality",
            new NumberSchema(Range.UNIT),
            "0.7",
            "Quality threshold: a trade above it earns trust, and one below it loses trust.");
    private static final Key<Double> FAILURE_PENALTY = Key.withDefault(
            "failure_penalty",
            new NumberSchema(Range.atLeast(0)),
            "0.5",
            "Trust lost per standard hour and unit of quality below the threshold.");
    private static final Key<Double> ASSERTION_TAU_DAYS = Key.withDefault(
            "assertion_tau_days", new NumberSchema(Range.above(0)), "90", "E-folding time of an assertion, in days.");
    private static final Key<Double> ASSERTION_RESIDUAL = Key.withDefault(
            "assertion_residual", new NumberSchema(Range.UNIT), "0.1", "Share of an assertion that never decays.");
    private static final Key<Double> UNSUPPORTED_FACTOR = Key.withDefault(
            "unsupported_factor", new NumberSchema(Range.UNIT), "0.5", "Weight of an assertion without evidence.");
    private static final Key<Double> CREDIBILITY_REFERENCE = Key.withDefault(
            "credibility_reference",
            new NumberSchema(Range.above(0)),
            "100",
            "Trust score at which an identity's assertions have full weight.");
    private static final Key<Double> WRONG_ASSERTION_PENALTY = Key.withDefault(
            "wrong_assertion_penalty",
            new NumberSchema(Range.atLeast(0)),
            "0.5",
            "Trust lost for an assertion that later trade contradicts.");

    private static final Key<Double> WINDOW_DAYS = Key.withDefault(
            "window_days",
            new NumberSchema(Range.atLeast(0)),
            "90",
            "Days before the same accuser may accuse the same subject again.");
    private static final Key<Double> FULL_WEIGHT_PURCHASES = Key.withDefault(
            "full_weight_purchases",
            new NumberSchema(Range.above(0)),
            "3",
            "Purchases from the subject after which an accusation counts in full.");
    private static final Key<Double> VERIFICATION_RATE = Key.withDefault(
            "verification_rate",
            new NumberSchema(Range.UNIT),
            "0.1",
            "Share of a provider's trades that are verified.");
    private static final Key<Double> LARGEST_VERIFICATION_RATE = Key.withDefault(
            "largest_verification_rate",
            new NumberSchema(Range.UNIT),
            "0.5",
            "Share of trades that are verified for a provider with many accusations.");

    public static final SchemaNode<TrustParameters> ROOT = ObjectSchema.of(
            "trust parameters",
            List.of(
                    AGE_RATE,
                    AGE_TAU_DAYS,
                    AGE_MATURITY_DAYS,
                    BASE_CREDIT,
                    PASS_QUALITY,
                    FAILURE_PENALTY,
                    ASSERTION_TAU_DAYS,
                    ASSERTION_RESIDUAL,
                    UNSUPPORTED_FACTOR,
                    CREDIBILITY_REFERENCE,
                    WRONG_ASSERTION_PENALTY),
            fields -> new TrustParameters(
                    fields.get(AGE_RATE),
                    fields.get(AGE_TAU_DAYS),
                    fields.get(AGE_MATURITY_DAYS),
                    fields.get(BASE_CREDIT),
                    TrustParameters.PUBLISHED.transactionTau(),
                    fields.get(PASS_QUALITY),
                    fields.get(FAILURE_PENALTY),
                    fields.get(ASSERTION_TAU_DAYS),
                    fields.get(ASSERTION_RESIDUAL),
                    fields.get(UNSUPPORTED_FACTOR),
                    fields.get(CREDIBILITY_REFERENCE),
                    fields.get(WRONG_ASSERTION_PENALTY),
                    TrustParameters.PUBLISHED.solverPrecision(),
                    TrustParameters.PUBLISHED.solverIterations()));

    public static final SchemaNode<AccusationRules> ACCUSATIONS = ObjectSchema.of(
            "rules of accusations",
            List.of(WINDOW_DAYS, FULL_WEIGHT_PURCHASES, VERIFICATION_RATE, LARGEST_VERIFICATION_RATE),
            fields -> new AccusationRules(
                    fields.get(WINDOW_DAYS),
                    fields.get(FULL_WEIGHT_PURCHASES),
                    fields.get(VERIFICATION_RATE),
                    fields.get(LARGEST_VERIFICATION_RATE)));

    private TrustSchema() {}
}
