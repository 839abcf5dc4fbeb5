package io.omerta.sim.economics.doublespend;

import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.SettingsSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the study of an economy in which double spends cost trust. */
public final class PenaltySchema implements StudyKinds {
    private static final Key<Long> PEOPLE =
            Key.withDefault("people", new IntegerSchema(1, 100_000), "100", "Number of members.");
    private static final Key<Double> ATTACKERS = Key.withDefault(
            "attackers", ProbabilitySchema.share(), "0.05", "Share of members that double-spend, rounded down.");
    private static final Key<Long> ROUNDS =
            Key.withDefault("rounds", new IntegerSchema(1, 100_000), "500", "Number of rounds.");
    private static final Key<List<Double>> DETECTIONS = Key.withDefault(
            "detections", SettingsSchema.UNIT, "[0.5, 0.7, 0.9, 0.95, 0.99]", "Detection probabilities to compare.");
    private static final Key<List<Double>> MULTIPLIERS = Key.withDefault(
            "multipliers",
            SettingsSchema.POSITIVE,
            "[1, 5, 10]",
            "Penalties to compare: the trust score lost for a detected double spend of 100 coins.");

    private static final UnionSchema.Kind<PenaltyStudy> KIND = new UnionSchema.Kind<>(
            "double-spend-penalty",
            "Inflation and attacker profit when some double spends are detected and cost trust.",
            ObjectSchema.of(
                    "double-spend-penalty",
                    List.of(PEOPLE, ATTACKERS, ROUNDS, DETECTIONS, MULTIPLIERS),
                    fields -> new PenaltyStudy(
                            fields.get(PEOPLE).intValue(),
                            fields.get(ATTACKERS),
                            fields.get(ROUNDS).intValue(),
                            fields.get(DETECTIONS),
                            fields.get(MULTIPLIERS))));

    @Override
    public List<UnionSchema.Kind<? extends EconomicStudy>> kinds() {
        return List.of(KIND);
    }
}
