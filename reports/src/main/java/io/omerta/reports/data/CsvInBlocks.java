package io.omerta.reports.data;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.zip.GZIPOutputStream;

/** Writes a gzip-compressed table with one block of rows for each source. */
public final class CsvInBlocks {
    /** Of compression. The default level makes series a seventh smaller, and takes twice as long. */
    private static final int LEVEL = 3;

    private static final int BUFFER_BYTES = 1 << 16;

    private CsvInBlocks() {}

    /**
     * Creates a file, or replaces it.
     *
     * @param sources of rows, in order
     * @param rows adds those of one source
     */
    public static <S> void write(Path path, List<String> columns, List<S> sources, BiConsumer<S, CsvRows> rows)
            throws IOException {
        try (OutputStream file = Files.newOutputStream(path);
                OutputStream text = new FastGzip(file)) {
            CsvRows table = new CsvRows(columns.size(), text);
            table.row(columns);
            sources.forEach(source -> rows.accept(source, table));
            table.flush();
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream file) throws IOException {
            super(file, BUFFER_BYTES);
            def.setLevel(LEVEL);
        }
    }
}
