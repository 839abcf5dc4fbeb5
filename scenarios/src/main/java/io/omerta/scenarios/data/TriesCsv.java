package io.omerta.scenarios.data;

import io.omerta.reports.data.CsvWriter;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.record.Outcome;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * {@code tries.csv}: a row for each thing that a command which looks for something has tried, in that order. The first columns
 * are the same for every such command; what it measured and the settings that it tried follow.
 */
public final class TriesCsv implements Closeable {
    /** Name of the file in a run directory. */
    public static final String NAME = "tries.csv";

    private static final List<String> COLUMNS = List.of("try", "seed", "outcome", "violated");

    private final Path file;
    private final CsvWriter csv;
    private int rows;

    /**
     * Makes the file, or replaces it.
     *
     * @param further columns
     * @throws InvalidInputException if it cannot be written
     */
    public TriesCsv(Path file, List<String> further) {
        this(file, further, false);
    }

    /** @param goesOn whether to add to the rows that the file has, if it exists */
    public TriesCsv(Path file, List<String> further, boolean goesOn) {
        this.file = file;
        List<String> columns = new ArrayList<>(COLUMNS);
        columns.addAll(further);
        try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            if (goesOn && Files.exists(file)) {
                try (Stream<String> lines = Files.lines(file)) {
                    rows = (int) lines.count() - 1;
                }
                this.csv = CsvWriter.append(file, columns.size());
            } else {
                this.csv = CsvWriter.create(file, columns);
            }
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /**
     * Adds a row.
     *
     * @param violated identifiers of what did not hold
     * @param further a field for each further column
     */
    public void add(String seed, Outcome outcome, Collection<String> violated, List<String> further) {
        List<String> row = new ArrayList<>(
                List.of(Integer.toString(rows), seed, outcome.name().toLowerCase(Locale.ROOT)));
        row.add(String.join(" ", violated));
        row.addAll(further);
        try {
            csv.row(row);
        } catch (IOException e) {
            throw unwritable(e);
        }
        rows++;
    }

    public Path file() {
        return file;
    }

    private InvalidInputException unwritable(IOException e) {
        return new InvalidInputException(
                InvalidInputException.ofFile("cannot write " + file, e).getMessage()
                        + "; choose a folder that can be written and has room",
                e);
    }

    @Override
    public void close() {
        try {
            csv.close();
        } catch (IOException e) {
            throw unwritable(e);
        }
    }
}
