package io.omerta.sim.network.mempool;

import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares transactions that bid for places in blocks. */
public final class MempoolSchema implements WorkloadKinds {
    private static final Key<Double> LOAD = Key.withDefault(
            "load",
            new NumberSchema(new Range(0, false, 10, true)),
            "0.8",
            "Arrival rate divided by block capacity. At 1 or more, the lowest fees wait indefinitely.");
    private static final Key<Long> CAPACITY =
            Key.withDefault("capacity", new IntegerSchema(1, 100_000), "100", "Transactions in a block.");
    private static final Key<Long> INTERVAL =
            Key.withDefault("interval", QuantitySchema.durationAtLeast(1), "10 min", "Mean time between two blocks.");
    private static final Key<Long> SIZE =
            Key.withDefault("size", QuantitySchema.size(), "250 B", "Size of a transaction.");

    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(UnionSchema.Kind.of(
                "mempool",
                "A fee market for block space: waiting time by fee. It needs a duration.",
                List.of(LOAD, CAPACITY, INTERVAL, SIZE),
                fields -> new MempoolSpec(
                        fields.get(LOAD),
                        fields.get(CAPACITY).intValue(),
                        fields.get(INTERVAL),
                        fields.get(SIZE).intValue())));
    }
}
