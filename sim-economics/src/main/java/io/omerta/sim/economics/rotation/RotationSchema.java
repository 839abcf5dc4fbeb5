package io.omerta.sim.economics.rotation;

import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the study of somebody who moves its wealth to fresh identities. */
public final class RotationSchema implements StudyKinds {
    private static final Key<Long> PUPPETS = Key.withDefault(
            "puppets",
            new IntegerSchema(1, 100),
            "1",
            "Number of reputable identities (puppets) that receive the wealth.");
    private static final Key<AmountBasis> AMOUNT_BASIS = Key.withDefault(
            "amount_basis",
            ChoiceSchema.of(AmountBasis.class),
            "single-transfer",
            "Basis of the burn on large amounts: none, each transfer, or a pair's total within the window.");
    private static final Key<Boolean> INHERITANCE = Key.withDefault(
            "inheritance",
            new BooleanSchema(),
            "true",
            "Whether a receiver takes on the sender's trust in proportion to what it received.");
    private static final Key<Long> SPLIT =
            Key.withDefault("split", new IntegerSchema(1, 100_000), "1", "Number of equal transfers to each puppet.");
    private static final Key<Long> PER_DAY =
            Key.withDefault("transfers_per_day", new IntegerSchema(1, 100_000), "10", "Transfers per day.");
    private static final Key<Long> WINDOW = Key.withDefault(
            "window_days",
            new IntegerSchema(1, 36_500),
            "365",
            "Days for which a transfer counts towards the pair's total.");

    private static final UnionSchema.Kind<RotationStudy> KIND = new UnionSchema.Kind<>(
            "identity-rotation",
            "The share of its wealth that a distrusted identity can move to reputable ones.",
            ObjectSchema.of(
                    "identity-rotation",
                    List.of(PUPPETS, AMOUNT_BASIS, INHERITANCE, SPLIT, PER_DAY, WINDOW),
                    fields -> new RotationStudy(
                            fields.get(PUPPETS).intValue(),
                            fields.get(AMOUNT_BASIS),
                            fields.get(INHERITANCE),
                            fields.get(SPLIT).intValue(),
                            fields.get(PER_DAY).intValue(),
                            fields.get(WINDOW).intValue())));

    @Override
    public List<UnionSchema.Kind<? extends EconomicStudy>> kinds() {
        return List.of(KIND);
    }
}
