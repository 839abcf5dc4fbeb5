package io.omerta.sim.schema;

import io.omerta.sim.schema.text.Resolved;
import io.omerta.sim.schema.text.YamlNode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keys with values of any form, kept as they are: what they may be is declared where they are put. */
public record AnySchema(String summary, String example) implements SchemaNode<YamlNode.Mapping> {
    /** For changes to a scenario. */
    public AnySchema() {
        this("a mapping of dotted keys to values", "{network.nodes: 100}");
    }

    @Override
    public @Nullable Bound<YamlNode.Mapping> read(YamlNode node, Reading reading) {
        if (!(node instanceof YamlNode.Mapping mapping)) {
            reading.mismatch(node, this, "");
            return null;
        }
        return new Bound<>(mapping, resolve(mapping));
    }

    private static Resolved resolve(YamlNode node) {
        if (node instanceof YamlNode.Mapping mapping) {
            Map<String, Resolved> fields = new LinkedHashMap<>();
            mapping.entries().forEach(entry -> fields.put(entry.key(), resolve(entry.value())));
            return new Resolved.Fields(fields);
        }
        if (node instanceof YamlNode.Sequence sequence) {
            return new Resolved.Items(
                    sequence.items().stream().map(AnySchema::resolve).toList());
        }
        return new Resolved.Value(node.asYaml());
    }

    @Override
    public JsonObject jsonSchema(Extensions extensions) {
        return JsonObject.type("object");
    }
}
