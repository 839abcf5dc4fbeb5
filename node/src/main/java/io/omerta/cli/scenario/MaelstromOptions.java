package io.omerta.cli.scenario;

import io.omerta.scenarios.maelstrom.MaelstromWorkload;
import io.omerta.scenarios.maelstrom.Neighbours;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.program.ProgramModel;
import io.omerta.sim.schema.ChoiceSchema;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of Maelstrom's command {@code test}, and the scenario that means the same. */
final class MaelstromOptions {
    private static final Pattern CONCURRENCY = Pattern.compile("([1-9][0-9]{0,3})(n?)");
    private static final int PARTITIONS_MAX = 100;

    enum Distribution {
        CONSTANT,
        UNIFORM,
        EXPONENTIAL
    }

    enum Nemesis {
        PARTITION
    }

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            description = "echo, unique-ids, broadcast, g-set, g-counter, pn-counter or lin-kv (default).")
    private String workload = "lin-kv";

    @Option(names = "--node-count", paramLabel = "N", description = "Servers; 5 by default.")
    private int servers = 5;

    @Option(
            names = "--concurrency",
            paramLabel = "N",
            description = "Clients; 2n means two for each server. 1n by default.")
    private String concurrency = "1n";

    @Option(
            names = "--time-limit",
            paramLabel = "SECONDS",
            description = "How long clients call operations; 10 by default.")
    private double seconds = 10;

    @Option(names = "--rate", paramLabel = "RATE", description = "Operations per second; 5 by default.")
    private double rate = 5;

    @Option(
            names = "--latency",
            paramLabel = "MILLIS",
            description = "Mean delay between servers; 0, the default, stands for 1.")
    private double latencyMillis;

    @Option(names = "--latency-dist", paramLabel = "TYPE", description = "constant (default), uniform or exponential.")
    private Distribution distribution = Distribution.CONSTANT;

    @Option(
            names = "--topology",
            paramLabel = "NAME",
            description = "For broadcast: grid (default), line, total, tree, tree2, tree3 or tree4.")
    private Neighbours topology = Neighbours.GRID;

    @Option(
            names = "--nemesis",
            paramLabel = "FAULT",
            description = "partition: cuts the servers in two in every run. A hunt needs none.")
    private @Nullable Nemesis nemesis;

    @Option(
            names = "--nemesis-interval",
            paramLabel = "SECONDS",
            description = "Length of a partition, and of the pause after it; 10 by default.")
    private double intervalSeconds = 10;

    @Option(names = "--test-count", paramLabel = "N", description = "Replications; 3 by default.")
    private int replications = 3;

    @Option(
            names = "--availability",
            paramLabel = "SHARE",
            description = "Operations that must succeed: total, or from 0 to 1. For echo it is total by default.")
    private @Nullable String availability;

    @Option(
            names = {"--consistency-models", "--key-count", "--max-txn-length", "--max-writes-per-key"},
            hidden = true)
    private List<String> ofTransactions = new ArrayList<>();

    @Option(
            names = {"--log-stderr", "--log-net-send", "--log-net-recv"},
            hidden = true)
    private boolean[] logs = {};

    MaelstromWorkload workload() {
        MaelstromWorkload named = MaelstromWorkload.named(workload);
        if (named == null) {
            throw new InvalidInputException(MaelstromWorkload.refusal(workload));
        }
        return named;
    }

    /** Where the scenario differs from what was asked for. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!ofTransactions.isEmpty()) {
            notes.add("options for transactions and kafka have no effect");
        }
        if (logs.length > 0) {
            notes.add("no option is needed for logs: omerta view shows all messages, and what the nodes print");
        }
        return notes;
    }

    /** @param directory of the program, relative to the scenario */
    String scenario(List<String> command, String directory) {
        require("--node-count", servers, 1, 200);
        require("--time-limit", seconds, 0.001, 86_400);
        require("--rate", rate, 0.001, 100_000);
        require("--latency", latencyMillis, 0, 60_000);
        require("--nemesis-interval", intervalSeconds, 0.001, 86_400);
        require("--test-count", replications, 1, 100_000);
        MaelstromWorkload test = workload();
        double millis = latencyMillis == 0 ? 1 : Math.max(0.1, latencyMillis);
        List<String> lines = new ArrayList<>(List.of(
                "schema_version: 3",
                "name: " + test.word(),
                "replications: " + replications,
                "network:",
                "  preset: {latency: " + number(millis) + " ms}",
                "  nodes: {servers: " + servers + (clients() == servers ? "" : ", clients: " + clients()) + "}"));
        if (distribution != Distribution.CONSTANT) {
            lines.add("  delay_law: "
                    + (distribution == Distribution.UNIFORM
                            ? "{law: empirical, relative_quantiles: [0.001, 1.999]}    # uniform"
                            : "{law: exponential}"));
        }
        lines.addAll(List.of("workload:", "  type: maelstrom", "  test: " + test.word()));
        if (test == MaelstromWorkload.BROADCAST) {
            lines.add("  topology: " + ChoiceSchema.word(topology));
        }
        if (availability(test) > 0) {
            lines.add("  availability: " + number(availability(test)));
        }
        if (!directory.isEmpty()) {
            lines.add("  directory: " + ProgramModel.quoted(directory));
        }
        lines.add("  command: " + command.stream().map(ProgramModel::quoted).toList());
        lines.add("  # files: [data.csv]    # data that the node reads; its imports are found");
        lines.add("  clients: {until: " + number(seconds) + " s, rate: " + number(rate) + timing(test, millis) + "}");
        lines.addAll(partitions());
        return lines.stream().collect(Collectors.joining("\n", "", "\n"));
    }

    /** A node that doubles its pause between retries may, after a partition, wait as long again; a line has a hop for each server. */
    private String timing(MaelstromWorkload test, double millis) {
        double timeout = Math.max(test == MaelstromWorkload.LIN_KV ? 1 : 5, millis / 100);
        double settle = Math.ceil(Math.max(30, seconds + 10 + servers * millis / 250));
        return ", timeout: " + number(timeout) + " s"
                + (test.isEventuallyConsistent() ? ", settle: " + number(settle) + " s" : "");
    }

    /** Maelstrom fails an echo that gets no reply. */
    private double availability(MaelstromWorkload test) {
        if (availability == null) {
            return test == MaelstromWorkload.ECHO ? 1 : 0;
        }
        if (!availability.matches("total|1(\\.0*)?|0|0?\\.[0-9]+")) {
            throw new InvalidInputException(
                    "--availability is \"" + availability + "\"; give total, or a number from 0 to 1");
        }
        return availability.equals("total") ? 1 : Double.parseDouble(availability);
    }

    private int clients() {
        Matcher given = CONCURRENCY.matcher(concurrency);
        if (!given.matches()) {
            throw new InvalidInputException("--concurrency is \"" + concurrency
                    + "\"; give a number of clients, or one for each server as in 2n");
        }
        int clients = Integer.parseInt(given.group(1)) * (given.group(2).isEmpty() ? 1 : servers);
        require("--concurrency", clients, 1, 2_000);
        return clients;
    }

    /** In turn, one server or a minority is cut off from the others. */
    private List<String> partitions() {
        List<String> lines = new ArrayList<>();
        if (nemesis == null || servers == 1) {
            return lines;
        }
        lines.add("faults:");
        long wholeMillis = (long) (seconds * 1_000);
        long lengthMillis = Math.max((long) (intervalSeconds * 1_000), wholeMillis / (2 * PARTITIONS_MAX));
        int turn = 0;
        for (long at = Math.min(lengthMillis, wholeMillis) / 2; at < wholeMillis; at += 2 * lengthMillis) {
            int first = turn;
            int size = turn++ % 2 == 0 ? servers / 2 : 1;
            lines.add("  - {type: partition, at: " + number(at / 1e3) + " s, duration: "
                    + number(Math.min(lengthMillis, wholeMillis - at) / 1e3) + " s, groups: ["
                    + names(first, first + size)
                    + ", " + names(first + size, first + servers) + "]}");
        }
        return lines;
    }

    private List<String> names(int from, int to) {
        return IntStream.range(from, to)
                .map(each -> each % servers)
                .sorted()
                .mapToObj(each -> "n" + each)
                .toList();
    }

    private static void require(String option, double value, double least, double most) {
        if (!(value >= least && value <= most)) {
            throw new InvalidInputException(option + " must be from " + number(least) + " to " + number(most));
        }
    }

    private static String number(double value) {
        return BigDecimal.valueOf(value)
                .setScale(6, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }
}
