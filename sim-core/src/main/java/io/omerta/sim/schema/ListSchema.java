package io.omerta.sim.schema;

import io.omerta.sim.schema.text.Resolved;
import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A list.
 *
 * @param noun what its elements are, in the plural
 * @param element declaration of each element
 * @param min fewest elements
 * @param max most elements
 */
public record ListSchema<T>(String noun, SchemaNode<T> element, int min, int max) implements SchemaNode<List<T>> {
    @Override
    public @Nullable Bound<List<T>> read(YamlNode node, Reading reading) {
        KeptLists kept = reading.names().shared(KeptLists.class).orElse(null);
        return kept == null ? readAll(node, reading) : kept.read(reading.path(), node, () -> readAll(node, reading));
    }

    private @Nullable Bound<List<T>> readAll(YamlNode node, Reading reading) {
        if (!(node instanceof YamlNode.Sequence sequence)) {
            reading.mismatch(node, this, "");
            return null;
        }
        List<T> values = new ArrayList<>();
        List<Resolved> resolved = new ArrayList<>();
        for (int i = 0; i < sequence.items().size(); i++) {
            Bound<T> item = element.read(sequence.items().get(i), reading.at("[" + i + "]"));
            if (item != null) {
                values.add(item.value());
                resolved.add(item.resolved());
            }
        }
        int size = sequence.items().size();
        if (size < min || size > max) {
            reading.problem(node.span(), reading.label() + " must be " + summary() + "; this list has " + size, "");
            return null;
        }
        return values.size() < size ? null : new Bound<>(values, new Resolved.Items(resolved));
    }

    @Override
    public JsonObject jsonSchema(Extensions extensions) {
        JsonObject schema = JsonObject.type("array");
        schema.put("items", element.jsonSchema(extensions));
        if (min > 0) {
            schema.put("minItems", min);
        }
        if (max < Integer.MAX_VALUE) {
            schema.put("maxItems", max);
        }
        return schema;
    }

    @Override
    public String summary() {
        String count = min == max
                ? min + " "
                : max < Integer.MAX_VALUE ? min + " to " + max + " " : min > 1 ? "at least " + min + " " : "";
        return "a list of " + count + noun;
    }

    @Override
    public String example() {
        return "[" + String.join(", ", Collections.nCopies(Math.clamp(1, min, max), element.example())) + "]";
    }

    @Override
    public List<SchemaNode<?>> inner() {
        return List.of(element);
    }
}
