package io.omerta.cli.swarm;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.swarm.InputArchive;
import io.omerta.node.swarm.JobOrder;
import io.omerta.node.swarm.TaskPlan;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The files, environment and limits of a job's tasks. */
final class TaskOptions {
    private static final Pattern QUANTITY = Pattern.compile("([1-9][0-9]{0,5}) ?([A-Za-z]+)");
    private static final Map<String, Integer> SECONDS = Map.of("s", 1, "min", 60, "h", 3_600, "d", 86_400);
    private static final Map<String, Integer> BYTES = Map.of("KiB", 1 << 10, "MiB", 1 << 20, "GiB", 1 << 30);

    @Option(
            names = "--args-from",
            paramLabel = "FILE",
            description =
                    "One task for each line. The line is in OMERTA_ARG, and is the last argument of a command that does not name that variable.")
    private @Nullable Path arguments;

    @Option(
            names = "--in",
            paramLabel = "PATH",
            description = "A file or folder of which each task gets a copy; repeatable.")
    private List<String> inputs = new ArrayList<>();

    @Option(
            names = "--exclude",
            paramLabel = "GLOB",
            description = "Names or paths to leave out of input folders; repeatable.")
    private List<String> excludes = new ArrayList<>();

    @Option(
            names = "--output",
            paramLabel = "GLOB",
            description = "Files or folders to fetch from each task into DIR/TASK of --out; repeatable.")
    private List<String> outputs = new ArrayList<>();

    @Option(
            names = "--output-max",
            paramLabel = "SIZE",
            description = "Limit for one task's output files, and for its checkpoint (default: 1GiB).")
    private String outputMax = "1GiB";

    @Option(
            names = "--env",
            paramLabel = "NAME=VALUE",
            description = "An environment variable, which providers can read; repeatable.")
    private List<String> variables = new ArrayList<>();

    @Option(
            names = "--setup",
            paramLabel = "LINE",
            description = "A shell line that runs once on each VM, before its first task.")
    private String setup = "";

    @Option(
            names = "--checkpoint",
            paramLabel = "DIR",
            description = "A folder of the task that is fetched while it runs and restored when it restarts.")
    private String checkpoint = "";

    @Option(
            names = "--checkpoint-every",
            paramLabel = "TIME",
            description = "Time between checkpoints (default: 2min).")
    private String checkpointEvery = "2min";

    @Option(
            names = "--task-time",
            paramLabel = "TIME",
            description = "Kill a task after this time. With it, busy VMs are renewed past --time.")
    private String taskTime = "";

    TaskPlan plan(boolean hasJobFile) {
        if (inputs.isEmpty() && !excludes.isEmpty()) {
            throw new InvalidInputException("--exclude applies to --in, and there is none");
        }

        try {
            return new TaskPlan(
                    hasJobFile || hasInputs(),
                    outputs,
                    quantity("--output-max", outputMax, BYTES, "512MiB or 2GiB"),
                    TaskPlan.variables(variables),
                    setup,
                    arguments(),
                    checkpoint,
                    seconds("--checkpoint-every", checkpointEvery),
                    taskTime.isEmpty() ? 0 : seconds("--task-time", taskTime));
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
    }

    private List<String> arguments() {
        if (arguments == null) {
            return List.of();
        }
        List<String> lines = TextFile.read("--args-from", arguments)
                .lines()
                .filter(line -> !line.isBlank())
                .limit(JobOrder.COUNT_MAX + 1)
                .toList();
        if (lines.isEmpty() || lines.size() > JobOrder.COUNT_MAX) {
            throw new InvalidInputException("--args-from: " + arguments + " must have 1 to " + JobOrder.COUNT_MAX
                    + " lines, one for each task");
        }
        return lines;
    }

    private static long seconds(String option, String text) {
        return quantity(option, text, SECONDS, "90s, 30min, 2h or 3d");
    }

    private static long quantity(String option, String text, Map<String, Integer> units, String examples) {
        Matcher quantity = QUANTITY.matcher(text);
        Integer unit = quantity.matches() ? units.get(quantity.group(2)) : null;
        if (unit == null) {
            throw new InvalidInputException(option + ": write it like " + examples + ", not \"" + text + "\"");
        }
        return Long.parseLong(quantity.group(1)) * unit;
    }

    boolean hasInputs() {
        return !inputs.isEmpty();
    }

    /** Packs the inputs into a temporary file. The node's folder, with its keys, and the folder for results are left out. */
    Path pack(Path base, Path node, @Nullable Path out) {
        try {
            Path archive = Files.createTempFile(node, "inputs", ".draft").toAbsolutePath();
            archive.toFile().deleteOnExit();
            InputArchive.write(archive, base, inputs, excludes, out == null ? List.of(node) : List.of(node, out));
            return archive;
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new InvalidInputException("--in: the inputs cannot be packed: " + FileTrouble.describe(e), e);
        }
    }
}
