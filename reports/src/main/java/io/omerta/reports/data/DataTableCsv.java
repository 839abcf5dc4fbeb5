package io.omerta.reports.data;

import io.omerta.sim.record.DataTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** A table for programs as CSV. */
public final class DataTableCsv {
    private DataTableCsv() {}

    /** Leaves the stream open. */
    public static void write(DataTable table, OutputStream stream) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (CsvWriter csv = new CsvWriter(text, table.columns())) {
            for (List<String> row : table.rows()) {
                csv.row(row);
            }
        }
        text.writeTo(stream);
    }
}
