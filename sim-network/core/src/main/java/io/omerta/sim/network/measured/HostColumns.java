package io.omerta.sim.network.measured;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds and reads the rates and the loss of hosts, in the columns of a table or the attributes of a graph's vertices. */
public final class HostColumns {
    private static final String UP = "up|upload|uplink|upstream|bandwidthup";
    private static final String DOWN = "down|download|downlink|downstream|bandwidthdown";

    private final List<Heading> headings;
    private final Numbers numbers;
    private final @Nullable Unit rateUnit;
    private final long line;
    private final Map<Integer, Values> values = new LinkedHashMap<>();
    private final int upload;
    private final int download;
    private final int loss;

    /**
     * @param rateUnit the scenario's, if it gives one
     * @param line of the headings
     */
    public HostColumns(List<Heading> headings, Numbers numbers, @Nullable Unit rateUnit, long line) {
        this.rateUnit = rateUnit;
        this.headings = headings;
        this.numbers = numbers;
        this.line = line;
        int up = find("upload", Unit.Kind.RATE, each -> each.namesRate() && each.has(UP));
        int down = find("download", Unit.Kind.RATE, each -> each.namesRate() && each.has(DOWN));
        int both = up < 0 && down < 0 ? find("rate", Unit.Kind.RATE, each -> each.is("bandwidth")) : -1;
        upload = Math.max(up, both);
        download = Math.max(down, both);
        loss = find("loss", Unit.Kind.SHARE, Heading::namesLoss);
    }

    private int find(String noun, Unit.Kind kind, Predicate<Heading> test) {
        int column = Heading.only(headings, test, "the " + noun, line, "rename or remove the others");
        if (column >= 0) {
            values.put(
                    column,
                    new Values(
                            noun, kind, headings.get(column), numbers, kind == Unit.Kind.RATE ? rateUnit : null, line));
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
