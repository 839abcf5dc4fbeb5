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
            "mint_factor", new NumberSchema(Range.atLeast(0)), "1", "Multiplier on the prototype's daily minting.");
    private static final Key<Double> OPENING_STOCK = Key.withDefault(
            "opening_stock",
            new NumberSchema(Range.atLeast(0)),
            "100",
            "The exchange's initial stock of coins per member.");
    private static final Key<Double> STOCK_DAYS = Key.withDefault(
            "stock_days",
            new NumberSchema(Range.atLeast(0)),
            "2",
            "Days of demand for which the exchange stocks up, if that is more than its opening stock.");
    private static final Key<Double> AMOUNT_K = Key.withDefault(
            "amount_k",
            new NumberSchema(Range.atLeast(0)),
            "0.2",
            "Extra share of a large transfer that is burnt, per power of ten of its size.");
    private static final Key<Double> LEAST_LEFT = Key.withDefault(
            "least_left",
            new NumberSchema(Range.UNIT),
            "0.1",
            "Members do not sell coins if less than this share survives the burn.");
    private static final Key<Double> RUNWAY_DAYS = Key.withDefault(
            "runway_days",
            new NumberSchema(Range.above(0)),
            "90",
            "Coins beyond this many days of spending count as hoarded.");
    private static final Key<Double> HOARDING_WEIGHT = Key.withDefault(
            "hoarding_weight",
            new NumberSchema(Range.atLeast(0)),
            "1",
            "Weight of the hoarding penalty on a member's share of minted coins.");
    private static final Key<Double> EXEMPT_AGE_DAYS = Key.withDefault(
            "exempt_age_days",
            new NumberSchema(Range.atLeast(0)),
            "30",
            "Age up to which an identity is exempt from the hoarding penalty.");
    private static final Key<Double> EXEMPT_EARNINGS = Key.withDefault(
            "exempt_earnings",
            new NumberSchema(Range.atLeast(0)),
            "100",
            "Earnings up to which an identity is exempt from the hoarding penalty, in coins.");
    private static final Key<Double> WORK_COST = Key.withDefault(
            "work_cost",
            new NumberSchema(Range.atLeast(0)),
            "0.1",
            "A provider's cost for an hour of a standard computer, in coins.");
    private static final Key<Double> TRUST_PRICE = Key.withDefault(
            "trust_price",
            new NumberSchema(Range.atLeast(0)),
            "10",
            "Coins owed per unit of loss that an identity's trust score does not cover.");

    public static final SchemaNode<MoneyParameters> ROOT = ObjectSchema.of(
            "money parameters",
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
