package io.omerta.scenarios.hunt;

import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the runs in which a property was neither violated nor shown to hold. Those in which no check had a case count only if all are
 * such: faults may be what leads a model to its checks.
 */
public final class InconclusiveChecks {
    private final Map<String, Tally> tallies = new LinkedHashMap<>();
    private final Map<String, Tally> all = new LinkedHashMap<>();
    private boolean hadVerdict;

    /** @param reason in the first of these runs */
    public record Tally(String id, long runs, String reason) {
        /** @param all runs, also the others */
        public String sentence(long all) {
            return id + " was inconclusive in " + runs + " of " + all + (all == 1 ? " run" : " runs")
                    + (runs == 1 ? ": " : "; in the first, ") + reason;
        }
    }

    void add(Trial trial) {
        count(trial.inconclusive(), tallies);
        count(trial.open(), all);
        hadVerdict |= trial.open().isEmpty();
    }

    private static void count(List<Check> checks, Map<String, Tally> tallies) {
        for (Check check : checks) {
            tallies.merge(
                    check.id(),
                    new Tally(check.id(), 1, check.measured()),
                    (before, one) -> new Tally(before.id, before.runs + 1, before.reason));
        }
    }

    public List<Tally> all() {
        return List.copyOf((hadVerdict ? tallies : all).values());
    }
}
