package io.omerta.node.swarm;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.protocol.job.TaskResult;
import io.omerta.protocol.job.TaskState;

/**
 * How a task ended.
 *
 * @param machine the last one that had it
 * @param exitCode of its command; -1 if it has none
 * @param begun on how many machines it was begun, or may have been
 * @param givenUp whether nothing came of it
 * @param problem why it has failed apart from its exit code, such as a missing output; may be empty
 * @param provider the short id of that machine's provider; empty if an earlier release has stored the task
 */
public record TaskEnd(
        int task,
        String machine,
        int exitCode,
        double seconds,
        int begun,
        boolean givenUp,
        String problem,
        String provider) {
    static TaskEnd of(TaskState state, TaskResult end) {
        boolean isGivenUp = end.kind() == TaskResult.Kind.GIVEN_UP;
        return new TaskEnd(
                state.task(),
                end.vm(),
                end.exitCode(),
                end.millis() / 1e3,
                state.begun(),
                isGivenUp,
                isGivenUp && end.problem().isEmpty()
                        ? "its VMs were lost"
                        : end.problem(), // as earlier releases stored it
                end.provider());
    }

    /** As the local API shows it. */
    public ObjectNode toJson(JobOrder order) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("task", task)
                .put("exit_code", exitCode)
                .put("given_up", givenUp)
                .put("problem", problem)
                .put("begun", begun)
                .put("machine", machine)
                .put("provider", provider)
                .put("argument", order.argument(task))
                .put("seconds", Math.round(seconds * 1_000) / 1_000.0);
    }

    public boolean succeeded() {
        return exitCode == 0 && problem.isEmpty();
    }
}
