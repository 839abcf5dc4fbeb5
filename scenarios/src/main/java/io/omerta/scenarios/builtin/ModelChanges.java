package io.omerta.scenarios.builtin;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.model.RunSetup;
import io.omerta.sim.network.Contention;
import io.omerta.sim.network.club.ClubSpec;
import io.omerta.sim.network.fault.NodeFault;
import io.omerta.sim.network.gossipsub.GossipSubSpec;
import io.omerta.sim.network.mining.MiningSpec;
import io.omerta.sim.network.plan.run.PlanSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Changes of built-in models that keep an older run from replaying. A run's manifest records the revision of the models. Runs from
 * before revision 1 are dated by the metrics that they lack.
 */
public final class ModelChanges {
    /** The entry among the versions of a manifest. */
    public static final String MANIFEST_KEY = "omerta-models";

    private record Change(int revision, Predicate<Scenario> affects, String reason) {
        static Change ofMesh(int revision, Predicate<Scenario> affects, String reason) {
            return new Change(
                    revision, scenario -> scenario.subject() instanceof Subject.Mesh && affects.test(scenario), reason);
        }
    }

    /** Append one whenever the trace of an unchanged scenario changes. The missing numbers were of earlier protocols. */
    private static final List<Change> REVISIONS = List.of(
            Change.ofMesh(
                    4,
                    ModelChanges::hasQueuesOrThrottles,
                    "the link model has changed: queues are served at departure, edges keep to their rate, and crashes, partitions and throttles act on what is queued"),
            Change.ofMesh(
                    10,
                    ModelChanges::hasQueues,
                    "in queues a message that meets no other now costs one event, and simultaneous arrivals are ordered by their sender"),
            new Change(
                    11,
                    scenario -> scenario.subject() instanceof Subject.Economy economy
                            && economy.study().type().equals("nodes"),
                    "members of the node economy now handle outages, renewals and links as live nodes do"),
            Change.ofMesh(
                    12,
                    scenario -> scenario.mesh().workload() instanceof PlanSpec
                            || scenario.mesh().workload() instanceof SessionsSpec,
                    "a provider now tells a consumer that repeats its total whether its VM runs; run the scenario again"),
            Change.ofMesh(
                    13,
                    scenario -> scenario.mesh().workload() instanceof PlanSpec
                            || scenario.mesh().workload() instanceof SessionsSpec
                            || scenario.mesh().workload() instanceof ClubSpec,
                    "members and offices travel as statements, which changes traces, traffic and delays"));

    private ModelChanges() {}

    public static int revision() {
        return REVISIONS.get(REVISIONS.size() - 1).revision();
    }

    /** The corrections of models and of file readers that a recorded run of this scenario predates. */
    public static List<String> sinceRecorded(Scenario scenario, RunResult recorded) {
        List<String> changes = new ArrayList<>(sinceRecorded(scenario, recorded.metrics()));
        changes.addAll(
                sinceRevision(scenario, recorded.manifest().dependencies().getOrDefault(MANIFEST_KEY, "0")));
        if (RunSetup.lines(recorded).isEmpty()) { // its program did not say how it read files
            scenario.notes()
                    .facts()
                    .values()
                    .forEach(reading -> changes.add(
                            "columns, units and hosts of data files are now matched by name (" + reading + ")"));
        }
        return changes;
    }

    static List<String> sinceRevision(Scenario scenario, String recorded) {
        if (!recorded.matches("[0-9]{1,9}") || Integer.parseInt(recorded) > revision()) {
            return List.of("the run has revision " + recorded + " of the models, and this program has revision "
                    + revision() + "; upgrade omerta");
        }
        return REVISIONS.stream()
                .filter(change -> change.revision() > Integer.parseInt(recorded))
                .filter(change -> withVariants(scenario).anyMatch(change.affects()))
                .map(Change::reason)
                .toList();
    }

    private static boolean hasQueues(Scenario scenario) {
        return scenario.mesh().network().contention() == Contention.QUEUES
                || (scenario.swarm() != null && scenario.swarm().varies("network.contention"));
    }

    private static boolean hasQueuesOrThrottles(Scenario scenario) {
        return hasQueues(scenario)
                || scenario.mesh().faults().stream()
                        .anyMatch(fault -> fault instanceof NodeFault atNodes && atNodes.rateFactor() != 1);
    }

    private static Stream<Scenario> withVariants(Scenario scenario) {
        return Stream.concat(Stream.of(scenario), scenario.variants().stream().map(Variant::scenario));
    }

    private static List<WorkloadSpec> workloads(Scenario scenario) {
        return withVariants(scenario)
                .filter(each -> each.subject() instanceof Subject.Mesh)
                .map(each -> each.mesh().workload())
                .toList();
    }

    /** One sentence for each correction before revision 1 that the recorded run of this scenario predates. */
    public static List<String> sinceRecorded(Scenario scenario, List<Metric> recorded) {
        List<WorkloadSpec> workloads = workloads(scenario);
        List<String> changes = new ArrayList<>();
        if (workloads.stream().anyMatch(GossipSubSpec.class::isInstance) && lacks(recorded, "gossipsub.prunes")) {
            changes.add(
                    "the gossipsub model now has the gossip factor, outbound quota and score function of GossipSub v1.1");
        }
        if (workloads.stream()
                        .anyMatch(workload -> workload instanceof MiningSpec mining && !Double.isNaN(mining.gamma()))
                && lacks(recorded, "mining.gamma")) {
            changes.add("miners now relay both blocks of a tie, so that gamma also holds on a sparse overlay");
        }
        return changes;
    }

    private static boolean lacks(List<Metric> metrics, String name) {
        return metrics.stream().noneMatch(metric -> metric.name().endsWith(name));
    }
}
