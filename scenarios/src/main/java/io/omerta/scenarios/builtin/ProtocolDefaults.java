package io.omerta.scenarios.builtin;

import io.omerta.scenarios.load.ScenarioSchema;
import io.omerta.scenarios.load.session.MeteredSchema;
import io.omerta.sim.agents.llm.Recording;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sessions are held by the version of the protocol that the scenario's language has, unless the workload names another. */
final class ProtocolDefaults {
    private static final String VERSION = MeteredSchema.VERSION.name();

    /** @param changedIn the first cassette version that was recorded with today's default */
    private record EarlierDefault(String key, String value, int changedIn) {}

    private static final List<EarlierDefault> EARLIER_DEFAULTS =
            List.of(new EarlierDefault("grace", "0 d", 2), new EarlierDefault("gossip", "legacy", 3));

    private ProtocolDefaults() {}

    /** The scenario with the defaults written out that depend on a version. The exchange of protocol v3 expects retransmission. */
    static YamlNode written(YamlNode scenario) {
        if (!(scenario instanceof YamlNode.Mapping root)
                || !(value(root.find("workload")) instanceof YamlNode.Mapping given)
                || !"sessions".equals(text(given.find("type")))) {
            return scenario;
        }
        String language = text(root.find("schema_version"));
        YamlNode.Mapping workload = List.of("2", "3").contains(language) ? byDefault(given, VERSION, language) : given;
        if (text(workload.find(VERSION)).equals("3")) {
            workload = byDefault(workload, "delivery", "repeated");
        }
        return with(root, "workload", workload);
    }

    private static YamlNode.Mapping byDefault(YamlNode.Mapping mapping, String key, String value) {
        return mapping.find(key) != null
                ? mapping
                : with(mapping, key, new YamlNode.Scalar(mapping.span(), value, true));
    }

    /**
     * A cassette answers only the exact run that it was recorded in. If it predates the grace period, the default grace is 0;
     * if it predates feature negotiation, the default gossip is legacy.
     *
     * @param read what the scenario says
     * @return the scenario with that written out, or null if it needs no change
     */
    static @Nullable YamlNode asRecorded(YamlNode scenario, Fields read) {
        AgentsSpec agents = read.find(ScenarioSchema.AGENTS);
        if (agents == null
                || !(read.find(ScenarioSchema.WORKLOAD) instanceof SessionsSpec sessions)
                || sessions.version() != 2
                || !(scenario instanceof YamlNode.Mapping root)
                || !(value(root.find("workload")) instanceof YamlNode.Mapping workload)) {
            return null;
        }
        YamlNode.Mapping metered = value(workload.find("metered")) instanceof YamlNode.Mapping given
                ? given
                : new YamlNode.Mapping(workload.span(), List.of());
        int oldest = agents.conversations().recordings().stream()
                .mapToInt(Recording::version)
                .min()
                .orElse(Integer.MAX_VALUE);
        YamlNode.Mapping pinned = metered;
        for (EarlierDefault earlier : EARLIER_DEFAULTS) {
            if (oldest < earlier.changedIn() && metered.find(earlier.key()) == null) {
                pinned = with(pinned, earlier.key(), new YamlNode.Scalar(workload.span(), earlier.value(), true));
            }
        }
        return pinned.equals(metered) ? null : with(root, "workload", with(workload, "metered", pinned));
    }

    private static YamlNode.Mapping with(YamlNode.Mapping mapping, String key, YamlNode value) {
        List<YamlNode.Entry> entries = new ArrayList<>(mapping.entries());
        entries.replaceAll(entry -> entry.key().equals(key) ? new YamlNode.Entry(key, entry.keySpan(), value) : entry);
        if (mapping.find(key) == null) {
            entries.add(new YamlNode.Entry(key, mapping.span(), value));
        }
        return new YamlNode.Mapping(mapping.span(), entries);
    }

    private static @Nullable YamlNode value(YamlNode.@Nullable Entry entry) {
        return entry == null ? null : entry.value();
    }

    private static String text(YamlNode.@Nullable Entry entry) {
        return value(entry) instanceof YamlNode.Scalar scalar ? scalar.text() : "";
    }
}
