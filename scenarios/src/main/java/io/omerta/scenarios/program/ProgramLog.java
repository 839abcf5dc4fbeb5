package io.omerta.scenarios.program;

import io.omerta.sim.network.Network;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Records;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Gives each line that a program prints or a plug-in logs its node and true time: for the console, for {@code view} and for the table
 * {@code log}.
 */
public final class ProgramLog {
    /** The lines of all replications stay in memory until the run is written, so they share these limits. */
    private static final int LINES_MAX = 100_000;

    private static final int CHARACTERS_MAX = 4_000_000;
    private static final int LINE_LENGTH_MAX = 2_000;

    private final Network network;
    private final List<double[]> rows = new ArrayList<>();
    private final List<String> texts = new ArrayList<>();
    private Supervision supervision = Supervision.NONE;
    private boolean usesConsole;
    private long characters;
    private boolean isTruncated;

    public ProgramLog(Network network) {
        this.network = network;
    }

    /** Before the first line. */
    public void follow(Supervision given, boolean mayUseConsole) {
        usesConsole = mayUseConsole && given.showsErrors();
        supervision = given;
    }

    /** @param node negative outside the steps of nodes, as at the end of the run */
    public void add(int node, String printed) {
        if (printed.isEmpty()) {
            return;
        }
        double seconds = network.kernel().now() / 1e9;
        printed.lines().forEach(line -> {
            if (usesConsole) {
                System.err.printf(
                        Locale.ROOT,
                        "[%.6f s %s] %s%n",
                        seconds,
                        node < 0 ? "end" : network.population().id(node),
                        line);
            }
            String text = Excerpt.of(line, LINE_LENGTH_MAX);
            if (node >= 0) {
                network.log(node, () -> text);
            }
            characters += text.length();
            isTruncated |= rows.size() == share(LINES_MAX) || characters > share(CHARACTERS_MAX);
            if (!isTruncated) {
                rows.add(new double[] {seconds, node < 0 ? Double.NaN : node});
                texts.add(text);
            }
        });
    }

    private int share(int limit) {
        return limit / supervision.logShares();
    }

    /** None if nothing was printed. */
    public Stream<Records> records() {
        return rows.isEmpty()
                ? Stream.empty()
                : Stream.of(new Records("log", List.of("time_s", "node"), rows.toArray(double[][]::new))
                        .withText("text", texts));
    }

    public Stream<Notice> notice() {
        return isTruncated
                ? Stream.of(Notice.warning(
                        WarningId.TABLE_TRUNCATED,
                        "log",
                        String.format(
                                Locale.ROOT,
                                "log.csv.gz has only the first %,d lines, or %,d characters, that a replication printed; omerta view shows the others",
                                share(LINES_MAX),
                                share(CHARACTERS_MAX))))
                : Stream.empty();
    }
}
