package io.omerta.sim.economics.doublespend;

import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the study of how heavy a currency a community needs. */
public final class CurrencyWeightSchema implements StudyKinds {
    private static final Key<Double> CONNECTIVITY = Key.withDefault(
            "connectivity", ProbabilitySchema.probability(), "0.9", "Probability that two members are connected.");
    private static final Key<Double> DETECTION = Key.withDefault(
            "detection",
            ProbabilitySchema.probability(),
            "0.99",
            "Probability that a double spend is detected, with inputs: given.");
    private static final Key<Double> THRESHOLD = Key.withDefault(
            "threshold", ProbabilitySchema.share(), "0.5", "Share of a receiver's peers that must confirm.");
    private static final Key<Long> LATENCY = Key.withDefault(
            "latency",
            QuantitySchema.durationAtLeast(0),
            "100 ms",
            "Time until a payment is final, with inputs: given.");
    private static final Key<WeightStudy.Inputs> INPUTS = Key.withDefault(
            "inputs",
            ChoiceSchema.of(WeightStudy.Inputs.class),
            "given",
            "Whether detection and latency are given, as published, or simulated for 50 nodes.");

    private static final UnionSchema.Kind<WeightStudy> KIND = new UnionSchema.Kind<>(
            "currency-weight",
            "The prototype's currency weight: an index of how much consensus a community needs.",
            ObjectSchema.of(
                    "currency-weight",
                    List.of(CONNECTIVITY, DETECTION, THRESHOLD, LATENCY, INPUTS),
                    fields -> new WeightStudy(
                            fields.get(CONNECTIVITY),
                            fields.get(DETECTION),
                            fields.get(THRESHOLD),
                            fields.get(LATENCY) / 1e9,
                            fields.get(INPUTS))));

    @Override
    public List<UnionSchema.Kind<? extends EconomicStudy>> kinds() {
        return List.of(KIND);
    }
}
