package io.omerta.scenarios.run;

import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/**
 * What became of an attack in one variant of its scenario.
 *
 * @param variant name of the variant, or ""
 * @param without the defences that are off in it; empty if the attack is to be resisted
 * @param outcome held if it was resisted, or succeeded where it should; inconclusive if it did not take place
 * @param tookPlace in how many replications there was an attack
 * @param succeeded in how many of those it succeeded; of none if what is said of it is about means alone
 * @param measured what came out, in words
 * @param happened in how many replications each statement was true without which there is no attack, by its identifier
 * @param claims statements that were to be resisted, each of which may be wrong by luck
 * @param verdicts what was checked of it, apart from the properties that every run is checked for
 */
@API(status = API.Status.STABLE)
public record AttackTrial(
        String variant,
        List<String> without,
        Outcome outcome,
        Occurrences tookPlace,
        Occurrences succeeded,
        String measured,
        Map<String, Long> happened,
        int claims,
        List<Verdict> verdicts) {
    public AttackTrial {
        without = List.copyOf(without);
        happened = Collections.unmodifiableMap(new LinkedHashMap<>(happened));
        verdicts = List.copyOf(verdicts);
    }

    /** Whether a defence is off, so that the attack must succeed. */
    public boolean isControl() {
        return !without.isEmpty();
    }
}
