package io.omerta.sim.network.measured;

import io.omerta.sim.schema.ChoiceSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Delays between hosts, read from a matrix or from a list of pairs.
 *
 * @param hosts names in the order of the table
 * @param delays in milliseconds, by pair: from x hosts + to; NaN where none was measured
 * @param dropped hosts that were left out because of gaps
 */
record DelayTable(List<String> hosts, double[] delays, List<String> dropped) {
    private static final int MOST_HOSTS = 20_000;

    /** A list of more hosts than this that has under 1 % of their pairs is a graph, and too costly to fill. */
    private static final int MOST_SPARSE_HOSTS = 1_000;

    /** Of the heap, for the delay of a pair here and in the preset that is made of it. */
    private static final int PAIR_BYTES = 28;

    /** One day; more is a timestamp or a wrong unit. */
    private static final double LONGEST_MILLIS = 8.64e7;

    /** How several measurements of a pair become one. */
    enum Repeated {
        MEAN,
        MEDIAN,
        MIN,
        MAX,
        FIRST,
        LAST;

        double of(List<Double> values) {
            double[] sorted =
                    values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
            return switch (this) {
                case MEAN -> values.stream().reduce(0.0, Double::sum) / sorted.length;
                case MEDIAN -> (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
                case MIN -> sorted[0];
                case MAX -> sorted[sorted.length - 1];
                case FIRST -> values.get(0);
                case LAST -> values.get(sorted.length - 1);
            };
        }
    }

    record Options(
            TableOptions table,
            boolean roundTrip,
            @Nullable Repeated repeated,
            @Nullable Gaps gaps) {}

    /**
     * Reads a table, in which every pair of different hosts then has a delay.
     *
     * @throws DataError if it is ambiguous or incomplete
     */
    static DelayTable of(String text, Options options, FileNotes notes) {
        OtherFormats.refuseJson(text, "from,to,delay_ms", "paris,tokyo,210");
        HeapLimit heap = HeapLimit.of(text);
        long rows = HeapLimit.rows(text);
        heap.require(rows, "row", Table.ROW_BYTES, 0);
        if (rows * rows <= text.length()) { // only a matrix has rows as long as their number
            heap.requireHosts(rows, PAIR_BYTES);
        }
        Sheet sheet = new Sheet(text, Layout.DELAYS, options.table(), notes);
        if (sheet.rows().isEmpty()) {
            throw new DataError(0, "the table has no rows", "write rows such as: paris, tokyo, 210");
        }
        DelayTable read = DelayMatrix.fits(sheet)
                ? DelayMatrix.read(sheet, options, notes)
                : ofPairs(sheet, options, heap, notes);
        DelayTable whole = Gaps.close(read, options.gaps(), notes);
        if (whole.hosts.size() < 2) {
            throw new DataError(
                    0,
                    "a network needs at least 2 hosts; this has " + whole.hosts.size(),
                    "add delays between different hosts");
        }
        return whole;
    }

    /** NaN where nothing was measured, which data sets also write as 0 or -1. */
    static double delay(Values values, Table.Row row, int column, boolean toItself, Options options) {
        double delay = values.signed(row.field(column), row.line());
        if (delay <= 0 && !toItself && options.gaps() == null) {
            throw new DataError(
                    row.line(),
                    "the delay " + FileNotes.quote(row.field(column)) + " between two hosts is not above 0",
                    "if it marks a failed measurement, " + Gaps.REMEDY);
        }
        if (delay > LONGEST_MILLIS) {
            throw new DataError(
                    row.line(),
                    "the delay " + FileNotes.quote(row.field(column)) + " is longer than a day",
                    "check the keys unit and columns");
        }
        return delay > 0 ? delay : Double.NaN;
    }

