package io.omerta.scenarios.run.warning;

import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.ReplicationFindings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Variants that cannot be told apart by anything that happened or was measured. Their report would show a setting that does not
 * matter, where mostly it was never read or its time never came.
 */
public final class EqualVariants {
    private EqualVariants() {}

    /** @param findings of the variants, by name */
    public static List<Warning> warnings(Map<String, List<ReplicationFindings>> findings) {
        Map<List<?>, List<String>> alike = new LinkedHashMap<>();
        findings.forEach((variant, own) ->
                alike.computeIfAbsent(results(own), any -> new ArrayList<>()).add(variant));
        return alike.values().stream()
                .filter(names -> names.size() > 1)
                .map(names -> new Warning(
                        WarningId.SAME_RESULTS,
                        "the variants " + String.join(", ", names)
                                + " have the same traces and metrics: their differences had no effect"))
                .toList();
    }

    private static List<?> results(List<ReplicationFindings> findings) {
        return findings.stream()
                .map(each -> List.of(each.trace(), each.observations(), violated(each)))
                .toList();
    }

    private static List<String> violated(ReplicationFindings findings) {
        return findings.checks().stream()
                .filter(check -> !check.held())
                .map(ReplicationFindings.Check::id)
                .toList();
    }
}
