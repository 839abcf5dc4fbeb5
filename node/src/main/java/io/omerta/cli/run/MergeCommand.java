package io.omerta.cli.run;

import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.ProgramIdentity;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.builtin.EarlierProtocol;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.shard.FoundParts;
import io.omerta.scenarios.shard.StoredStudy;
import io.omerta.scenarios.shard.StudyHeader;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Puts the parts of a study together. */
@Command(
        name = "merge",
        description = "Merge the shards of a study. The results are bit-identical to those of one computer.",
        sortOptions = false)
public final class MergeCommand implements Callable<Integer> {
    private final Terminal terminal;
    private final Supplier<CommandLine> programs;
    private final ToIntBiFunction<CommandLine, String[]> execution;

    @Parameters(arity = "1..*", paramLabel = "PLACE", description = "The files that --shard wrote, or their folders.")
    private List<Path> places = new ArrayList<>();

    @Mixin
    private RunOptions runOptions = new RunOptions();

    /**
     * @param programs makes the program with all of its commands, among them the one that ran the parts
     * @param execution runs such a program with arguments, and gives its exit code
     */
    public MergeCommand(
            Terminal terminal, Supplier<CommandLine> programs, ToIntBiFunction<CommandLine, String[]> execution) {
        this.terminal = terminal;
        this.programs = programs;
        this.execution = execution;
    }

    @Override
    public Integer call() throws IOException {
        FoundParts parts = FoundParts.read(places);
        parts.requireProgram(ProgramIdentity.of(BuildInfo.ofProcess()));
        parts.requireAll();
        Optional<EarlierProtocol> earlier = earlierProtocol(parts);
        return earlier.isPresent() ? reportStored(parts, earlier.get()) : report(parts, parts.header());
    }

    /** Of shards that another program ran. */
    private static Optional<EarlierProtocol> earlierProtocol(FoundParts parts) {
        StudyHeader header = parts.header();
        if (header.program().equals(ProgramIdentity.of(BuildInfo.ofProcess()))) {
            return Optional.empty();
        }
        return parts.scenarioFiles().stream()
                .map(file -> EarlierProtocol.of(file, header.command()))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private int reportStored(FoundParts parts, EarlierProtocol earlier) throws IOException {
        StudyHeader header = parts.header();
        String reason = "For these shards " + earlier.ranBy(header.program()) + ", which this release does not have";
        runOptions.warnings().begin(List.of());
        RunResult result;
        try (ProgressLine progress = new ProgressLine(terminal)) {
            result = StoredStudy.of(
                    parts,
                    runOptions.context(
                            new RunCommandLine(header.command(), header.asked(), "", List.of()),
                            new BuildInfo("", header.program(), false),
                            progress,
                            UnaryOperator.identity(),
                            new CancellationToken(),
                            variant -> ScenarioReplication.UNWATCHED),
                    reason);
        }
        terminal.err().println("note: " + result.description());
        RunDirectory directory = RunDirectory.prepareMerged(runOptions.out(), header.study(), header.identity())
                .pictures(runOptions.pictures());
        try {
            return runOptions
                    .finish(terminal, result, directory.finish(result, List.of()))
                    .code();
        } finally {
            directory.discard();
        }
    }

    /** The command of the parts once more, with nothing left to run. */
    private int report(FoundParts parts, StudyHeader header) {
        CommandLine program = programs.get();
        CommandLine command = program.getSubcommands().get(header.command().get(0));
        if (command == null || !(command.getCommand() instanceof SharedCommand shared)) {
            throw new InvalidInputException(
                    "shards of \"omerta " + header.command().get(0) + "\" cannot be merged");
        }
        shared.studyOptions().use(parts);
        List<String> arguments = new ArrayList<>(parts.command());
        arguments.addAll(runOptions.arguments());
        return execution.applyAsInt(program, arguments.toArray(String[]::new));
    }
}
