package io.omerta.scenarios.run.folder;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.load.ShippedFiles;
import io.omerta.scenarios.load.plugin.PluginContent;
import io.omerta.scenarios.load.yaml.InputBytes;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Scenario.InputFile;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.sim.agents.llm.Conversations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The files that a scenario names, kept in the folder of its run as they were when it began: the run can be repeated when they
 * have changed since, and where they have never been.
 */
public final class RunInputs {
    /** Of the folder of a run, where the files are. */
    static final String FOLDER = "inputs";

    private final Scenario scenario;
    private final Path run;

    /** Names in the scenario to names below the folder of the run. */
    private final Map<String, String> names = new LinkedHashMap<>();

    /** Working directories of programs, as the scenario names them, to their paths from the folder of the run. */
    private final Map<String, String> workingDirectories = new LinkedHashMap<>();

    private RunInputs(Scenario scenario, Path run) {
        this.scenario = scenario;
        this.run = run;
    }

    private Path directory() {
        return scenario.folder().path();
    }

    /**
     * Copies the files.
     *
     * @param run folder of the run, which exists
     * @throws InvalidInputException if a cassette that is recorded to has changed since the scenario was read
     */
    static RunInputs keep(Scenario scenario, Path run) throws IOException {
        RunInputs inputs = new RunInputs(scenario, run);
        if (ProgramSpec.occursIn(scenario) || inputs.hasJarThatNamesLibraries()) {
            inputs.placeAsTree();
        } else {
            inputs.placeProtocols();
        }
        for (InputFile file : ShippedFiles.others(scenario)) {
            PluginContent plugin = new PluginContent(inputs.directory().resolve(file.path()), scenario.folder());
            if (plugin.isFolder()) {
                plugin.copyTo(run.resolve(inputs.names.computeIfAbsent(file.path(), inputs::free)));
                continue;
            }
            byte[] content = scenario.folder().content(plugin.path(), () -> inputs.read(file.path()));
            if (!TraceHash.sha256(content).equals(file.sha256())) {
                throw new InvalidInputException(file.path() + " changed while the scenario was read; run it again");
            }
            inputs.write(file.path(), content);
        }
        return inputs;
    }

    /** Copies the files into a folder that exists, and returns the scenario's text for that folder. */
    public static String copy(Scenario scenario, Path folder) throws IOException {
        return keep(scenario, folder).scenarioText();
    }

    /**
     * What decides the outcome of a scenario beside its text: the content of every file that it names, shipped ones too. Its own
     * file does not count: the text with every default written out says it all.
     */
    public static String identity(Scenario scenario) {
        StringBuilder lines = new StringBuilder();
        scenario.inputs().stream()
                .skip(1)
                .forEach(file ->
                        lines.append("\n# ").append(file.path()).append(' ').append(file.sha256()));
        return lines.toString();
    }

    private boolean hasJarThatNamesLibraries() {
        return ShippedFiles.others(scenario).stream()
                .map(file -> new PluginContent(directory().resolve(file.path()), scenario.folder()))
                .anyMatch(plugin -> !plugin.libraries().isEmpty());
    }

    /** A program or a manifest finds its files by relative paths, so all keep their places below their common folder. */
    private void placeAsTree() throws IOException {
        List<String> files =
                ShippedFiles.others(scenario).stream().map(InputFile::path).toList();
        ScenarioDraft.of(scenario)
                .withFilesAt(
                        Map.of(),
                        name -> workingDirectories.computeIfAbsent(
                                name, any -> absolute(name).toString()));
        Path root = Stream.concat(
                        files.stream().map(file -> neededFolder(absolute(file))),
                        workingDirectories.keySet().stream().map(this::absolute))
                .reduce(RunInputs::commonFolder)
                .orElse(directory());
        UnaryOperator<String> copy = name -> Path.of(FOLDER, "files")
                .resolve(root.relativize(absolute(name)))
                .toString();
        files.forEach(file -> names.put(file, copy.apply(file)));
        // A program without recorded files can only run where it is.
        if (ProgramSpec.recordsFiles(scenario)) {
            workingDirectories.replaceAll((name, original) -> copy.apply(name));
            for (String below : workingDirectories.values()) {
                Files.createDirectories(run.resolve(below));
            }
        }
    }

    /** Python imports a package by the name of its folder, so the copy must keep that name. */
    private static Path neededFolder(Path file) {
        return file.resolveSibling(file.endsWith("__init__.py") ? ".." : "").normalize();
    }

    private Path absolute(String name) {
        return directory().resolve(name).toAbsolutePath().normalize();
    }

    private static Path commonFolder(Path one, Path other) {
        return other.startsWith(one) ? one : commonFolder(Objects.requireNonNull(one.getParent()), other);
    }

