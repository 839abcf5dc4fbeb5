package io.omerta.scenarios.run.verdict;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.network.club.ClubSpec;
import io.omerta.sim.network.session.ledger.LedgerAudit;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/** What single replications add to the verdicts over all of them. */
public final class ReplicationVerdicts {
    private ReplicationVerdicts() {}

    /** The verdict on a property, which is inconclusive if the scenario requires it and any replication could not judge it. */
    public static Verdict required(
            Verdict verdict, Scenario scenario, List<ReplicationFindings> findings, LongFunction<String> replay) {
        if (verdict.outcome() != Outcome.HELD
                || !(scenario.subject() instanceof Subject.Mesh mesh)
                || !(mesh.workload() instanceof SessionsSpec sessions)
                || !sessions.metered().requiredProperties().contains(verdict.id())) {
            return verdict;
        }
        for (ReplicationFindings found : findings) {
            for (Check check : found.checks()) {
                if (check.id().equals(verdict.id())
                        && !check.exercised()
                        && !check.measured().endsWith(LedgerAudit.ALL_DISPUTED)) {
                    long seed = found.trace().seed();
                    return new Verdict(
                            verdict.id(),
                            verdict.kind(),
                            verdict.statement(),
                            Outcome.INCONCLUSIVE,
                            check.measured(),
                            "replication " + found.trace().index() + ", seed " + seed,
                            replay.apply(seed));
                }
            }
        }
        return verdict;
    }

    /** A table with a replay command for each bad club; none for other workloads, or if all clubs are good. */
    public static List<Table> badClubs(
            String variant, Scenario scenario, List<ReplicationFindings> findings, LongFunction<String> replay) {
        if (!(scenario.subject() instanceof Subject.Mesh mesh) || !(mesh.workload() instanceof ClubSpec)) {
            return List.of();
        }
        List<List<String>> rows = new ArrayList<>();
        for (ReplicationFindings found : findings) {
            found.checks().stream()
                    .filter(check -> !check.held())
                    .findFirst()
                    .ifPresent(check -> rows.add(
                            List.of(check.id(), replay.apply(found.trace().seed()))));
        }
        return rows.isEmpty()
                ? List.of()
                : List.of(new Table(
                        variant.isEmpty() ? "bad-clubs" : "bad-clubs-" + variant,
                        "Bad clubs: " + rows.size() + " of " + findings.size()
                                + (variant.isEmpty() ? "" : " (" + variant + ")"),
                        "The first property that each violates, and the command that runs it alone.",
                        List.of("violates", "replay"),
                        rows));
    }
}
