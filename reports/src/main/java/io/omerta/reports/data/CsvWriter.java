package io.omerta.reports.data;

import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * Writes rows of CSV, quoted as RFC 4180 says, lines ended by CR LF. A value that was not observed is an empty field, which
 * R and pandas read as missing. A text that a spreadsheet would compute gets an apostrophe before it.
 */
public final class CsvWriter implements Closeable {
    private static final String LINE_END = "\r\n";
    private static final String FORMULA_SIGNS = "=+-@\t\r";
    private static final Pattern SIGNED_QUANTITY =
            Pattern.compile("[+-](Infinity|[0-9.]+([eE][+-]?[0-9]+)?)( ?[\\p{L}%/]+)?");

    private final Writer writer;
    private final int columns;
    private final StringBuilder line = new StringBuilder();

    /** The fields of the last row, as given and as written: most of them stand in the next one too. */
    private final String[] above;

    private final String[] written;

    /** Writes the columns' names as the first row. */
    public CsvWriter(Writer writer, List<String> columns) throws IOException {
        this.writer = writer;
        this.columns = columns.size();
        this.above = new String[columns.size()];
        this.written = new String[columns.size()];
        row(columns);
    }

    /** Makes a file of UTF-8, or replaces it; compressed if its name ends with ".gz", which R and pandas read as it is. */
    public static CsvWriter create(Path file, List<String> columns) throws IOException {
        // A title may hold half a surrogate pair, which is no reason to lose the figures.
        OutputStream stream = Files.newOutputStream(file);
        Writer writer = new OutputStreamWriter(
                file.toString().endsWith(".gz") ? new QuickGzip(stream) : stream,
                StandardCharsets.UTF_8
                        .newEncoder()
                        .onUnmappableCharacter(CodingErrorAction.REPLACE)
                        .onMalformedInput(CodingErrorAction.REPLACE));
        return new CsvWriter(new BufferedWriter(writer, 1 << 16), columns);
    }

    /** Adds a row with a field for each column. */
    public void row(List<String> fields) throws IOException {
        if (fields.size() != columns) {
            throw new IllegalArgumentException("a row has " + fields.size() + " fields for " + columns + " columns");
        }
        line.setLength(0);
        for (int i = 0; i < fields.size(); i++) {
            String field = fields.get(i);
            if (!field.equals(above[i])) {
                above[i] = field;
                written[i] = quoted(inert(field));
            }
            line.append(i > 0 ? "," : "").append(written[i]);
        }
        writer.append(line.append(LINE_END));
    }

    /** A number in full precision; "" for one that was not observed. */
    public static String number(double value) {
        return Double.isNaN(value) ? "" : Double.toString(value);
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

    @Override
    public void close() throws IOException {
        writer.close();
    }

    /** The usual level makes series a seventh smaller, and takes twice as long. */
    private static final class QuickGzip extends GZIPOutputStream {
        private static final int LEVEL = 3;

        QuickGzip(OutputStream stream) throws IOException {
            super(stream, 1 << 16);
            def.setLevel(LEVEL);
        }
    }
}
