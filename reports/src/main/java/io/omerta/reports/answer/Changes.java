package io.omerta.reports.answer;

import io.omerta.sim.record.ChangedValue;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The values in which a run differs from its scenario's file, as a table of its result and as lines for people. */
public final class Changes {
    /** Identifier of the table; "changes" is a suite's comparison with its baseline. */
    public static final String TABLE = "changed-values";

    private Changes() {}

    /** One table, or none if nothing was changed. */
    public static List<Table> tables(List<ChangedValue> changes) {
        return changes.isEmpty()
                ? List.of()
                : List.of(new Table(
                        TABLE,
                        "Changes to the scenario",
                        "Each value that differs from the scenario's file.",
                        List.of("changed by", "key", "value", "in the file"),
                        changes.stream()
                                .distinct()
                                .map(change -> List.of(change.by(), change.key(), change.value(), change.inFile()))
                                .toList()));
    }

    /** For each source, such as "Variant slow", a clause for each change. Variants that are compared are left to the table. */
    public static Map<String, List<String>> lines(RunResult result) {
        Map<String, List<String>> lines = all(result);
        if (isComparison(result)) {
            lines.keySet().removeIf(by -> !isCommandLine(by));
        }
        return lines;
    }

    /** Whether several variants have changes of their own. */
    public static boolean isComparison(RunResult result) {
        return all(result).keySet().stream().filter(by -> !isCommandLine(by)).count() > 1;
    }

    private static boolean isCommandLine(String by) {
        return by.equalsIgnoreCase(ChangedValue.COMMAND_LINE);
    }

    private static Map<String, List<String>> all(RunResult result) {
        Map<String, List<String>> lines = new LinkedHashMap<>();
        result.tables().stream()
                .filter(table -> table.id().equals(TABLE))
                .flatMap(table -> table.rows().stream())
                .forEach(row -> lines.computeIfAbsent(capitalised(row.get(0)), any -> new ArrayList<>())
                        .add(clause(row.get(1), row.get(2), row.get(3))));
        return lines;
    }

    private static String clause(String key, String value, String inFile) {
        if (key.isEmpty()) {
            return "no change";
        }
        return key + " = " + value + (inFile.isEmpty() || inFile.equals(value) ? "" : " (file: " + inFile + ")");
    }

    private static String capitalised(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
