package io.omerta.scenarios.load.override;

import io.omerta.sim.schema.text.YamlNode;
import io.omerta.sim.schema.text.YamlNode.Entry;
import io.omerta.sim.schema.text.YamlNode.Mapping;
import io.omerta.sim.schema.text.YamlNode.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Where a value stands in a tree: keys of mappings and numbers of elements, written as in {@code faults[0].at}.
 *
 * @param steps each a {@link String} or an {@link Integer}
 */
public record Place(List<Object> steps) {
    public static final Place ROOT = new Place(List.of());

    public Place {
        steps = List.copyOf(steps);
    }

    /** The place that is written so; keys have no dots or brackets. */
    public static Place of(String written) {
        List<Object> steps = new ArrayList<>();
        for (String part : written.split("[.\\[]")) {
            steps.add(part.endsWith("]") ? (Object) Integer.valueOf(part.substring(0, part.length() - 1)) : part);
        }
        return new Place(steps);
    }

    public Place below(Object step) {
        List<Object> longer = new ArrayList<>(steps);
        longer.add(step);
        return new Place(longer);
    }

    /** What stands there, or null. */
    public @Nullable YamlNode in(YamlNode root) {
        YamlNode node = root;
        for (Object step : steps) {
            node = child(node, step);
            if (node == null) {
                return null;
            }
        }
        return node;
    }

    private static @Nullable YamlNode child(YamlNode node, Object step) {
        if (node instanceof Mapping mapping && step instanceof String key) {
            Entry entry = mapping.find(key);
            return entry == null ? null : entry.value();
        }
        return node instanceof Sequence sequence
                        && step instanceof Integer index
                        && index < sequence.items().size()
                ? sequence.items().get(index)
                : null;
    }

    /** The tree without what stands there, if anything does. */
    public YamlNode removed(YamlNode root) {
        return Objects.requireNonNull(changed(root, any -> null));
    }

    /**
     * The tree with something else there.
     *
     * @param change gives null to take away what stands there; not asked if nothing does
     */
    public @Nullable YamlNode changed(YamlNode root, UnaryOperator<@Nullable YamlNode> change) {
        return changed(root, 0, change);
    }

    private @Nullable YamlNode changed(YamlNode node, int depth, UnaryOperator<@Nullable YamlNode> change) {
        if (depth == steps.size()) {
            return change.apply(node);
        }
        Object step = steps.get(depth);
        YamlNode child = child(node, step);
        if (child == null) {
            return node;
        }
        YamlNode other = changed(child, depth + 1, change);
        if (node instanceof Mapping mapping) {
            List<Entry> entries = new ArrayList<>();
            for (Entry entry : mapping.entries()) {
                if (!entry.key().equals(step)) {
                    entries.add(entry);
                } else if (other != null) {
                    entries.add(new Entry(entry.key(), entry.keySpan(), other));
                }
            }
            return new Mapping(node.span(), entries);
        }
        List<YamlNode> items = new ArrayList<>(((Sequence) node).items());
        if (other == null) {
            items.remove((int) (Integer) step);
        } else {
            items.set((Integer) step, other);
        }
        return new Sequence(node.span(), items);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Object step : steps) {
            text.append(step instanceof Integer ? "[" + step + "]" : (text.isEmpty() ? "" : ".") + step);
        }
        return text.toString();
    }
}
