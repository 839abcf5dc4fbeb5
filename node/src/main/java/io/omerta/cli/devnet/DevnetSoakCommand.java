package io.omerta.cli.devnet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.soak.Soak;
import io.omerta.cli.soak.SoakReport;
import io.omerta.cli.soak.SoakSettings;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.devnet.Devnet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Runs many real nodes under load and kills, and checks each acknowledged payment. */
@Command(
        name = "soak",
        description =
                "Run many real nodes with payments, rentals and kills. Exits with status 1 if a payment is lost or doubled, and with 2 if the soak did too little or did not settle.",
        sortOptions = false)
final class DevnetSoakCommand implements Callable<Integer> {
    private static final int SHOWN_MAX = 20;

    private final Terminal terminal;

    @CommandLine.Spec
    private CommandSpec spec;

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes, 7 to 250 (default: ${DEFAULT-VALUE}).")
    private int nodes = 100;

    @Option(
            names = "--neighbours",
            paramLabel = "N",
            description = "How many neighbours each seeks (default: ${DEFAULT-VALUE}).")
    private int neighbours = 8;

    @Option(names = "--seconds", paramLabel = "N", description = "Length of the load (default: ${DEFAULT-VALUE}).")
    private int seconds = 900;

    @Option(
            names = "--payments",
            paramLabel = "N",
            description = "Payments between drawn members (default: ${DEFAULT-VALUE}).")
    private int payments = 2_000;

    @Option(
            names = "--rentals",
            paramLabel = "N",
            description = "Rentals of stand-ins for VMs (default: ${DEFAULT-VALUE}).")
    private int rentals = 60;

    @Option(
            names = "--kills",
            paramLabel = "N",
            description = "Kills with SIGKILL. Each adds 16 payments and 2 rentals (default: ${DEFAULT-VALUE}).")
    private int kills = 20;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed of who pays, rents and is killed, and when (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--patience",
            paramLabel = "N",
            description = "Timeout of each step in seconds (default: ${DEFAULT-VALUE}).")
    private int patienceSeconds = 300;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Keep the nodes' folders here (default: they are kept only after a failure).")
    private @Nullable Path data;

    @Option(names = "--json", description = "Print JSON for programs to read, at the end.")
    private boolean json;

    DevnetSoakCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        SoakSettings settings = new SoakSettings(
                within("--nodes", nodes, Devnet.NODES_MIN, 250),
                within("--neighbours", neighbours, 1, 64),
                within("--seconds", seconds, 1, 86_400),
                within("--payments", payments, 1, 100_000),
                within("--rentals", rentals, 0, 10_000),
                within("--kills", kills, 0, 1_000),
                seed,
                within("--patience", patienceSeconds, 0, 86_400));
        return DevnetFolder.useKeepingFailures(terminal, data, folder -> {
            Soak.Result result = new Soak(folder, settings, (json ? terminal.err() : terminal.out())::println).run();
            print(result);
            return CliExit.of(result.outcome()).code();
        });
    }

    private int within(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), option + " is from " + min + " to " + max + ", but was " + value);
        }
        return value;
    }

    private void print(Soak.Result result) throws JsonProcessingException {
        SoakReport report = result.report();
        if (json) {
            say(JsonMapper.builder()
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                    .build()
                    .writeValueAsString(report));
            return;
        }
        say("nodes: " + nodes + ", under load for " + report.loadSeconds() + " s; "
                + report.pairs().neverNeighbours() + " of " + report.pairs().all()
                + " pairs were never seen as neighbours");
        SoakReport.Payments paid = report.payments();
        say("payments: " + paid.acknowledged() + " of " + paid.planned() + " acknowledged, " + paid.toStrangers()
                + " to no neighbour; " + paid.retried() + " were retried, of which " + paid.paidUnanswered()
                + " had been paid");
        say("rentals: " + report.rentals().ran() + " of " + report.rentals().planned() + " ran, "
                + report.rentals().paid() + " with a payment");
        SoakReport.Kills killed = report.kills();
        say("kills: " + killed.done() + " of " + killed.planned() + "; " + killed.ofWitnesses() + " of a witness, "
                + killed.ofConsumers() + " of a consumer, " + killed.ofProviders() + " of a provider");
        list(report.violations());
        list(report.doubts());
        say(report.outcome()
                + switch (result.outcome()) {
                    case HELD -> ": nothing is lost or doubled in " + report.histories() + " histories";
                    case VIOLATED -> ": see above; \"omerta node history --data FOLDER\" shows a node's history";
                    case INCONCLUSIVE -> ": see above; a busy computer needs more --patience, or fewer --nodes";
                });
    }

    private void list(List<String> findings) {
        findings.stream().limit(SHOWN_MAX).forEach(finding -> say("  " + finding));
        if (findings.size() > SHOWN_MAX) {
            say("  and " + (findings.size() - SHOWN_MAX) + " more, which --json lists");
        }
    }

    private void say(String line) {
        terminal.out().println(line);
    }
}
