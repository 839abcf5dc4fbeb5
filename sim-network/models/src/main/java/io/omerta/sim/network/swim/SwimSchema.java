package io.omerta.sim.network.swim;

import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares SWIM. */
public final class SwimSchema implements WorkloadKinds {
    private static final Key<Long> PERIOD = Key.withDefault(
            "period",
            QuantitySchema.durationAtLeast(4),
            "2 s",
            "Protocol period: each member probes one other per period.");
    private static final Key<Long> TIMEOUT = Key.withDefault(
            "timeout",
            QuantitySchema.durationAtLeast(1),
            "700 ms",
            "Timeout before indirect probing; shorter than the period.");
    private static final Key<Long> HELPERS =
            Key.withDefault("helpers", new IntegerSchema(0, 100), "3", "Number of indirect probes.");
    private static final Key<Long> SUSPICION = Key.withDefault(
            "suspicion",
            new IntegerSchema(0, 10_000),
            "5",
            "Periods in which a suspect can refute the suspicion; 0 declares it failed at once.");
    private static final Key<Long> UPDATES = Key.withDefault(
            "updates", new IntegerSchema(1, 1000), "8", "Membership updates piggybacked on each message.");

    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(new UnionSchema.Kind<>(
                "swim",
                "SWIM failure detection: detection time, dissemination time and false positives. It needs a duration.",
                ObjectSchema.of(
                                "swim",
                                List.of(PERIOD, TIMEOUT, HELPERS, SUSPICION, UPDATES),
                                fields -> new SwimSpec(
                                        fields.get(PERIOD),
                                        fields.get(TIMEOUT),
                                        fields.get(HELPERS).intValue(),
                                        fields.get(SUSPICION).intValue(),
                                        fields.get(UPDATES).intValue()))
                        .checking(SwimSchema::check)));
    }

    private static void check(Fields fields) {
        Long period = fields.find(PERIOD);
        Long timeout = fields.find(TIMEOUT);
        if (period != null && timeout != null && timeout >= period) {
            fields.problem(TIMEOUT, "the timeout must be below the period", "");
        }
    }
}
