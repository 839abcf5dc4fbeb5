package io.omerta.sim.network.kademlia;

import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares lookups in Kademlia. */
public final class KademliaSchema implements WorkloadKinds {
    private static final Key<Long> LOOKUPS =
            Key.withDefault("lookups", new IntegerSchema(1, 10_000_000), "1000", "Number of lookups.");
    private static final Key<Long> INTERVAL = Key.withDefault(
            "interval", QuantitySchema.durationAtLeast(1), "100 ms", "Mean time between the starts of two lookups.");
    private static final Key<Long> BUCKET = Key.withDefault(
            "bucket",
            new IntegerSchema(1, 1000),
            "20",
            "Bucket size, and number of closest nodes queried and returned: k.");
    private static final Key<Long> PARALLEL =
            Key.withDefault("parallel", new IntegerSchema(1, 100), "3", "Concurrent requests per lookup: alpha.");
    private static final Key<Long> TIMEOUT = Key.withDefault(
            "timeout", QuantitySchema.durationAtLeast(1), "2 s", "How long a lookup waits for an answer.");
    private static final Key<Double> SILENT = Key.withDefault(
            "silent",
            ProbabilitySchema.probability(),
            "0",
            "Share of nodes that stay in routing tables but never answer, as in an eclipse attack.");

    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(UnionSchema.Kind.of(
                "kademlia",
                "Lookups of random nodes by the XOR metric: hops, time and success.",
                List.of(LOOKUPS, INTERVAL, BUCKET, PARALLEL, TIMEOUT, SILENT),
                fields -> new KademliaSpec(
                        fields.get(LOOKUPS).intValue(),
                        fields.get(INTERVAL),
                        fields.get(BUCKET).intValue(),
                        fields.get(PARALLEL).intValue(),
                        fields.get(TIMEOUT),
                        fields.get(SILENT))));
    }
}
