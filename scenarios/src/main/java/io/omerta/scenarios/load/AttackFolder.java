package io.omerta.scenarios.load;

import io.omerta.scenarios.model.Attack;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Scenario.InputFile;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.model.Suite;
import io.omerta.sim.schema.text.NearestMatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads a folder of scenarios that each carry out an attack. */
public final class AttackFolder {
    private AttackFolder() {}

    /**
     * An attack with its file.
     *
     * @param scenario has an attack
     */
    public record Entry(Path file, Scenario scenario, Attack attack) {
        /** What it is fought with: messages of nodes, or the money of an economy. One attack may have both. */
        public String level() {
            return scenario.subject() instanceof Subject.Economy ? "economy" : "messages";
        }

        /** Identifier and level, which together name the attack in a suite. */
        public String key() {
            return attack.id() + " " + level();
        }
    }

    /**
     * Reads every scenario of a folder, in order of their names. Folders below it are left alone.
     *
     * @param overrides arguments of --set, for each of them
     * @param only identifiers of the attacks that are wanted, each with all that begin with it; empty for all
     * @throws InvalidInputException if there is none, one is not valid or carries out no attack, two have one identifier and
     *     level, or an attack that is wanted is not there
     */
    public static List<Entry> load(Path folder, List<String> overrides, List<String> only) {
        return load(folder, overrides, only, file -> {});
    }

    /** The same for one who is told of each file before it is read. */
    public static List<Entry> load(Path folder, List<String> overrides, List<String> only, Consumer<Path> reading) {
        List<Entry> entries = new ArrayList<>();
        Map<String, Path> known = new LinkedHashMap<>();
        Set<String> ids = new LinkedHashSet<>();
        for (Path file : files(folder)) {
            // A file without an id is loaded for its error.
            String id = only.isEmpty() ? "" : AttackHeading.of(file).id();
            ids.add(id);
            if (!id.isEmpty() && only.stream().noneMatch(wanted -> selects(wanted, id))) {
                continue;
            }
            reading.accept(file);
            Entry entry = load(file, overrides);
            Path same = known.putIfAbsent(entry.key(), file);
            if (same != null) {
                throw new InvalidInputException(same + " and " + file + " are both the attack "
                        + entry.attack().id() + " at the level of " + entry.level()
                        + "; give one of them another \"attack.id\", or make them variants of one scenario");
            }
            entries.add(entry);
        }
        for (String wanted : only) {
            if (ids.stream().noneMatch(id -> selects(wanted, id))) {
                throw new InvalidInputException(
                        folder + " has no attack \"" + wanted + "\"; " + NearestMatch.hint(wanted, ids));
            }
        }
        SuiteLoader.refuseUnused(entries.stream().map(Entry::scenario).toList(), overrides);
        return List.copyOf(entries);
    }

    /** "A1" selects "A1b" and "A1-apart" too, but not "A10". "A" selects them all. */
    public static boolean selects(String wanted, String id) {
        return !wanted.isEmpty()
                && id.startsWith(wanted)
                && (wanted.length() == 1 || id.substring(wanted.length()).matches("|[^0-9].*"));
    }

    /**
     * The ids of the attacks that run the protocol files and are not retired.
     *
     * @param only as for {@link #load(Path, List, List)}
     * @throws InvalidInputException if there is none
     */
    public static List<String> onFullNodes(Path folder, List<String> only) {
        List<String> ids = files(folder).stream()
                .map(AttackHeading::of)
                .filter(AttackHeading::runsFullNodes)
                .map(AttackHeading::id)
                .toList();
        for (String wanted : only) {
            if (ids.stream().noneMatch(id -> selects(wanted, id))) {
                throw new InvalidInputException(folder + " has no attack \"" + wanted + "\" that runs protocol files; "
                        + NearestMatch.hint(wanted, ids));
            }
        }
        if (ids.isEmpty()) {
            throw new InvalidInputException(
                    folder + " has no attack that runs the protocol files; try scenarios/attacks-v3");
        }
        return ids.stream()
                .filter(id -> only.isEmpty() || only.stream().anyMatch(wanted -> selects(wanted, id)))
                .toList();
    }

    private static Entry load(Path file, List<String> overrides) {
        if (SuiteLoader.isSuite(file)) {
            throw new InvalidInputException(
                    file + " is a suite, which cannot be part of another; run it with: omerta suite " + file);
        }
        Scenario scenario = SuiteLoader.member(file, overrides);
        if (scenario.attack() == null) {
            throw new InvalidInputException(
                    file + " defines no attack, but its folder is run as an attack suite; add an \"attack\" (omerta"
                            + " explain attack), or move the file");
        }
        return new Entry(file, scenario, scenario.attack());
    }

    private static List<Path> files(Path folder) {
        try (Stream<Path> all = Files.list(folder)) {
            List<Path> files = all.filter(file -> file.toString().matches(".*\\.ya?ml") && Files.isRegularFile(file))
                    .sorted(Comparator.comparing(AttackFolder::nameOf).thenComparing(Comparator.naturalOrder()))
                    .toList();
            if (files.isEmpty()) {
                throw new InvalidInputException(
                        folder + " holds no scenarios; name a folder that does, such as scenarios/attacks-v3");
            }
            return files;
        } catch (IOException e) {
            throw InvalidInputException.ofFile("cannot read the folder " + folder, e);
        }
    }

    /** Without the ending, so that a name comes before those that begin with it. */
    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "");
    }

    /** The attacks of a folder as a suite. */
    public static Suite suite(Path folder, List<Entry> entries) {
        StringBuilder listed = new StringBuilder("suite:\n");
        entries.forEach(entry ->
                listed.append("  - ").append(entry.file().getFileName()).append('\n'));
        Path name = folder.toAbsolutePath().normalize().getFileName();
        InputFile first = entries.get(0).scenario().inputs().get(0);
        return new Suite(
                ScenarioLoader.nameOf(name == null ? "attacks" : name.toString()),
                "Attacks and defences",
                "",
                entries.stream().map(Entry::file).toList(),
                listed.toString(),
                first);
    }
}
