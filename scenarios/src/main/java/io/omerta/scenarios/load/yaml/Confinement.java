package io.omerta.scenarios.load.yaml;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a process may use that runs the scenario of somebody who is not its user. A scenario names files, whose lines stand in
 * messages about them, and plug-ins, which may do whatever the user may.
 *
 * @param scenarios folders that the user vouches for: their files are read and their plug-ins run
 * @param results folder whose files are read. Its plug-ins are not run, since the other one decides what is written there
 * @param programs whether a scenario may start any command as its workload
 */
public record Confinement(List<Path> scenarios, Path results, boolean programs) {
    private static final String PROGRAMS = "omerta.confined.programs";
    private static final String RESULTS = "omerta.confined.results";
    private static final String SCENARIOS = "omerta.confined.scenarios.";
    private static final @Nullable Confinement OF_PROCESS = ofProperties();

    public Confinement {
        scenarios = scenarios.stream().map(Path::toAbsolutePath).toList();
        results = results.toAbsolutePath();
    }

    /** Without programs. */
    public Confinement(List<Path> scenarios, Path results) {
        this(scenarios, results, false);
    }

    /** Why this process starts no program of a scenario; nothing if it may. No folder is exempt, since any command can be set. */
    public static Optional<String> againstPrograms() {
        return Optional.ofNullable(OF_PROCESS)
                .filter(confined -> !confined.programs)
                .map(confined -> "agents start programs only if their owner allows it with \"omerta mcp --programs\"");
    }

    /** Whether this process is confined. */
    public static boolean isInForce() {
        return OF_PROCESS != null;
    }

    /** The options of Java that confine a process so. */
    public List<String> options() {
        List<String> options = new ArrayList<>(List.of("-D" + RESULTS + "=" + results));
        for (int index = 0; index < scenarios.size(); index++) {
            options.add("-D" + SCENARIOS + index + "=" + scenarios.get(index));
        }
        options.add("-D" + PROGRAMS + "=" + programs);
        return options;
    }

    private static @Nullable Confinement ofProperties() {
        String results = System.getProperty(RESULTS);
        if (results == null) {
            return null;
        }
        List<Path> scenarios = new ArrayList<>();
        while (System.getProperty(SCENARIOS + scenarios.size()) != null) {
            scenarios.add(Path.of(System.getProperty(SCENARIOS + scenarios.size())));
        }
        return new Confinement(scenarios, Path.of(results), Boolean.getBoolean(PROGRAMS));
    }

    /** Why this process does not read a file, whether that is there or not; nothing if it may. */
    public static Optional<String> againstReading(Path file) {
        return Optional.ofNullable(OF_PROCESS)
                .filter(confined -> !confined.reads(file))
                .map(confined -> "agents read files only in " + confined.results + ", " + confined.remedy());
    }

    /** Why this process does not run a plug-in, whether that is there or not; nothing if it may. */
    public static Optional<String> againstRunning(Path plugin) {
        return Optional.ofNullable(OF_PROCESS)
                .filter(confined -> !confined.runs(plugin))
                .map(confined -> "agents run plug-ins only apart from their results, in " + confined.remedy());
    }

    /** Whether a process that is confined so may read a file. */
    public boolean reads(Path file) {
        return isIn(results, file) || isInScenarios(file);
    }

    boolean runs(Path plugin) {
        return isInScenarios(plugin) && !isIn(results, plugin) && !isIn(plugin, results);
    }

    private boolean isInScenarios(Path file) {
        return scenarios.stream().anyMatch(folder -> isIn(folder, file));
    }

    private String remedy() {
        return scenarios.stream().map(Path::toString).collect(Collectors.joining(", "))
                + "; their owner adds a folder with \"omerta mcp --scenarios DIR\"";
    }

    private static boolean isIn(Path folder, Path file) {
        return real(file).startsWith(real(folder));
    }

    /** Where a path leads, through links, as far as it is there. */
    private static Path real(Path path) {
        Path whole = path.toAbsolutePath();
        try {
            return whole.toRealPath();
        } catch (IOException missing) {
            Path parent = whole.getParent();
            return parent == null
                    ? whole
                    : real(parent).resolve(String.valueOf(whole.getFileName())).normalize();
        }
    }
}
