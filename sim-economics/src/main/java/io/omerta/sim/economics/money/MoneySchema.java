package io.omerta.sim.economics.money;

import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import java.util.List;

/** Declares the constants of money; what the documents do not say is ours. */
public final class MoneySchema {
    private static final Key<Double> MINT_FACTOR = Key.withDefault(
            "mint_factor", new NumberSchema(Range.atLeast(0)), "1", "Factor on what the documents mint each day.");
    private static final Key<Double> OPENING_STOCK = Key.withDefault(
            "opening_stock",
            new NumberSchema(Range.atLeast(0)),
            "100",
            "Coins for each inhabitant that the exchange has on the first day.");
    private static final Key<Double> STOCK_DAYS = Key.withDefault(
            "stock_days",
            new NumberSchema(Range.atLeast(0)),
            "2",
            "Days of demand for which the exchange stocks up, if that is more than its opening stock.");
    private static final Key<Double> AMOUNT_K = Key.withDefault(
            "amount_k",
            new NumberSchema(Range.atLeast(0)),
            "0.2",
            "How much more of a large transfer is burnt, for each power of ten of its size.");
    private static final Key<Double> LEAST_LEFT = Key.withDefault(
            "least_left",
            new NumberSchema(Range.UNIT),
            "0.1",
            "Nobody sells coins if less than this part of them is left.");
    private static final Key<Double> RUNWAY_DAYS = Key.withDefault(
            "runway_days", new NumberSchema(Range.above(0)), "90", "Coins that last longer than this are hoarded.");
    private static final Key<Double> HOARDING_WEIGHT = Key.withDefault(
            "hoarding_weight",
            new NumberSchema(Range.atLeast(0)),
            "1",
            "By how much hoarding counts against the share of the mint.");
    private static final Key<Double> EXEMPT_AGE_DAYS = Key.withDefault(
            "exempt_age_days", new NumberSchema(Range.atLeast(0)), "30", "Age up to which nobody hoards.");
    private static final Key<Double> EXEMPT_EARNINGS = Key.withDefault(
            "exempt_earnings", new NumberSchema(Range.atLeast(0)), "100", "Earnings up to which nobody hoards, coins.");
    private static final Key<Double> WORK_COST = Key.withDefault(
            "work_cost",
            new NumberSchema(Range.atLeast(0)),
            "0.1",
            "What an hour of a plain machine costs who lets it work, coins.");
    private static final Key<Double> TRUST_PRICE = Key.withDefault(
            "trust_price",
            new NumberSchema(Range.atLeast(0)),
            "10",
            "Coins to be paid for each unit of trust by who has to make good a loss that his trust does not cover.");

    public static final SchemaNode<MoneyParameters> ROOT = ObjectSchema.of(
            "constants of money",
            List.of(
                    MINT_FACTOR,
                    OPENING_STOCK,
                    STOCK_DAYS,
                    AMOUNT_K,
                    LEAST_LEFT,
                    RUNWAY_DAYS,
                    HOARDING_WEIGHT,
                    EXEMPT_AGE_DAYS,
                    EXEMPT_EARNINGS,
                    WORK_COST,
                    TRUST_PRICE),
            fields -> new MoneyParameters(
                    fields.get(MINT_FACTOR),
                    fields.get(OPENING_STOCK),
                    fields.get(STOCK_DAYS),
                    fields.get(AMOUNT_K),
                    fields.get(LEAST_LEFT),
                    fields.get(RUNWAY_DAYS),
                    fields.get(HOARDING_WEIGHT),
                    fields.get(EXEMPT_AGE_DAYS),
                    fields.get(EXEMPT_EARNINGS),
                    fields.get(WORK_COST),
                    fields.get(TRUST_PRICE)));

    private MoneySchema() {}
}
