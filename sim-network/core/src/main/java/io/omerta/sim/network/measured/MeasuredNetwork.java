package io.omerta.sim.network.measured;

import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.sim.network.region.AccessType;
import io.omerta.sim.network.region.DelayLaw;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NetworkPreset.Assignment;
import io.omerta.sim.network.region.NodePlacement;
import io.omerta.sim.network.region.Region;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NamedFiles.Wanted;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.TextSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Declares networks that users have measured: every host is a region of its own, with the delays of its row. */
public final class MeasuredNetwork {
    /** Of a table; a full matrix of 10,000 hosts has about as many bytes. */
    private static final int LONGEST_FILE = 1 << 30;

    /** Access type of hosts of which only delays are known. */
    private static final String ALIKE = "host";

    /** What was measured. */
    private enum Way {
        /** From one host to the other and back: a message takes half of it. */
        ROUND_TRIP,
        /** From one host to the other. */
        ONE_WAY
    }

    private static final int LONGEST_HOST_FILE = 64 << 20;
    private static final String NAME = "measured";

    private record Request(
            String text,
            DelayTable.Options options,
            @Nullable Long localNanos) {}

    /**
     * What a table of delays or a topology gives.
     *
     * @param millis one-way delays between the hosts
     * @param guessedLocalDelays see {@link SuppliedPreset}
     * @param dropped hosts of the file that were left out
     */
    public record Hosts(
            List<Host> hosts,
            List<List<Double>> millis,
            List<String> guessedLocalDelays,
            List<String> dropped,
            FileNotes notes) {}

    /** Else each point of a sweep would hold a matrix of its own. */
    private static final Map<Request, Hosts> READ = Collections.synchronizedMap(new RecentlyUsed<>(2));

    private static final Key<String> DELAYS = Key.optional(
            "delays",
            TextSchema.free("a path", "delays.csv"),
            "a topology is given",
            "Table relative to the scenario: a matrix with hosts in its first row and column, or a row for each pair with"
                    + " from, to and delay.");
    private static final Key<Way> WAY = Key.optional(
            "measured",
            ChoiceSchema.of(Way.class),
            "required with delays",
            "Whether the delays are round-trip times, which are halved, or one-way.");
    private static final Key<DelayTable.Repeated> REPEATED = Key.optional(
            "repeated",
            ChoiceSchema.of(DelayTable.Repeated.class),
            "they are refused",
            "How different measurements of one pair and direction are combined.");
    private static final Key<Gaps> GAPS = Key.optional(
            "gaps",
            ChoiceSchema.of(Gaps.class),
            "they are refused",
            "Pairs without a delay above 0 take the shortest detour through other hosts, or the mean of all pairs; or their hosts are dropped.");
    private static final Key<Unit> UNIT = Key.optional(
            "unit",
            Unit.choice("ms", "us", "s", "ns"),
            "as the file says; none is assumed",
            "Unit of delays that the file gives without one.");
    private static final Key<Map<String, String>> COLUMNS = TableOptions.columnsKey(
            "columns", "the delays or the topology", Role.FROM, Role.TO, Role.DELAY, Role.LOSS, Role.BANDWIDTH);
    private static final Key<Map<String, String>> HOST_COLUMNS = TableOptions.columnsKey(
            "host_columns",
            "the table of hosts, or else of a graph's vertices,",
            Role.HOST,
            Role.UPLOAD,
            Role.DOWNLOAD,
            Role.BANDWIDTH,
            Role.LOSS);
    private static final Key<Unit> LOSS_UNIT = Key.optional(
            "loss_unit",
            Unit.choice("percent", "fraction"),
            "as the file says; a fraction in GML and GraphML",
            "Unit of losses that the files give without one.");
    private static final Key<String> HOSTS = Key.optional(
            "hosts",
            TextSchema.free("a path", "hosts.csv"),
            "all hosts alike",
            "Table with a row for each host and the columns host, and any of upload, download (such as 20 Mbit/s) and loss.");
    public static final Key<Long> UPLOAD = Key.withDefault(
            "upload", QuantitySchema.rate(), "1 Gbit/s", "Upload rate of hosts for which no table gives one.");
    public static final Key<Long> DOWNLOAD = Key.withDefault(
            "download", QuantitySchema.rate(), "1 Gbit/s", "Download rate of hosts for which no table gives one.");

