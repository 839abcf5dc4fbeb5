package io.omerta.scenarios.run.model;

import io.omerta.reports.answer.Changes;
import io.omerta.scenarios.model.NetworkModel;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.workload.Capabilities;
import io.omerta.scenarios.workload.Reportable;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Contention;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.MeasuredNetwork;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.network.region.AccessType;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NodePlacement;
import io.omerta.sim.network.region.Routes;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import io.omerta.sim.schema.Dimension;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** "What was run": the effective network, defaults included, and how each data file was read. */
public final class RunSetup {
    /** More faults, or more different values of a line, are counted. */
    private static final int MOST_LISTED = 4;

    /** What a run of Omerta's nodes calls their protocol. */
    public static final String PROTOCOL = "v3";

    private RunSetup() {}

    /** The lines of one variant, by label. */
    public static Map<String, String> of(Scenario scenario, RunNotices notices) {
        Map<String, String> lines = new LinkedHashMap<>();
        if (scenario.subject() instanceof Subject.Mesh mesh) {
            NetworkModel network = mesh.network();
            lines.put("Nodes", nodes(network));
            if (notices.isUnused(NetworkUse.NETWORK)) {
                lines.put("Network", "not used: no message was sent, so network.preset has no effect on delay or loss");
            } else {
                lines.put(
                        "Overlay",
                        overlay(network.overlay())
                                + (notices.isUnused(NetworkUse.OVERLAY) ? "; not used by the workload" : ""));
                lines.put("Loss", loss(network));
                lines.put(
                        "Contention",
                        network.contention() == Contention.NONE
                                ? "none: messages do not wait for a busy link"
                                : "queues");
                lines.put("Transport", network.transport() == null ? "datagram" : "reliable");
            }
            if (connections(network).stream().anyMatch(RunSetup::isPrototypeSatellite)) {
                lines.put(
                        "Satellite",
                        "satellite_geo adds the prototype's 600 ms each way, about the round trip of a real link; the connection geostationary adds 300 ms");
            }
            lines.put("Faults", faults(mesh.faults()));
            Capabilities.of(scenario, Reportable.class).ifPresent(workload -> lines.putAll(workload.setup()));
            if (scenario.swarm() != null) {
                lines.put("Swarm testing", "each replication draws further faults or other values");
            }
        }
        if (scenario.subject() instanceof Subject.Economy economy
                && economy.study().type().equals("nodes")) {
            lines.put("Protocol", PROTOCOL);
        }
        lines.putAll(EconomySetup.lines(scenario));
        lines.putAll(scenario.notes().facts());
        return lines;
    }

    /**
     * The tables of changed values and of an economy's groups.
     *
     * @param variants those that were run, by name; or the scenario itself, as ""
     * @param remark ends the caption of the groups
     */
    public static List<Table> settings(Scenario scenario, Map<String, Scenario> variants, String remark) {
        List<Table> tables = new ArrayList<>();
        tables.addAll(Changes.tables(variants.values().stream()
                .flatMap(variant -> variant.notes().changes().stream())
                .toList()));
        tables.addAll(EconomySetup.groups(variants, remark));
        return tables;
    }

    /** The table of a sweep, from those of its points by name; none if they have none. */
    public static List<Table> ofPoints(Map<String, RunResult> points) {
        Map<String, Map<String, String>> lines = new LinkedHashMap<>();
        points.forEach((name, result) -> lines.put(name, lines(result)));
        return table(brief(lines), "points");
    }

    /** One value for each label: the table of points says how they differ. */
    private static Map<String, Map<String, String>> brief(Map<String, Map<String, String>> points) {
        Map<String, String> first = new LinkedHashMap<>();
        points.values().forEach(own -> own.forEach(first::putIfAbsent));
        first.replaceAll((label, text) -> points.values().stream().allMatch(own -> text.equals(own.get(label)))
                ? text
                : "depends on the point; for example " + text);
        return Collections.singletonMap("", first);
    }

    /** The lines of a result, by label. */
    public static Map<String, String> lines(RunResult result) {
        Map<String, String> lines = new LinkedHashMap<>();
        result.tables().stream()
                .filter(table -> table.id().equals(Table.SETUP))
                .flatMap(table -> table.rows().stream())
                .forEach(row -> lines.put(row.get(0), row.get(1)));
        return lines;
    }

