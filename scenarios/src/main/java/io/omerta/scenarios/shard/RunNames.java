package io.omerta.scenarios.shard;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.execute.ReplicationBatch;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.replication.Replications;
import io.omerta.sim.study.ReplicationFindings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Finds the runs of a study in shards of another commit. Shards name a run by the hash of its resolved scenario, which changes with every new default key. A run is recognised by its name, else by the shards that hold its replications, else by the trace of its first replication.
 */
record RunNames(FoundParts found, List<PartReader> parts, StudyPlan plan, Consumer<String> progress) {
    /** The stored name for each name of the plan. */
    Map<String, String> stored() {
        if (plan.size() != found.header().replications()) {
            throw refusal();
        }
        Map<String, List<Integer>> numbers = new LinkedHashMap<>();
        for (int number = 0; number < plan.size(); number++) {
            numbers.computeIfAbsent(plan.key(number).run(), any -> new ArrayList<>())
                    .add(number);
        }
        Map<String, List<Place>> unassigned = new LinkedHashMap<>();
        for (PartReader part : parts) {
            Shard shard = Shard.parse(part.header().part());
            part.keys()
                    .forEach(key -> unassigned
                            .computeIfAbsent(key.run(), any -> new ArrayList<>())
                            .add(new Place(shard, key.replication())));
        }
        numbers.keySet().removeIf(run -> unassigned.remove(run) != null);
        Map<String, String> names = new LinkedHashMap<>();
        numbers.forEach((run, own) -> {
            List<String> candidates = unassigned.entrySet().stream()
                    .filter(stored -> fits(stored.getValue(), own))
                    .map(Map.Entry::getKey)
                    .toList();
            if (candidates.size() > 1) {
                candidates = withTraceOf(plan.task(own.get(0)), candidates);
            }
            if (candidates.size() != 1) {
                throw refusal();
            }
            names.put(run, candidates.get(0));
            unassigned.remove(candidates.get(0));
        });
        return names;
    }

    private record Place(Shard shard, int replication) {}

    private static boolean fits(List<Place> places, List<Integer> numbers) {
        return places.stream().map(Place::replication).distinct().count() == numbers.size()
                && places.stream()
                        .allMatch(place -> place.replication() < numbers.size()
                                && numbers.get(place.replication())
                                                % place.shard().count()
                                        == place.shard().number() - 1);
    }

    private List<String> withTraceOf(ReplicationBatch.Task task, List<String> candidates) {
        progress.accept("running one replication to identify "
                + (task.scenario().name() + " " + task.variant() + String.join(" ", task.changes())).strip()
                + " in the shards");
        ReplicationFindings again = Replications.run(
                        task.scenario().seed(),
                        1,
                        1,
                        new ScenarioReplication(task.scenario(), ScenarioReplication.UNWATCHED),
                        (done, all, events) -> {},
                        new CancellationToken())
                .values()
                .get(0);
        return candidates.stream()
                .filter(run -> Objects.requireNonNull(found.find(run, 0))
                        .findings()
                        .trace()
                        .equals(again.trace()))
                .toList();
    }

    private InvalidInputException refusal() {
        return new InvalidInputException("commit " + found.header().program()
                + " wrote these shards, and this version cannot tell which variant or point each result belongs to; merge them with that commit, or run the study again: "
                + found.header().commandLine());
    }
}
