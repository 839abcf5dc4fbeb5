package io.omerta.sim.network.workload;

import io.omerta.sim.network.workload.WorkloadSpec.Arrivals;
import io.omerta.sim.network.workload.WorkloadSpec.Ping;
import io.omerta.sim.network.workload.WorkloadSpec.Targets;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the ping workload. */
public final class PingSchema implements WorkloadKinds {
    private static final Key<Long> INTERVAL = Key.withDefault(
            "interval", QuantitySchema.durationAtLeast(1), "1 s", "Mean time between two messages of a node.");
    private static final Key<Long> SIZE = Key.withDefault("size", QuantitySchema.size(), "100 B", "Size of a message.");
    private static final Key<Targets> TARGETS = Key.withDefault(
            "targets",
            ChoiceSchema.of(Targets.class),
            "overlay",
            "Destination of each message: any node, uniformly at random, or a random overlay neighbour.");
    private static final Key<Arrivals> ARRIVALS = Key.withDefault(
            "arrivals",
            ChoiceSchema.of(Arrivals.class),
            "poisson",
            "Times between messages: exponential (poisson), or all equal with a random phase (periodic).");

    private static final UnionSchema.Kind<Ping> KIND = new UnionSchema.Kind<>(
            "ping",
            "Plain messages from every node, to exercise the network alone. It needs a duration.",
            ObjectSchema.of(
                    "ping",
                    List.of(INTERVAL, SIZE, TARGETS, ARRIVALS),
                    fields -> new Ping(
                            fields.get(INTERVAL), fields.get(SIZE), fields.get(TARGETS), fields.get(ARRIVALS))));

    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(KIND);
    }
}
