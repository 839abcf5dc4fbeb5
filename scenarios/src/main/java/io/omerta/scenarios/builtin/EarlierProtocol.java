package io.omerta.scenarios.builtin;

import io.omerta.scenarios.load.FileTitle;
import io.omerta.scenarios.load.override.Place;
import io.omerta.sim.schema.text.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A protocol that an earlier release simulated and this one does not. A stored scenario of it would be read as one of the
 * present protocol, so whoever repeats or merges stored runs asks here first.
 */
public record EarlierProtocol(int version) {
    private static final String VERSION = "workload.version";

    private static final Pattern CHOSEN = Pattern.compile("(?:workload\\.|schema_)version=([1-3])\\b");

    private static final Map<String, String> RELEASES =
            Map.of("68c0ae70", "0.1", "f1a86541", "0.2", "656e286f", "0.3", "d89fd0c5a", "0.4", "9a313360e", "0.5");

    /** What the release that stored a scenario ran for it, or for one of its variants; empty for all that still runs. */
    public static Optional<EarlierProtocol> of(Path storedScenario) {
        YamlNode.Mapping keys = FileTitle.keys(storedScenario);
        if (keys == null) {
            return Optional.empty();
        }
        Optional<EarlierProtocol> earlier = named(protocol(keys));
        if (at(keys, "variants") instanceof YamlNode.Sequence variants) {
            for (YamlNode variant : variants.items()) {
                YamlNode.Entry set =
                        at(variant, "set") instanceof YamlNode.Mapping changes ? changes.find(VERSION) : null;
                if (set != null && isOfNodes(keys)) {
                    earlier = earlier.or(() -> named(text(set.value())));
                }
            }
        }
        return earlier;
    }

    /** The same for a scenario that a command ran, whose options may have chosen the protocol. */
    public static Optional<EarlierProtocol> of(Path scenario, List<String> command) {
        Matcher chosen = CHOSEN.matcher(String.join(" ", command));
        if (!chosen.find()) {
            return of(scenario);
        }
        YamlNode.Mapping keys = FileTitle.keys(scenario);
        boolean hasProtocol = keys != null
                && (isOfNodes(keys)
                        || List.of("plan", "payments").contains(text(at(keys, "workload.type")))
                        || text(at(keys, "economy.type")).equals("nodes"));
        return hasProtocol ? named(chosen.group(1)) : Optional.empty();
    }

    /** Such as "release 0.4 (commit d89fd0c5a) ran protocol v2". */
    public String ranBy(String commit) {
        String id = "commit " + commit.substring(0, Math.min(commit.length(), 9));
        return RELEASES.entrySet().stream()
                        .filter(release -> commit.startsWith(release.getKey()))
                        .map(release -> "release " + release.getValue() + " (" + id + ")")
                        .findFirst()
                        .orElse(commit.matches("[0-9a-f]+") ? id : "an earlier release")
                + " ran protocol v" + version;
    }

    private static boolean isOfNodes(YamlNode keys) {
        return List.of("sessions", "club").contains(text(at(keys, "workload.type")));
    }

    /** Those releases took the protocol from the version of the file, unless the workload named one. */
    private static String protocol(YamlNode keys) {
        String file = text(at(keys, "schema_version"));
        String atLeastSecond = file.equals("1") ? "2" : file;
        if (isOfNodes(keys) && at(keys, VERSION) != null) {
            return text(at(keys, VERSION));
        }
        boolean hasLedger = at(keys, "workload.challenge.ledger") != null
                || text(at(keys, "workload.challenge")).startsWith("v3-");
        return switch (text(at(keys, "workload.type"))) {
            case "sessions" -> file;
            case "club" -> atLeastSecond;
            case "plan" -> hasLedger ? "" : atLeastSecond;
            case "payments" -> "2";
            default -> text(at(keys, "economy.type")).equals("nodes") ? atLeastSecond : "";
        };
    }

    private static Optional<EarlierProtocol> named(String version) {
        return version.matches("[12]") ? Optional.of(new EarlierProtocol(Integer.parseInt(version))) : Optional.empty();
    }

    private static @Nullable YamlNode at(YamlNode tree, String key) {
        return Place.of(key).in(tree);
    }

    private static String text(@Nullable YamlNode node) {
        return node instanceof YamlNode.Scalar scalar ? scalar.text() : "";
    }
}
