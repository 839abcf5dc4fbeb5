package io.omerta.protocol.job;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that must survive a crash about one task.
 *
 * @param attempts the number of its last attempt, from 1
 * @param begun attempts since the last retry whose command may have run
 * @param triesUsed lost VMs that count against its tries
 * @param lostAt providers that have lost it
 * @param checkpointBy providers that have contributed to its checkpoint
 * @param results of the attempts whose command ran to an end
 * @param end the published result
 */
public record TaskState(
        int task,
        int attempts,
        int begun,
        int triesUsed,
        List<String> lostAt,
        List<String> checkpointBy,
        List<Run> runs,
        List<TaskResult> results,
        @Nullable TaskResult end) {
    /**
     * An attempt that a VM has.
     *
     * @param order rises with each attempt of the job, and so gives the order of a VM's queue
     * @param hasAdvanced whether it has saved a new checkpoint
     * @param isClosing whether a notice is about to end its VM
     */
    public record Run(
            int attempt,
            String vm,
            String provider,
            long order,
            JobAction.Checkpoint checkpoint,
            boolean hasAdvanced,
            boolean isClosing) {
        public Run(
                int attempt,
                String vm,
                String provider,
                long order,
                JobAction.Checkpoint checkpoint,
                boolean hasAdvanced) {
            this(attempt, vm, provider, order, checkpoint, hasAdvanced, false);
        }
    }

    /** The state for a retry of the job: a task that has not succeeded waits again, with all its tries. */
    public TaskState retried() {
        return end != null && end.succeeded()
                ? new TaskState(task, attempts, begun, 0, List.of(), List.of(), List.of(), List.of(), end)
                : new TaskState(task, attempts, 0, 0, List.of(), checkpointBy, List.of(), List.of(), null);
    }

    /** Whether its successful attempts have different outputs. */
    public boolean hasMismatch() {
        return results.stream()
                        .filter(result -> result.succeeded() || result.kind() == TaskResult.Kind.OUTVOTED)
                        .map(TaskResult::digest)
                        .distinct()
                        .count()
                > 1;
    }

    /** Leaves nothing for {@link #retriedUnchanged} to keep. */
    public TaskState withoutResults() {
        return new TaskState(task, attempts, begun, triesUsed, lostAt, checkpointBy, runs, List.of(), end);
    }

    /** Like {@link #retried}, with unchanged command and inputs: a result that has only failed verification is kept and checked again. */
    public TaskState retriedUnchanged() {
        TaskResult published = end;
        List<TaskResult> kept = results.stream()
                .filter(result -> published != null
                        && !published.succeeded()
                        && result.succeeded()
                        && result.attempt() == published.attempt())
                .toList();
        return kept.isEmpty()
                ? retried()
                : new TaskState(task, attempts, begun, 0, List.of(), List.of(), List.of(), kept, null);
    }
}