    /**
     * One table, or none if there is nothing to say. A line that differs says where each value holds.
     *
     * @param places what the keys name, in the plural
     */
    public static List<Table> table(Map<String, Map<String, String>> lines, String places) {
        Map<String, Map<String, List<String>>> where = new LinkedHashMap<>();
        lines.forEach(
                (place, own) -> own.forEach((label, text) -> where.computeIfAbsent(label, any -> new LinkedHashMap<>())
                        .computeIfAbsent(text, any -> new ArrayList<>())
                        .add(place)));
        List<List<String>> rows = new ArrayList<>();
        where.forEach((label, values) -> {
            List<String> texts = new ArrayList<>();
            values.forEach((text, names) -> texts.add(
                    names.size() == lines.size()
                            ? text
                            : text + " [" + (names.size() > 2 ? names.size() + " " + places : String.join(", ", names))
                                    + "]"));
            rows.add(List.of(label, listed(texts)));
        });
        return rows.isEmpty()
                ? List.of()
                : List.of(new Table(
                        Table.SETUP,
                        "What was run",
                        "The effective network, and how each data file was read.",
                        List.of("part", "as run"),
                        rows));
    }

    private static String listed(List<String> texts) {
        return texts.stream().limit(MOST_LISTED).collect(Collectors.joining("; "))
                + (texts.size() > MOST_LISTED ? "; and " + (texts.size() - MOST_LISTED) + " more" : "");
    }

    private static String nodes(NetworkModel network) {
        NetworkPreset preset = network.preset();
        long occupied = network.nodes() instanceof NetworkModel.Listed listed
                ? listed.members().stream()
                        .map(NodePlacement::region)
                        .distinct()
                        .count()
                : preset.regions().stream().filter(region -> region.share() > 0).count();
        String places = MeasuredNetwork.isMeasured(preset)
                ? " at "
                        + String.format(
                                Locale.ROOT,
                                "%,d",
                                Math.min(occupied, network.nodes().count())) + " of "
                        + FileNotes.count(preset.regions().size(), "host")
                : " on preset " + preset.name();
        return FileNotes.count(network.nodes().count(), "node") + places + ", "
                + preset.delayLaw().name() + " delays";
    }

    private static String overlay(OverlaySpec spec) {
        if (spec instanceof OverlaySpec.RandomRegular regular) {
            return "random-regular, degree " + regular.degree();
        }
        if (spec instanceof OverlaySpec.SmallWorld world) {
            return "small-world, " + world.neighbours() + " neighbours, " + percent(world.rewiring()) + " rewired";
        }
        return spec instanceof OverlaySpec.Explicit explicit
                ? FileNotes.count(explicit.links().size(), "given link")
                : kind(spec);
    }

    private static String loss(NetworkModel network) {
        DoubleSummaryStatistics access = connections(network).stream()
                .mapToDouble(AccessType::lossProbability)
                .summaryStatistics();
        Routes routes = network.preset().routes();
        List<String> sources = new ArrayList<>();
        if (access.getMax() > 0) {
            sources.add((access.getMin() < access.getMax() ? percent(access.getMin()) + " to " : "")
                    + percent(access.getMax()) + " on access links");
        }
        if (routes != null && routes.hasLoss()) {
            sources.add("on the edges of the topology");
        }
        String usual = network.loss()
                ? (sources.isEmpty() ? "none" : String.join(", and ", sources))
                : sources.isEmpty() ? "none; network.loss has no effect, as no link is lossy" : "off";
        long paths = network.paths().stream()
                .filter(path -> !Double.isNaN(path.lossProbability()))
                .count();
        return usual + (paths > 0 ? "; network.links sets it for " + FileNotes.count(paths, "one-way path") : "");
    }

    /** The access types that nodes may have. */
    private static List<AccessType> connections(NetworkModel network) {
        Set<String> named = new TreeSet<>();
        if (network.nodes() instanceof NetworkModel.Listed listed) {
            listed.members().forEach(member -> named.add(member.access()));
        }
        return network.preset().accessTypes().stream()
                .filter(access -> named.isEmpty() ? access.share() > 0 : named.contains(access.key()))
                .toList();
    }

    private static boolean isPrototypeSatellite(AccessType access) {
        return access.key().equals("satellite_geo") && access.addedDelayNanos() == 600 * VirtualTime.MILLISECOND;
    }

    private static String faults(List<Fault> faults) {
        return faults.isEmpty()
                ? "none"
                : listed(faults.stream()
                        .map(fault -> kind(fault).replace("-fault", "") + " at "
                                + (fault.at() == 0 ? "the start" : Dimension.DURATION.format(fault.at()))
                                + (fault.duration() == Fault.FOREVER
                                        ? ""
                                        : " for " + Dimension.DURATION.format(fault.duration())))
                        .toList());
    }

    private static String kind(Object value) {
        Class<?> type = value.getClass();
        return type.isSynthetic() || type.isAnonymousClass()
                ? "defined by a plug-in"
                : type.getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    private static String percent(double share) {
        return rounded(100 * share) + " %";
    }

    /** To three digits. */
    static String rounded(double value) {
        return new BigDecimal(value, new MathContext(3)).stripTrailingZeros().toPlainString();
    }
}
