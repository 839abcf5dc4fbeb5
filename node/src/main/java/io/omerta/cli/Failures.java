package io.omerta.cli;

import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.StandardOutput;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.config.InvalidConfigException;
import io.omerta.node.file.TemporaryFiles;
import io.omerta.node.identity.InvalidIdentityException;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.VmLostException;
import io.omerta.node.store.JournalException;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.execute.FailedRun;
import io.omerta.scenarios.run.execute.HeapWatch;
import io.omerta.scenarios.run.execute.InconclusiveRun;
import io.omerta.sim.schema.RemovedNames;
import io.omerta.sim.schema.text.NearestMatch;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** What a user is told when a command fails: a message, never a stack trace. Each method returns the exit code. */
final class Failures {
    /** As compilers put it, so that editors find the place. */
    private static final Pattern LOCATED = Pattern.compile("\\A[^\\n]*: error: ");

    private final Terminal terminal;

    Failures(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The command line cannot be parsed. */
    int usage(ParameterException failure, String[] arguments) {
        if (failure.getCause() instanceof InvalidInputException invalid) {
            return invalidInput(invalid);
        }
        String command = failure.getCommandLine().getCommandSpec().qualifiedName();
        print(RemovedNames.argument(command.replaceFirst("^\\S+ ?", ""), List.of(arguments))
                .map(row -> "\"omerta " + row.name() + "\" was removed: " + row.successor())
                .orElseGet(() -> reason(failure) + "; try \"" + command + " --help\""));
        return CliExit.INVALID_INPUT.code();
    }

    /** A command ended with an exception or an error. */
    int execution(Throwable failure, String[] arguments) {
        if (failure instanceof InconclusiveRun) {
            terminal.err()
                    .println(terminal.err().ansi().string("@|bold,yellow inconclusive:|@ ") + failure.getMessage());
            return CliExit.INCONCLUSIVE.code();
        }
        if (failure instanceof VmLostException || failure.getCause() instanceof VmLostException) {
            print(String.valueOf(failure.getMessage()));
            return CliExit.VM_LOST.code();
        }
        if (failure instanceof NodeRefusedException refused && refused.isPassing()) {
            print(String.valueOf(failure.getMessage()));
            return CliExit.TRY_AGAIN.code();
        }
        if (isForUsers(failure)) {
            return invalidInput(failure);
        }
        Optional<String> noRoom = TemporaryFiles.trouble(failure);
        noRoom.ifPresent(this::print);
        return noRoom.isPresent() ? CliExit.INVALID_INPUT.code() : internal(failure, arguments);
    }

    /** A command has ended with {@code code}, but not all that it printed has arrived. That is no success. */
    int lostOutput(IOException loss, int code) {
        print(StandardOutput.cutOff(loss));
        return code == CliExit.HELD.code() ? CliExit.INVALID_INPUT.code() : code;
    }

    /** Whether an exception says what is wrong with what the user gave, and what to do. */
    private static boolean isForUsers(Throwable failure) {
        return failure instanceof InvalidInputException
                || (failure instanceof FailedRun run && run.isBeyondLimit())
                || failure instanceof NodeRefusedException
                || failure instanceof JournalException
                || failure instanceof InvalidConfigException
                || failure instanceof InvalidIdentityException;
    }

    /** The message of such an exception is complete; one that begins with a place says "error" after it. */
    private int invalidInput(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        if (LOCATED.matcher(message).find()) {
            terminal.err().println(message);
        } else {
            print(message);
        }
        return CliExit.INVALID_INPUT.code();
    }

    /** A defect of the program, or a machine too small for the run. */
    private int internal(Throwable failure, String[] arguments) {
        String what = what(failure);
        try {
            Path file = Files.createTempFile("omerta-error-", ".txt");
            try (PrintWriter writer = new PrintWriter(Files.newBufferedWriter(file, StandardCharsets.UTF_8))) {
                writer.println("arguments: " + String.join(" ", arguments));
                writer.println("program: " + BuildInfo.ofProcess());
                writer.println("java: " + System.getProperty("java.vm.version"));
                failure.printStackTrace(writer);
            }
            print(what + "the stack trace is in " + file);
        } catch (IOException | RuntimeException unwritable) {
            print(what + "the stack trace cannot be written to a file: " + unwritable);
            failure.printStackTrace(terminal.err().stream());
        }
        return CliExit.INTERNAL_ERROR.code();
    }

    /** What comes before the word about the stack trace. */
    private static String what(Throwable failure) {
        boolean lacksMemory = HeapWatch.lacksMemory(failure);
        String heap = HeapWatch.remedy();
        if (failure instanceof FailedRun) {
            return failure.getMessage() + "\n"
                    + (lacksMemory
                            ? heap
                                    + "; a run needs less with fewer nodes or longer intervals, and one with agents with fewer --threads\n"
                            : "");
        }
        return "internal error: " + failure + "; " + (lacksMemory ? heap + "; " : "");
    }

    private void print(String message) {
        terminal.err().println(terminal.err().ansi().string("@|bold,red error:|@ ") + message);
    }

    private static String reason(ParameterException failure) {
        if (!(failure instanceof UnmatchedArgumentException unmatched)) {
            String message = String.valueOf(failure.getMessage());
            String line = message.lines().findFirst().orElse(message).replaceFirst("^Error: ", "");
            return line.substring(0, 1).toLowerCase(Locale.ROOT) + line.substring(1);
        }
        String argument = unmatched.getUnmatched().get(0);
        CommandLine command = unmatched.getCommandLine();
        boolean expectsCommand = !command.getSubcommands().isEmpty();
        String what = unmatched.isUnknownOption()
                ? "unknown option"
                : expectsCommand ? "unknown command" : "unexpected argument";
        Optional<String> nearest = unmatched.isUnknownOption()
                ? unmatched.getSuggestions().stream().findFirst()
                : nearestCommand(argument, command.getSubcommands().keySet());
        return what + " '" + argument + "'"
                + nearest.map(name -> ", nearest match '" + name + "'").orElse("");
    }

    /** Picocli suggests any command that shares two letters, such as "expel" for "help". */
    private static Optional<String> nearestCommand(String argument, Set<String> names) {
        return NearestMatch.of(argument, names)
                .or(() -> names.stream()
                        .filter(name -> !argument.isEmpty() && name.startsWith(argument))
                        .findFirst());
    }
}
