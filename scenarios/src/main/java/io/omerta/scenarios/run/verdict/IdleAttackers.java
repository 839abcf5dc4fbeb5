package io.omerta.scenarios.run.verdict;

import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.record.Warning;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.ReplicationFindings;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The verdict on a run in which a behaviour or deviation never acted: nothing was resisted. */
public final class IdleAttackers {
    private static final String ID = "attack.acted";

    /** A workload's warning from before the run about any key {@code behaviour}, which replaces the notice. */
    private static final Pattern CANNOT_ACT = Pattern.compile("\\.behaviour \\S+ has no effect");

    private IdleAttackers() {}

    /** Empty unless the same one was idle in every replication. */
    static Optional<Verdict> inAll(List<ReplicationFindings> findings) {
        return of(findings.stream()
                .limit(1)
                .flatMap(first -> first.notices().stream())
                .filter(notice ->
                        findings.stream().allMatch(each -> each.notices().contains(notice)))
                .map(Notice::sentence));
    }

    /** For a member of a suite that declares no attack. */
    public static Optional<Verdict> in(RunResult result) {
        return of(result.identifiedWarnings().stream().map(Warning::message));
    }

    private static Optional<Verdict> of(Stream<String> warnings) {
        return warnings.filter(warning -> Notice.saysNeverActed(warning)
                        || CANNOT_ACT.matcher(warning).find())
                .findFirst()
                .map(warning -> new Verdict(
                        ID, "sometimes", "every behaviour and deviation acts", Outcome.INCONCLUSIVE, warning, "", ""));
    }
}
