package io.omerta.scenarios.load.schema;

import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.workload.Recovery;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import java.util.List;

/** Declares what is asked of sessions after the last fault. */
public final class RecoverySchema {
    /** What is asked, from some time after the last fault on. */
    public record Draft(long afterNanos, int sessions, long intervalNanos) {
        /** @param faults none of which lasts for ever */
        public Recovery after(List<Fault> faults) {
            long healed = faults.stream().mapToLong(Fault::healedAt).max().orElse(0);
            return new Recovery(healed + afterNanos, sessions, intervalNanos);
        }
    }

    private static final Key<Long> AFTER = Key.withDefault(
            "after",
            QuantitySchema.durationAtLeast(0),
            "1 min",
            "Time after the last fault for nodes to catch up, before liveness is checked.");
    private static final Key<Long> SESSIONS = Key.withDefault(
            "sessions",
            new IntegerSchema(0, 1_000_000),
            "10",
            "Extra sessions that start then, in addition to the workload's. Ready-made clients make their final reads instead.");
    private static final Key<Long> INTERVAL =
            Key.withDefault("interval", QuantitySchema.durationAtLeast(1), "5 s", "Time between their starts.");

    public static final SchemaNode<Draft> SCHEMA = ObjectSchema.of(
            "a recovery",
            List.of(AFTER, SESSIONS, INTERVAL),
            fields -> new Draft(fields.get(AFTER), fields.get(SESSIONS).intValue(), fields.get(INTERVAL)));

    private RecoverySchema() {}
}
