package io.omerta.sim.record;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Results for programs: one value in each cell, in full precision. A run folder has them as {@code NAME.csv} and in its summary.
 *
 * @param name of lower-case letters, digits and '-'; unique in the run
 * @param columns their names
 * @param numeric those of the columns that hold only numbers
 * @param rows cells as text, each row as long as {@code columns}; "" where there is no value
 */
public record DataTable(String name, List<String> columns, List<String> numeric, List<List<String>> rows) {
    public DataTable {
        if (!name.matches("[a-z0-9-]+")) {
            throw new IllegalArgumentException("\"" + name + "\" is not the name of a table");
        }
        columns = List.copyOf(columns);
        numeric = List.copyOf(numeric);
        rows = rows.stream().map(List::copyOf).toList();
        for (List<String> row : rows) {
            if (row.size() != columns.size()) {
                throw new IllegalArgumentException("table " + name + " has a row of " + row.size() + " cells under "
                        + columns.size() + " columns");
            }
        }
    }

    /** @param rows column to number or text, in the order of the columns; a number that is not finite counts as missing */
    public static DataTable of(String name, List<Map<String, Object>> rows) {
        Set<String> columns = new LinkedHashSet<>();
        rows.forEach(row -> columns.addAll(row.keySet()));
        List<String> numeric = new ArrayList<>(columns);
        numeric.removeIf(column -> rows.stream().anyMatch(row -> !(row.getOrDefault(column, 0) instanceof Number)));
        return new DataTable(
                name,
                List.copyOf(columns),
                numeric,
                rows.stream()
                        .map(row -> columns.stream()
                                .map(column -> cell(row.getOrDefault(column, "")))
                                .toList())
                        .toList());
    }

    private static String cell(Object value) {
        return switch (value) {
            case Double number when !Double.isFinite(number) -> "";
            case BigDecimal number -> number.toPlainString();
            default -> value.toString();
        };
    }
}
