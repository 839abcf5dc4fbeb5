package io.omerta.cli.hunt;

import io.omerta.cli.options.ThreadCount;
import io.omerta.cli.process.Interruption;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.file.FileTrouble;
import io.omerta.protocol.v3.fuzz.Control;
import io.omerta.protocol.v3.fuzz.Fuzzer;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Runs the ledger fuzzer. Results are taken in the order of their seeds, so they do not depend on the threads. */
@Command(
        name = "fuzz",
        description =
                "Fuzz the ledger of protocol v3. Runs real nodes through drawn months of partitions, restores and double spends.",
        sortOptions = false)
public final class FuzzCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(
            names = "--histories",
            paramLabel = "N",
            converter = RunCount.class,
            description = "Number of histories (default: 100).")
    private long histories = 100;

    @Option(
            names = "--seed",
            paramLabel = "N",
            converter = Seed.class,
            description = "Seed of the first history; the others follow. Three in four have attackers (default: 0).")
    private long seed;

    @Option(
            names = "--without",
            paramLabel = "DEFENCE",
            converter = Defences.class,
            completionCandidates = Defences.class,
            description = "Switch a defence off, as a control; may be repeated. One of: ${COMPLETION-CANDIDATES}.")
    private List<Control> without = new ArrayList<>();

    @Option(names = "--keep-going", description = "Go on after a violation.")
    private boolean keepsGoing;

    @Option(names = "--events", description = "Print what happens in each history, on standard error.")
    private boolean showsEvents;

    @Option(
            names = "--threads",
            paramLabel = "N",
            converter = ThreadCount.class,
            description = "Parallel histories (default: one per core). Results do not depend on it.")
    private int threads = Runtime.getRuntime().availableProcessors();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Folder for the minimised scenario, report and playback of each violation (default: out).")
    private Path out = Path.of("out");

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    public FuzzCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        FuzzReport report = new FuzzReport(seed, without);
        try (Interruption interruption = new Interruption(terminal)) {
            CancellationToken token = interruption.token();
            run(report, token);
            try {
                for (Fuzzer.Result failure : report.failures()) {
                    report.add(failure, FuzzFinding.keep(failure, without, out, terminal, token));
                    if (token.isCancelled()) {
                        break;
                    }
                }
            } catch (IOException e) {
                throw new InvalidInputException(
                        "cannot write " + out + ": " + FileTrouble.reason(e) + "; choose another folder with --out DIR",
                        e);
            } finally {
                // The seeds are told even if nothing can be written.
                if (json) {
                    terminal.out().println(report.json());
                } else {
                    report.lines().forEach(terminal.out()::println);
                }
            }
            return (token.isCancelled() ? CliExit.INTERRUPTED : report.isViolated() ? CliExit.VIOLATED : CliExit.HELD)
                    .code();
        }
    }

    private void run(FuzzReport report, CancellationToken token) throws InterruptedException, ExecutionException {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        Queue<Future<Fuzzer.Result>> running = new ArrayDeque<>();
        try (ProgressLine progress = new ProgressLine(terminal)) {
            long started = 0;
            while (report.histories() < histories && !token.isCancelled() && (keepsGoing || !report.isViolated())) {
                while (started < histories && running.size() < 2 * threads - 1) {
                    long next = seed + started++;
                    running.add(pool.submit(() -> Fuzzer.run(next, without)));
                }
                Fuzzer.Result result = running.remove().get();
                report.add(result);
                if (showsEvents) {
                    result.events().forEach(event -> progress.println("seed " + result.seed() + ", " + event));
                }
                progress.update(() -> report.histories() + " of " + histories + " histories");
            }
        } finally {
            pool.shutdownNow();
        }
    }

    static final class Seed implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            if (!text.matches("[0-9]{1,18}")) {
                throw new TypeConversionException("'" + text + "' is not a whole number from 0, of at most 18 digits");
            }
            return Long.valueOf(text);
        }
    }

    static final class Defences implements ITypeConverter<Control>, Iterable<String> {
        @Override
        public Control convert(String text) {
            return Stream.of(Control.values())
                    .filter(control -> FuzzReport.id(control).equals(text))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException(
                            "'" + text + "' is no defence; choose from " + String.join(", ", this)));
        }

        @Override
        public Iterator<String> iterator() {
            return Stream.of(Control.values()).map(FuzzReport::id).iterator();
        }
    }
}
