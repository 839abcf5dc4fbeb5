package io.omerta.scenarios.run.execute;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.ResolvedText;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.program.ProgramModel;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.replication.Replications;
import io.omerta.sim.study.ReplicationFindings;
import java.util.List;

/**
 * Runs the first replication of a scenario with plug-ins once more: one that asks a clock, or goes through a hash table of objects
 * in its order, gives another trace. A run of a single replication is spared, since whoever repeats it sees the same. A program
 * has been compared with a second process already.
 */
final class PluginCheck {
    private PluginCheck() {}

    /** One verdict, or none where there is nothing to check. */
    static List<Verdict> of(Scenario scenario, List<ReplicationFindings> findings) {
        for (ReplicationFindings replication :
                ProgramSpec.of(scenario) == null ? List.<ReplicationFindings>of() : findings) {
            for (ReplicationFindings.Check check : replication.checks()) {
                if (check.id().equals(ProgramModel.REPEATS)
                        && !(check.held() && hasPlugins(scenario) && findings.size() > 1)) {
                    return List.of(new Verdict(
                            check.id(),
                            "always",
                            check.statement(),
                            check.held() ? Outcome.HELD : Outcome.VIOLATED,
                            "in replication " + replication.trace().index() + ", " + check.measured(),
                            "",
                            ""));
                }
            }
        }
        return rerun(scenario, findings);
    }

    private static boolean hasPlugins(Scenario scenario) {
        String plugins = ResolvedText.entry(scenario.resolvedYaml(), "plugins");
        return !plugins.isEmpty()
                && ScenarioDraft.of(plugins, scenario.folder().path()).length("plugins") > 0;
    }

    private static List<Verdict> rerun(Scenario scenario, List<ReplicationFindings> findings) {
        if (findings.size() < 2 || !hasPlugins(scenario)) {
            return List.of();
        }
        String first = findings.get(0).trace().sha256();
        String again = Replications.run(
                        scenario.seed(),
                        1,
                        1,
                        new ScenarioReplication(scenario, ScenarioReplication.UNWATCHED),
                        (completed, total, events) -> {},
                        new CancellationToken())
                .values()
                .get(0)
                .trace()
                .sha256();
        boolean same = first.equals(again);
        return List.of(new Verdict(
                "plugins-repeat",
                "always",
                "the plug-ins are deterministic",
                same ? Outcome.HELD : Outcome.VIOLATED,
                same
                        ? "the first replication was run twice"
                        : "the second trace differed: a plug-in uses the system clock, its own randomness or hash"
                                + " table order; take time from network.kernel().now() and randomness from context.streams()",
                "",
                ""));
    }
}
