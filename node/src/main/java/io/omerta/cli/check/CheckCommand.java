package io.omerta.cli.check;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.process.Interruption;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.file.FileTrouble;
import io.omerta.protocol.explore.Explorer;
import io.omerta.protocol.explore.Report;
import io.omerta.protocol.explore.search.Progress;
import io.omerta.protocol.explore.trace.Counterexample;
import io.omerta.protocol.explore.trace.InformalTrace;
import io.omerta.protocol.explore.trace.ToldRun;
import io.omerta.reports.WholeFile;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.execute.HeapWatch;
import io.omerta.scenarios.run.execute.InconclusiveRun;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Explores every run of a small session of a protocol. */
@Command(
        name = "check",
        description =
                "Model-check a small session of a protocol file. Exits with status 1 if a property is violated, and 2 if the search is incomplete.",
        sortOptions = false)
public final class CheckCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Mixin
    private CheckOptions options;

    @Option(names = "--replay", paramLabel = "FILE", description = "Replay a counterexample that --out wrote.")
    private @Nullable Path replay;

    @Option(names = "--walks", paramLabel = "N", description = "Random walks to run if the search is incomplete.")
    private int walks;

    @Option(names = "--seed", paramLabel = "N", description = "Seed of the random runs (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Folder for search statistics, and for a counterexample with its sequence diagram.")
    private @Nullable Path out;

    /** Formats of counterexamples for other programs. */
    enum Trace {
        ITF
    }

    @Option(
            names = "--trace",
            paramLabel = "FORMAT",
            description =
                    "With --out: write a counterexample for another program, too: ${COMPLETION-CANDIDATES} (Informal Trace"
                            + " Format).")
    private @Nullable Trace trace;

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    public CheckCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws JsonProcessingException {
        if (options.isFileGiven() == (replay != null)) {
            throw new ParameterException(
                    spec.commandLine(), "give either a protocol file or the counterexample to --replay");
        }
        if (trace != null && out == null) {
            throw new ParameterException(spec.commandLine(), "--trace needs --out DIR, where the file is written");
        }
        return (replay == null ? check() : replay(replay)).code();
    }

    private CliExit check() throws JsonProcessingException {
        if (walks < 0) {
            throw new InvalidInputException("--walks is at least 0");
        }
        List<String> recorded =
                new ArrayList<>(options.settle(spec.commandLine().getParseResult()));
        recorded.addAll(arguments());
        Explorer explorer = explorer(options);
        Watched search = new Watched();
        Report report = search.over(
                progress -> explorer.explore(options.faults(), options.bounds(), options.reduced(), progress));
        CheckTries tries = new CheckTries(spec, options.file().toString(), seed);
        tries.exploration(report);
        if (report.verdict() == Report.Verdict.INCONCLUSIVE && walks > 0 && !search.isInterrupted()) {
            if (!json) {
                print(report, search.seconds());
            }
            RandomStream random = new RandomStreams(seed).stream("check.walk");
            search = new Watched();
            report = search.over(
                    progress -> explorer.walk(options.faults(), walks, options.walkDepth(), random::nextInt, progress));
            tries.walks(report, search.movesBefore());
        }
        print(report, search.seconds());
        if (report.verdict() == Report.Verdict.INCONCLUSIVE
                && report.states() >= options.bounds().states()) {
            terminal.err()
                    .println("not every run was checked: raise --states, add random runs with --walks N, or check less,"
                            + " such as with --timers LATE; a timer that keeps sending creates infinitely many states");
        }
        if (out != null) {
            tries.write(out);
        }
        Counterexample counterexample = report.counterexample();
        if (counterexample != null && out != null) {
            Path file = CounterexampleFile.write(out, recorded, counterexample);
            if (trace != null) {
                writeTrace(out, explorer.tell(options.faults(), counterexample.moves()));
            }
            terminal.err().println("replay with: omerta check --replay " + file);
        } else if (out != null && Files.exists(out.resolve(CounterexampleFile.NAME))) {
            terminal.err()
                    .println(out.resolve(CounterexampleFile.NAME) + " is of an earlier check; this one has found none");
        }
        return search.isInterrupted() && counterexample == null ? CliExit.INTERRUPTED : exit(report.verdict());
    }

    private static CliExit exit(Report.Verdict verdict) {
        return switch (verdict) {
            case HELD -> CliExit.HELD;
            case VIOLATED -> CliExit.VIOLATED;
            case INCONCLUSIVE -> CliExit.INCONCLUSIVE;
        };
    }

    private void print(Report report, double seconds) throws JsonProcessingException {
        if (json) {
            new CheckText(terminal).json(report);
        } else {
            new CheckText(terminal).print(options.file().toString(), report, seconds);
        }
    }

    private static Explorer explorer(CheckOptions options) {
        try {
            return new Explorer(options.setup());
        } catch (IllegalArgumentException unfit) {
            throw new InvalidInputException(String.valueOf(unfit.getMessage()), unfit);
        }
    }

    /** The command line without what a replay does not need. */
    private List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        List<String> all = spec.commandLine().getParseResult().originalArgs();
        for (int i = all.indexOf(spec.name()) + 1; i < all.size(); i++) {
            if (all.get(i).equals("--out")) {
                i++;
            } else if (all.get(i).equals("--trace")) {
                i++;
            } else if (!all.get(i).startsWith("--trace=")
                    && !all.get(i).equals("--json")
                    && !all.get(i).startsWith("--out=")) {
                arguments.add(all.get(i));
            }
        }
        return arguments;
    }

    private CliExit replay(Path file) throws JsonProcessingException {
        CommandSpec explored = CommandSpec.forAnnotatedObject(new CheckOptions());
        for (OptionSpec typed : spec.commandLine().getParseResult().matchedOptions()) {
            if (explored.findOption(typed.longestName()) != null) {
                throw new InvalidInputException(
                        typed.longestName() + " has no effect on --replay, which takes the options that its file has");
            }
        }
        CounterexampleFile recorded = CounterexampleFile.read(file);
        CheckOptions before = recordedOptions(file, recorded);
        Counterexample again;
        try {
            again = explorer(before).replay(before.faults(), recorded.moves());
        } catch (IllegalArgumentException impossible) {
            throw new InvalidInputException(file + ": error: " + impossible.getMessage(), impossible);
        }
        if (json) {
            new CheckText(terminal).json(again);
        } else if (again == null) {
            terminal.out().println(before.file() + ": after these moves every property holds");
        } else {
            new CheckText(terminal).print(again);
        }
        if (again == null) {
            return CliExit.HELD;
        }
        if (trace != null && out != null) {
            writeTrace(out, told(terminal, file).run());
        }
        return CliExit.VIOLATED;
    }

    private void writeTrace(Path folder, ToldRun run) {
        Path file = folder.resolve("counterexample.itf.json");
        try {
            Files.createDirectories(folder);
            WholeFile.write(
                    file, stream -> new JsonMapper().writeValue(stream, InformalTrace.of(run, run.violation())));
        } catch (IOException e) {
            throw new InvalidInputException(file + ": error: cannot be written: " + FileTrouble.reason(e), e);
        }
        terminal.err().println("trace: " + file);
    }

    /**
     * A counterexample step by step.
     *
     * @param protocol the file that was checked
     */
    public record Told(ToldRun run, Path protocol) {}

    /** Makes the moves of a counterexample again, and tells them. */
    public static Told told(Terminal terminal, Path file) {
        CounterexampleFile recorded = CounterexampleFile.read(file);
        CheckOptions before = new CheckCommand(terminal).recordedOptions(file, recorded);
        try {
            return new Told(explorer(before).tell(before.faults(), recorded.moves()), before.file());
        } catch (IllegalArgumentException impossible) {
            throw new InvalidInputException(file + ": error: " + impossible.getMessage(), impossible);
        }
    }

    private CheckOptions recordedOptions(Path file, CounterexampleFile recorded) {
        CheckCommand command = new CheckCommand(terminal);
        try {
            new CommandLine(command)
                    .setCaseInsensitiveEnumValuesAllowed(true)
                    .parseArgs(recorded.arguments().toArray(String[]::new));
        } catch (ParameterException unreadable) {
            throw new InvalidInputException(file + ": error: " + unreadable.getMessage(), unreadable);
        }
        if (!command.options.isFileGiven()) {
            throw new InvalidInputException(file + ": error: its arguments name no protocol file");
        }
        if (command.options.findAbove(file)) {
            terminal.err().println("its protocol is taken to be " + command.options.file());
        }
        return command.options;
    }

    /** Tells how far an exploration has come, ends it when the user wants or memory is full, and measures how long it takes. */
    private final class Watched {
        private long nanos;
        private boolean interrupted;
        private int found;
        private final List<Long> movesBefore = new ArrayList<>();

        Report over(Function<Progress, Report> exploration) {
            long start = System.nanoTime();
            HeapWatch heap = new HeapWatch();
            try (ProgressLine line = new ProgressLine(terminal);
                    Interruption interruption = new Interruption(terminal)) {
                return exploration.apply((states, transitions, depth) -> {
                    line.update(() ->
                            String.format(Locale.ROOT, "%,d states, %,d moves, depth %d", states, transitions, depth));
                    found = states;
                    interrupted = interruption.token().isCancelled();
                    if (heap.look() == HeapWatch.State.CHOKED) {
                        line.println(Warnings.note(full()));
                        return false;
                    }
                    if (states == 0 && !interrupted) {
                        movesBefore.add(transitions);
                    }
                    return !interrupted;
                });
            } catch (OutOfMemoryError atOnce) {
                throw new InconclusiveRun(
                        full() + (found > 0 ? ", or --states " + found + " for a report of those" : ""), atOnce);
            } finally {
                nanos = System.nanoTime() - start;
            }
        }

        private String full() {
            String after = found > 0 ? String.format(Locale.ROOT, " after %,d states", found) : "";
            return "memory is full" + after + "; " + HeapWatch.remedy();
        }

        /** Moves made until each random run began; a search through all states tells none. */
        List<Long> movesBefore() {
            return movesBefore;
        }

        boolean isInterrupted() {
            return interrupted;
        }

        double seconds() {
            return Math.max(1e-3, nanos / 1e9);
        }
    }
}
