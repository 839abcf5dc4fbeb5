package io.omerta.sim.record;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A chart as data: what is drawn, never how. Every array is in the unit that its axis names. */
public sealed interface Chart {
    /** Label of every axis of virtual time: faults are shaded over it, and charts that share it are read together. */
    String VIRTUAL_TIME = "virtual time";

    /** Machine name, unique in the run; also the file name of the drawn chart. */
    String id();

    String title();

    /** One or two sentences under the chart: what it shows and how it was measured. */
    String caption();

    /** An axis. {@code unit} may be "" and {@code logarithmic} needs positive values. */
    record Axis(String label, String unit, boolean logarithmic) implements Serializable {
        public static Axis linear(String label, String unit) {
            return new Axis(label, unit, false);
        }

        public static Axis logarithmic(String label, String unit) {
            return new Axis(label, unit, true);
        }

        /** Its label with its unit, as people read it. */
        public String text() {
            if (unit.isBlank()) {
                return label;
            }
            return label.isBlank() ? unit : label + " (" + unit + ")";
        }

        /** The length of its unit; NaN if that is none of time. */
        public double secondsPerUnit() {
            return switch (unit) {
                case "ms" -> 1e-3;
                case "s" -> 1;
                case "min" -> 60;
                case "h" -> 3_600;
                case "d" -> 86_400;
                default -> Double.NaN;
            };
        }
    }

    /**
     * Neighbouring values that rest on only some replications or cases. Those that get there are seldom like the others, so every
     * drawing marks them. A value that rests on none is NaN.
     *
     * @param row the series of bars or the row of a heat map; 0 in other charts
     * @param from the first abscissa, or the number of the first category or column
     * @param to the last one
     * @param observed the replications that have a value
     * @param unfinished share of the cases that the value leaves out
     */
    record Partial(int row, double from, double to, long observed, long replications, double unfinished) {
        /** The mean of a metric at one place; none if it rests on everything, or on nothing. */
        public static List<Partial> of(int row, double at, Metric metric) {
            return of(
                    row, at, metric.estimate().count(), metric.perReplication().size(), metric.meanUnfinished());
        }

        /** The same from counts. */
        public static List<Partial> of(int row, double at, long observed, long replications, double unfinished) {
            return observed > 0 && (observed < replications || unfinished > Metric.HARMLESS_UNFINISHED)
                    ? List.of(new Partial(row, at, at, observed, replications, unfinished))
                    : List.of();
        }

        /** Where the mean of curves is not of all replications; NaN in a curve is no observation. */
        public static List<Partial> ofCurves(double[] at, List<double[]> curves, int replications) {
            List<Partial> all = new ArrayList<>();
            long before = 0;
            for (int i = 0; i < at.length; i++) {
                int point = i;
                long observed = curves.stream()
                        .filter(curve -> !Double.isNaN(curve[point]))
                        .count();
                if (observed > 0 && observed < replications) {
                    double from = observed == before ? all.remove(all.size() - 1).from : at[i];
                    all.add(new Partial(0, from, at[i], observed, replications, 0));
                }
                before = observed;
            }
            return all;
        }

        /** Whether a value is one of them. */
        public static boolean isAt(List<Partial> all, int row, double at) {
            return all.stream().anyMatch(each -> each.row == row && each.from <= at && at <= each.to);
        }

        /** The same in another unit of the abscissa. */
        public static List<Partial> scaled(List<Partial> all, double factor) {
            return all.stream()
                    .map(each -> each.at(each.row, each.from * factor, each.to * factor))
                    .toList();
        }

        /** The same at another place. */
        public Partial at(int otherRow, double otherFrom, double otherTo) {
            return new Partial(otherRow, otherFrom, otherTo, observed, replications, unfinished);
        }
    }

