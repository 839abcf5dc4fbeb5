package io.omerta.reports.data;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Writes {@link CsvRows} one after another, as they come. */
public final class CsvWriter implements Closeable {
    private final OutputStream stream;
    private final CsvRows rows;

    /** Writes the columns' names as the first row. */
    CsvWriter(OutputStream stream, List<String> columns) throws IOException {
        this(stream, columns.size());
        row(columns);
    }

    private CsvWriter(OutputStream stream, int columns) {
        this.stream = stream;
        this.rows = new CsvRows(columns, stream);
    }

    /** Adds to a file that has its first row. */
    public static CsvWriter append(Path file, int columns) throws IOException {
        return new CsvWriter(Files.newOutputStream(file, StandardOpenOption.APPEND), columns);
    }

    /** Makes a file, or replaces it. */
    public static CsvWriter create(Path file, List<String> columns) throws IOException {
        return new CsvWriter(Files.newOutputStream(file), columns);
    }

    /** The same with gzip. */
    public static CsvWriter compressed(Path file, List<String> columns) throws IOException {
        return new CsvWriter(new CsvInBlocks.FastGzip(Files.newOutputStream(file)), columns);
    }

    /** Adds a row with a field for each column. */
    public void row(List<String> fields) throws IOException {
        try {
            rows.row(fields);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** A number in full precision; "" for one that was not observed. */
    public static String number(double value) {
        return Double.isNaN(value) ? "" : Double.toString(value);
    }

    @Override
    public void close() throws IOException {
        try (stream) {
            rows.flush();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
