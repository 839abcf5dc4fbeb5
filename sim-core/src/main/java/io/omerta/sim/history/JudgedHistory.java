package io.omerta.sim.history;

import io.omerta.sim.history.Operation.Outcome;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.EmpiricalDistribution;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** A complete history with its judgement, in the forms that a {@link io.omerta.sim.study.ReplicationModel} returns. */
public final class JudgedHistory {
    /** For a model without metrics of its own. */
    public static final Highlights HIGHLIGHTS = new Highlights(
            "{operations.ok} operations succeeded; mean latency {operations.latency}",
            List.of("operations.ok", "operations.unknown", "operations.latency"),
            List.of());

    /** Of a witness's operations, in words. The table marks them all. */
    static final int SHOWN_MAX = 10;

    private final Checker checker;
    private final List<Operation> operations;
    private final Judgement judgement;
    private final IntFunction<String> names;
    private final long measuredFromNanos;

    JudgedHistory(
            Checker checker,
            List<Operation> operations,
            Judgement judgement,
            IntFunction<String> names,
            long measuredFromNanos) {
        this.checker = checker;
        this.operations = operations;
        this.judgement = judgement;
        this.names = names;
        this.measuredFromNanos = measuredFromNanos;
    }

    public Judgement judgement() {
        return judgement;
    }

    public Check check() {
        String counts = count(operations, Outcome.OK) + " operations succeeded, " + count(operations, Outcome.FAILED)
                + " failed, " + count(operations, Outcome.UNKNOWN) + " unknown";
        Check held = new Check(checker.id(), checker.statement(), true, counts);
        return switch (judgement.kind()) {
            case HOLDS -> held;
            case IDLE -> held.idle(judgement.reason());
            case UNDECIDED -> held.undecided(judgement.reason());
            case VIOLATED -> new Check(checker.id(), checker.statement(), false, violation());
        };
    }

    private String violation() {
        List<Operation> witness = judgement.witness();
        int hidden = Math.max(0, witness.size() - SHOWN_MAX);
        return String.format(Locale.ROOT, "first at %.6f s: %s", judgement.nanos() / 1e9, judgement.reason())
                + (hidden == 0 ? "" : "\n  " + hidden + " earlier operations, marked in history.csv.gz, and:")
                + witness.stream().skip(hidden).map(each -> line(each, names)).collect(Collectors.joining());
    }

    static String line(Operation operation, IntFunction<String> names) {
        HistoryTable.Row row = HistoryTable.Row.of(operation, true);
        return String.format(
                Locale.ROOT,
                "\n  %.3f %s  %s%s: %s",
                row.calledNanos() / 1e9,
                row.endedNanos() < 0 ? "s onward  " : String.format(Locale.ROOT, "to %.3f s", row.endedNanos() / 1e9),
                names.apply(row.client()),
                row.server() == Operation.NO_SERVER ? "" : " asks " + names.apply(row.server()),
                row.text());
    }

    /** The table {@code history}. */
    public Records records() {
        return HistoryTable.of(operations, judgement.witness());
    }

    /** Counts and latencies after the warm-up, without the last phase. */
    public List<Observation> observations() {
        List<Operation> measured = operations.stream()
                .filter(operation -> !operation.isFinal() && operation.called().nanos() >= measuredFromNanos)
                .toList();
        double[] millis = measured.stream()
                .filter(Operation::isOk)
                .mapToDouble(each -> (each.ended().nanos() - each.called().nanos()) / 1e6)
                .toArray();
        double mean = Arrays.stream(millis).reduce(0, Double::sum) / millis.length;
        EmpiricalDistribution latency = EmpiricalDistribution.of(millis);
        List<Observation> all = new ArrayList<>();
        all.add(Observation.count("operations.ok", "operations that succeeded", count(measured, Outcome.OK)));
        all.add(Observation.count("operations.failed", "operations that failed", count(measured, Outcome.FAILED)));
        all.add(Observation.count(
                "operations.unknown", "operations of unknown outcome", count(measured, Outcome.UNKNOWN)));
        all.add(new Observation("operations.latency", "latency of successful operations, mean", "ms", mean));
        for (int percentile : new int[] {50, 99}) {
            all.add(new Observation(
                    "operations.latency.p" + percentile,
                    "latency of successful operations, " + percentile + "th percentile",
                    "ms",
                    latency.quantile(percentile / 100.0)));
        }
        return all;
    }

    public List<Notice> notices() {
        return operations.size() <= HistoryTable.ROWS_MAX
                ? List.of()
                : List.of(
                        Notice.warning(
                                WarningId.TABLE_TRUNCATED,
                                HistoryTable.NAME,
                                "history.csv.gz has only the first 100,000 operations of a replication, and those that conflict; the check uses all"));
    }

    private static long count(List<Operation> operations, Outcome outcome) {
        return operations.stream().filter(each -> each.outcome() == outcome).count();
    }
}