    private static DelayTable ofPairs(Sheet sheet, Options options, HeapLimit heap, FileNotes notes) {
        PairColumns ends = PairColumns.ends(sheet, notes);
        int column = sheet.require(Role.DELAY)[0];
        Heading heading = sheet.headings().get(column);
        if (!sheet.options().names(Role.DELAY)) {
            String remedy = "confirm it with columns: {delay: " + FileNotes.quote(heading.text()) + "}";
            refuseContradiction("the name of the column", heading, remedy, options, sheet.line());
        }
        HostNames hosts = hosts(sheet, ends);
        Values values = sheet.times("delay", heading);
        int size = hosts.size();
        heap.requireHosts(size, PAIR_BYTES);
        double[] delays = new double[size * size];
        Arrays.fill(delays, Double.NaN);
        Map<Integer, List<Double>> repeats = new LinkedHashMap<>();
        Repeated rule = options.repeated();
        int dropped = 0;
        for (Table.Row row : sheet.rows()) {
            int from = hosts.find(row.field(ends.from()), row.line());
            int to = hosts.find(row.field(ends.to()), row.line());
            int pair = from * size + to;
            double delay = delay(values, row, column, from == to, options);
            if (Double.isNaN(delay)) {
                dropped++;
            } else if (Double.isNaN(delays[pair])) {
                delays[pair] = delay;
            } else if (rule != null) {
                repeats.computeIfAbsent(pair, any -> new ArrayList<>(List.of(delays[pair])))
                        .add(delay);
            } else if (delays[pair] != delay) {
                throw new DataError(
                        row.line(),
                        "the delay from " + row.field(ends.from()) + " to " + row.field(ends.to())
                                + " was given before as " + delays[pair] + " ms",
                        "combine them with repeated: mean, median, min, max, first or last");
            }
        }
        notes.say(values.description());
        if (dropped > 0) {
            notes.say(FileNotes.count(dropped, "row") + " without a delay dropped");
        }
        if (rule != null) {
            repeats.forEach((pair, all) -> delays[pair] = rule.of(all));
            notes.say(ChoiceSchema.word(rule) + " taken of " + FileNotes.count(repeats.size(), "repeated pair"));
        }
        sheet.noteUnused(
                each -> each.namesLoss() || each.namesRate(),
                "a table of delays gives delays only: read it with preset.topology for the loss and bandwidth of pairs");
        return new DelayTable(hosts.names(), delays, List.of());
    }

    /** Round trips are halved, so a wrong {@code measured} is off by a factor of two. */
    static void refuseContradiction(String what, Heading heading, String remedy, Options options, long line) {
        // "one way" and "round trip" may be two words, and "ping" may be a part of another.
        if (options.roundTrip()
                ? heading.has("owds?") || heading.is(".*oneway.*")
                : heading.has("(min|max|avg|mean|median|s)?(rtt|ping)s?\\d*|pingtimes?")
                        || heading.is(".*roundtrip.*")) {
            throw new DataError(
                    line,
                    what + " " + FileNotes.quote(heading.text()) + " contradicts measured: "
                            + (options.roundTrip() ? "round-trip" : "one-way"),
                    "correct measured, or " + remedy);
        }
    }

    private static HostNames hosts(Sheet sheet, PairColumns ends) {
        HostNames hosts = new HostNames();
        for (Table.Row row : sheet.rows()) {
            hosts.add(row.field(ends.from()), row.line());
            hosts.add(row.field(ends.to()), row.line());
            limit(hosts.size());
        }
        if (hosts.size() > MOST_SPARSE_HOSTS && sheet.rows().size() < hosts.size() * hosts.size() / 200) {
            throw new DataError(
                    0,
                    "under 1 % of the pairs of its " + FileNotes.count(hosts.size(), "host") + " have a delay",
                    "read it as a graph, with preset.topology");
        }
        return hosts;
    }

    static void limit(int hosts) {
        if (hosts > MOST_HOSTS) {
            throw new DataError(
                    0,
                    "there are more than " + MOST_HOSTS + " hosts",
                    "keep fewer, or read a graph with preset.topology");
        }
    }
}
