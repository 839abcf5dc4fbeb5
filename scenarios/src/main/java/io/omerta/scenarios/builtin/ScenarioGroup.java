package io.omerta.scenarios.builtin;

import io.omerta.scenarios.load.FileTitle;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.schema.text.YamlNode;
import java.nio.file.Path;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** What a scenario is about, in the order in which a newcomer should meet them. */
public enum ScenarioGroup {
    MODELS("Networks and distributed algorithms"),
    PROTOCOL_FILES("Protocols written in .omt"),
    OMERTA("Omerta networks"),
    ATTACKS("Attacks on Omerta networks"),
    ECONOMIES("Economies"),
    ECONOMY_ATTACKS("Attacks on economies"),
    REFERENCE_STUDIES("Reference studies of the prototype");

    private final String heading;

    ScenarioGroup(String heading) {
        this.heading = heading;
    }

    public String heading() {
        return heading;
    }

    /**
     * The group of a scenario, whatever its variants set; of a suite, the first among those of its scenarios. It is read from the keys
     * alone, because loading every built-in scenario takes seconds.
     */
    public static ScenarioGroup of(Path file) {
        YamlNode keys = FileTitle.keys(file);
        if (value(keys, "suite") instanceof YamlNode.Sequence files) {
            return files.items().stream()
                    .map(name -> ofScenario(FileTitle.keys(file.resolveSibling(text(name)))))
                    .min(Comparator.naturalOrder())
                    .orElse(MODELS);
        }
        return ofScenario(keys);
    }

    private static ScenarioGroup ofScenario(@Nullable YamlNode keys) {
        boolean isAttack = value(keys, "attack") != null;
        YamlNode economy = value(keys, "economy");
        if (economy != null) {

            return isOfPrototype(type(economy)) ? REFERENCE_STUDIES : isAttack ? ECONOMY_ATTACKS : ECONOMIES;
        }
        return switch (type(value(keys, "workload"))) {
            case "sessions", "club", "plan", "fuzz" -> isAttack ? ATTACKS : OMERTA;
            case "protocol" -> PROTOCOL_FILES;
            default -> MODELS;
        };
    }

    private static boolean isOfPrototype(String economy) {
        UnionSchema<?> builtIn = (UnionSchema<?>) StudyKinds.UNION.in(Extensions.shipped());
        return builtIn.kinds().containsKey(economy) && !economy.equals("nodes");
    }

    /** A kind without settings may be written as its name alone. */
    private static String type(@Nullable YamlNode kind) {
        return text(kind instanceof YamlNode.Mapping ? value(kind, "type") : kind);
    }

    private static @Nullable YamlNode value(@Nullable YamlNode node, String key) {
        YamlNode.Entry entry = node instanceof YamlNode.Mapping mapping ? mapping.find(key) : null;
        return entry == null ? null : entry.value();
    }

    private static String text(@Nullable YamlNode node) {
        return node instanceof YamlNode.Scalar scalar ? scalar.text() : "";
    }
}
