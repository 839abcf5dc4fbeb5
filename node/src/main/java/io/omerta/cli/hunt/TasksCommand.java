package io.omerta.cli.hunt;

import io.omerta.cli.process.Interruption;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.file.FileTrouble;
import io.omerta.scenarios.load.FileTitle;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.load.challenge.TaskFile;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.task.TaskGenerator;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.schema.text.NearestMatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Generates blind tasks. */
@Command(
        name = "tasks",
        description =
                "Generate blind tasks for AI agents. Each hides a change and stores a plan that wins only with it. \"omerta mcp --task\" serves one.",
        sortOptions = false,
        footer = {"omerta tasks v3-partition --count 3", "omerta tasks scenarios/docs/raft/raft-omt.yaml --seed 7"})
public final class TasksCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(paramLabel = "SCENARIO", description = "A scenario or a challenge.")
    private String subject = "";

    @Option(names = "--seed", paramLabel = "N", description = "Seed for the changes and the search (default: 1).")
    private long seed = 1;

    @Option(names = "--count", paramLabel = "N", description = "Most tasks with a change (default: 8).")
    private int count = 8;

    @Option(names = "--controls", paramLabel = "N", description = "Unchanged tasks (default: 2).")
    private int controls = 2;

    @Option(names = "--attempts", paramLabel = "N", description = "An agent's attempts at each task (default: 20).")
    private int attempts = 20;

    @Option(
            names = "--runs",
            paramLabel = "N",
            converter = RunCount.class,
            description = "Runs of the search for each proof (default: 1000).")
    private long runs = 1000;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Override a key in all tasks; may be repeated.")
    private List<String> overrides = new ArrayList<>();

    @Option(
            names = "--change",
            paramLabel = "KEY=VALUE",
            description =
                    "An override to hide in one task; may be repeated (default: mutants of the protocol files, or a challenge's flaws).")
    private List<String> changes = new ArrayList<>();

    @Option(names = "--out", paramLabel = "DIR", description = "An empty or new folder (default: ${DEFAULT-VALUE}).")
    private Path out = Path.of("out", "tasks");

    public TasksCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        requireRange("--count", count, 1);
        requireRange("--controls", controls, 0);
        requireRange("--attempts", attempts, 1);
        try (Interruption interruption = new Interruption(terminal)) {
            int code = generate(interruption.token());
            return interruption.token().isCancelled() ? CliExit.INTERRUPTED.code() : code;
        } catch (CancellationException beforeTheFirstTask) {
            return CliExit.INTERRUPTED.code();
        }
    }

    private int generate(CancellationToken cancellation) {
        Map<TaskGenerator.Fate, Integer> fates;
        try (ProgressLine progress = new ProgressLine(terminal)) {
            Path folder = emptyFolder();
            fates = TaskGenerator.generate(
                    control(folder),
                    folder,
                    new TaskGenerator.Settings(seed, count, controls, runs, changes, cancellation),
                    text -> progress.update(() -> text));
        } catch (IOException e) {
            throw new InvalidInputException(
                    "cannot write into " + out + ": " + FileTrouble.reason(e)
                            + "; choose another folder with --out DIR",
                    e);
        }
        fates.forEach(
                (fate, number) -> terminal.out().println(String.format(Locale.ROOT, "%3d %s", number, fate.text())));
        Path index = out.resolve(TaskGenerator.INDEX);
        if (!Files.exists(index)) {
            terminal.out().println("No task was written. Raise --runs, or widen the attacker's means.");
            return CliExit.INCONCLUSIVE.code();
        }
        terminal.out().println("index " + index);
        return CliExit.HELD.code();
    }

    private static void requireRange(String option, int value, int min) {
        if (value < min || value > TaskFile.ATTEMPTS_MAX) {
            throw new InvalidInputException(
                    option + " must be from " + min + " to " + TaskFile.ATTEMPTS_MAX + ", not " + value);
        }
    }

    private Path emptyFolder() throws IOException {
        try (Stream<Path> files = Files.list(Files.createDirectories(out))) {
            if (files.findAny().isPresent()) {
                throw new IOException("it is not empty");
            }
        }
        return out.toRealPath();
    }

    private TaskFile control(Path folder) throws IOException {
        boolean isBuiltIn = ChallengeLoader.shippedNames().contains(subject);
        Path file = Path.of(subject).toAbsolutePath();
        if (!isBuiltIn && !Files.isRegularFile(file)) {
            throw new InvalidInputException("\"" + subject + "\" is neither a file nor a built-in challenge; "
                    + NearestMatch.hint(subject, ChallengeLoader.shippedNames()));
        }
        return new TaskFile(
                isBuiltIn
                        ? subject
                        : folder.relativize(file.resolveSibling("").toRealPath().resolve(file.getFileName()))
                                .toString(),
                isBuiltIn || !FileTitle.isScenario(file),
                overrides,
                TaskFile.Hidden.NONE,
                attempts,
                "");
    }
}
