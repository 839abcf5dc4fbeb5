package io.omerta.sim.network.fault;

import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.List;

/** Declares the fault {@code link}. A plug-in that declares a fault of that name keeps it. */
public final class LinkSchema implements FaultKinds {
    private static final Key<NodeSelector> FROM =
            Key.required("from", SelectorSchema.END, "The sender, or a set of nodes.");
    private static final Key<NodeSelector> TO =
            Key.required("to", SelectorSchema.END, "The receiver, or a set of nodes.");
    private static final Key<Long> ADDED_DELAY =
            Key.withDefault("delay", QuantitySchema.durationAtLeast(0), "0 s", "Added to the delay of each message.");
    private static final Key<Double> ADDED_LOSS =
            Key.withDefault("loss", ProbabilitySchema.probability(), "0", "Loss probability, on top of other loss.");
    private static final Key<Boolean> SYMMETRIC = Key.withDefault(
            "symmetric", new BooleanSchema(), "true", "Whether it also applies in the reverse direction.");

    @Override
    public List<Kind<? extends Fault>> kinds() {
        return List.of(new Kind<>(
                "link",
                "The path between two nodes, or two sets of nodes, is slow or lossy.",
                ObjectSchema.<Fault>of(
                                "a fault",
                                List.of(
                                        FaultSchema.AT,
                                        FaultSchema.DURATION,
                                        FROM,
                                        TO,
                                        ADDED_DELAY,
                                        ADDED_LOSS,
                                        SYMMETRIC),
                                fields -> new Link(
                                        fields.get(FaultSchema.AT),
                                        fields.get(FaultSchema.DURATION),
                                        fields.get(FROM),
                                        fields.get(TO),
                                        fields.get(ADDED_DELAY),
                                        fields.get(ADDED_LOSS),
                                        fields.get(SYMMETRIC)))
                        .checking(LinkSchema::checkLink)));
    }

    @Override
    public boolean yieldsItsNames() {
        return true;
    }

    private static void checkLink(Fields fields) {
        if (!fields.isGiven(ADDED_DELAY) && !fields.isGiven(ADDED_LOSS)) {
            fields.problem(FROM, fields.reading().label() + " changes nothing", "add delay or loss");
        }
        if (fields.find(FROM) instanceof NodeSelector.Ids from
                && from.ids().size() == 1
                && from.equals(fields.find(TO))) {
            fields.problem(TO, "a path needs two different nodes", "");
        }
    }
}