    public static final Key<Unit> RATE_UNIT = Key.optional(
            "rate_unit",
            Unit.choice("Mbit/s", "bit/s", "kbit/s", "Gbit/s", "B/s", "kB/s", "KiB/s", "MB/s"),
            "as the file says",
            "Unit of rates that the files give without one.");
    public static final Key<Long> LOCAL_DELAY = Key.optional(
            "local_delay",
            QuantitySchema.durationAtLeast(1),
            "the delay to the nearest other host, with a warning",
            "One-way delay between two nodes at the same host, where the file gives none.");

    /** The keys of a table of delays. */
    public static final ObjectSchema.Alternative TABLE_KEYS =
            new ObjectSchema.Alternative(List.of(DELAYS, WAY), List.of(REPEATED, GAPS));

    /** Those, and the keys that it shares with a topology. */
    public static final List<Key<?>> KEYS = List.of(
            DELAYS,
            WAY,
            REPEATED,
            GAPS,
            UNIT,
            RATE_UNIT,
            LOSS_UNIT,
            COLUMNS,
            HOST_COLUMNS,
            TableOptions.HEADER,
            TableOptions.DECIMAL,
            LOCAL_DELAY,
            HOSTS,
            UPLOAD,
            DOWNLOAD);

    private MeasuredNetwork() {}

    /** Whether the regions of a preset are the hosts of a user's table or topology. */
    public static boolean isMeasured(NetworkPreset preset) {
        return preset.name().equals(NAME);
    }

    /** What {@link #KEYS} say about columns and numbers. */
    public static TableOptions options(Fields fields) {
        return TableOptions.of(fields, COLUMNS, fields.find(UNIT))
                .withNumbers(fields.find(TableOptions.DECIMAL), fields.find(LOSS_UNIT));
    }

    /** What they say about the attributes of a graph's vertices. */
    public static TableOptions vertexOptions(Fields fields) {
        return hostOptions(fields, fields.isGiven(HOSTS) ? null : fields.find(HOST_COLUMNS));
    }

    private static TableOptions hostOptions(Fields fields, @Nullable Map<String, String> columns) {
        return new TableOptions(
                HOST_COLUMNS.name(),
                columns == null ? Collections.emptyMap() : columns,
                null,
                fields.find(RATE_UNIT),
                fields.find(LOSS_UNIT),
                fields.find(TableOptions.DECIMAL));
    }

    /** Reads a table of delays; null after problems. */
    public static @Nullable SuppliedPreset read(Fields fields) {
        String path = fields.get(DELAYS);
        Reading reading = fields.reading();
        String text = reading.files()
                .read(path, new Wanted("network", "table of delays", LONGEST_FILE, ""), fields.span(DELAYS), reading);
        if (text == null) {
            return null;
        }
        TableOptions table = options(fields);
        Stream.of("loss", "bandwidth")
                .filter(table.columns()::containsKey)
                .forEach(role -> reading.notes()
                        .unused(reading.path() + ".columns." + role, "only the edges of a topology have it"));
        DelayTable.Options options = new DelayTable.Options(
                table, fields.get(WAY) == Way.ROUND_TRIP, fields.find(REPEATED), fields.find(GAPS));
        Hosts hosts;
        try {
            hosts = READ.computeIfAbsent(
                    new Request(text, options, fields.find(LOCAL_DELAY)),
                    request -> HeapLimit.reading(text, () -> hosts(request)));
        } catch (DataError e) {
            fields.problem(
                    DELAYS,
                    "delays " + path + ": " + (e.line() > 0 ? "line " + e.line() + ": " : "") + e.getMessage(),
                    e.remedy());
            return null;
        }
        hosts.notes().report("Delays", path, reading);
        return preset(hosts, path, fields);
    }

