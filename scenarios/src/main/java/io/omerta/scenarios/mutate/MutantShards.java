package io.omerta.scenarios.mutate;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.shard.FoundParts;
import io.omerta.scenarios.shard.PartFile;
import io.omerta.scenarios.shard.ReplicationKey;
import io.omerta.scenarios.shard.Shard;
import io.omerta.scenarios.shard.ShardRun;
import io.omerta.scenarios.shard.StudyHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Keeps the results of mutants in the files of a study's shards, one record each. Only the build that wrote them reads them. */
public final class MutantShards {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private MutantShards() {}

    /** As {@link ShardRun#run}. */
    public static ShardRun.Result run(
            MutationRun mutation, Shard shard, StudyHeader header, Path file, RunContext context) {
        List<Integer> own = shard.of(IntStream.range(0, mutation.size()).boxed().toList());
        try (PartFile part = PartFile.open(file, header)) {
            if (part == null) {
                return new ShardRun.Result(own.size(), own.size(), own.size());
            }
            Set<ReplicationKey> before = part.found();
            mutation.run(
                    own.stream().filter(number -> !before.contains(key(number))).toList(),
                    context,
                    (result, number) -> part.add(
                            key(number), JSON.valueToTree(result).toString().getBytes(StandardCharsets.UTF_8)));
            ShardRun.Result result =
                    new ShardRun.Result(own.size(), part.found().size(), before.size());
            if (result.complete()) {
                part.finish();
            }
            return result;
        }
    }

    /** The results of all mutants, in their order. */
    public static List<MutantResult> read(FoundParts parts) {
        return IntStream.range(0, parts.header().replications())
                .mapToObj(number -> read(parts.content(key(number))))
                .toList();
    }

    private static MutantResult read(byte[] record) {
        try {
            return JSON.readValue(record, MutantResult.class);
        } catch (IOException e) {
            throw new UncheckedIOException("a record with the right checksum is that of a mutant", e);
        }
    }

    private static ReplicationKey key(int number) {
        return new ReplicationKey("mutant", number);
    }
}
