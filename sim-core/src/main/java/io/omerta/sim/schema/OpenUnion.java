package io.omerta.sim.schema;

import io.omerta.sim.schema.text.YamlNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of the kinds of object that extensions declare, told apart by a key that names the kind.
 *
 * @param noun what it is, with its article
 * @param tag the key that names the kind
 * @param point the interface of the extensions
 */
public record OpenUnion<T, E extends Extension<T>>(String noun, String tag, Class<E> point) implements SchemaNode<T> {
    @Override
    public UnionSchema<T> in(Extensions extensions) {
        return new UnionSchema<>(noun, tag, extensions.kinds(point));
    }

    @Override
    public @Nullable Bound<T> read(YamlNode node, Reading reading) {
        UnionSchema<T> union = in(reading.extensions());
        YamlNode.Entry named = node instanceof YamlNode.Mapping mapping ? mapping.find(tag) : null;
        UnionSchema.Kind<?> kind = named != null && named.value() instanceof YamlNode.Scalar name
                ? union.kinds().get(name.text())
                : null;
        if (kind != null) {
            reading.extensions().pluginsOf(point, kind.name()).forEach(reading.notes()::usePlugin);
        }
        return union.read(node, reading);
    }

    @Override
    public JsonObject jsonSchema(Extensions extensions) {
        return in(extensions).jsonSchema(extensions);
    }

    @Override
    public String summary() {
        return in(Extensions.shipped()).summary();
    }

    @Override
    public String example() {
        return in(Extensions.shipped()).example();
    }

    @Override
    public List<SchemaNode<?>> inner() {
        return in(Extensions.shipped()).inner();
    }
}
