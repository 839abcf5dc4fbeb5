package io.omerta.cli.swarm;

import io.omerta.cli.options.Quantities;
import io.omerta.node.api.TaskPlan;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.swarm.InputArchive;
import io.omerta.node.swarm.JobOrder;
import io.omerta.node.swarm.LeftOut;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The files, environment and limits of a job's tasks. */
final class TaskOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--args-from",
            paramLabel = "FILE",
            description =
                    "One task for each line. The line is in OMERTA_ARG, and is the last argument of a command that does not name that variable.")
    private @Nullable Path arguments;

    @Option(
            names = "--in",
            paramLabel = "PATH",
            description =
                    "A file or folder of which each task gets a copy; repeatable. A folder goes without .git, .env files and what Git ignores.")
    private List<String> inputs = new ArrayList<>();

    @Option(
            names = "--exclude",
            paramLabel = "GLOB",
            description = "Names or paths to leave out of input folders; repeatable.")
    private List<String> excludes = new ArrayList<>();

    @Option(
            names = "--cache-inputs",
            description =
                    "Ask providers to keep the inputs for your later VMs and jobs, until a week after their last use.")
    private boolean cacheInputs;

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
            paramLabel = "NAME[=VALUE]",
            description =
                    "An environment variable, which providers can read; repeatable. Without a value it has yours.")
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
                    Quantities.bytes("--output-max", outputMax),
                    TaskPlan.variables(variables.stream().map(this::withValue).toList()),
                    setup,
                    arguments(),
                    checkpoint,
                    seconds("--checkpoint-every", checkpointEvery),
                    taskTime.isEmpty() ? 0 : seconds("--task-time", taskTime),
                    cacheInputs);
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
        lines.stream()
                .filter(line -> line.stripLeading().startsWith("#"))
                .findFirst()
                .ifPresent(line -> warn("--args-from has no comments, so \"" + line
                        + "\" becomes a task; delete such lines if you do not mean that"));
        return lines;
    }

    private String withValue(String variable) {
        if (variable.contains("=")) {
            return variable;
        }
        String value = System.getenv(variable);
        if (value == null) {
            throw new InvalidInputException(
                    "--env: \"" + variable + "\" is not set here; export it, or write NAME=VALUE");
        }
        say("providers get your value of " + variable);
        return variable + "=" + value;
    }

    private static long seconds(String option, String text) {
        long seconds = Quantities.seconds(option, text);
        if (seconds == 0) {
            throw new InvalidInputException(option + " must be at least 1s");
        }
        return seconds;
    }

    private void say(String line) {
        spec.root().commandLine().getErr().println(line);
    }

    private void warn(String line) {
        say("warning: " + line);
    }

    List<String> inputs() {
        return inputs;
    }

    boolean hasInputs() {
        return !inputs.isEmpty();
    }

    /** Packs the inputs into a temporary file. The node's folder, with its keys, and the folders for results are left out. */
    Path pack(Path base, Path node, List<Path> results) {
        try {
            Path archive = Files.createTempFile(node, "inputs", ".draft").toAbsolutePath();
            archive.toFile().deleteOnExit();
            InputArchive.Packed packed = InputArchive.write(
                    archive,
                    base,
                    inputs,
                    excludes,
                    Stream.concat(Stream.of(node), results.stream().filter(Files::exists))
                            .toList());
            describe(packed.files(), packed.leftOut());
            return archive;
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new InvalidInputException("--in: the inputs cannot be packed: " + FileTrouble.describe(e), e);
        }
    }

    private void describe(List<Path> files, LeftOut leftOut) {
        long kibibytes =
                (files.stream().mapToLong(file -> file.toFile().length()).sum() + 1023) >> 10;
        say("inputs: " + files.size() + (files.size() == 1 ? " file, " : " files, ")
                + (kibibytes < 10_240 ? kibibytes + " KiB" : (kibibytes >> 10) + " MiB"));
        if (!leftOut.isEmpty()) {
            say(DeskClient.printable(leftOut.text()));
        }
    }
}
