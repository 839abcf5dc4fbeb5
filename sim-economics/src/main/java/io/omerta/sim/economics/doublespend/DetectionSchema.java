package io.omerta.sim.economics.doublespend;

import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.SettingsSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the study of who notices a double spend. */
public final class DetectionSchema implements StudyKinds {
    public static final Key<Topology> TOPOLOGY = Key.withDefault(
            "topology",
            ChoiceSchema.of(Topology.class),
            "erdos-renyi",
            "How the graph is built: each pair is linked with equal probability, or by preferential attachment.");
    public static final Key<Long> NODES =
            Key.withDefault("nodes", new IntegerSchema(4, 2_000), "50", "Number of nodes.");
    public static final Key<List<Double>> CONNECTIVITIES = Key.withDefault(
            "connectivities",
            SettingsSchema.UNIT,
            "[0.1, 0.5, 1]",
            "Connectivities to compare: the probability that two nodes are connected, or a fifth of how many peers a newcomer"
                    + " chooses.");
    public static final Key<Marking> MARKING = Key.withDefault(
            "marking",
            ChoiceSchema.of(Marking.class),
            "first-discoverer",
            "What determines an arrival time: the first peer to have the message, as in the prototype,"
                    + " or the fastest path.");
    private static final Key<Long> TRIALS =
            Key.withDefault("trials", new IntegerSchema(1, 100_000), "30", "Double spends at each connectivity.");

    private static final UnionSchema.Kind<DetectionStudy> KIND = new UnionSchema.Kind<>(
            "double-spend-detection",
            "Detection rate and time for two conflicting payments that are flooded one after the other.",
            ObjectSchema.of(
                    "double-spend-detection",
                    List.of(TOPOLOGY, NODES, CONNECTIVITIES, TRIALS, MARKING),
                    fields -> new DetectionStudy(
                            fields.get(TOPOLOGY),
                            fields.get(NODES).intValue(),
                            fields.get(CONNECTIVITIES),
                            fields.get(TRIALS).intValue(),
                            fields.get(MARKING))));

    @Override
    public List<UnionSchema.Kind<? extends EconomicStudy>> kinds() {
        return List.of(KIND);
    }
}
