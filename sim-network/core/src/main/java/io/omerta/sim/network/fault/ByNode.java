package io.omerta.sim.network.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of one kind that touch each node, so that a message costs only those of its two ends. Nodes that the same have
 * touched share one list: a fault of a million nodes takes a reference for each.
 */
final class ByNode<T> {
    private static final class Shared<T> {
        final List<T> conditions;

        /** What takes its place, while a condition begins or ends. */
        @Nullable
        Shared<T> next;

        Shared(List<T> conditions) {
            this.conditions = conditions;
        }
    }

    private final int nodes;
    private final Shared<T> none = new Shared<>(new ArrayList<>(0));

    /** Empty until the first condition begins. */
    private final List<Shared<T>> byNode = new ArrayList<>(0);

    ByNode(int nodes) {
        this.nodes = nodes;
    }

    /** In the order in which they began; not to be changed. */
    List<T> of(int node) {
        return (byNode.isEmpty() ? none : byNode.get(node)).conditions;
    }

    void begin(T condition, IntStream touched) {
        while (byNode.size() < nodes) {
            byNode.add(none);
        }
        change(touched, conditions -> conditions.add(condition));
    }

    /** @param touched as when it began */
    void end(T condition, IntStream touched) {
        change(touched, conditions -> conditions.remove(condition));
    }

    private void change(IntStream touched, Consumer<List<T>> ofCopy) {
        List<Shared<T>> replaced = new ArrayList<>();
        touched.forEach(node -> {
            Shared<T> before = byNode.get(node);
            if (before.next == null) {
                List<T> after = new ArrayList<>(before.conditions);
                ofCopy.accept(after);
                before.next = after.isEmpty() ? none : new Shared<>(after);
                replaced.add(before);
            }
            byNode.set(node, before.next);
        });
        replaced.forEach(shared -> shared.next = null);
    }
}
