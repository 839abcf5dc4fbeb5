package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.NumberPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The few forms of JSON Schema that every server enforces. */
public final class Schemas {
    private static final Pattern NUMBERED = Pattern.compile("([A-Za-z_-]*)(0|[1-9][0-9]{0,8})");

    /** Servers limit the listed values of a whole schema, some to 1,000. */
    private static final int LISTED_MAX = 20;

    private Schemas() {}

    public static ObjectNode type(String type) {
        return Json.object().put("type", type);
    }

    public static ObjectNode matching(String pattern) {
        return type("string").put("pattern", "^" + pattern + "$");
    }

    /** With all properties required. */
    public static ObjectNode object(ObjectNode properties) {
        ObjectNode object = type("object").put("additionalProperties", false);
        properties.fieldNames().forEachRemaining(object.putArray("required")::add);
        return object.set("properties", properties);
    }

    /** Many names such as node_0 to node_999 become a pattern. */
    static ObjectNode oneOf(List<String> names) {
        if (names.size() <= LISTED_MAX || !names.stream().allMatch(name -> name.matches("[A-Za-z0-9_-]+"))) {
            return type("string").set("enum", Json.tree(names));
        }
        List<String> alternatives = new ArrayList<>();
        Map<String, SortedSet<Integer>> numbered = new TreeMap<>();
        for (String name : names) {
            Matcher parts = NUMBERED.matcher(name);
            if (parts.matches()) {
                numbered.computeIfAbsent(parts.group(1), any -> new TreeSet<>()).add(Integer.valueOf(parts.group(2)));
            } else {
                alternatives.add(name);
            }
        }
        numbered.forEach((prefix, numbers) -> alternatives.add(prefix + runs(numbers)));
        return matching(NumberPattern.either(alternatives));
    }

    private static String runs(SortedSet<Integer> numbers) {
        List<String> runs = new ArrayList<>();
        int first = 0;
        for (int number : numbers) {
            first = numbers.contains(number - 1) ? first : number;
            if (!numbers.contains(number + 1)) {
                runs.add(NumberPattern.between(first, number));
            }
        }
        return NumberPattern.either(runs);
    }

    static String listed(List<String> names) {
        return names.size() <= LISTED_MAX
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, LISTED_MAX - 1)) + ", ..., " + names.get(names.size() - 1);
    }
}
