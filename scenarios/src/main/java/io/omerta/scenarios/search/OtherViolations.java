package io.omerta.scenarios.search;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What was violated in the runs of a search, but not in the one that it shows. Poor points are bound to miss an expectation, whereas
 * the model's own properties must hold at every point.
 */
public final class OtherViolations {
    private final Map<String, Seen> violated = new LinkedHashMap<>();
    private long runs;

    private record Seen(Verdict first, String replay, boolean isProperty, long runs) {}

    /** Takes note of a run. */
    public void add(RunOutcome run) {
        runs++;
        for (Verdict verdict : violations(run.result())) {
            violated.merge(
                    verdict.id(),
                    new Seen(verdict, run.result().manifest().replayCommand(), isProperty(verdict, run), 1),
                    (first, next) -> new Seen(first.first(), first.replay(), first.isProperty(), first.runs() + 1));
        }
    }

    private static boolean isProperty(Verdict verdict, RunOutcome run) {
        return verdict.kind().equals("always")
                && run.data().findings().values().stream()
                        .flatMap(List::stream)
                        .flatMap(found -> found.checks().stream())
                        .anyMatch(check -> check.id().equals(verdict.id()));
    }

    /** One for each expectation. */
    public List<String> warnings(RunResult shown) {
        return unsaid(shown)
                .filter(seen -> !seen.isProperty())
                .map(seen ->
                        Warnings.note(where(seen) + ": " + seen.first().statement() + "; the first: " + seen.replay()))
                .toList();
    }

    /** The verdicts of the run that is shown, with a violation in place of each property that failed elsewhere. */
    public List<Verdict> verdicts(RunResult shown) {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        shown.verdicts().forEach(verdict -> verdicts.put(verdict.id(), verdict));
        unsaid(shown).filter(Seen::isProperty).forEach(seen -> {
            Verdict first = seen.first();
            verdicts.put(
                    first.id(),
                    new Verdict(
                            first.id(),
                            first.kind(),
                            first.statement(),
                            Outcome.VIOLATED,
                            where(seen) + "; the first: " + first.measured(),
                            first.evidence(),
                            first.replay()));
        });
        return List.copyOf(verdicts.values());
    }

    private String where(Seen seen) {
        return "violated in " + NumberText.count(seen.runs()) + " of the search's " + NumberText.count(runs)
                + " runs, but not in this one";
    }

    private Stream<Seen> unsaid(RunResult shown) {
        Map<String, Seen> unsaid = new LinkedHashMap<>(violated);
        violations(shown).forEach(verdict -> unsaid.remove(verdict.id()));
        return unsaid.values().stream();
    }

    private static List<Verdict> violations(RunResult result) {
        return result.verdicts().stream()
                .filter(verdict -> verdict.outcome() == Outcome.VIOLATED)
                .toList();
    }
}
