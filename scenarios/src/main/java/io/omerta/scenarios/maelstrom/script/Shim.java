package io.omerta.scenarios.maelstrom.script;

import io.omerta.scenarios.load.plugin.TemporaryFolder;
import io.omerta.scenarios.maelstrom.runtime.NodeFailure;
import io.omerta.scenarios.maelstrom.runtime.NodeProgram;
import io.omerta.scenarios.maelstrom.runtime.NodeRuntime;
import io.omerta.scenarios.program.StartFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The resources that make an interpreter a {@link Host}.
 *
 * @param resources their folder, relative to the owner's package
 * @param files the interpreter runs the first, with the program and its arguments
 * @param oldestVersion of the interpreter, such as "Python 3.15"
 */
public record Shim(Class<?> owner, String resources, List<String> files, String oldestVersion) {
    /** Fixes the order of sets of strings, the buffering of output, local times, and the order in which reads of files end. */
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "PYTHONHASHSEED",
            "0",
            "PYTHONUNBUFFERED",
            "",
            "TZ",
            "UTC",
            "UV_THREADPOOL_SIZE",
            "1",
            "UV_USE_IO_URING",
            "0");

    /** @param interpreter its command with options */
    public NodeRuntime open(List<String> interpreter, NodeProgram program) throws NodeFailure {
        try {
            Path folder = TemporaryFolder.create();
            List<String> command = new ArrayList<>(interpreter);
            command.add(folder.resolve(files.get(0)).toString());
            command.add(program.file().toString());
            command.addAll(program.arguments());
            unpack(folder);
            return new ScriptRuntime(() -> launch(command, program, folder));
        } catch (IOException e) {
            throw new NodeFailure(
                    NodeFailure.Kind.CANNOT_START, "needs room in the folder for temporary files: " + e.getMessage());
        }
    }

    private void unpack(Path folder) throws IOException {
        for (String file : files) {
            try (InputStream source = owner.getResourceAsStream(resources + "/" + file)) {
                Files.createDirectories(folder.resolve(file).resolveSibling(""));
                Files.copy(Objects.requireNonNull(source, file), folder.resolve(file));
            }
        }
    }

    private Host launch(List<String> command, NodeProgram program, Path folder) throws NodeFailure {
        String remedy = "install " + oldestVersion + " or newer, or name one with workload.interpreter";
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(program.directory().toFile());
        builder.environment().putAll(ENVIRONMENT);
        try {
            return new Host(builder, Files.createTempFile(folder, "host", ".log"), remedy, program.timeoutNanos());
        } catch (IOException e) {
            String reason = StartFailure.reason(e);
            throw new NodeFailure(
                    NodeFailure.Kind.CANNOT_START,
                    "needs \"" + command.get(0) + "\", which cannot be started: " + reason + "; " + remedy);
        }
    }
}
