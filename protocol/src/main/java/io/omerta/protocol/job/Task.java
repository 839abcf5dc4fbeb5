package io.omerta.protocol.job;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The working form of a {@link TaskState}. */
final class Task {
    final int number;
    final List<String> lostAt = new ArrayList<>();
    final List<String> checkpointBy = new ArrayList<>();
    final List<Attempt> attempts = new ArrayList<>();
    final List<TaskResult> results = new ArrayList<>();
    int lastAttempt;
    int restoredAttempt;
    int begun;
    int triesUsed;

    @Nullable
    TaskResult end;

    /** Set while it waits for a VM. */
    @Nullable
    Constraint queuedUnder;

    Task(int number) {
        this.number = number;
    }

    /** Restores all but the running attempts, which need their VMs. */
    void restore(TaskState state) {
        lastAttempt = state.attempts();
        restoredAttempt = lastAttempt;
        begun = state.begun();
        triesUsed = state.triesUsed();
        lostAt.addAll(state.lostAt());
        checkpointBy.addAll(state.checkpointBy());
        results.addAll(state.results());
        end = state.end();
    }

    TaskState state() {
        return new TaskState(
                number,
                lastAttempt,
                begun,
                triesUsed,
                List.copyOf(lostAt),
                List.copyOf(checkpointBy),
                attempts.stream().map(Attempt::state).toList(),
                List.copyOf(results),
                end);
    }

    boolean isActive() {
        return queuedUnder != null || !attempts.isEmpty();
    }
}
