package io.omerta.node.config;

import io.omerta.node.file.FileTrouble;
import io.omerta.protocol.language.source.Spelling;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleChanges;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.text.Utf8;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values of all keys, given or not. Immutable. */
public final class NodeConfig {
    /** In a node's folder. */
    public static final String FILE = "omerta.yaml";

    /** Keys of earlier releases. They have no effect, and must not keep an old folder from starting. */
    private static final List<String> REMOVED = List.of(
            "gossip.keepalive",
            "gossip.comparison",
            "gossip.request",
            "start.listen",
            "witnesses.enabled",
            "witnesses.known_for");

    private final Map<ConfigKey<?>, Object> values;
    private final Set<ConfigKey<?>> givenKeys;
    private final List<String> removedKeys;
    private final RuleChanges ownRules;

    private NodeConfig(
            Map<ConfigKey<?>, Object> values,
            Set<ConfigKey<?>> givenKeys,
            List<String> removedKeys,
            RuleChanges ownRules) {
        this.ownRules = ownRules;
        this.values = values;
        this.givenKeys = givenKeys;
        this.removedKeys = removedKeys;
    }

    /** What holds if nothing is given. */
    public static NodeConfig initial() {
        return read("", "");
    }

    /**
     * Reads a file; without one, what is initial holds.
     *
     * @throws InvalidConfigException if it cannot be read or used
     */
    public static NodeConfig read(Path file) {
        try {
            return Files.exists(file) ? read(file.toString(), Utf8.decode(Files.readAllBytes(file))) : initial();
        } catch (IOException e) {
            throw new InvalidConfigException(file + ": cannot be read: " + FileTrouble.reason(e));
        }
    }

    /**
     * Reads the content of a file.
     *
     * @param file its name, for messages
     * @throws InvalidConfigException with every unknown key and every value that cannot be used, one in a line
     */
    static NodeConfig read(String file, String content) {
        Map<String, YamlValues.Given> given = new LinkedHashMap<>(YamlValues.read(file, content));
        Map<ConfigKey<?>, Object> values = new LinkedHashMap<>();
        Set<ConfigKey<?>> givenKeys = ConfigKey.all().stream()
                .filter(key -> given.containsKey(key.path()))
                .collect(Collectors.toSet());
        List<String> problems = new ArrayList<>();
        RuleChanges ownRules = OwnRules.take(file, given, problems);
        for (ConfigKey<?> key : ConfigKey.all()) {
            YamlValues.Given value = given.remove(key.path());
            try {
                values.put(key, key.reader().apply(value == null ? key.initial() : value.text()));
            } catch (IllegalArgumentException | ArithmeticException e) {
                YamlValues.Given wrong = Objects.requireNonNull(value);
                problems.add(YamlValues.place(file, wrong.line(), wrong.column()) + key.path() + " cannot be \""
                        + wrong.text().strip().replace("\n", ", ") + "\": " + e.getMessage());
            }
        }
        List<String> removedKeys = REMOVED.stream().filter(given::containsKey).toList();
        removedKeys.forEach(given::remove);
        given.forEach((path, value) -> problems.add(unknown(file, path, value)));
        if (!problems.isEmpty()) {
            throw new InvalidConfigException(String.join("\n", problems));
        }
        return new NodeConfig(values, givenKeys, removedKeys, ownRules);
    }

    private static String unknown(String file, String path, YamlValues.Given value) {
        List<String> paths = Stream.concat(ConfigKey.all().stream().map(ConfigKey::path), OwnRules.paths())
                .toList();
        if (value.text().isEmpty() && paths.stream().anyMatch(known -> known.startsWith(path + "."))) {
            return YamlValues.place(file, value.line(), value.column()) + "the section " + path
                    + " has no keys; indent one below it, or put a # before this line";
        }
        List<String> near = Spelling.suggest(path, paths);
        return YamlValues.place(file, value.line(), value.column()) + "unknown key " + path
                + (near.isEmpty() ? "; there are " + String.join(", ", paths) : "; did you mean " + near.get(0) + "?");
    }

    @SuppressWarnings("unchecked") // each value was read by its key
    public <T> T get(ConfigKey<T> key) {
        return (T) Objects.requireNonNull(values.get(key));
    }

    /** The rules of this node, as far as its owner chooses them. The others are the standard ones, and not the network's. */
    public RuleSet rules() {
        return OwnRules.of(this, ownRules);
    }

    /** Whether somebody has said what a key's value is, be it the initial one. */
    public boolean isGiven(ConfigKey<?> key) {
        return givenKeys.contains(key);
    }

    /** The keys of earlier releases that the file still has. */
    public List<String> removedKeys() {
        return removedKeys;
    }

    /** This configuration with another value for one key. */
    public <T> NodeConfig with(ConfigKey<T> key, T value) {
        Map<ConfigKey<?>, Object> other = new LinkedHashMap<>(values);
        other.put(key, value);
        Set<ConfigKey<?>> keys = new HashSet<>(givenKeys);
        keys.add(key);
        return new NodeConfig(other, keys, removedKeys, ownRules);
    }

    /** This configuration with the values of another one for the keys that a running node can take. */
    public NodeConfig reloaded(NodeConfig other) {
        Map<ConfigKey<?>, Object> all = new LinkedHashMap<>(values);
        all.replaceAll((key, value) -> key.reloadable() ? Objects.requireNonNull(other.values.get(key)) : value);
        return new NodeConfig(
                all,
                values.keySet().stream()
                        .filter(key -> (key.reloadable() ? other : this).isGiven(key))
                        .collect(Collectors.toSet()),
                other.removedKeys,
                ownRules);
    }

    /** The keys whose values differ, and which a running node cannot take. */
    public List<String> needingRestart(NodeConfig other) {
        return Stream.concat(
                        values.keySet().stream()
                                .filter(key ->
                                        !key.reloadable() && !Objects.equals(values.get(key), other.values.get(key)))
                                .map(ConfigKey::path),
                        Stream.of(ProtocolRule.values())
                                .filter(rule -> !Objects.equals(
                                        ownRules.values().get(rule),
                                        other.ownRules.values().get(rule)))
                                .map(OwnRules::path))
                .toList();
    }

    /** A file that says what every key means and has each with its initial value, behind a sign of comment. */
    public static String template() {
        return template(Map.of());
    }

    /** The same with some keys set, each to a YAML scalar. */
    public static String template(Map<ConfigKey<?>, String> given) {
        StringBuilder text = new StringBuilder(
                "## Configuration of an omerta node. Take the # from the keys, and sections, that you want to change.\n");
        String section = "";
        for (ConfigKey<?> key : ConfigKey.all()) {
            int dot = key.path().indexOf('.');
            String own = key.path().substring(0, Math.max(0, dot));
            text.append('\n');
            if (!own.equals(section) && !own.isEmpty()) {
                text.append(
                                given.keySet().stream()
                                                .anyMatch(other -> other.path().startsWith(own + "."))
                                        ? ""
                                        : "#")
                        .append(own)
                        .append(":\n");
            }
            section = own;
            text.append("## ").append(key.prose()).append(" (").append(key.kind());
            text.append(key.reloadable() ? "; can be reloaded)\n" : ")\n");
            text.append(given.containsKey(key) ? "" : "#")
                    .append(own.isEmpty() ? "" : "  ")
                    .append(key.path().substring(dot + 1))
                    .append(": ");
            text.append(given.getOrDefault(key, key.initial().isEmpty() ? "[]" : key.initial()))
                    .append('\n');
        }
        return text.toString();
    }
}
