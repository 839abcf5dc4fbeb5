package io.omerta.sim.schema;

import io.omerta.sim.schema.SchemaNode.Bound;
import io.omerta.sim.schema.text.YamlNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Lets the readings of one text with different changes read a list only once, if they {@linkplain Names#share share} this. It suits lists
 * whose elements define no name, and mean the same whatever else is changed.
 */
@API(status = API.Status.INTERNAL)
public final class KeptLists {
    private record Kept(YamlNode node, Bound<?> bound) {}

    private final List<String> paths;
    private final Map<String, Kept> first = new LinkedHashMap<>();

    /** @param paths the dotted keys of those lists */
    public KeptLists(List<String> paths) {
        this.paths = List.copyOf(paths);
    }

    /** The first value at this path, if it was read from this very node. A change within a list makes a new node. */
    @SuppressWarnings({"unchecked", "ReferenceEquality"
    }) // a path has one declaration; equality would visit every element
    <T> @Nullable Bound<T> read(String path, YamlNode node, Supplier<@Nullable Bound<T>> reader) {
        Kept kept = first.get(path);
        if (kept != null && kept.node() == node) {
            return (Bound<T>) kept.bound();
        }
        Bound<T> bound = reader.get();
        if (bound != null && paths.contains(path)) {
            first.putIfAbsent(path, new Kept(node, bound));
        }
        return bound;
    }
}
