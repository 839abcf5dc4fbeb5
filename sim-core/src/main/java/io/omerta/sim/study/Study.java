package io.omerta.sim.study;

import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.stats.ReplicationSummary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** The findings of all replications of one scenario, put together. */
public final class Study {
    private final List<ReplicationFindings> replications;
    private final double level;

    /**
     * @param replications findings in the order of the replications
     * @param level confidence level of every interval and band
     */
    public Study(List<ReplicationFindings> replications, double level) {
        this.replications = List.copyOf(replications);
        this.level = level;
    }

    /** One metric for each quantity observed. */
    public List<Metric> metrics() {
        return ReplicationSummary.metrics(
                replications.stream().map(ReplicationFindings::observations).toList(), level);
    }

    /** What each replication observed of one quantity, in order; without those that know none of that name. */
    public List<Observation> observations(String metric) {
        return replications.stream()
                .flatMap(replication -> replication.observations().stream())
                .filter(observation -> observation.name().equals(metric))
                .toList();
    }

    /** One chart for each panel that some replication has something to draw for. */
    public List<Chart> charts() {
        Map<String, List<Panel>> panels = new LinkedHashMap<>();
        for (ReplicationFindings replication : replications) {
            for (Panel panel : replication.panels()) {
                panels.computeIfAbsent(panel.id(), id -> new ArrayList<>()).add(panel);
            }
        }
        return panels.values().stream()
                .filter(all -> !all.stream().allMatch(Panel::isEmpty))
                .map(all -> all.get(0).chart(all, level))
                .toList();
    }

    /**
     * The study as a result that a report can be written of, for models that no scenario names.
     *
     * @param name machine name, such as "bank"
     * @param title one line for people
     * @param seed of the experiment
     */
    public RunResult result(String name, String title, long seed) {
        return new RunResult(
                name,
                title,
                "",
                RunResult.Completion.COMPLETE,
                new RunResult.Manifest(
                        "unknown",
                        false,
                        System.getProperty("java.version", ""),
                        System.getProperty("os.name", ""),
                        "",
                        0,
                        seed,
                        replications.size(),
                        List.of(),
                        "",
                        "",
                        replications.stream().map(ReplicationFindings::trace).toList(),
                        new TreeMap<>(),
                        new TreeMap<>()),
                "",
                verdicts(any -> ""),
                metrics(),
                List.of(),
                charts(),
                List.of());
    }

    /** What happened in any replication of all that can. */
    public Coverage coverage() {
        return replications.stream().map(ReplicationFindings::coverage).reduce(Coverage.NONE, Coverage::plus);
    }

    /**
     * One verdict for each check: violated if it failed in any replication, and else inconclusive if it gave up in any, or
     * had nothing to check in all.
     *
     * @param replay command that reproduces the replication of a seed
     */
    public List<Verdict> verdicts(LongFunction<String> replay) {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        Map<String, Integer> ranks = new LinkedHashMap<>();
        for (ReplicationFindings replication : replications) {
            for (ReplicationFindings.Check check : replication.checks()) {
                if (rank(check) > ranks.getOrDefault(check.id(), -1)) {
                    ranks.put(check.id(), rank(check));
                    verdicts.put(check.id(), verdict(check, replication, replay));
                }
            }
        }
        return List.copyOf(verdicts.values());
    }

    /** The first replication with the highest rank gives the verdict. */
    private static int rank(ReplicationFindings.Check check) {
        if (!check.held()) {
            return 3;
        }
        return check.isUndecided() ? 2 : check.exercised() ? 1 : 0;
    }

    private String held(ReplicationFindings.Check check) {
        long exercised = replications.stream()
                .filter(replication -> replication.checks().stream()
                        .anyMatch(each -> each.id().equals(check.id()) && each.exercised()))
                .count();
        if (exercised == 0) {
            return "observed in 0 of " + replications.size() + " replications: " + check.measured();
        }
        if (replications.size() == 1) {
            return "in the only replication: " + check.measured();
        }
        return (exercised == replications.size()
                        ? "in all " + replications.size() + " replications"
                        : "in the " + exercised + " of " + replications.size()
                                + " replications in which there was something to check")
                + "; in the first: " + check.measured();
    }

    private Verdict verdict(
            ReplicationFindings.Check check, ReplicationFindings replication, LongFunction<String> replay) {
        long seed = replication.trace().seed();
        int index = replication.trace().index();
        boolean isOfAll = check.held() && !check.isUndecided();
        return new Verdict(
                check.id(),
                "always",
                check.statement(),
                !check.held() ? Outcome.VIOLATED : check.exercised() ? Outcome.HELD : Outcome.INCONCLUSIVE,
                isOfAll ? held(check) : check.measured(),
                isOfAll ? "" : "replication " + index + ", seed " + seed,
                isOfAll ? "" : replay.apply(seed));
    }
}
