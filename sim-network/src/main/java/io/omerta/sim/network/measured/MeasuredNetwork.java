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
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    /** @param scale makes milliseconds of one way of the numbers in the text */
    private record Scaled(String text, double scale) {}

    private record Matrix(List<String> hosts, List<List<Double>> millis) {}

    /** Else each point of a sweep would hold a matrix of its own. */
    private static final Map<Scaled, Matrix> READ = Collections.synchronizedMap(new RecentlyUsed<>(2));

    private static final Key<String> DELAYS = Key.required(
            "delays",
            TextSchema.free("a path", "delays.csv"),
            "Table relative to the scenario: a matrix with hosts in its first row and column, or a row for each pair with"
                    + " from, to and delay.");
    private static final Key<Way> WAY = Key.required(
            "measured",
            ChoiceSchema.of(Way.class),
            "What the delays are: round-trip, there and back, of which a message takes half; or one-way.");
    private static final Key<Double> UNIT =
            Key.withDefault("unit", new ChoiceSchema<>(units()), "ms", "Unit of the delays.");
    private static final Key<String> HOSTS = Key.optional(
            "hosts",
            TextSchema.free("a path", "hosts.csv"),
            "all hosts alike",
            "Table with a row for each host and the columns host, and any of upload, download (such as 20 Mbit/s) and loss.");
    private static final Key<Long> UPLOAD = Key.withDefault(
            "upload", QuantitySchema.rate(), "1 Gbit/s", "Upload rate of hosts for which no table gives one.");
    private static final Key<Long> DOWNLOAD = Key.withDefault(
            "download", QuantitySchema.rate(), "1 Gbit/s", "Download rate of hosts for which no table gives one.");

    /** Becomes a preset with a region for each host, all of which have the same share of nodes. */
    public static final SchemaNode<NetworkPreset> SCHEMA = ObjectSchema.of(
                    "a measured network", List.of(DELAYS, WAY, UNIT, HOSTS, UPLOAD, DOWNLOAD), fields -> fields)
            .refine((fields, node, reading) -> read(fields));

    private MeasuredNetwork() {}

    private static Map<String, Double> units() {
        Map<String, Double> units = new LinkedHashMap<>();
        units.put("ms", 1.0);
        units.put("us", 1e-3);
        units.put("s", 1e3);
        return units;
    }

    private static @Nullable NetworkPreset read(Fields fields) {
        String path = fields.get(DELAYS);
        String text = fields.reading()
                .files()
                .read(
                        path,
                        new Wanted("network", "table of delays", LONGEST_FILE, ""),
                        fields.span(DELAYS),
                        fields.reading());
        if (text == null) {
            return null;
        }
        Scaled scaled = new Scaled(text, fields.get(UNIT) / (fields.get(WAY) == Way.ROUND_TRIP ? 2 : 1));
        Matrix table = READ.get(scaled);
        if (table == null) {
            DelayTable delays;
            try {
                delays = DelayTable.of(Table.of(text));
            } catch (RuntimeException e) {
                fields.problem(DELAYS, "delays " + path + ": " + e.getMessage(), "");
                return null;
            }
            table = new Matrix(List.copyOf(delays.hosts()), rows(delays, scaled.scale()));
            READ.put(scaled, table);
        }
        Map<String, HostTable.Host> hosts = fields.isGiven(HOSTS)
                ? HostTable.read(fields.get(HOSTS), table.hosts(), fields.span(HOSTS), fields.reading())
                : Collections.emptyMap();
        if (hosts == null) {
            return null;
        }
        int size = table.hosts().size();
        List<Region> regions = new ArrayList<>();
        List<AccessType> accessTypes = new ArrayList<>();
        for (String name : table.hosts()) {
            HostTable.Host host = hosts.getOrDefault(name, HostTable.Host.UNKNOWN);
            regions.add(new Region(
                    name, name, 1.0 / size, host.uploadOr(fields.get(UPLOAD)), host.downloadOr(fields.get(DOWNLOAD))));
        }
        if (hosts.values().stream().anyMatch(host -> host.loss() > 0)) {
            for (String name : table.hosts()) {
                double loss = hosts.getOrDefault(name, HostTable.Host.UNKNOWN).loss();
                accessTypes.add(new AccessType(name, name, 1.0 / size, 0, 0, 0, loss));
            }
        } else {
            accessTypes.add(new AccessType(ALIKE, "as measured", 1, 0, 0, 0, 0));
        }
        return new NetworkPreset(
                "measured",
                size + " measured hosts",
                path,
                regions,
                table.millis(),
                new DelayLaw.Constant(),
                Assignment.QUOTA,
                accessTypes,
                List.of());
    }

    /**
     * Every host once, as a node of its name.
     *
     * @param names those of the preset
     * @return null if the preset was not measured
     */
    public static @Nullable List<NodePlacement> nodes(Names names) {
        boolean alike = names.indexOf(Names.Kind.CONNECTION, ALIKE) >= 0;
        List<NodePlacement> nodes = new ArrayList<>();
        for (String host : names.all(Names.Kind.REGION)) {
            if (!alike && names.indexOf(Names.Kind.CONNECTION, host) < 0) {
                return null;
            }
            nodes.add(new NodePlacement(host, host, alike ? ALIKE : host));
        }
        return nodes;
    }

    private static List<List<Double>> rows(DelayTable table, double scale) {
        int size = table.hosts().size();
        List<List<Double>> rows = new ArrayList<>();
        for (int from = 0; from < size; from++) {
            Double[] row = new Double[size];
            double least = Double.POSITIVE_INFINITY;
            for (int to = 0; to < size; to++) {
                row[to] = table.delays()[from * size + to] * scale;
                least = to == from ? least : Math.min(least, row[to]);
            }
            row[from] = row[from] > 0 ? row[from] : least; // nobody sends to a host from itself over the network
            rows.add(List.of(row));
        }
        return rows;
    }
}
