package io.omerta.scenarios.shard;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.FoundReplication;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.execute.ReplicationBatch.Task;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The replications of which a study consists, by number. */
public interface StudyPlan {
    int size();

    ReplicationKey key(int number);

    /** What is to be run; may take a while, and is asked for by several threads. */
    Task task(int number);

    /** What the report of the study needs of it. */
    default FoundReplication kept(FoundReplication found) {
        return found;
    }

    /** All replications of some scenarios and their variants; of equal ones, one is enough. */
    static StudyPlan of(List<Scenario> scenarios) {
        Map<ReplicationKey, Task> tasks = new LinkedHashMap<>();
        scenarios.forEach(scenario -> addAll(scenario, List.of(), tasks));
        return of(tasks);
    }

    /** All replications at the points of a sweep. */
    static StudyPlan ofPoints(List<Variant> points) {
        Map<ReplicationKey, Task> tasks = new LinkedHashMap<>();
        points.forEach(point -> addAll(point.scenario(), point.asOverrides(), tasks));
        return of(tasks);
    }

    private static StudyPlan of(Map<ReplicationKey, Task> tasks) {
        List<ReplicationKey> keys = List.copyOf(tasks.keySet());
        List<Task> all = List.copyOf(tasks.values());
        return new StudyPlan() {
            @Override
            public int size() {
                return keys.size();
            }

            @Override
            public ReplicationKey key(int number) {
                return keys.get(number);
            }

            @Override
            public Task task(int number) {
                return all.get(number);
            }
        };
    }

    private static void addAll(Scenario scenario, List<String> changes, Map<ReplicationKey, Task> tasks) {
        if (scenario.variants().isEmpty()) {
            add(scenario, "", changes, tasks);
        }
        scenario.variants().forEach(variant -> add(variant.scenario(), variant.name(), changes, tasks));
    }

    private static void add(Scenario scenario, String variant, List<String> changes, Map<ReplicationKey, Task> tasks) {
        String run = KnownReplications.key(scenario);
        for (int i = 0; i < scenario.replications(); i++) {
            tasks.putIfAbsent(new ReplicationKey(run, i), new Task(scenario, variant, i, changes));
        }
    }
}
