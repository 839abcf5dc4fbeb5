package io.omerta.sim.network.disk;

import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.FaultKinds;
import io.omerta.sim.network.fault.FaultSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.List;
import java.util.Objects;

/** Declares the fault {@code disk}. */
public final class DiskSchema implements FaultKinds {
    private static final Key<Unflushed> UNFLUSHED = Key.withDefault(
            "unflushed",
            ChoiceSchema.of(Unflushed.class),
            "any",
            "What a crash does to unflushed writes. lose, keep: all of them. prefix: keeps the first few. reorder: keeps a random"
                    + " subset. tear: damages one that is not atomic, and keeps those before it. any: draws one for each crash.");
    private static final Key<Long> FLUSH_TIME = Key.optional(
            "flush_time",
            QuantitySchema.durationAtLeast(1),
            "2 to 10 ms",
            "The time of a flush. Its bytes add to it at 200 MB/s.");

    @Override
    public List<Kind<? extends Fault>> kinds() {
        return List.of(FaultSchema.kind(
                "disk",
                "Sets how long flushes take and what a crash leaves of unflushed writes, for the storage of programs and plug-ins.",
                List.of(UNFLUSHED, FLUSH_TIME),
                fields -> new DiskFault(
                        fields.get(FaultSchema.AT),
                        fields.get(FaultSchema.DURATION),
                        fields.get(FaultSchema.NODES),
                        fields.get(UNFLUSHED),
                        Objects.requireNonNullElse(fields.find(FLUSH_TIME), DiskFault.USUAL_TIME))));
    }

    @Override
    public boolean yieldsItsNames() {
        return true; // plug-ins had the name first
    }
}
