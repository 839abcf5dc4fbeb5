package io.omerta.scenarios.search;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What was violated in the runs of a search. The verdicts of its report are of one run alone. */
public final class OtherViolations {
    private final Map<String, Seen> violated = new LinkedHashMap<>();
    private long runs;

    /** @param replay of the first run in which it was violated */
    private record Seen(String statement, String replay, long runs) {}

    /** Takes note of a run. */
    public void add(RunResult result) {
        runs++;
        for (Verdict verdict : violations(result)) {
            violated.merge(
                    verdict.id(),
                    new Seen(verdict.statement(), result.manifest().replayCommand(), 1),
                    (first, next) -> new Seen(first.statement(), first.replay(), first.runs() + 1));
        }
    }

    /** A warning for each property that was violated in some run, but not in the one that is shown. */
    public List<String> warnings(RunResult shown) {
        Map<String, Seen> unsaid = new LinkedHashMap<>(violated);
        violations(shown).forEach(verdict -> unsaid.remove(verdict.id()));
        return unsaid.values().stream()
                .map(seen -> Warnings.note("violated in " + NumberText.count(seen.runs()) + " of the search's "
                        + NumberText.count(runs) + " runs, but not in this one: " + seen.statement() + "; the first: "
                        + seen.replay()))
                .toList();
    }

    private static List<Verdict> violations(RunResult result) {
        return result.verdicts().stream()
                .filter(verdict -> verdict.outcome() == Outcome.VIOLATED)
                .toList();
    }
}
