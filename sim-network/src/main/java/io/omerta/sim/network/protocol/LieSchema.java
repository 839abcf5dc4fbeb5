package io.omerta.sim.network.protocol;

import io.omerta.sim.network.lie.LieKinds;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.schema.UnionSchema.Kind;
import io.omerta.sim.schema.text.Span;
import java.util.ArrayList;
import java.util.List;

/** Declares nodes that do not keep to a protocol. */
final class LieSchema {
    /** A lie as declared: what it names is known once the protocol is. */
    record Draft(Lie lie, String file, Span span) {}

    private static final Key<String> FILE = Key.required(
            "file",
            TextSchema.free("the path of a protocol file", "greedy.omt"),
            "The file that they run instead. It needs the same roles; messages unknown to the protocol"
                    + " are ignored.");

    private static final Kind<Draft> RUN = new Kind<>(
            "run",
            "They run another protocol file.",
            ObjectSchema.of(
                    "run",
                    List.of(LieKinds.NODES, FILE),
                    fields -> new Draft(
                            new Lie.Withhold(new Lie.Told(fields.get(LieKinds.NODES), List.of(), false, 0)),
                            fields.get(FILE),
                            fields.span(FILE))));

    static final SchemaNode<List<Draft>> LIST =
            new ListSchema<>("liars", UnionSchema.of("a liar", "type", kinds()), 0, 1000);

    private LieSchema() {}

    private static List<Kind<? extends Draft>> kinds() {
        List<Kind<? extends Draft>> kinds = new ArrayList<>(LieKinds.of(
                "They change one field to another value of its type, and sign the result.",
                (lie, span) -> new Draft(Lie.of(lie), "", span)));
        kinds.add(RUN);
        return kinds;
    }
}
