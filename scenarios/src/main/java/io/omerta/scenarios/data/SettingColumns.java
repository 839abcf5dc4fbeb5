package io.omerta.scenarios.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.omerta.scenarios.model.ResolvedText;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.sim.schema.Quantities;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Settings as columns of a table. One that holds quantities, such as "5 s", has a second column beside it with their numbers,
 * such as "workload.interval (s)": statistics programs know no units.
 */
public final class SettingColumns {
    private static final YAMLMapper YAML = new YAMLMapper();

    private SettingColumns() {}

    /**
     * The settings in which variants of a scenario differ. One that a variant does not change has the scenario's value.
     *
     * @return for each variant, dotted key to value
     */
    public static List<Map<String, String>> ofVariants(List<Variant> variants) {
        Set<String> keys = new LinkedHashSet<>();
        variants.forEach(variant -> keys.addAll(variant.changes().keySet()));
        return withNumbers(
                variants.stream().map(variant -> settings(variant, keys)).toList());
    }

    /** The settings of the points of a sweep, each of which sets all of them. */
    public static List<Map<String, String>> ofPoints(List<Variant> points) {
        return ofChanges(points.stream().map(Variant::changes).toList());
    }

    /** Settings that each row sets: dotted key to YAML. */
    public static List<Map<String, String>> ofChanges(List<Map<String, String>> rows) {
        return withNumbers(rows.stream()
                .map(changes -> {
                    Map<String, String> settings = new LinkedHashMap<>();
                    changes.forEach((key, value) -> settings.put(key, plain(value)));
                    return settings;
                })
                .toList());
    }

    /** A value of YAML without its quotes. */
    private static String plain(String yaml) {
        if (!yaml.startsWith("\"") && !yaml.startsWith("'")) {
            return yaml;
        }
        try {
            return YAML.readTree(yaml).asText();
        } catch (IOException impossible) {
            throw new UncheckedIOException("a value that was read can be read again", impossible);
        }
    }

    private static Map<String, String> settings(Variant variant, Set<String> keys) {
        JsonNode resolved = tree(keys.stream()
                .map(key -> key.split("[.\\[]", 2)[0])
                .distinct()
                .map(top -> ResolvedText.entry(variant.scenario().resolvedYaml(), top))
                .collect(Collectors.joining()));
        Map<String, String> settings = new LinkedHashMap<>();
        for (String key : keys) {
            JsonNode value =
                    resolved.at("/" + key.replaceAll("\\[([0-9]+)]", ".$1").replace('.', '/'));
            settings.put(
                    key,
                    value.isMissingNode() || value.isNull()
                            ? variant.changes().getOrDefault(key, "")
                            : value.isValueNode() ? value.asText() : value.toString());
        }
        return settings;
    }

    /** The resolved scenario. */
    public static JsonNode tree(Scenario scenario) {
        return tree(scenario.resolvedYaml());
    }

    private static JsonNode tree(String resolved) {
        try {
            return YAML.readTree(resolved);
        } catch (IOException impossible) {
            throw new UncheckedIOException("a resolved scenario can be read", impossible);
        }
    }

    /**
     * The same rows with the numbers of quantities beside them.
     *
     * @param rows dotted key to value, the same keys in each
     */
    public static List<Map<String, String>> withNumbers(List<Map<String, String>> rows) {
        if (rows.isEmpty()) {
            return rows;
        }
        List<Map<String, String>> whole = new ArrayList<>();
        rows.forEach(row -> whole.add(new LinkedHashMap<>()));
        for (String key : rows.get(0).keySet()) {
            List<String> texts =
                    rows.stream().map(row -> row.getOrDefault(key, "")).toList();
            Quantities quantities = Quantities.of(texts);
            for (int i = 0; i < texts.size(); i++) {
                whole.get(i).put(key, texts.get(i));
                if (quantities != null) {
                    whole.get(i)
                            .put(
                                    key + " (" + quantities.unit() + ")",
                                    Double.toString(quantities.values().get(i)));
                }
            }
        }
        return whole;
    }
}
