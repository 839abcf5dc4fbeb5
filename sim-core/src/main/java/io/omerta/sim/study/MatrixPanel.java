package io.omerta.sim.study;

import io.omerta.sim.record.Chart;
import java.util.ArrayList;
import java.util.Arrays;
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
        List<Chart.Partial> partial = new ArrayList<>();
        for (int r = 0; r < mean.length; r++) {
            for (int c = 0; c < mean[r].length; c++) {
                int row = r;
                int column = c;
                double[] observed = IntStream.range(0, panels.size())
                        .mapToDouble(i -> panels.get(i).value(allRows.place(i, row), allColumns.place(i, column)))
                        .filter(value -> !Double.isNaN(value))
                        .toArray();
                mean[r][c] = Arrays.stream(observed).average().orElse(Double.NaN);
                partial.addAll(Chart.Partial.of(r, c, observed.length, panels.size(), 0));
            }
        }
        return new Chart.HeatMap(
                id,
                title,
                caption,
                rowLabel,
                columnLabel,
                valueLabel,
                unit,
                allRows.names(),
                allColumns.names(),
                mean,
                partial);
    }

    private double value(int row, int column) {
        return row == CommonNames.ABSENT || column == CommonNames.ABSENT ? Double.NaN : values[row][column];
    }
}
