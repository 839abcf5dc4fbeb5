package io.omerta.scenarios.load.plugin;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.agents.decision.MindKinds;
import io.omerta.sim.economics.nodes.api.SupplyKinds;
import io.omerta.sim.economics.nodes.api.TraderKinds;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.network.fault.FaultKinds;
import io.omerta.sim.network.overlay.OverlayKinds;
import io.omerta.sim.network.region.DelayLawKinds;
import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.schema.Extension;
import io.omerta.sim.study.ChartKinds;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Plug-ins that are Java sources: one file, or a folder. They are compiled, and what they add is found without a registration. */
public final class PluginSources {
    static final List<Class<? extends Extension<?>>> POINTS = List.of(
            WorkloadKinds.class,
            DelayLawKinds.class,
            OverlayKinds.class,
            FaultKinds.class,
            StudyKinds.class,
            MindKinds.class,
            TraderKinds.class,
            SupplyKinds.class,
            ChartKinds.class);

    private PluginSources() {}

    private static List<Path> sources(Path path) throws IOException {
        return Files.isDirectory(path) ? PluginFolder.files(path) : List.of(path);
    }

    /**
     * Compiles sources.
     *
     * @param libraries jars and folders of classes that they may use
     * @return a folder with their classes, which goes when the program ends
     * @throws InvalidInputException with the first error
     */
    static Path compile(Path path, List<Path> libraries) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new InvalidInputException("this Java runtime has no compiler; use a JDK, or give a jar");
        }
        try {
            Path classes = TemporaryFolder.create();
            DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
            try (StandardJavaFileManager files =
                    compiler.getStandardFileManager(problems, Locale.ROOT, StandardCharsets.UTF_8)) {
                List<String> options = List.of(
                        "-proc:none",
                        "-nowarn",
                        "-sourcepath",
                        classes.toString(), // empty, so that no source within a library is compiled
                        "-d",
                        classes.toString(),
                        "-cp",
                        Stream.concat(
                                        Stream.of(System.getProperty("java.class.path")),
                                        libraries.stream().map(Path::toString))
                                .collect(Collectors.joining(File.pathSeparator)));
                List<Path> sources = sources(path);
                boolean compiled = compiler.getTask(
                                null, files, problems, options, null, files.getJavaFileObjectsFromPaths(sources))
                        .call();
                if (!compiled) {
                    throw new InvalidInputException(firstError(problems));
                }
            }
            register(classes, libraries);
            return classes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String firstError(DiagnosticCollector<JavaFileObject> problems) {
        return problems.getDiagnostics().stream()
                .filter(problem -> problem.getKind() == Diagnostic.Kind.ERROR)
                .findFirst()
                .map(error -> (error.getSource() == null
                                ? ""
                                : Path.of(error.getSource().getName()).getFileName() + ":" + error.getLineNumber()
                                        + ": ")
                        + error.getMessage(Locale.ROOT).replace('\n', ' '))
                .orElse("the sources do not compile");
    }

    /** The names of the classes in a folder, or in the root of a jar. */
    public static List<String> classNames(Path classes) throws IOException {
        try (Stream<Path> files = Files.walk(classes)) {
            return files.map(file -> classes.relativize(file).toString())
                    .filter(file -> file.endsWith(".class"))
                    .sorted()
                    .map(file -> file.substring(0, file.length() - ".class".length())
                            .replace(classes.getFileSystem().getSeparator(), "."))
                    .toList();
        }
    }

    /** Writes which classes are extensions of what, where the service loader looks. */
    private static void register(Path classes, List<Path> libraries) throws IOException {
        List<String> names = classNames(classes);
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        List<URL> urls = new ArrayList<>(List.of(classes.toUri().toURL()));
        for (Path library : libraries) {
            urls.add(library.toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), PluginSources.class.getClassLoader())) {
            for (Class<?> point : POINTS) {
                StringBuilder found = new StringBuilder();
                for (String name : names) {
                    Class<?> type = Class.forName(name, false, loader);
                    if (point.isAssignableFrom(type) && !type.isInterface()) {
                        found.append(name).append('\n');
                    }
                }
                if (!found.isEmpty()) {
                    Files.writeString(services.resolve(point.getName()), found);
                }
            }
        } catch (ClassNotFoundException | LinkageError e) {
            throw new InvalidInputException("cannot load the compiled classes: " + e, e);
        }
    }
}
