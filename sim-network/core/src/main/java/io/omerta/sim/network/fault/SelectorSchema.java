package io.omerta.sim.network.fault;

import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.EitherSchema.Form;
import io.omerta.sim.schema.EitherSchema.Shape;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.util.List;

/** Declares the ways to name a set of nodes. */
public final class SelectorSchema {
    private static final Key<String> REGION = Key.optional(
            "region", TextSchema.reference(Names.Kind.REGION, "europe"), "any region", "Every node of a region.");
    private static final Key<String> CONNECTION = Key.optional(
            "connection",
            TextSchema.reference(Names.Kind.CONNECTION, "cable"),
            "any connection",
            "Every node with this connection.");
    private static final Key<String> NAMED = Key.optional(
            "group",
            TextSchema.reference(Names.Kind.GROUP, "servers"),
            "any group",
            "Every node of a group of network.groups.");
    private static final Key<Double> FRACTION = Key.optional(
            "fraction",
            ProbabilitySchema.share(),
            "any number",
            "This fraction of all nodes, drawn at random; the count is rounded half up.");
    private static final Key<Long> COUNT = Key.optional(
            "count",
            new IntegerSchema(1, NodePopulation.MOST_NODES).refine((count, node, reading) -> {
                int nodes = reading.names().nodes();
                if (nodes >= 0 && count > nodes) {
                    reading.problem(
                            node.span(), reading.label() + " is " + count + "; there are " + nodes + " nodes", "");
                }
                return count;
            }),
            "any number",
            "This many nodes, drawn at random.");

    private static final Form<NodeSelector> IDS =
            new Form<>(Shape.LIST, NodeList.of(1, NodePopulation.MOST_NODES).map(NodeSelector.Ids::new));
    private static final Form<NodeSelector> RULE = new Form<>(
            Shape.MAPPING,
            ObjectSchema.exactlyOne(
                    "a rule", List.of(REGION, CONNECTION, NAMED, FRACTION, COUNT), SelectorSchema::bind));

    /** Any set of nodes. */
    public static final SchemaNode<NodeSelector> NODES = new EitherSchema<>(
            List.of(new Form<NodeSelector>(Shape.TEXT, ChoiceSchema.of("all", new NodeSelector.All())), IDS, RULE));

    /** A group of a partition, which may also be what the groups before it leave. */
    public static final SchemaNode<NodeSelector> GROUP = new EitherSchema<>(List.of(
            new Form<NodeSelector>(
                    Shape.TEXT, ChoiceSchema.of("others", new NodeSelector.Others(), "all", new NodeSelector.All())),
            IDS,
            RULE));

    /** One end of some paths: any set of nodes, or one node without brackets. */
    static final SchemaNode<NodeSelector> END = new EitherSchema<>(List.of(
            new Form<NodeSelector>(Shape.TEXT, ChoiceSchema.of("all", new NodeSelector.All())),
            new Form<NodeSelector>(
                    Shape.TEXT, NodeList.single(NodePopulation.MOST_NODES).map(NodeSelector.Ids::new)),
            IDS,
            RULE));

    private SelectorSchema() {}

    private static NodeSelector bind(Fields fields) {
        if (fields.isGiven(REGION)) {
            return new NodeSelector.InRegion(fields.get(REGION));
        }
        if (fields.isGiven(CONNECTION)) {
            return new NodeSelector.WithAccess(fields.get(CONNECTION));
        }
        if (fields.isGiven(NAMED)) {
            return new NodeSelector.InGroup(fields.get(NAMED));
        }
        return fields.isGiven(FRACTION)
                ? new NodeSelector.Fraction(fields.get(FRACTION))
                : new NodeSelector.Count(fields.get(COUNT).intValue());
    }
}
