package io.omerta.scenarios.run.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.omerta.scenarios.data.SettingColumns;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.record.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** "What was run" for an economy of nodes. It reads the resolved scenario, so it shows the keys of every trader and supply. */
final class EconomySetup {
    private static final List<String> COLUMNS =
            List.of("group", "members", "leaves per year", "admitted", "balance", "buys", "sells", "decides");

    /** Keys that have a line or table of their own. All others are rules. */
    private static final List<String> APART = List.of("type", "days", "supply", "groups", "shocks", "jobs");

    /** Settings of demand and offers that say nothing worth a place in the table. */
    private static final List<String> PLAIN = List.of(
            "size: 1",
            "avoids_failed: false",
            "retries: 0",
            "checkpoint: 1 h",
            "waits: 0 s",
            "own_use: false",
            "spread: 0",
            "available: 1",
            "breaks: 0");

    private EconomySetup() {}

    /** Its lines by label; none for another kind of scenario. */
    static Map<String, String> lines(Scenario scenario) {
        JsonNode economy = economy(scenario);
        Map<String, String> lines = new LinkedHashMap<>();
        if (economy.isMissingNode()) {
            return lines;
        }
        lines.put("Days", economy.path("days").asText());
        lines.put("Money", text(economy.path("supply")));
        List<String> rules = new ArrayList<>();
        economy.properties().stream()
                .filter(field -> !APART.contains(field.getKey())
                        && !text(field.getValue()).isEmpty())
                .forEach(field -> rules.add(field.getKey() + ": " + nested(field.getValue())));
        lines.put("Rules", String.join("; ", rules));
        if (!economy.path("jobs").isEmpty()) {
            lines.put("Recorded jobs", Integer.toString(economy.path("jobs").size()));
        }
        if (!economy.path("shocks").isEmpty()) {
            lines.put("Shocks", text(economy.path("shocks")));
        }
        JsonNode full = SettingColumns.tree(scenario).path("full_nodes");
        if (!full.isMissingNode()) {
            lines.put("In full", text(full.path("members")));
            lines.put("Their network", text(full.path("network")));
            for (List<String> part : List.of(
                    List.of("faults", "Faults"),
                    List.of("faulty", "Faulty nodes"),
                    List.of("moves", "Moves"),
                    List.of("without", "Without"))) {
                if (!full.path(part.get(0)).isEmpty()) {
                    lines.put(part.get(1), text(full.path(part.get(0))));
                }
            }
        }
        return lines;
    }

    /**
     * One table, or none for another kind of scenario. A group that differs between variants has a row for each form.
     *
     * @param scenarios by variant
     * @param remark ends the caption
     */
    static List<Table> groups(Map<String, Scenario> scenarios, String remark) {
        Map<String, Map<List<String>, List<String>>> forms = new LinkedHashMap<>();
        scenarios.forEach((variant, scenario) -> economy(scenario)
                .path("groups")
                .forEach(group -> forms.computeIfAbsent(group.path("name").asText(), any -> new LinkedHashMap<>())
                        .computeIfAbsent(row(group), any -> new ArrayList<>())
                        .add(variant)));
        boolean differs = forms.values().stream()
                .flatMap(group -> group.values().stream())
                .anyMatch(variants -> variants.size() < scenarios.size());
        List<List<String>> rows = new ArrayList<>();
        forms.values()
                .forEach(group -> group.forEach((row, variants) -> rows.add(
                        differs
                                ? and(row, variants.size() == scenarios.size() ? "all" : String.join(", ", variants))
                                : row)));
        return rows.isEmpty()
                ? List.of()
                : List.of(new Table(
                        Table.GROUPS,
                        "Groups",
                        "The members of the economy; the scenario at the end of the page has all their settings."
                                + remark,
                        differs ? and(COLUMNS, "in variants") : COLUMNS,
                        rows));
    }

    private static JsonNode economy(Scenario scenario) {
        return scenario.subject() instanceof Subject.Economy economy
                        && economy.study().type().equals("nodes")
                ? SettingColumns.tree(scenario).path("economy")
                : MissingNode.getInstance();
    }

    private static List<String> row(JsonNode group) {
        int count = group.path("count").asInt();
        int last = group.path("grows_to").asInt(count);
        return List.of(
                group.path("name").asText(),
                count + (last == count ? "" : " to " + last),
                RunSetup.rounded(group.path("leaves_per_year").asDouble()),
                RunSetup.rounded(100 * group.path("admitted").asDouble(1)) + " %",
                text(group.path("balance")),
                settings(group.path("buys")),
                settings(group.path("sells")),
                text(group.path("decides")));
    }

    private static String settings(JsonNode side) {
        List<String> settings = new ArrayList<>();
        side.properties().forEach(field -> settings.add(field.getKey() + ": " + nested(field.getValue())));
        settings.removeAll(PLAIN);
        return settings.isEmpty() ? "nothing" : String.join(", ", settings);
    }

    /** A value in few signs: the kind of an object first, and then its settings. */
    private static String text(JsonNode value) {
        List<String> parts = new ArrayList<>();
        if (value.isArray()) {
            value.forEach(item -> parts.add(nested(item)));
            return String.join(", ", parts);
        }
        if (!value.isObject()) {
            return value.asText();
        }
        String kind = value.path("type").asText(value.path("law").asText());
        value.properties().stream()
                .filter(field -> !List.of("type", "law").contains(field.getKey()))
                .filter(field -> !text(field.getValue()).isEmpty())
                .forEach(field -> parts.add(field.getKey() + ": " + nested(field.getValue())));
        String settings = String.join(", ", parts);
        return kind.isEmpty() || settings.isEmpty() ? kind + settings : kind + " (" + settings + ")";
    }

    private static String nested(JsonNode value) {
        return value.isContainerNode() && !value.has("type") && !value.has("law")
                ? "(" + text(value) + ")"
                : text(value);
    }

    private static List<String> and(List<String> cells, String last) {
        List<String> all = new ArrayList<>(cells);
        all.add(last);
        return all;
    }
}
