package io.omerta.scenarios.program;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario.InputFile;
import io.omerta.scenarios.model.ScenarioFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a program is started. Equal launches can share processes.
 *
 * @param key where the scenario names it, such as "workload"
 * @param directory the working directory, relative to the scenario's folder
 * @param named the recorded files and folders as the scenario names them, relative to the working directory
 * @param files each recorded file, relative to the scenario's folder
 */
public record Launch(
        String key,
        List<String> command,
        ScenarioFolder folder,
        String directory,
        List<String> named,
        List<InputFile> files) {
    private static final String PYTHON_SOURCES = "node/python/src";

    Process start() {
        try {
            Path place = place();
            ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command)).directory(place.toFile());
            String program = command.get(0);
            if (program.contains("/")) {
                Path executable = Files.exists(place.resolve(program)) ? place : original();
                builder.command().set(0, executable.resolve(program).toString());
            }
            Map<String, String> environment = builder.environment();
            environment.put("OMERTA_PROGRAM_FILES", String.join("\n", named));
            environment.putIfAbsent("PYTHONHASHSEED", "0"); // else sets of strings have another order in each process
            environment.putIfAbsent("PYTHONDONTWRITEBYTECODE", "1");
            pythonSources()
                    .ifPresent(sources -> environment.merge(
                            "PYTHONPATH", sources.toString(), (own, ours) -> own + File.pathSeparator + ours));
            return builder.start();
        } catch (IOException e) {
            String reason = StartFailure.reason(e);
            throw new InvalidInputException(
                    "cannot start \"" + command.get(0) + "\" of " + key + ".command: " + reason + "; " + remedy(), e);
        }
    }

    private String remedy() {
        String program = command.get(0);
        if (program.contains("/")) {
            return "check that it is executable, and that the interpreter in its first line exists";
        }
        if (program.contains(" ")) {
            return "give each word on its own, as in [python3, model.py]";
        }
        return Files.exists(original().resolve(program))
                ? "write ./" + program
                : "install it, add its folder to PATH, or give its path";
    }

    /** The working directory with the user's own files. */
    public Path original() {
        return folder.path().resolve(directory).toAbsolutePath();
    }

    /** The working directory; a copy of the recorded files if one has been edited since, so that all replications run the same code. */
    public Path place() throws IOException {
        for (InputFile file : files) {
            Path path = folder.path().resolve(file.path());
            if (!Files.isRegularFile(path) || !Arrays.equals(Files.readAllBytes(path), recorded(path))) {
                return ProcessPool.SHARED.snapshot(this);
            }
        }
        return original();
    }

    private byte[] recorded(Path file) throws IOException {
        return folder.content(file, () -> Files.readAllBytes(file));
    }

    /** Writes the recorded files below a folder that stands for the root, and returns the working directory there. */
    Path copyTo(Path root) throws IOException {
        for (InputFile file : files) {
            Path path = folder.path().resolve(file.path());
            Path copy =
                    Path.of(root.toString(), path.toAbsolutePath().normalize().toString());
            Files.createDirectories(copy.resolveSibling(""));
            Files.write(copy, recorded(path)).toFile().setExecutable(true);
        }
        return Files.createDirectories(
                Path.of(root.toString(), original().normalize().toString()));
    }

    /** The Python package of this installation or checkout, so that a model runs without installing it. */
    public static Optional<Path> pythonSources() {
        String home = System.getProperty("omerta.home");
        Path start = home != null
                ? Path.of(home)
                : Path.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1)[0]);
        // A checkout has its jar and classes in node/target.
        return Stream.iterate(start.toAbsolutePath(), Objects::nonNull, Path::getParent)
                .limit(home != null ? 1 : 5)
                .map(folder -> folder.resolve(PYTHON_SOURCES))
                .filter(Files::isDirectory)
                .findFirst();
    }
}
