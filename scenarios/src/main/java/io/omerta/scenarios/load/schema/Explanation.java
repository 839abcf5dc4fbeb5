package io.omerta.scenarios.load.schema;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NamedFiles;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.RemovedNames;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds keys by path and describes them. */
public final class Explanation {
    /** A key, and the kinds of object that were chosen on the way to it. */
    private record Found(String path, Key<?> key) {}

    private Explanation() {}

    /** @param files for checking examples */
    public static String of(String path, String file, SchemaNode<?> root, Extensions extensions, NamedFiles files) {
        String normal = path.strip().replaceAll("\\[[0-9]*]", "");
        if (normal.isEmpty()) {
            return "Keys of " + file + ":\n" + below(root, extensions);
        }
        List<Found> matches = List.of();
        List<SchemaNode<?>> nodes = List.of(root);
        SchemaNode<?> kind = null;
        String done = "";
        for (String segment : normal.split("\\.", -1)) {
            Map<String, List<Found>> steps = new LinkedHashMap<>();
            Map<String, SchemaNode<?>> kinds = new LinkedHashMap<>();
            for (SchemaNode<?> node : nodes) {
                collect(node.in(extensions), done, steps, kinds, extensions);
            }
            kind = kinds.get(segment);
            List<Found> found = steps.get(segment);
            if (found != null) {
                matches = found;
                // A kind may be named as a key is: "sessions" is a workload, and how many it has.
                nodes = Stream.concat(
                                found.stream()
                                        .<SchemaNode<?>>map(
                                                match -> match.key().type().in(extensions)),
                                Stream.ofNullable(kind))
                        .toList();
            } else if (kind != null) {
                matches = List.of();
                nodes = List.of(kind);
            } else {
                Set<String> allowed = new LinkedHashSet<>(steps.keySet());
                allowed.addAll(kinds.keySet());
                throw new InvalidInputException("there is no key \"" + segment + "\" in "
                        + (done.isEmpty() ? file : done) + "; "
                        + removed(done, segment)
                                .map(RemovedNames.Row::hint)
                                .orElse(allowed.isEmpty() ? "it has no keys" : NearestMatch.hint(segment, allowed)));
            }
            done = done.isEmpty() ? segment : done + "." + segment;
        }
        StringBuilder text = new StringBuilder();
        if (kind != null) {
            text.append(done).append(": ").append(kind.summary()).append('\n').append(below(kind, extensions));
            text.append(matches.isEmpty() ? "" : "\nKeys of the same name:");
        }
        for (Found match : matches) {
            text.append(text.length() == 0 ? "" : "\n").append(describe(match, extensions, files));
        }
        return text.toString();
    }

    /** A removed kind or key below a path. The path may name a kind, as "workload.sessions" does. */
    private static Optional<RemovedNames.Row> removed(String path, String name) {
        String[] steps = path.split("\\.", 3);
        String kind = steps.length > 1 ? steps[1] : "";
        String withoutKind = steps[0] + (steps.length > 2 ? "." + steps[2] : "");
        return RemovedNames.value(path + ".type", name)
                .or(() -> RemovedNames.key("", path + "." + name))
                .or(() -> RemovedNames.key(kind, withoutKind + "." + name));
    }

    /** Gathers the keys that may follow, and the kinds that may be chosen, below a declaration. */
    private static void collect(
            SchemaNode<?> node,
            String path,
            Map<String, List<Found>> steps,
            Map<String, SchemaNode<?>> kinds,
            Extensions extensions) {
        if (node instanceof ObjectSchema<?> object) {
            for (Key<?> key : object.keys()) {
                String full = path.isEmpty() ? key.name() : path + "." + key.name();
                List<Found> found = steps.computeIfAbsent(key.name(), name -> new ArrayList<>());
                // Kinds often share a declaration: one description of it is enough.
                if (found.stream().noneMatch(earlier -> earlier.key() == key)) {
                    found.add(new Found(full, key));
                }
            }
        } else if (node instanceof UnionSchema<?> union) {
            union.kinds().values().forEach(kind -> {
                kinds.putIfAbsent(kind.name(), kind.schema());
                collect(kind.schema(), path + "." + kind.name(), steps, kinds, extensions);
            });
        } else {
            node.inner().forEach(inner -> collect(inner.in(extensions), path, steps, kinds, extensions));
        }
    }

    private static String describe(Found found, Extensions extensions, NamedFiles files) {
        Key<?> key = found.key();
        SchemaNode<?> type = key.type().in(extensions);
        StringBuilder text = new StringBuilder(found.path()).append('\n');
        text.append("  ").append(key.prose()).append('\n');
        text.append("  type:    ").append(type.summary()).append('\n');
        String absence = key.defaultNode() == null ? " (nothing to write)" : "";
        text.append("  default: ")
                .append(key.isRequired() ? "none, required" : key.defaultText() + absence)
                .append('\n');
        // A generated example knows ranges and sizes, but not the checks across keys.
        Stream.concat(
                        Stream.of(type.example()),
                        Stream.ofNullable(key.defaultNode()).map(any -> key.defaultText()))
                .filter(example -> isAccepted(example, type, extensions, files))
                .findFirst()
                .ifPresent(example -> text.append("  example: " + key.name() + ": " + example + "\n"));
        String below = below(type, extensions);
        return below.isEmpty() ? text.toString() : text + "  subkeys:\n" + below;
    }

    private static boolean isAccepted(String example, SchemaNode<?> type, Extensions extensions, NamedFiles files) {
        Problems problems = new Problems();
        Reading reading = new Reading("example", "", files, extensions, problems, new Names(problems));
        YamlNode value = files.tree("example", example, "example", reading);
        var unused = value == null ? null : type.read(value, reading);
        return problems.count() == 0;
    }

    /** One line for each key or kind below a declaration. */
    private static String below(SchemaNode<?> node, Extensions extensions) {
        StringBuilder text = new StringBuilder();
        if (node instanceof ObjectSchema<?> object) {
            for (Key<?> key : object.keys()) {
                String mark = key.isRequired() ? " (required)" : "";
                text.append("    ").append(key.name()).append(mark).append(": ").append(key.prose());
                text.append('\n');
            }
        } else if (node instanceof UnionSchema<?> union) {
            union.kinds().values().forEach(kind -> {
                text.append("    ")
                        .append(union.tag())
                        .append(": ")
                        .append(kind.name())
                        .append(" - ");
                text.append(kind.prose()).append('\n');
                below(kind.schema(), extensions)
                        .lines()
                        .forEach(line -> text.append("  ").append(line).append('\n'));
            });
        } else {
            node.inner().forEach(inner -> text.append(below(inner.in(extensions), extensions)));
        }
        return text.toString();
    }
}
