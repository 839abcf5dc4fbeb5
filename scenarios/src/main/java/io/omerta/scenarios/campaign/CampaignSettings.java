package io.omerta.scenarios.campaign;

import io.omerta.scenarios.hunt.Budget;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How campaigns run.
 *
 * @param attempts the limit for one campaign, stored attempts included
 * @param cpuNanos the same for CPU time
 * @param replays whether stored attempts run again and are compared; no model is asked then
 * @param program identifies the build, since another one may get other results
 * @param progress receives a short status after each attempt
 */
public record CampaignSettings(
        long seed,
        long attempts,
        long cpuNanos,
        @Nullable CampaignModel model,
        boolean replays,
        Path out,
        String program,
        RunContext context,
        LongSupplier cpuClock,
        Consumer<Supplier<String>> progress) {
    private static final int HASH_DIGITS = 8;

    /** The same inputs give the same folder. A model's answers cost money, so their folder outlasts the build. */
    Path folder(String name, String inputs) {
        return out.resolve("redteam")
                .resolve(name + "-"
                        + Json.sha256(inputs + seed + (model == null ? program : model.identity()))
                                .substring(0, HASH_DIGITS));
    }

    /**
     * Refuses to replay a model's campaign of which only forms with other inputs are stored.
     *
     * @param folder where this one would be
     */
    void requireRecorded(Path folder) throws IOException {
        Path all = out.resolve("redteam");
        if (!replays || model == null || model.cassette() != null || Files.exists(folder) || !Files.isDirectory(all)) {
            return;
        }
        String name = String.valueOf(folder.getFileName());
        String stem = name.substring(0, name.length() - HASH_DIGITS);
        try (Stream<Path> stored = Files.list(all)) {
            Optional<Path> other = stored.filter(
                            each -> String.valueOf(each.getFileName()).startsWith(stem))
                    .min(Comparator.naturalOrder());
            if (other.isPresent()) {
                throw new InvalidInputException("cannot replay " + other.get()
                        + ": it was recorded with another seed, model, flaw, prompt version or form of the target, such as that for an earlier protocol;"
                        + " repeat its options with the release that recorded it, or record again without --replay");
            }
        }
    }

    public boolean isCancelled() {
        return context.cancellation().isCancelled();
    }

    /** From now on, and until an interruption. */
    public Budget budget(long runs, long nanos) {
        return new Budget(runs, nanos, cpuClock, context.cancellation());
    }

    /** For work on one thread that shows no progress of its own. */
    public static RunContext context(
            RunCommandLine command, String commit, boolean isDirty, CancellationToken cancellation) {
        return new RunContext(
                1,
                command,
                commit,
                isDirty,
                Clock.systemDefaultZone(),
                (variant, completed, total, events) -> {},
                cancellation,
                variant -> ScenarioReplication.UNWATCHED);
    }
}
