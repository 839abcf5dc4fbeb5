package io.omerta.cli.run;

import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.ProgramIdentity;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.shard.FoundParts;
import io.omerta.scenarios.shard.StudyHeader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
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
    public Integer call() {
        FoundParts parts = FoundParts.read(places);
        parts.requireProgram(ProgramIdentity.of(BuildInfo.ofProcess()));
        parts.requireAll();
        return report(parts, parts.header());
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
