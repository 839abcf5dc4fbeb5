package io.omerta.node.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.protocol.job.JobAction;
import io.omerta.protocol.job.TaskResult;
import io.omerta.protocol.job.TaskState;
import java.nio.file.Files;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the journal lines of releases that stored each step of a task rather than its state. They name no providers. */
final class EarlierJournal {
    private final int tries;
    private final JobFolder folder;
    private long order;

    EarlierJournal(int tries, JobFolder folder) {
        this.tries = tries;
        this.folder = folder;
    }

    /** The state of a task after one more line. */
    TaskState apply(@Nullable TaskState known, JsonNode entry) {
        TaskState state = known == null ? unbegun(entry.path("task").asInt()) : known;
        String vm = entry.path("machine").asText();
        return switch (entry.path("what").asText()) {
            case "begun" -> begun(state, vm);
            case "ended" -> stopped(
                    state,
                    state.triesUsed(),
                    result(state, entry, entry.path("given_up").asBoolean()));
            case "lost" -> {
                int used = state.triesUsed() + (entry.path("running").asBoolean() ? 1 : 0);
                yield stopped(state, used, used < tries ? null : result(state, entry, true));
            }
            case "retry" -> state.retried();
            default -> state;
        };
    }

    private TaskState unbegun(int task) {
        List<String> checkpointBy = Files.exists(folder.checkpoint(task)) ? List.of("") : List.of();
        return new TaskState(task, 0, 0, 0, List.of(), checkpointBy, List.of(), List.of(), null);
    }

    private TaskState begun(TaskState state, String vm) {
        TaskState.Run run =
                new TaskState.Run(state.attempts() + 1, vm, "", ++order, JobAction.Checkpoint.RESUME, false);
        return new TaskState(
                state.task(),
                run.attempt(),
                state.begun() + 1,
                state.triesUsed(),
                List.of(),
                state.checkpointBy(),
                List.of(run),
                List.of(),
                null);
    }

    private static TaskState stopped(TaskState state, int triesUsed, @Nullable TaskResult end) {
        return new TaskState(
                state.task(),
                state.attempts(),
                state.begun(),
                triesUsed,
                List.of(),
                state.checkpointBy(),
                List.of(),
                List.of(),
                end);
    }

    private static TaskResult result(TaskState state, JsonNode entry, boolean isGivenUp) {
        int exitCode = entry.path("exit").asInt(-1);
        String problem = entry.path("problem").asText();
        TaskResult.Kind ran = exitCode == 0 && problem.isEmpty() ? TaskResult.Kind.SUCCEEDED : TaskResult.Kind.FAILED;
        return new TaskResult(
                state.attempts(),
                entry.path("machine").asText(),
                "",
                isGivenUp ? TaskResult.Kind.GIVEN_UP : ran,
                exitCode,
                Math.round(entry.path("seconds").asDouble() * 1_000),
                "",
                problem,
                List.of());
    }
}
