package io.omerta.scenarios.hunt;

import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the runs in which a property was neither violated nor shown to hold. */
public final class InconclusiveChecks {
    private final Map<String, Tally> tallies = new LinkedHashMap<>();

    /** @param reason in the first of these runs */
    public record Tally(String id, long runs, String reason) {
        /** @param all runs, also the others */
        public String sentence(long all) {
            return id + " was inconclusive in " + runs + " of " + all + (all == 1 ? " run" : " runs")
                    + (runs == 1 ? ": " : "; in the first, ") + reason;
        }
    }

    void add(Trial trial) {
        for (Check check : trial.inconclusive()) {
            tallies.merge(
                    check.id(),
                    new Tally(check.id(), 1, check.measured()),
                    (before, one) -> new Tally(before.id, before.runs + 1, before.reason));
        }
    }

    public List<Tally> all() {
        return List.copyOf(tallies.values());
    }
}
