package io.omerta.scenarios.shard;

import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.execute.ReplicationBatch;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Runs what is missing of one part of a study. */
public final class ShardRun {
    private ShardRun() {}

    /**
     * What became of a part.
     *
     * @param replications how many it consists of
     * @param found how many of them are there now
     * @param before how many of them were there before
     */
    public record Result(int replications, int found, int before) {
        public boolean complete() {
            return found == replications;
        }
    }

    /**
     * Runs what is missing, and gives the file its final name if nothing is any more.
     *
     * @param file final name of the part's file
     * @throws io.omerta.scenarios.model.InvalidInputException if another process is running the part, or there is no room
     */
    public static Result run(StudyPlan plan, Shard shard, StudyHeader header, Path file, RunContext context) {
        List<Integer> own = shard.of(IntStream.range(0, plan.size()).boxed().toList());
        try (PartFile part = PartFile.open(file, header)) {
            if (part == null) {
                return new Result(own.size(), own.size(), own.size());
            }
            Set<ReplicationKey> before = part.found();
            List<Integer> missing = own.stream()
                    .filter(number -> !before.contains(plan.key(number)))
                    .toList();
            List<String> runs =
                    missing.stream().map(number -> plan.key(number).run()).toList();
            Map<String, Integer> replications = new TreeMap<>();
            runs.forEach(run -> replications.merge(run, 1, Integer::sum));
            boolean complete = ReplicationBatch.run(
                    missing.size(),
                    i -> plan.task(missing.get(i)),
                    i -> replications.getOrDefault(runs.get(i), 0),
                    context,
                    (i, found) -> part.add(plan.key(missing.get(i)), plan.kept(found)));
            if (complete) {
                part.finish();
            }
            return new Result(own.size(), part.found().size(), before.size());
        }
    }
}
