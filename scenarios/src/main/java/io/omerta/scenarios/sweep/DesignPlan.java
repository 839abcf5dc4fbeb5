package io.omerta.scenarios.sweep;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.FoundReplication;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioRun;
import io.omerta.scenarios.run.execute.ReplicationBatch;
import io.omerta.scenarios.run.execute.ReplicationBatch.Task;
import io.omerta.scenarios.shard.ReplicationKey;
import io.omerta.scenarios.shard.ReplicationStore;
import io.omerta.scenarios.shard.StudyPlan;
import io.omerta.sim.kernel.Trace;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.study.Coverage;
import io.omerta.sim.study.ReplicationFindings;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The replications of all variants at all points of a design: thousands, of which only the metrics and violations are kept. */
public record DesignPlan(Scenario scenario, Sweep sweep) implements StudyPlan {
    @Override
    public int size() {
        return sweep.points().size() * ScenarioRun.replications(scenario);
    }

    /** How many replications a variant has at each point. */
    int replications(String variant) {
        return scenario.variant(variant).replications();
    }

    private record Place(int point, String variant, int replication) {}

    private Place place(int number) {
        int each = ScenarioRun.replications(scenario);
        int rest = number % each;
        for (String variant : Cell.variants(scenario)) {
            if (rest < replications(variant)) {
                return new Place(number / each, variant, rest);
            }
            rest -= replications(variant);
        }
        throw new AssertionError("the variants have all replications");
    }

    /** The name under which shards hold the replications of a variant at a point. */
    static String run(int point, String variant) {
        return ("point " + point + " " + variant).strip();
    }

    @Override
    public ReplicationKey key(int number) {
        Place place = place(number);
        return new ReplicationKey(run(place.point(), place.variant()), place.replication());
    }

    @Override
    public Task task(int number) {
        Place place = place(number);
        Variant point = sweep.points().get(place.point());
        return new Task(
                point.scenario().variant(place.variant()), place.variant(), place.replication(), point.asOverrides());
    }

    /** Whether an earlier sweep may answer for it: not if a program of it may read files that nobody has recorded. */
    public boolean isReusable() {
        return IntStream.range(0, size())
                .noneMatch(
                        number -> ProgramSpec.mayReadUnlistedFiles(task(number).scenario()));
    }

    /**
     * Runs what a store lacks, until the end or an interruption. Equal points are run once.
     *
     * @param reused is told how many replications were there before
     * @return what the store has now, under the keys of this plan
     */
    public KnownReplications run(ReplicationStore store, RunContext context, IntConsumer reused) {
        Map<String, String> names = new HashMap<>();
        Map<ReplicationKey, Task> missing = new LinkedHashMap<>();
        int known = 0;
        for (int number = 0; number < size(); number++) {
            Task task = task(number);
            // A grid needs more of a replication than is kept here.
            String name = names.computeIfAbsent(
                    key(number).run(), any -> "metrics of " + ReplicationStore.identity(task.scenario()));
            ReplicationKey stored = new ReplicationKey(name, task.replication());
            if (store.has(stored)) {
                known++;
            } else {
                missing.putIfAbsent(stored, task);
            }
        }
        store.keepFor(names.values().stream());
        reused.accept(known);
        List<Map.Entry<ReplicationKey, Task>> tasks = List.copyOf(missing.entrySet());
        ReplicationBatch.run(
                tasks.size(),
                i -> tasks.get(i).getValue(),
                context,
                (i, found) -> store.add(tasks.get(i).getKey(), kept(found)));
        return (run, replication) -> store.find(Objects.requireNonNull(names.get(run)), replication);
    }

    @Override
    public FoundReplication kept(FoundReplication found) {
        ReplicationFindings findings = found.findings();
        return new FoundReplication(
                new ReplicationFindings(
                        findings.trace(),
                        new Trace.Marks(findings.marks().interval(), new long[0]),
                        findings.observations(),
                        List.of(),
                        findings.checks().stream()
                                .filter(check -> !check.held())
                                .toList(),
                        Coverage.NONE,
                        List.of(),
                        findings.undone(),
                        Highlights.NONE,
                        findings.notices()),
                List.of());
    }
}
