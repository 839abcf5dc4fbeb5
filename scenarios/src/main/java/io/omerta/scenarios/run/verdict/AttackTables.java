package io.omerta.scenarios.run.verdict;

import io.omerta.reports.text.NumberText;
import io.omerta.reports.text.Sentence;
import io.omerta.scenarios.model.Attack;
import io.omerta.scenarios.run.AttackTrial;
import io.omerta.scenarios.run.Occurrences;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** What the report of a run tells of its attack. */
public final class AttackTables {
    /** Identifier of the table of an attack. */
    public static final String TABLE = "attack";

    private AttackTables() {}

    public static Table of(Attack attack, List<AttackTrial> trials) {
        return new Table(
                TABLE,
                "Attack " + attack.id(),
                "Attacker: " + attack.attacker().strip() + "\n\nMethod: "
                        + attack.idea().strip() + "\n\nDefence: "
                        + attack.defence().strip()
                        + "\n\nThe attack must be resisted with all defences on. It must succeed with one off, which"
                        + " shows that the check can fail. Seeds in which it did not take place are excluded.",
                List.of("variant", "defences off", "took place in", "the attack", "outcome", "measured"),
                trials.stream().map(AttackTables::row).toList());
    }

    /** What became of the attack in a sentence; "" if no variant was run to its end. */
    public static String answer(List<AttackTrial> trials) {
        List<AttackTrial> defended =
                trials.stream().filter(trial -> !trial.isControl()).toList();
        List<String> parts = new ArrayList<>();
        for (Outcome outcome : List.of(Outcome.VIOLATED, Outcome.INCONCLUSIVE, Outcome.HELD)) {
            List<AttackTrial> alike = defended.stream()
                    .filter(trial -> trial.outcome() == outcome)
                    .toList();
            if (!alike.isEmpty()) {
                parts.add("the attack " + became(alike.get(0)) + " with all defences on"
                        + (alike.size() == defended.size()
                                ? ""
                                : " in " + alike.size() + " of " + defended.size() + " variants"));
            }
        }
        Map<String, List<AttackTrial>> controls = trials.stream()
                .filter(AttackTrial::isControl)
                .collect(Collectors.groupingBy(
                        trial -> String.join(" and ", trial.without()), LinkedHashMap::new, Collectors.toList()));
        controls.forEach((off, all) -> all.stream()
                .collect(Collectors.groupingBy(
                        trial -> trial.outcome() == Outcome.HELD ? "succeeded" : became(trial),
                        LinkedHashMap::new,
                        Collectors.counting()))
                .forEach((became, count) -> parts.add("without " + off + " it " + became
                        + (count == all.size() ? "" : " in " + count + " of " + all.size() + " variants"))));
        return parts.isEmpty() ? "" : Sentence.of(parts);
    }

    private static List<String> row(AttackTrial trial) {
        Occurrences tookPlace = trial.tookPlace();
        return List.of(
                trial.variant().isEmpty() ? "all" : trial.variant(),
                trial.isControl() ? String.join(", ", trial.without()) : "none",
                NumberText.count(tookPlace.times()) + " of " + NumberText.count(tookPlace.of()),
                became(trial),
                trial.outcome().name().toLowerCase(Locale.ROOT),
                trial.measured());
    }

    private static String became(AttackTrial trial) {
        return switch (trial.outcome()) {
            case HELD -> trial.isControl() ? "succeeded, as expected" : "was resisted";
            case VIOLATED -> trial.isControl() ? "was still resisted" : "succeeded";
            case INCONCLUSIVE -> trial.tookPlace().times() == 0 ? "did not take place" : "is inconclusive";
        };
    }
}
