package io.omerta.node.swarm;

import io.omerta.node.swarm.AttemptRun.Cause;
import java.util.List;

/**
 * What a VM has noticed about an attempt that has ended.
 *
 * @param words from {@link TaskScript#symptoms}
 */
record Symptoms(int exitCode, List<String> words) {
    private static final int SETUP_FAILED = 125;
    private static final int KILLED = 137;
    private static final int BROKEN_PIPE = 141;

    Cause cause() {
        return words.contains("unstarted") && (exitCode == SETUP_FAILED || limit() != Cause.NONE)
                ? Cause.SETUP
                : limit();
    }

    /** A full disk and a kill for memory count whatever the exit status is: many programs notice neither. */
    private Cause limit() {
        if (words.contains("full") || words.contains("cut")) {
            return Cause.DISK;
        }
        if (exitCode == KILLED && words.contains("late")) {
            return Cause.TASK_TIME;
        }
        return words.contains("oom") ? Cause.MEMORY : Cause.NONE;
    }

    /** What has ended it and what helps, or an empty text. */
    String problem() {
        return switch (limit()) {
            case DISK ->
                "the VM's disk is full" + (words.contains("cut") ? " and the logs are cut short" : "")
                        + "; raise --disk, or --memory for logs and files outside the task's folder";
            case MEMORY -> "the VM ran out of memory; raise --memory";
            case TASK_TIME -> "it was killed at its time limit; raise --task-time";
            case NONE, SETUP, NOTICE ->
                exitCode == BROKEN_PIPE
                        ? "a command of a pipeline lost its reader, such as head; write (COMMAND || [ $? = 141 ]) | head"
                        : "";
        };
    }
}
