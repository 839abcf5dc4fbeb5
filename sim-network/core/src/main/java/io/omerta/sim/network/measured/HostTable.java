package io.omerta.sim.network.measured;

import io.omerta.sim.schema.text.NearestMatch;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/** What is known of hosts beside their delays. */
final class HostTable {
    private HostTable() {}

    /**
     * The hosts of a network with what a table says of them.
     *
     * @param dropped hosts that were left out of the network, whose rows are skipped
     */
    static List<Host> read(String text, List<Host> known, List<String> dropped, TableOptions options, FileNotes notes) {
        OtherFormats.refuseJson(text, "host,upload", "lima,20 Mbit/s");
        HeapLimit.of(text).require(HeapLimit.rows(text), "row", Table.ROW_BYTES, 0);
        Sheet sheet = new Sheet(text, Layout.HOSTS, options, notes);
        HostColumns columns = new HostColumns(sheet.headings(), sheet.numbers(), options, sheet.line());
        if (columns.columns().isEmpty() || sheet.rows().isEmpty()) {
            throw new DataError(
                    sheet.line(),
                    "a header must name the columns, with a row for each host below it",
                    "such as host, upload, download, loss");
        }
        columns.columns().forEach(sheet::use);
        HostNames names = HostNames.of(
                Stream.concat(known.stream().map(Host::name), dropped.stream()).toList());
        int column = sheet.require(Role.HOST)[0];
        List<Host> hosts = new ArrayList<>(known);
        BitSet seen = new BitSet();
        for (Table.Row row : sheet.rows()) {
            String name = row.field(column);
            int host = names.find(name, row.line());
            if (host < 0) {
                throw new DataError(
                        row.line(),
                        "names " + FileNotes.quote(name) + ", which has no delays",
                        NearestMatch.hint(name, names.names()));
            }
            if (seen.get(host)) {
                throw new DataError(
                        row.line(), "names " + FileNotes.quote(name) + " again", "keep one row for each host");
            }
            seen.set(host);
            if (host < hosts.size()) {
                hosts.set(host, columns.read(hosts.get(host), row));
            }
        }
        notes.say(seen.get(0, hosts.size()).cardinality() + " of " + FileNotes.count(hosts.size(), "host")
                + " matched by " + FileNotes.quote(sheet.headings().get(column).text()));
        columns.describe(notes);
        sheet.noteUnused(
                each -> each.shapesNetwork()
                        || each.is("up|down")
                        || NearestMatch.of(String.join("", each.words()), List.of("upload", "download"))
                                .isPresent(),
                "a table of hosts gives upload, download and loss");
        return hosts;
    }
}
