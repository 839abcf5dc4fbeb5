package io.omerta.sim.economics.doublespend;

import static io.omerta.sim.economics.doublespend.DetectionSchema.NODES;

import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.Settings;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the study of double spends in a network that is in two parts. */
public final class PartitionSchema implements StudyKinds {
    private static final Key<Double> CONNECTIVITY = Key.withDefault(
            "connectivity", ProbabilitySchema.probability(), "0.7", "Probability that two nodes are connected.");
    private static final Key<Double> FIRST_PART = Key.withDefault(
            "first_part",
            ProbabilitySchema.share(),
            "0.5",
            "Share of nodes on the first side, rounded down. Each side needs two nodes.");
    private static final Key<Long> ATTACKERS = Key.withDefault(
            "attackers",
            new IntegerSchema(1, 100),
            "3",
            "Number of attackers, each spending the same coins on both sides.");
    private static final Key<PartitionStudy.Spread> SPREAD = Key.withDefault(
            "spread",
            ChoiceSchema.of(PartitionStudy.Spread.class),
            "one-hop",
            "How far a payment spreads on its side: to one node's peers, as in the prototype, or to all nodes.");

    private static final UnionSchema.Kind<PartitionStudy> KIND = new UnionSchema.Kind<>(
            "partition-spend",
            "Double spends during a partition, and their detection after it heals.",
            ObjectSchema.of(
                            "partition-spend",
                            List.of(NODES, CONNECTIVITY, FIRST_PART, ATTACKERS, SPREAD),
                            fields -> new PartitionStudy(
                                    fields.get(NODES).intValue(),
                                    fields.get(CONNECTIVITY),
                                    fields.get(FIRST_PART),
                                    fields.get(ATTACKERS).intValue(),
                                    fields.get(SPREAD)))
                    .checking(fields -> {
                        Long nodes = fields.find(NODES);
                        Double part = fields.find(FIRST_PART);
                        if (nodes != null && part != null && !bothHaveTwo(nodes.intValue(), part)) {
                            fields.problem(
                                    FIRST_PART,
                                    "a share of " + part + " of " + nodes + " nodes leaves one side fewer than 2",
                                    "choose one nearer to 0.5");
                        }
                    }));

    @Override
    public List<UnionSchema.Kind<? extends EconomicStudy>> kinds() {
        return List.of(KIND);
    }

    private static boolean bothHaveTwo(int nodes, double part) {
        int first = Settings.partDown(part, nodes);
        return first >= 2 && nodes - first >= 2;
    }
}
