package io.omerta.scenarios.load;

import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.scenarios.load.plugin.HiddenClasses;
import io.omerta.scenarios.load.plugin.PluginClasses;
import io.omerta.scenarios.load.plugin.PluginContent;
import io.omerta.scenarios.load.plugin.PluginLoader;
import io.omerta.scenarios.load.yaml.Confinement;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario.InputFile;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.InputNotes;
import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The jars, folders of classes, and Java sources that a scenario brings along. */
final class Plugins {
    private static final int MOST_REMEMBERED = 16;

    /** By place and content, so that a hunt that loads a scenario thousands of times loads its classes once. */
    private static final Map<List<InputFile>, Extensions> KNOWN = new RecentlyUsed<>(MOST_REMEMBERED);

    /** @param placed the absolute paths and hashes of it and of the libraries that it names */
    private record Listed(YamlNode.Scalar name, PluginContent content, List<InputFile> placed) {}

    /** A scenario that must run no code cannot be read to its end. */
    static final class Needed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private Plugins() {}

    /** What a scenario can name with the plug-ins that it lists; without them after a problem. */
    static Extensions of(YamlNode scenario, FilesBeside files, Problems problems) {
        YamlNode.Entry entry =
                scenario instanceof YamlNode.Mapping mapping ? mapping.find(ScenarioSchema.PLUGINS.name()) : null;
        if (entry == null || !(entry.value() instanceof YamlNode.Sequence list)) {
            return Extensions.shipped(); // what is no list is reported with the other keys
        }
        if (!list.items().isEmpty() && !files.folder().runsPlugins()) {
            throw new Needed();
        }
        List<Listed> plugins = new ArrayList<>();
        for (YamlNode item : list.items()) {
            if (item instanceof YamlNode.Scalar scalar && scalar.isText()) {
                try {
                    Path path = files.directory().resolve(scalar.text());
                    PluginContent content = new PluginContent(path, files.folder());
                    Optional<String> refusal = Confinement.againstRunning(path)
                            .or(() -> content.libraries().stream()
                                    .flatMap(library -> Confinement.againstRunning(library).stream())
                                    .findFirst());
                    if (refusal.isPresent()) {
                        problems.add(item.span(), "the plug-in \"" + scalar.text() + "\" is not run", refusal.get());
                        continue;
                    }
                    List<InputFile> placed = new ArrayList<>(List.of(record(scalar.text(), files)));
                    for (Path library : content.libraries()) {
                        placed.add(record(nameOf(library, files), files));
                    }
                    plugins.add(new Listed(scalar, content, placed));
                } catch (IOException | InvalidPathException e) {
                    problems.add(
                            item.span(), "there is no plug-in \"" + scalar.text() + "\"", hint(files, scalar.text()));
                }
            }
        }
        try {
            return plugins.isEmpty() ? Extensions.shipped() : extensions(plugins, problems);
        } catch (InvalidInputException unusable) {
            problems.add(entry.value().span(), String.valueOf(unusable.getMessage()), "");
            return Extensions.shipped();
        }
    }

    /** Adds code to the scenario's inputs, and returns it with its absolute path. */
    private static InputFile record(String name, FilesBeside files) throws IOException {
        Path path = files.directory().resolve(name);
        String hash = new PluginContent(path, files.folder()).sha256();
        files.inputs().add(new InputFile(name, hash));
        return new InputFile(path.toAbsolutePath().toString(), hash);
    }

    /** Absolute outside the scenario's folder, since a path upwards would go astray if that folder is a link. */
    private static String nameOf(Path library, FilesBeside files) {
        Path home = files.directory().toAbsolutePath().normalize();
        return library.startsWith(home) ? "./" + home.relativize(library) : library.toString();
    }

    /**
     * What can be named with some plug-ins.
     *
     * @param paths relative to the working directory
     */
    static Extensions of(List<String> paths) {
        List<YamlNode> items = new ArrayList<>();
        var source = Source.argument(String.join(" ", paths));
        var span = Span.whole(source);
        paths.forEach(path -> items.add(new YamlNode.Scalar(span, path, false)));
        Problems problems = new Problems();
        Extensions extensions = of(
                new YamlNode.Mapping(
                        span,
                        List.of(new YamlNode.Entry(
                                ScenarioSchema.PLUGINS.name(), span, new YamlNode.Sequence(span, items)))),
                new FilesBeside(Path.of("")),
                problems);
        Refusal.ofAny(problems);
        return extensions;
    }

