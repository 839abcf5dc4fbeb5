package io.omerta.scenarios.sweep;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.FoundReplication;
import io.omerta.scenarios.run.execute.ReplicationBatch.Task;
import io.omerta.scenarios.shard.ReplicationKey;
import io.omerta.scenarios.shard.StudyPlan;
import io.omerta.sim.kernel.Trace;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.study.Coverage;
import io.omerta.sim.study.ReplicationFindings;
import java.util.List;

/** The replications at all points of a design: thousands, of which only the metrics that are asked for are kept. */
public record DesignPlan(Scenario scenario, Sweep sweep) implements StudyPlan {
    @Override
    public int size() {
        return sweep.points().size() * scenario.replications();
    }

    @Override
    public ReplicationKey key(int number) {
        return new ReplicationKey("point " + number / scenario.replications(), number % scenario.replications());
    }

    @Override
    public Task task(int number) {
        Variant point = sweep.points().get(number / scenario.replications());
        return new Task(point.scenario(), "", number % scenario.replications(), point.asOverrides());
    }

    @Override
    public FoundReplication kept(FoundReplication found) {
        ReplicationFindings findings = found.findings();
        return new FoundReplication(
                new ReplicationFindings(
                        findings.trace(),
                        new Trace.Marks(findings.marks().interval(), new long[0]),
                        findings.observations().stream()
                                .filter(observation -> sweep.metrics().contains(observation.name()))
                                .toList(),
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
