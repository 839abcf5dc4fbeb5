package io.omerta.sim.economics.doublespend;

import static io.omerta.sim.economics.doublespend.DetectionSchema.CONNECTIVITIES;
import static io.omerta.sim.economics.doublespend.DetectionSchema.MARKING;
import static io.omerta.sim.economics.doublespend.DetectionSchema.NODES;
import static io.omerta.sim.economics.doublespend.DetectionSchema.TOPOLOGY;

import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SettingsSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the study of when a payment is final. */
public final class FinalitySchema implements StudyKinds {
    private static final Key<List<Double>> THRESHOLDS = Key.withDefault(
            "thresholds",
            SettingsSchema.UNIT,
            "[0.5, 0.6, 0.7, 0.8, 0.9]",
            "Shares of the receiver's peers that must confirm, to compare.");
    private static final Key<Long> TRIALS =
            Key.withDefault("trials", new IntegerSchema(1, 100_000), "40", "Payments at each connectivity.");
    private static final Key<Long> WINDOW =
            Key.withDefault("window", QuantitySchema.durationAtLeast(1), "5 s", "A payment that takes longer fails.");

    private static final UnionSchema.Kind<FinalityStudy> KIND = new UnionSchema.Kind<>(
            "payment-finality",
            "Time until enough of the receiver's peers have confirmed a payment.",
            ObjectSchema.of(
                    "payment-finality",
                    List.of(TOPOLOGY, NODES, CONNECTIVITIES, THRESHOLDS, TRIALS, WINDOW, MARKING),
                    fields -> new FinalityStudy(
                            fields.get(TOPOLOGY),
                            fields.get(NODES).intValue(),
                            fields.get(CONNECTIVITIES),
                            fields.get(THRESHOLDS),
                            fields.get(TRIALS).intValue(),
                            fields.get(WINDOW) / 1e9,
                            fields.get(MARKING))));

    @Override
    public List<UnionSchema.Kind<? extends EconomicStudy>> kinds() {
        return List.of(KIND);
    }
}
