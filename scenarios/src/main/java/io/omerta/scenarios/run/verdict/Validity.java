package io.omerta.scenarios.run.verdict;

import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Whether a run was the experiment that its scenario describes. If it was not, "held" would mislead, so it is inconclusive. */
public final class Validity {
    /** The id of the verdict that an attacker never acted. */
    static final String ACTED = "attack.acted";

    private static final Map<WarningId, String> CONDITIONS = new EnumMap<>(Map.ofEntries(
            Map.entry(WarningId.NO_NODE_SELECTED, "every fault and behaviour has a node"),
            Map.entry(WarningId.TRACE_ENDED, "every churn trace covers its fault"),
            Map.entry(WarningId.NEVER_ACTED, "every behaviour and deviation acts"),
            Map.entry(WarningId.NEVER_RAN, "every scripted step and change of the protocol runs"),
            Map.entry(WarningId.MOVE_FAILED, "every move that needs no consent is made"),
            Map.entry(WarningId.FAULT_NOT_INJECTED, "every fault is injected"),
            Map.entry(WarningId.NOT_CHECKED, "every check is made"),
            Map.entry(WarningId.ENDED_EARLY, "the run finishes its work"),
            Map.entry(WarningId.LONG_QUEUE, "the default buffer does not decide the result"),
            Map.entry(WarningId.BLOCKS_LOST, "no block is lost for good"),
            Map.entry(WarningId.COMPLETE_OVERLAY, "the complete overlay does not decide the result"),
            Map.entry(WarningId.CHURN_START, "the start of churn does not decide the result"),
            Map.entry(WarningId.PRECISION_MISSED, "the precision target is reached"),
            Map.entry(WarningId.MISSING_VALUES, "every point has its values"),
            Map.entry(WarningId.SAMPLING_NOISE, "the effects stand out from sampling noise")));

    private Validity() {}

    /** Whether a finding is a {@linkplain #verdicts verdict}, and so no warning. */
    public static boolean isVerdict(Warning finding) {
        return CONDITIONS.containsKey(finding.id());
    }

    /** An inconclusive verdict for each condition that some of the findings break. */
    public static List<Verdict> verdicts(List<Warning> findings) {
        List<Verdict> verdicts = new ArrayList<>();
        CONDITIONS.forEach((id, statement) -> {
            List<Warning> broken =
                    findings.stream().filter(each -> each.id() == id).toList();
            if (!broken.isEmpty()) {
                String measured = Warnings.shown(broken, " more").stream()
                        .map(Warning::message)
                        .collect(Collectors.joining("; "));
                String name = id == WarningId.NEVER_ACTED ? ACTED : "run." + id.text();
                verdicts.add(new Verdict(name, "sometimes", statement, Outcome.INCONCLUSIVE, measured, "", ""));
            }
        });
        return verdicts;
    }
}
