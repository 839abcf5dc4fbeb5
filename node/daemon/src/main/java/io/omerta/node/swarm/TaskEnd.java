package io.omerta.node.swarm;

/**
 * How a task ended.
 *
 * @param machine the last one that had it
 * @param exitCode of its command; -1 if it has none
 * @param begun on how many machines it was begun, or may have been: all but the last were lost
 * @param givenUp whether nothing came of it
 * @param problem why it has failed apart from its exit code, such as a missing output; may be empty
 */
public record TaskEnd(
        int task, String machine, int exitCode, double seconds, int begun, boolean givenUp, String problem) {
    public TaskEnd(int task, String machine, int exitCode, double seconds, int begun, boolean givenUp) {
        this(task, machine, exitCode, seconds, begun, givenUp, "");
    }

    boolean succeeded() {
        return exitCode == 0 && problem.isEmpty();
    }
}
