package io.omerta.scenarios.load;

import io.omerta.scenarios.load.override.Change;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apiguardian.api.API;

/** Values of {@code --set} that something applied later has taken away again: another one, a variant, or a point of a sweep. */
@API(status = API.Status.STABLE)
public final class LostChanges {
    private final List<Change> standing = new ArrayList<>();
    private final Set<String> lostEverywhere = new LinkedHashSet<>();
    private final Set<String> lostInSweep = new LinkedHashSet<>();
    private final Map<String, Set<String>> variantsByKey = new LinkedHashMap<>();

    /** @param tree with all changes applied. Whoever gives a key twice means the last. */
    void applied(List<Change> changes, YamlNode tree) {
        Map<String, Change> last = new LinkedHashMap<>();
        changes.forEach(change -> last.put(change.key(), change));
        for (Change change : last.values()) {
            if (change.standsIn(tree)) {
                standing.add(change);
            } else {
                lostEverywhere.add(change.key());
            }
        }
    }

    void inVariant(String name, YamlNode tree) {
        lost(tree).forEach(key -> variantsByKey
                .computeIfAbsent(key, any -> new LinkedHashSet<>())
                .add(name));
    }

    void inPoint(YamlNode tree) {
        lostInSweep.addAll(lost(tree));
    }

    List<String> lost(YamlNode tree) {
        return standing.stream()
                .filter(change -> !change.standsIn(tree))
                .map(Change::key)
                .toList();
    }

    /** Whether a variant has taken away the value that was given for a key. */
    public boolean isLost(String key, String variant) {
        return variantsByKey.getOrDefault(key, Set.of()).contains(variant);
    }

    /** Forgets what variants do to some keys, because the caller puts them in again. */
    public void excuse(List<String> keys) {
        keys.forEach(variantsByKey::remove);
    }

    /**
     * Refuses a value that counts nowhere, since the run would not be the one that was asked for.
     *
     * @param variants how many the scenario has
     */
    public void refuseUnused(int variants) {
        refuseReplaced();
        variantsByKey.forEach((key, names) -> {
            if (names.size() == variants) {
                throw new InvalidInputException(ofVariants(key, List.copyOf(names)));
            }
        });
    }

    /** The same for a value that a later one replaces. */
    void refuseReplaced() {
        if (!lostEverywhere.isEmpty()) {
            throw new InvalidInputException("--set " + lostEverywhere.iterator().next()
                    + " has no effect: a later --set replaces its object; give that one first");
        }
    }

    /** The same for a run of one variant; "" stands for all. */
    public void refuseLostIn(String variant) {
        if (!variant.isEmpty() && !sentences(variant).isEmpty()) {
            throw new InvalidInputException(String.join("\n", sentences(variant)));
        }
    }

    /**
     * A sentence for each that a variant has taken away.
     *
     * @param variant the only one that is run, or "" for all
     */
    public List<String> sentences(String variant) {
        List<String> sentences = new ArrayList<>();
        variantsByKey.forEach((key, names) -> {
            List<String> concerned = names.stream()
                    .filter(name -> variant.isEmpty() || name.equals(variant))
                    .toList();
            if (!concerned.isEmpty()) {
                sentences.add(ofVariants(key, concerned));
            }
        });
        return sentences;
    }

    /** The sentence for a key that some variants set themselves. */
    public static String ofVariants(String key, List<String> variants) {
        return "the value given for " + key + " has no effect in " + String.join(", ", variants)
                + ": the variant overrides it; change variants[N].set";
    }

    /** A sentence for each that a point of the sweep has taken away. */
    public List<String> sentencesOfSweep() {
        return lostInSweep.stream()
                .map(key -> "the value given for " + key
                        + " has no effect in the sweep: each point overrides it; change it under sweep")
                .toList();
    }
}