    /** An import is looked for along the path of the file that imports: where there is one, protocols keep their paths. */
    private void placeProtocols() {
        List<String> protocols = ShippedFiles.others(scenario).stream()
                .map(InputFile::path)
                .filter(path -> path.endsWith(".omt"))
                .toList();
        if (protocols.size() > 1
                && !ScenarioDraft.of(scenario.resolvedYaml(), directory())
                        .values()
                        .values()
                        .containsAll(protocols)) {
            protocols.forEach(path -> names.put(
                    path, FOLDER + "/" + path.replaceFirst("^/", "_root/").replaceAll("(?<![^/])\\.\\./", "_up/")));
        }
    }

    private byte[] read(String name) throws IOException {
        try {
            return InputBytes.of(directory().resolve(name), Integer.MAX_VALUE);
        } catch (NoSuchFileException gone) {
            throw new InvalidInputException(name + " was removed after the scenario was read", gone);
        }
    }

    private void write(String name, byte[] content) throws IOException {
        Path copy = run.resolve(names.computeIfAbsent(name, this::free));
        Files.createDirectories(copy.resolveSibling(""));
        Files.write(copy, content);
        if (Files.isExecutable(directory().resolve(name))) {
            copy.toFile().setExecutable(true, false);
        }
    }

    /** A name for a file that no other has: two folders may have one of the same name. */
    private String free(String name) {
        String last = String.valueOf(Path.of(name).getFileName());
        if (last.matches("\\.{0,2}")) {
            last = "plugin"; // the scenario's own folder, or one above it
        }
        int dot = last.lastIndexOf('.') < 0 ? last.length() : last.lastIndexOf('.');
        String free = FOLDER + "/" + last;
        for (int number = 2; names.containsValue(free); number++) {
            // A Java source needs the name of its class.
            free = FOLDER + "/"
                    + (last.endsWith(".java")
                            ? number + "/" + last
                            : last.substring(0, dot) + "-" + number + last.substring(dot));
        }
        return free;
    }

    /** Copies what the run itself has written: recorded answers, or that no model was asked. */
    void keepRecordings() throws IOException {
        for (Map.Entry<String, Path> cassette : cassettes().entrySet()) {
            Path file = cassette.getValue();
            write(cassette.getKey(), Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
        }
    }

    /** Cassettes that are recorded to, by their names in the scenario. */
    private Map<String, Path> cassettes() {
        Map<String, Path> cassettes = new LinkedHashMap<>();
        Stream.concat(Stream.of(scenario), scenario.variants().stream().map(Variant::scenario))
                .map(Scenario::subject)
                .map(subject -> subject.agents().conversations())
                .filter(rules -> rules.mode() == Conversations.Mode.RECORD)
                .forEach(rules -> ScenarioDraft.of(scenario.resolvedYaml(), directory()).values().values().stream()
                        .filter(value -> value.endsWith(
                                String.valueOf(Path.of(rules.cassette()).getFileName())))
                        .filter(value -> directory().resolve(value).toString().equals(rules.cassette()))
                        .forEach(value -> cassettes.put(value, Path.of(rules.cassette()))));
        return cassettes;
    }

    /** The scenario with every default written out, which names the copies: they are found relative to the run's folder. */
    String scenarioText() {
        if (!workingDirectories.isEmpty()) {
            return ScenarioDraft.of(scenario)
                    .withFilesAt(names, name -> workingDirectories.getOrDefault(name, name))
                    .text();
        }
        return names.isEmpty()
                ? scenario.resolvedYaml()
                : ScenarioDraft.of(scenario.resolvedYaml(), directory())
                        .withFilesAt(names)
                        .text();
    }

    /** Files and folders that a scenario names and that are no longer what it has read. */
    public static List<String> changedSince(Scenario scenario) {
        RunInputs inputs = new RunInputs(scenario, Path.of(""));
        Map<String, Path> cassettes = inputs.cassettes();
        return ShippedFiles.others(scenario).stream()
                .filter(file -> !cassettes.containsKey(file.path()))
                .filter(file -> !inputs.isAsRead(file))
                .map(InputFile::path)
                .toList();
    }

    private boolean isAsRead(InputFile file) {
        Path path = directory().resolve(file.path());
        try {
            String now = Files.isDirectory(path)
                    ? new PluginContent(path, new ScenarioFolder(directory())).sha256()
                    : TraceHash.sha256(read(file.path()));
            return now.equals(file.sha256());
        } catch (IOException | InvalidInputException gone) {
            return false;
        }
    }

    List<String> changedSince() {
        return changedSince(scenario);
    }
}
