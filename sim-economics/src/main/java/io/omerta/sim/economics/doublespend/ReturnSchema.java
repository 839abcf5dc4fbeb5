package io.omerta.sim.economics.doublespend;

import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SettingsSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the table of what a double spend is expected to return. */
public final class ReturnSchema implements StudyKinds {
    private static final Key<List<Double>> DETECTIONS = Key.withDefault(
            "detections", SettingsSchema.UNIT, "[0.2, 0.5, 0.8, 1]", "Detection probabilities to compare.");
    private static final Key<Double> GAIN = Key.withDefault(
            "gain", new NumberSchema(Range.above(0)), "1", "Gain if undetected, as a multiple of the amount.");
    private static final Key<Double> LOSS = Key.withDefault(
            "loss", new NumberSchema(Range.atLeast(0)), "4", "Penalty if detected, as a multiple of the amount.");

    private static final UnionSchema.Kind<ReturnStudy> KIND = new UnionSchema.Kind<>(
            "double-spend-return",
            "The expected return of a double spend by detection probability.",
            ObjectSchema.of(
                    "double-spend-return",
                    List.of(DETECTIONS, GAIN, LOSS),
                    fields -> new ReturnStudy(fields.get(DETECTIONS), fields.get(GAIN), fields.get(LOSS))));

    @Override
    public List<UnionSchema.Kind<? extends EconomicStudy>> kinds() {
        return List.of(KIND);
    }
}
