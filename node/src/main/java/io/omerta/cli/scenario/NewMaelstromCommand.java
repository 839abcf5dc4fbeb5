package io.omerta.cli.scenario;

import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.maelstrom.MaelstromWorkload;
import io.omerta.scenarios.maelstrom.ProgramFormats;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.RunCommandLine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Writes the scenario for a node that speaks Maelstrom's protocol. It starts nothing. */
@Command(
        name = "maelstrom",
        description = "Write the scenario for a Maelstrom node. The options are those of \"maelstrom test\".",
        sortOptions = false)
final class NewMaelstromCommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable NewCommand parent;

    @Parameters(
            paramLabel = "PROGRAM",
            description = "A Python or JavaScript script, a WebAssembly module, or Go source; then its arguments.")
    private List<String> words = new ArrayList<>();

    @Option(names = "--bin", paramLabel = "PROGRAM", description = "The same, as Maelstrom takes it.")
    private @Nullable String bin;

    @Mixin
    private MaelstromOptions options = new MaelstromOptions();

    @Option(names = "--to", paramLabel = "FILE", description = "The scenario to write; by default WORKLOAD.yaml.")
    private @Nullable Path to;

    @Override
    public Integer call() {
        Terminal terminal = Objects.requireNonNull(parent).terminal();
        MaelstromWorkload workload = options.workload();
        List<String> command = command();
        Path program = Path.of(command.get(0));
        GoProgram go = GoProgram.at(program);
        if (go == null) {
            requireRunnable(program);
        } else {
            program = go.module();
        }
        Path scenario = to == null ? Path.of(workload.word() + ".yaml") : to;
        Path folder = scenario.toAbsolutePath().normalize().resolveSibling("");
        Path file = withoutLinks(program, folder);
        command.set(0, String.valueOf(file.getFileName()));
        String text = options.scenario(
                command, folder.relativize(file.resolveSibling("")).toString());
        if (Files.exists(scenario)) {
            throw new InvalidInputException(scenario + " exists already; name another file with --to, or remove it");
        }
        try {
            Files.createDirectories(folder);
            Files.writeString(scenario, text, StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw InvalidInputException.ofFile("cannot write " + scenario, e);
        }
        options.notes().forEach(note -> terminal.err().println("note: " + note));
        terminal.out().println("wrote " + scenario);
        if (go != null) {
            terminal.out().println("build the node with: " + go.buildCommand());
            terminal.out().println("that needs Go 1.27 or later, and running it Node.js 26 or later");
        }
        terminal.out().println("run it with: " + RunCommandLine.of("run", scenario));
        terminal.out().println("search for a failure with: " + RunCommandLine.of("hunt", scenario));
        parent.showPages("docs/maelstrom.md");
        return CliExit.HELD.code();
    }

    /** A pasted command line begins with the word "test". */
    private List<String> command() {
        List<String> command = new ArrayList<>(words);
        if (!command.isEmpty() && command.get(0).equals("test") && (bin != null || command.size() > 1)) {
            command.remove(0);
        }
        if (bin != null) {
            command.add(0, bin);
        }
        if (command.isEmpty()) {
            throw new InvalidInputException(
                    "name the node's program, as in: omerta new maelstrom node.py -w broadcast");
        }
        return command;
    }

    /** Interpreters look for imports where a script really is. A path that leads out of a linked folder would be ambiguous. */
    private static Path withoutLinks(Path program, Path folder) {
        try {
            return folder.toFile().getCanonicalFile().toPath().equals(folder)
                    ? program.toFile().getCanonicalFile().toPath()
                    : program.toAbsolutePath().normalize();
        } catch (IOException e) {
            throw InvalidInputException.ofFile("cannot read " + program, e);
        }
    }

    private static void requireRunnable(Path program) {
        byte[] head;
        try (InputStream in = Files.newInputStream(program)) {
            head = in.readNBytes(1_024);
        } catch (IOException e) {
            throw InvalidInputException.ofFile("cannot read " + program, e);
        }
        String name = String.valueOf(program.getFileName());
        if (ProgramFormats.runtime(name, head).isEmpty()) {
            throw new InvalidInputException(
                    program + " " + ProgramFormats.problem(name, head) + "; " + ProgramFormats.remedy(name, head));
        }
    }
}