    /** A class that has failed to initialise tells why only once, so the next reading needs new ones. */
    static void forget(Extensions unusable) {
        synchronized (KNOWN) {
            KNOWN.values().remove(unusable);
        }
    }

    /** Adds a warning to all notes for each plug-in that none of their texts uses. */
    static void warnOfUnused(List<String> plugins, List<InputNotes> notes) {
        Set<Integer> used = new HashSet<>();
        notes.forEach(each -> used.addAll(each.usedPlugins()));
        for (String plugin : plugins) {
            if (!used.contains(plugins.indexOf(plugin))) {
                notes.forEach(each -> each.unused("the plug-in " + plugin, "the scenario names none of its kinds"));
            }
        }
    }

    @SuppressWarnings("resource") // its classes are in use for as long as anything was made of them
    private static Extensions extensions(List<Listed> plugins, Problems problems) {
        List<InputFile> key =
                plugins.stream().flatMap(each -> each.placed().stream()).toList();
        synchronized (KNOWN) {
            Extensions known = KNOWN.get(key);
            if (known == null) {
                Map<Integer, Path> classes = classes(plugins, problems);
                List<URL> urls = new ArrayList<>();
                Set<Integer> libraries = new HashSet<>();
                try {
                    for (Path each : classes.values()) {
                        if (plugins.size() > 1 && PluginClasses.isLibrary(each)) {
                            libraries.add(urls.size());
                        }
                        urls.add(each.toUri().toURL());
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                List<Path> recorded = new ArrayList<>(classes.values());
                plugins.forEach(each -> recorded.addAll(each.content().libraries()));
                known = new Extensions(
                        new PluginLoader(urls, recorded),
                        urls.stream().map(URL::toString).toList(),
                        libraries);
                if (urls.size() == plugins.size()) {
                    KNOWN.put(key, known);
                }
            }
            return known;
        }
    }

    /**
     * By position, of those that can add something; each other one is a problem. Sources come last, so that they can use all jars, and
     * the sources before them.
     */
    private static Map<Integer, Path> classes(List<Listed> plugins, Problems problems) {
        HiddenClasses hidden = new HiddenClasses();
        Map<Integer, Path> usable = new TreeMap<>();
        try {
            for (boolean isSource : List.of(false, true)) {
                for (int position = 0; position < plugins.size(); position++) {
                    Listed listed = plugins.get(position);
                    PluginContent plugin = listed.content();
                    if (plugin.isSource() != isSource) {
                        continue;
                    }
                    Path classes = PluginClasses.of(plugin, List.copyOf(usable.values()));
                    String wrong = isSource ? "" : PluginClasses.wrong(plugin, classes, plugins.size() > 1);
                    if (wrong.isEmpty()) {
                        usable.put(position, classes);
                    } else {
                        problems.add(
                                listed.name().span(),
                                "the plug-in \"" + listed.name().text() + "\" " + wrong,
                                "");
                    }
                }
            }
            for (Map.Entry<Integer, Path> each : usable.entrySet()) {
                PluginContent plugin = plugins.get(each.getKey()).content();
                hidden.refuse(plugin.path().toAbsolutePath(), each.getValue(), plugin.isSource());
                for (Path library : plugin.libraries()) {
                    hidden.refuse(library, library, false);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return usable;
    }

    private static String hint(FilesBeside files, String path) {
        try (Stream<Path> beside = Files.list(
                files.directory().resolve(path).toAbsolutePath().normalize().getParent())) {
            List<String> jars = beside.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(".jar"))
                    .sorted()
                    .toList();
            return jars.isEmpty()
                    ? "build it first; paths are relative to the scenario"
                    : NearestMatch.hint(path, jars);
        } catch (IOException | RuntimeException e) {
            return "paths are relative to the scenario";
        }
    }
}
