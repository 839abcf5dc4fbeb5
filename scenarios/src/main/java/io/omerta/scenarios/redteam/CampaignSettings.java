package io.omerta.scenarios.redteam;

import io.omerta.scenarios.run.RunContext;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.Scoreboard;
import io.omerta.sim.record.RunResult;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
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
    /** The same inputs give the same folder. A model's answers cost money, so their folder outlasts the build. */
    Path folder(String name, String inputs) {
        return out.resolve("redteam")
                .resolve(name + "-"
                        + Json.sha256(inputs + seed + (model == null ? program : model.identity()))
                                .substring(0, 8));
    }

    boolean isCancelled() {
        return context.cancellation().isCancelled();
    }

    void checkCancelled() {
        if (isCancelled()) {
            throw new CancellationException("interrupted");
        }
    }

    boolean allowsMore(Scoreboard board, long spentNanos) {
        return board.win().isEmpty() && board.attempts() < attempts && spentNanos < cpuNanos && !isCancelled();
    }

    RunResult.Completion completion() {
        return isCancelled() ? RunResult.Completion.INTERRUPTED : RunResult.Completion.COMPLETE;
    }
}
