package io.omerta.scenarios.load.override;

import io.omerta.sim.schema.text.Problems;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Changes that are meant together, as arguments of {@code --set}. Those are applied in turn, and one may undo another. */
public final class JointChanges {
    private JointChanges() {}

    /**
     * Arguments of which none takes another away.
     *
     * @param changes values by key, each of which is valid alone
     * @param standing values that the scenario has and is to keep; one is given again where a change would take it away
     */
    public static List<String> of(Map<String, String> changes, Map<String, String> standing) {
        Map<Change, String> arguments = new LinkedHashMap<>();
        changes.forEach((key, value) -> arguments.put(change(key, value), key + "=" + value));
        standing.forEach((key, value) -> {
            Change kept = change(key, value);
            if (!changes.containsKey(key)
                    && arguments.keySet().stream().anyMatch(change -> !change.adds() && change.replaces(kept))) {
                arguments.put(kept, key + "=" + value);
            }
        });
        return Change.outerFirst(List.copyOf(arguments.keySet())).stream()
                .map(change -> Objects.requireNonNull(arguments.get(change)))
                .toList();
    }

    private static Change change(String key, String value) {
        return Objects.requireNonNull(Change.ofArgument(key + "=" + value, new Problems()));
    }
}
