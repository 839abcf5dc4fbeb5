package io.omerta.cli.devnet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.comparison.ComparedScenario;
import io.omerta.cli.comparison.SessionComparison;
import io.omerta.cli.comparison.SessionComparison.Delays;
import io.omerta.cli.comparison.SessionComparison.Quantiles;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.cli.terminal.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a scenario in the simulator and on live nodes, and compares. */
@Command(
        name = "compare",
        description =
                "Compare a scenario in the simulator and on real nodes. Exits with status 1 if the sessions' outcomes, the ledgers or message counts differ.",
        sortOptions = false)
final class DevnetCompareCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "FILE", description = "The scenario; it takes its duration in real time.")
    private Path file = Path.of("");

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Change a value of the scenario, such as seed=2; may be repeated.")
    private List<String> changes = new ArrayList<>();

    @Option(names = "--json", description = "Print JSON for programs to read.")
    private boolean json;

    DevnetCompareCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        ComparedScenario scenario = ComparedScenario.load(file, changes.toArray(String[]::new));
        return DevnetFolder.use(terminal, null, folder -> {
            SessionComparison comparison = scenario.run(folder, terminal.err().stream());
            print(comparison);
            return (comparison.isSame() ? CliExit.HELD : CliExit.VIOLATED).code();
        });
    }

    private void print(SessionComparison comparison) throws JsonProcessingException {
        if (json) {
            terminal.out()
                    .println(JsonMapper.builder()
                            .enable(SerializationFeature.INDENT_OUTPUT)
                            .build()
                            .writeValueAsString(comparison));
            return;
        }
        for (SessionComparison.Session session : comparison.sessions()) {
            terminal.out()
                    .println("session " + session.id().substring(0, 8) + " of " + session.consumer() + ": "
                            + (session.otherOutcomes().isEmpty() ? "the same outcome" : "another outcome") + "; "
                            + session.machines() + " state machines, " + session.liveMessages()
                            + " messages, in the simulator " + session.simulatedMessages() + "; paid "
                            + session.liveCredits()
                            + " credits, in the simulator " + session.simulatedCredits());
            session.otherOutcomes().forEach(difference -> terminal.out().println("  " + difference));
            session.otherCounts().forEach(difference -> terminal.out().println("  " + difference));
        }
        comparison.otherBalances().forEach(terminal.out()::println);
        terminal.out()
                .println("message counts that no simulated run had: " + comparison.unusualCounts()
                        + "; between simulated runs, up to " + comparison.unusualCountsMax() + " differ");
        Delays delays = comparison.delays();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("delays in ms", "messages", "10 %", "50 %", "90 %", "99 %"));
        rows.add(row("simulator", delays.simulated()));
        rows.add(row("live nodes", delays.live()));
        rows.add(row("network share", delays.transit()));
        new TextTable(rows, List.of(false, true, true, true, true, true))
                .print(terminal.out(), TextTable.widthColumns(terminal));
        terminal.out()
                .println(String.format(
                        Locale.ROOT,
                        "Kolmogorov-Smirnov distance of the network's part from the simulator: %.3f; of its runs one has %.3f"
                                + " from the others",
                        delays.distance(),
                        delays.distanceMax()));
        terminal.out()
                .println("outcomes, ledgers and counts: " + verdict(comparison.isSame()) + "; delays: "
                        + (Delays.areMeasured(
                                        delays.simulated().count(),
                                        delays.transit().count())
                                ? verdict(delays.areSame())
                                : "too few to compare"));
    }

    private static String verdict(boolean same) {
        return same ? "the same" : "not the same";
    }

    private static List<String> row(String name, Quantiles delays) {
        return List.of(
                name,
                "" + delays.count(),
                millis(delays.p10()),
                millis(delays.median()),
                millis(delays.p90()),
                millis(delays.p99()));
    }

    private static String millis(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
