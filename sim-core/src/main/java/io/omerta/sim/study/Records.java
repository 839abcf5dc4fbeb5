package io.omerta.sim.study;

import java.io.Serializable;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What one replication knows of each of many things, such as its blocks: for programs to read, never drawn.
 *
 * @param name of the things, such as "blocks"
 * @param columns names with their unit, such as "found_s"
 * @param rows {@code rows[thing][column]}; NaN where something never came about
 * @param texts for each column that holds text, its distinct values; the column's numbers are indices into them
 */
public record Records(String name, List<String> columns, double[][] rows, Map<String, List<String>> texts)
        implements Serializable {
    public Records {
        columns = List.copyOf(columns);
        texts = Collections.unmodifiableMap(
                texts == null ? new TreeMap<>() : new TreeMap<>(texts)); // older shards store none
    }

    /** A table of numbers only. */
    public Records(String name, List<String> columns, double[][] rows) {
        this(name, columns, rows, new TreeMap<>());
    }

    /** The same with a last column of text, which has one cell for each row. */
    public Records withText(String column, List<String> cells) {
        if (cells.size() != rows.length) {
            throw new IllegalArgumentException("column " + column + " has " + cells.size() + " cells, but table " + name
                    + " has " + rows.length + " rows");
        }
        Map<String, Integer> indices = new LinkedHashMap<>();
        double[][] wider = new double[rows.length][];
        for (int row = 0; row < rows.length; row++) {
            wider[row] = Arrays.copyOf(rows[row], columns.size() + 1);
            wider[row][columns.size()] = indices.computeIfAbsent(cells.get(row), text -> indices.size());
        }
        Map<String, List<String>> all = new TreeMap<>(texts);
        all.put(column, List.copyOf(indices.keySet()));
        return new Records(
                name, Stream.concat(columns.stream(), Stream.of(column)).toList(), wider, all);
    }

    /** The text that a number stands for in a column; empty if that is a column of numbers. */
    public Optional<String> text(int column, double value) {
        return Optional.ofNullable(texts.get(columns.get(column))).map(values -> values.get((int) value));
    }
}
