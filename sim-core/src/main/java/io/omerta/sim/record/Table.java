package io.omerta.sim.record;

import java.util.List;

/**
 * A table of a report.
 *
 * @param id machine name, unique in the run
 * @param title title for people
 * @param caption one sentence that says what the rows are
 * @param columns column headings, with unit where there is one
 * @param rows cells as text, each row as long as {@code columns}; cells that are numbers are aligned right
 * @param data the same results for programs; empty if the run has them elsewhere
 */
public record Table(
        String id, String title, String caption, List<String> columns, List<List<String>> rows, List<DataTable> data) {
    /** Id of the table that says what was run: the effective network, and how each data file was read. It has two columns. */
    public static final String SETUP = "setup";

    /** Id of the table of an economy's groups, which also says what was run. */
    public static final String GROUPS = "groups";

    /** One for people alone. */
    public Table(String id, String title, String caption, List<String> columns, List<List<String>> rows) {
        this(id, title, caption, columns, rows, List.of());
    }

    /** The same with its results for programs. */
    public Table with(DataTable results) {
        return new Table(id, title, caption, columns, rows, List.of(results));
    }

    public Table {
        data = List.copyOf(data);
        columns = List.copyOf(columns);
        rows = rows.stream().map(List::copyOf).toList();
        for (List<String> row : rows) {
            if (row.size() != columns.size()) {
                throw new IllegalArgumentException(
                        "table " + id + " has a row of " + row.size() + " cells under " + columns.size() + " columns");
            }
        }
    }
}
