package io.omerta.reports.data;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Rows of CSV on their way into a stream, as UTF-8: quoted as RFC 4180 says, lines ended by CR LF. A value that was not observed is an empty field,
 * which R and pandas read as missing. A text that a spreadsheet would compute gets an apostrophe before it. A row ends with its
 * last column. A failure of the stream is an {@link UncheckedIOException}.
 */
public final class CsvRows {
    private static final String FORMULA_SIGNS = "=+-@\t\r";
    private static final Pattern SIGNED_QUANTITY =
            Pattern.compile("[+-](Infinity|[0-9.]+([eE][+-]?[0-9]+)?)( ?[\\p{L}%/]+)?");
    private static final int REMEMBERED_BITS = 12;
    private static final int BUFFER_BYTES = 1 << 16;

    private final OutputStream stream;

    /** The texts of the last row, as given and as written: most of them stand in the next one too. */
    private final String[] above;

    private final byte[][] written;

    /** Numbers as written, by a hash of their bits: series repeat their times, and often their levels. */
    private final byte[][] digits = new byte[1 << REMEMBERED_BITS][];

    private final long[] numbers = new long[digits.length];
    private byte[] bytes = new byte[1 << 12];
    private int size;
    private int column;

    CsvRows(int columns, OutputStream stream) {
        this.stream = stream;
        above = new String[columns];
        written = new byte[columns][];
    }

    /** Adds a row with a field for each column. */
    public void row(List<String> fields) {
        if (fields.size() != above.length) {
            throw new IllegalArgumentException(
                    "a row has " + fields.size() + " fields for " + above.length + " columns");
        }
        fields.forEach(this::text);
    }

    /** Adds a field. */
    public CsvRows text(String field) {
        if (!field.equals(above[column])) {
            above[column] = field;
            // Half a surrogate pair in a title becomes "?": it is no reason to lose the figures.
            written[column] = quoted(inert(field)).getBytes(StandardCharsets.UTF_8);
        }
        return add(written[column]);
    }

    /** Adds a field as {@link CsvWriter#number} writes it. */
    public CsvRows number(double value) {
        long bits = Double.doubleToRawLongBits(value);
        int place = (int) ((bits * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - REMEMBERED_BITS));
        if (numbers[place] != bits || digits[place] == null) {
            numbers[place] = bits;
            digits[place] = CsvWriter.number(value).getBytes(StandardCharsets.UTF_8);
        }
        return add(digits[place]);
    }

    private CsvRows add(byte[] field) {
        return written(field, 0, field.length);
    }

    /** Adds a field as it stands in another table. */
    CsvRows written(byte[] field, int from, int to) {
        int length = to - from;
        if (size + length + 2 > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * (size + length + 2));
        }
        System.arraycopy(field, from, bytes, size, length);
        size += length;
        column++;
        if (column < above.length) {
            bytes[size++] = ',';
        } else {
            bytes[size++] = '\r';
            bytes[size++] = '\n';
            column = 0;
        }
        if (size >= BUFFER_BYTES) {
            flush();
        }
        return this;
    }

    /** Writes what has been added since the last time. */
    void flush() {
        try {
            stream.write(bytes, 0, size);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        size = 0;
    }

    private static String inert(String field) {
        boolean isComputed = field.length() > 1
                && FORMULA_SIGNS.indexOf(field.charAt(0)) >= 0
                && !SIGNED_QUANTITY.matcher(field).matches();
        return isComputed ? "'" + field : field;
    }

    private static String quoted(String field) {
        boolean plain =
                field.indexOf(',') < 0 && field.indexOf('"') < 0 && field.indexOf('\n') < 0 && field.indexOf('\r') < 0;
        return plain ? field : "\"" + field.replace("\"", "\"\"") + "\"";
    }
}