    /** Completes hosts by the table and the rates of {@link #KEYS}; null after problems. */
    public static @Nullable SuppliedPreset preset(Hosts read, String path, Fields fields) {
        List<Host> hosts = fields.isGiven(HOSTS) ? withTable(read, fields) : read.hosts();
        if (hosts == null) {
            return null;
        }
        boolean hasLocal = fields.isGiven(LOCAL_DELAY);
        if (hasLocal && read.guessedLocalDelays().isEmpty()) {
            fields.reading()
                    .notes()
                    .unused(fields.reading().path() + ".local_delay", "the file gives it for every host");
        }
        double share = 1.0 / hosts.size();
        List<Region> regions = hosts.stream()
                .map(host -> new Region(
                        host.name(),
                        host.name(),
                        share,
                        host.upload() > 0 ? host.upload() : fields.get(UPLOAD),
                        host.download() > 0 ? host.download() : fields.get(DOWNLOAD)))
                .toList();
        List<AccessType> accessTypes = hosts.stream().anyMatch(host -> host.loss() > 0)
                ? hosts.stream()
                        .map(host -> new AccessType(host.name(), host.name(), share, 0, 0, 0, host.loss()))
                        .toList()
                : List.of(new AccessType(ALIKE, "as measured", 1, 0, 0, 0, 0));
        return new SuppliedPreset(
                new NetworkPreset(
                        NAME,
                        hosts.size() + " measured hosts",
                        path,
                        regions,
                        read.millis(),
                        new DelayLaw.Constant(),
                        Assignment.QUOTA,
                        accessTypes,
                        List.of()),
                hasLocal ? List.of() : read.guessedLocalDelays());
    }

    private static @Nullable List<Host> withTable(Hosts read, Fields fields) {
        String path = fields.get(HOSTS);
        Reading reading = fields.reading();
        String text = reading.files()
                .read(
                        path,
                        new Wanted("network", "table of hosts", LONGEST_HOST_FILE, ""),
                        fields.span(HOSTS),
                        reading);
        if (text == null) {
            return null;
        }
        try {
            FileNotes notes = new FileNotes();
            List<Host> hosts = HeapLimit.reading(
                    text,
                    () -> HostTable.read(
                            text, read.hosts(), read.dropped(), hostOptions(fields, fields.find(HOST_COLUMNS)), notes));
            notes.report("Hosts", path, reading);
            return hosts;
        } catch (DataError e) {
            e.report("hosts " + path, fields.span(HOSTS), reading);
            return null;
        }
    }

    /**
     * Every host once, as a node of its name.
     *
     * @param names those of the preset
     * @return null if the preset was not measured
     */
    public static @Nullable List<NodePlacement> nodes(Names names) {
        boolean alike = names.all(Names.Kind.CONNECTION).equals(List.of(ALIKE));
        List<NodePlacement> nodes = new ArrayList<>();
        for (String host : names.all(Names.Kind.REGION)) {
            if (!alike && names.indexOf(Names.Kind.CONNECTION, host) < 0) {
                return null;
            }
            nodes.add(new NodePlacement(host, host, alike ? ALIKE : host));
        }
        return nodes;
    }

    private static Hosts hosts(Request request) {
        FileNotes notes = new FileNotes();
        DelayTable table = DelayTable.of(request.text(), request.options(), notes);
        double scale = request.options().roundTrip() ? 0.5 : 1;
        Long localNanos = request.localNanos();
        List<String> guessed = new ArrayList<>();
        int size = table.hosts().size();
        List<List<Double>> rows = new ArrayList<>();
        for (int from = 0; from < size; from++) {
            Double[] row = new Double[size];
            double least = Double.POSITIVE_INFINITY;
            for (int to = 0; to < size; to++) {
                row[to] = table.delays()[from * size + to] * scale;
                least = to == from ? least : Math.min(least, row[to]);
            }
            if (Double.isNaN(row[from])) {
                row[from] = localNanos == null ? least : localNanos / 1e6;
                guessed.add(table.hosts().get(from));
            }
            rows.add(List.of(row));
        }
        notes.say(request.options().roundTrip() ? "round trips, halved" : "one-way");
        notes.say(FileNotes.count(size, "host"));
        return new Hosts(
                table.hosts().stream().map(name -> new Host(name, 0, 0, 0)).toList(),
                rows,
                guessed,
                table.dropped(),
                notes);
    }
}
