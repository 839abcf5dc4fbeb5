package io.omerta.sim.economics.policy;

import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import java.util.List;

/** Declares where the levers of policy stand at first; the defaults are those of the published programs. */
public final class LeversSchema {
    private static final Key<Double> PAYMENT_K = Key.withDefault(
            "payment_k",
            new NumberSchema(Range.above(0)),
            "0.1",
            "How fast a provider's share of a payment grows with its trust score.");
    private static final Key<Double> TRANSFER_K = Key.withDefault(
            "transfer_k",
            new NumberSchema(Range.above(0)),
            "0.01",
            "How strongly the trust score affects the burn on a transfer.");
    private static final Key<Double> ISOLATION_THRESHOLD = Key.withDefault(
            "isolation_threshold",
            new NumberSchema(Range.UNIT),
            "0.9",
            "Share of internal trade from which a cluster is suspected.");
    private static final Key<Double> TRANSACTION_TAU = Key.withDefault(
            "transaction_tau_days",
            new NumberSchema(Range.above(0)),
            "365",
            "E-folding time of the credit of a transaction, days.");

    public static final SchemaNode<Levers> ROOT = ObjectSchema.of(
            "policy parameters",
            List.of(PAYMENT_K, TRANSFER_K, ISOLATION_THRESHOLD, TRANSACTION_TAU),
            fields -> new Levers(
                    fields.get(PAYMENT_K),
                    fields.get(TRANSFER_K),
                    fields.get(ISOLATION_THRESHOLD),
                    fields.get(TRANSACTION_TAU)));

    private LeversSchema() {}
}
