package io.omerta.scenarios.workload;

import org.apiguardian.api.API;

/** Takes the steps of a {@link Playable} workload, in the order of time. */
@API(status = API.Status.STABLE)
public interface StepLog {
    /** In place of a node: no sender, or somebody outside the network. */
    int NOBODY = -1;

    /**
     * One step of a node.
     *
     * @param session the steps of one session share a sequence diagram
     * @param role heads the node's column in it
     * @param cause the kind of the message that it received, or the name of a timer or a call
     * @param from who sent that message, or {@link #NOBODY}
     * @param content of that message, equal to what was {@linkplain #sent sent}
     * @param state of the node afterwards
     * @param details lines that say what it did
     */
    record Step(
            long nanos,
            int node,
            String session,
            String role,
            String cause,
            int from,
            String content,
            String state,
            String details) {}

    /** False if a step at this time is left out, and so need not be described: a recording holds only a stretch of a long run. */
    boolean admits(long nanos);

    /** False once there is no room for the contents of messages, which then need not be formatted. */
    boolean keepsContents();

    void add(Step step);

    /** A message that the last step has sent. */
    void sent(int to, String kind, String content);

    /** Marks a fault on the timeline that the workload causes by itself. */
    default void fault(String text, long fromNanos, long untilNanos) {}
}
