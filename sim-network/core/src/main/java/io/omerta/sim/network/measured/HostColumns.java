package io.omerta.sim.network.measured;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Finds and reads the rates and the loss of hosts, in the columns of a table or the attributes of a graph's vertices. */
public final class HostColumns {
    private static final String UP = "up|upload|uplink|upstream";
    private static final String DOWN = "down|download|downlink|downstream";

    private final List<Heading> headings;
    private final Numbers numbers;
    private final TableOptions options;
    private final long line;
    private final Map<Integer, Values> values = new LinkedHashMap<>();
    private final int upload;
    private final int download;
    private final int loss;

    /**
     * @param options their unit is that of rates
     * @param line of the headings
     */
    public HostColumns(List<Heading> headings, Numbers numbers, TableOptions options, long line) {
        this.options = options;
        this.headings = headings;
        this.numbers = numbers;
        this.line = line;
        int up = find(Role.UPLOAD, Unit.Kind.RATE, each -> each.is(UP) || (each.namesRate() && each.has(UP)));
        int down = find(Role.DOWNLOAD, Unit.Kind.RATE, each -> each.is(DOWN) || (each.namesRate() && each.has(DOWN)));
        int both = up < 0 || down < 0
                ? find(
                        Role.BANDWIDTH,
                        Unit.Kind.RATE,
                        each -> each.namesRate() && !each.has(UP + "|" + DOWN) && up < 0 && down < 0)
                : -1;
        upload = up < 0 ? both : up;
        download = down < 0 ? both : down;
        loss = find(Role.LOSS, Unit.Kind.SHARE, Heading::namesLoss);
    }

    private int find(Role role, Unit.Kind kind, Predicate<Heading> resembles) {
        int column = options.findOptional(role, headings, resembles, line);
        if (column >= 0) {
            Unit given = kind == Unit.Kind.RATE ? options.unit() : options.lossUnit();
            values.put(column, new Values(role.key(), kind, headings.get(column), numbers, given, line));
        }
        return column;
    }

    /** The columns that it reads. */
    public Set<Integer> columns() {
        return values.keySet();
    }

    /** A host with the values of a row, and its own where the row has none. */
    public Host read(Host known, Table.Row row) {
        return new Host(
                known.name(),
                Math.round(value(row, upload, (double) known.upload())),
                Math.round(value(row, download, (double) known.download())),
                value(row, loss, known.loss()));
    }

    private double value(Table.Row row, int column, double otherwise) {
        Values reader = values.get(column);
        double value = reader == null ? Double.NaN : reader.checked(row.field(column), row.line());
        return Double.isNaN(value) ? otherwise : value;
    }

    /** Says how the columns were read. */
    public void describe(FileNotes notes) {
        values.values().forEach(each -> notes.say("host " + each.descriptionWithMissing()));
    }
}
