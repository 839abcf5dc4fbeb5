package io.omerta.sim.study;

import io.omerta.sim.record.Chart;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A matrix; drawn as the mean over replications of what each observed. Rows and columns are matched by name.
 *
 * @param values {@code values[row][column]}; NaN where nothing was observed
 */
public record MatrixPanel(
        String id,
        String title,
        String caption,
        String rowLabel,
        String columnLabel,
        String valueLabel,
        String unit,
        List<String> rows,
        List<String> columns,
        double[][] values)
        implements Panel {
    public MatrixPanel {
        rows = List.copyOf(rows);
        columns = List.copyOf(columns);
    }

    @Override
    public Chart chart(List<Panel> all, double level) {
        List<MatrixPanel> panels = Panel.cast(all, MatrixPanel.class);
        CommonNames allRows =
                new CommonNames(panels.stream().map(MatrixPanel::rows).toList());
        CommonNames allColumns =
                new CommonNames(panels.stream().map(MatrixPanel::columns).toList());
        double[][] mean = new double[allRows.names().size()][allColumns.names().size()];
        for (int r = 0; r < mean.length; r++) {
            for (int c = 0; c < mean[r].length; c++) {
                int row = r;
                int column = c;
                mean[r][c] = IntStream.range(0, panels.size())
                        .mapToDouble(i -> panels.get(i).value(allRows.place(i, row), allColumns.place(i, column)))
                        .filter(value -> !Double.isNaN(value))
                        .average()
                        .orElse(Double.NaN);
            }
        }
        return new Chart.HeatMap(
                id, title, caption, rowLabel, columnLabel, valueLabel, unit, allRows.names(), allColumns.names(), mean);
    }

    private double value(int row, int column) {
        return row == CommonNames.ABSENT || column == CommonNames.ABSENT ? Double.NaN : values[row][column];
    }
}
