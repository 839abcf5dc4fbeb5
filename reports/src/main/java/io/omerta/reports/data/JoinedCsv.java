package io.omerta.reports.data;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Joins compressed tables that {@link CsvRows} wrote, and adds columns that tell where each row is from. It holds one row in memory. */
public final class JoinedCsv {
    private static final int BUFFER_BYTES = 1 << 16;

    private JoinedCsv() {}

    /**
     * One of the tables.
     *
     * @param before the fields that begin each of its rows, by column
     * @param after those that end them; no added column may be among the {@link #columns} of any part
     */
    public record Part(Path file, Map<String, String> before, Map<String, String> after) {}

    /** A part that is cut off, or is no such table. */
    public static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1L;

        private DamagedException(Path file, IOException cause) {
            super(file + " is truncated or damaged", cause);
        }
    }

    /** The names in the header of a table. */
    public static List<String> columns(Path file) throws IOException {
        try (Reader reader = new Reader(file)) {
            return reader.header();
        } catch (EOFException | ZipException damaged) {
            throw new DamagedException(file, damaged);
        }
    }

    /** Creates a file, or replaces it. It has the columns of all parts; those that a part lacks are empty in its rows. */
    public static void write(Path path, List<Part> parts) throws IOException {
        Set<String> all = new LinkedHashSet<>();
        parts.forEach(part -> all.addAll(part.before().keySet()));
        for (Part part : parts) {
            all.addAll(columns(part.file()));
        }
        parts.forEach(part -> all.addAll(part.after().keySet()));
        List<String> columns = List.copyOf(all);
        CsvInBlocks.write(path, columns, parts, (part, rows) -> {
            try {
                copy(part, columns, rows);
            } catch (EOFException | ZipException damaged) {
                throw new UncheckedIOException(new DamagedException(part.file(), damaged));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static void copy(Part part, List<String> columns, CsvRows rows) throws IOException {
        try (Reader reader = new Reader(part.file())) {
            List<String> own = reader.header();
            int[] places = columns.stream().mapToInt(own::indexOf).toArray();
            String[] added = columns.stream()
                    .map(column ->
                            part.before().getOrDefault(column, part.after().getOrDefault(column, "")))
                    .toArray(String[]::new);
            while (reader.next()) {
                if (reader.fields != own.size()) {
                    throw new EOFException("a row has " + reader.fields + " fields for " + own.size() + " columns");
                }
                for (int column = 0; column < places.length; column++) {
                    if (places[column] < 0) {
                        rows.text(added[column]);
                    } else {
                        rows.written(reader.row, reader.start(places[column]), reader.ends[places[column]]);
                    }
                }
            }
        }
    }

    /** Splits rows into fields, which keep their quotes. */
    private static final class Reader implements AutoCloseable {
        private final InputStream stream;
        private final byte[] buffer = new byte[BUFFER_BYTES];
        private int position;
        private int limit;
        private byte[] row = new byte[256];
        private int[] ends = new int[16];
        private int fields;

        Reader(Path file) throws IOException {
            InputStream compressed = Files.newInputStream(file);
            try {
                stream = new GZIPInputStream(compressed, BUFFER_BYTES / 8);
            } catch (IOException e) {
                compressed.close();
                throw e;
            }
        }

        List<String> header() throws IOException {
            if (!next()) {
                throw new EOFException("no header");
            }
            List<String> names = new ArrayList<>();
            for (int i = 0; i < fields; i++) {
                String name = new String(row, start(i), ends[i] - start(i), StandardCharsets.UTF_8);
                names.add(
                        name.startsWith("\"")
                                ? name.substring(1, name.length() - 1).replace("\"\"", "\"")
                                : name);
            }
            return names;
        }

        int start(int field) {
            return field == 0 ? 0 : ends[field - 1];
        }

        /** False at the end of the table. */
        boolean next() throws IOException {
            fields = 0;
            int size = 0;
            boolean isQuoted = false;
            while (position < limit || fill()) {
                byte next = buffer[position++];
                isQuoted ^= next == '"';
                if (isQuoted || (next != ',' && next != '\r' && next != '\n')) {
                    row = size < row.length ? row : Arrays.copyOf(row, 2 * size);
                    row[size++] = next;
                } else if (next != '\r') {
                    ends = fields < ends.length ? ends : Arrays.copyOf(ends, 2 * fields);
                    ends[fields++] = size;
                    if (next == '\n') {
                        return true;
                    }
                }
            }
            if (size > 0 || fields > 0) {
                throw new EOFException("the last row has no end");
            }
            return false;
        }

        private boolean fill() throws IOException {
            position = 0;
            limit = Math.max(0, stream.read(buffer));
            return limit > 0;
        }

        @Override
        public void close() throws IOException {
            stream.close();
        }
    }
}
