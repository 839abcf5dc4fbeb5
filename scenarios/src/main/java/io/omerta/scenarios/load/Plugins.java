package io.omerta.scenarios.load;

import io.omerta.scenarios.load.yaml.Confinement;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario.InputFile;
import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** The jars, folders of classes, and Java sources that a scenario brings along. */
final class Plugins {
    private static final int MOST_REMEMBERED = 16;

    /** By place and content, so that a hunt that loads a scenario thousands of times loads its classes once. */
    private static final Map<List<InputFile>, Extensions> KNOWN = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<List<InputFile>, Extensions> eldest) {
            return size() > MOST_REMEMBERED;
        }
    };

    private Plugins() {}

    /** What a scenario can name with the plug-ins that it lists; without them after a problem. */
    static Extensions of(YamlNode scenario, FilesBeside files, Problems problems) {
        YamlNode.Entry entry =
                scenario instanceof YamlNode.Mapping mapping ? mapping.find(ScenarioSchema.PLUGINS.name()) : null;
        if (entry == null || !(entry.value() instanceof YamlNode.Sequence list)) {
            return Extensions.shipped(); // what is no list is reported with the other keys
        }
        List<InputFile> jars = new ArrayList<>();
        List<PluginContent> contents = new ArrayList<>();
        for (YamlNode item : list.items()) {
            if (item instanceof YamlNode.Scalar scalar && scalar.isText()) {
                try {
                    Path path = files.directory().resolve(scalar.text());
                    Optional<String> refusal = Confinement.againstRunning(path);
                    if (refusal.isPresent()) {
                        problems.add(item.span(), "the plug-in \"" + scalar.text() + "\" is not run", refusal.get());
                        continue;
                    }
                    PluginContent content = new PluginContent(path, files.folder());
                    String hash = content.sha256();
                    String wrong = content.isSource() ? "" : wrong(content);
                    if (!wrong.isEmpty()) {
                        problems.add(item.span(), "the plug-in \"" + scalar.text() + "\" " + wrong, "");
                        continue;
                    }
                    files.inputs().add(new InputFile(scalar.text(), hash));
                    jars.add(new InputFile(path.toAbsolutePath().toString(), hash));
                    contents.add(content);
                } catch (IOException | InvalidPathException e) {
                    problems.add(
                            item.span(), "there is no plug-in \"" + scalar.text() + "\"", hint(files, scalar.text()));
                }
            }
        }
        try {
            return jars.isEmpty() ? Extensions.shipped() : extensions(jars, contents);
        } catch (InvalidInputException unusable) {
            problems.add(entry.value().span(), String.valueOf(unusable.getMessage()), "");
            return Extensions.shipped();
        }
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

    @SuppressWarnings("resource") // its classes are in use for as long as anything was made of them
    private static Extensions extensions(List<InputFile> jars, List<PluginContent> contents) {
        synchronized (KNOWN) {
            Extensions known = KNOWN.get(jars);
            if (known == null) {
                known = new Extensions(new URLClassLoader(urls(contents), Plugins.class.getClassLoader()));
                KNOWN.put(List.copyOf(jars), known);
            }
            return known;
        }
    }

    private static URL[] urls(List<PluginContent> plugins) {
        HiddenClasses hidden = new HiddenClasses();
        List<URL> urls = new ArrayList<>();
        try {
            for (PluginContent plugin : plugins) {
                Path classes = classes(plugin);
                hidden.refuse(plugin.path().toAbsolutePath(), classes, plugin.isSource());
                urls.add(classes.toUri().toURL());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return urls.toArray(URL[]::new);
    }

    /** Classes are loaded when they are first needed: of a folder they are copied, since it may be built anew meanwhile. */
    private static Path classes(PluginContent plugin) throws IOException {
        if (plugin.isSource()) {
            return PluginSources.compile(plugin.path().toAbsolutePath());
        }
        if (!plugin.isFolder()) {
            return plugin.path().toAbsolutePath();
        }
        Path copy = TemporaryFolder.create();
        plugin.copyTo(copy);
        return copy;
    }

    /** Why a jar or a folder of classes can add nothing; empty if it can. */
    private static String wrong(PluginContent plugin) throws IOException {
        Path path = plugin.path();
        String services = "META-INF/services/";
        boolean registers;
        if (plugin.isFolder()) {
            Path lists = path.resolve(services);
            registers = Files.isDirectory(lists) || plugin.files().stream().anyMatch(file -> file.startsWith(lists));
        } else {
            try (ZipFile jar = new ZipFile(path.toFile())) {
                registers = jar.stream().anyMatch(entry -> entry.getName().startsWith(services));
            } catch (IOException e) {
                return "is neither a Java source nor a jar: " + e.getMessage();
            }
        }
        return registers
                ? ""
                : "names no class that adds anything: it needs a file " + services + WorkloadKinds.class.getName()
                        + " or another of that kind, with the name of the class";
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