    /**
     * One line, with an optional band around it.
     *
     * @param x abscissae, ascending
     * @param y ordinates; NaN leaves a gap
     * @param low lower edge of the band at each x, or an empty array for no band
     * @param high upper edge of the band at each x, or an empty array for no band
     * @param dashed drawn dashed: a reference, a theory, a published figure
     */
    record Series(
            String name, double[] x, double[] y, double[] low, double[] high, boolean dashed, List<Partial> partial) {
        public Series {
            partial = List.copyOf(partial);
            if (x.length != y.length || low.length != high.length || (low.length != 0 && low.length != x.length)) {
                throw new IllegalArgumentException("series " + name + " has arrays of different lengths");
            }
        }

        /** One without partial values. */
        public Series(String name, double[] x, double[] y, double[] low, double[] high, boolean dashed) {
            this(name, x, y, low, high, dashed, List.of());
        }

        /** The same under another name. */
        public Series called(String other) {
            return new Series(other, x, y, low, high, dashed, partial);
        }

        /** The same in another unit of the abscissa. */
        public Series scaled(double factor) {
            double[] at = Arrays.stream(x).map(each -> each * factor).toArray();
            return new Series(name, at, y, low, high, dashed, Partial.scaled(partial, factor));
        }

        public static Series line(String name, double[] x, double[] y) {
            return new Series(name, x, y, new double[0], new double[0], false);
        }

        public static Series banded(String name, double[] x, double[] y, double[] low, double[] high) {
            return new Series(name, x, y, low, high, false);
        }

        public static Series reference(String name, double[] x, double[] y) {
            return new Series(name, x, y, new double[0], new double[0], true);
        }
    }

    /** Lines over a numeric axis. {@code steps} draws a staircase (empirical distribution, counts). */
    record Lines(String id, String title, String caption, Axis x, Axis y, List<Series> series, boolean steps)
            implements Chart {
        public Lines {
            series = List.copyOf(series);
        }
    }

    /**
     * Areas stacked over a numeric axis, such as traffic by message type over time.
     *
     * @param values {@code values[series][point]}
     */
    record StackedAreas(
            String id,
            String title,
            String caption,
            Axis x,
            Axis y,
            List<String> series,
            double[] at,
            double[][] values,
            List<Partial> partial)
            implements Chart {
        public StackedAreas {
            series = List.copyOf(series);
            partial = List.copyOf(partial);
        }

        /** One without partial values. */
        public StackedAreas(
                String id,
                String title,
                String caption,
                Axis x,
                Axis y,
                List<String> series,
                double[] at,
                double[][] values) {
            this(id, title, caption, x, y, series, at, values, List.of());
        }
    }

    /**
     * Bars by category.
     *
     * @param values {@code values[series][category]}
     * @param low lower end of an error bar, same shape as values, or an empty array
     * @param high upper end of an error bar, same shape as values, or an empty array
     */
    record Bars(
            String id,
            String title,
            String caption,
            String categoryLabel,
            Axis y,
            List<String> categories,
            List<String> series,
            double[][] values,
            double[][] low,
            double[][] high,
            List<Partial> partial)
            implements Chart {
        public Bars {
            categories = List.copyOf(categories);
            series = List.copyOf(series);
            partial = List.copyOf(partial);
        }

        /** One without partial values. */
        public Bars(
                String id,
                String title,
                String caption,
                String categoryLabel,
                Axis y,
                List<String> categories,
                List<String> series,
                double[][] values,
                double[][] low,
                double[][] high) {
            this(id, title, caption, categoryLabel, y, categories, series, values, low, high, List.of());
        }
    }

    /**
     * Box plots by category: quantiles of a distribution each.
     *
     * @param quantiles {@code quantiles[category]} = minimum or p01, p25, p50, p75, p99 or maximum: five ascending
     *     values; NaN where a category has no observation
     */
    record Boxes(
            String id,
            String title,
            String caption,
            String categoryLabel,
            Axis y,
            List<String> categories,
            double[][] quantiles,
            List<Partial> partial)
            implements Chart {
        public Boxes {
            categories = List.copyOf(categories);
            partial = List.copyOf(partial);
        }

        /** One without partial values. */
        public Boxes(
                String id,
                String title,
                String caption,
                String categoryLabel,
                Axis y,
                List<String> categories,
                double[][] quantiles) {
            this(id, title, caption, categoryLabel, y, categories, quantiles, List.of());
        }
    }

    /**
     * A matrix of values as colours, each cell printed too.
     *
     * @param values {@code values[row][column]}; NaN for a cell without observation
     */
    record HeatMap(
            String id,
            String title,
            String caption,
            String rowLabel,
            String columnLabel,
            String valueLabel,
            String unit,
            List<String> rows,
            List<String> columns,
            double[][] values,
            List<Partial> partial)
            implements Chart {
        public HeatMap {
            rows = List.copyOf(rows);
            columns = List.copyOf(columns);
            partial = List.copyOf(partial);
        }

        /** One without partial values. */
        public HeatMap(
                String id,
                String title,
                String caption,
                String rowLabel,
                String columnLabel,
                String valueLabel,
                String unit,
                List<String> rows,
                List<String> columns,
                double[][] values) {
            this(id, title, caption, rowLabel, columnLabel, valueLabel, unit, rows, columns, values, List.of());
        }
    }
}
