package io.omerta.cli.results;

import io.omerta.cli.terminal.Terminal;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Equal traces say that the same happened, not that the same was measured: a warm-up or a formula is in no event. */
final class OtherMeasurements {
    private static final int NAMED_MAX = 3;

    private OtherMeasurements() {}

    /** Names the metrics of both runs that differ in a replication that both have; nothing if that cannot be told. */
    static void print(Terminal terminal, @Nullable RunResult one, @Nullable RunResult two) {
        if (one == null || two == null || !haveTheSamePlaces(one, two)) {
            return;
        }
        Map<String, Metric> theirs = new LinkedHashMap<>();
        two.metrics().forEach(metric -> theirs.put(metric.name(), metric));
        List<String> names = one.metrics().stream()
                .filter(metric -> differs(metric, theirs.get(metric.name())))
                .map(Metric::name)
                .toList();
        if (!names.isEmpty()) {
            terminal.out()
                    .println("the events are identical, but these metrics differ: "
                            + String.join(", ", names.subList(0, Math.min(NAMED_MAX, names.size())))
                            + (names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more" : ""));
        }
    }

    /** Values stand in the order of the replications that have ended, and an interruption leaves gaps among those. */
    private static boolean haveTheSamePlaces(RunResult one, RunResult two) {
        return (one.completion() == Completion.COMPLETE && two.completion() == Completion.COMPLETE)
                || one.manifest().replicationTraces().equals(two.manifest().replicationTraces());
    }

    private static boolean differs(Metric mine, @Nullable Metric theirs) {
        if (theirs == null) {
            return false;
        }
        int both =
                Math.min(mine.perReplication().size(), theirs.perReplication().size());
        return !mine.perReplication()
                .subList(0, both)
                .equals(theirs.perReplication().subList(0, both));
    }
}
