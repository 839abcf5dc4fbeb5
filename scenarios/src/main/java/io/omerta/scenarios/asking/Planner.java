package io.omerta.scenarios.asking;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** The model or program of one agent, one group or the monetary policy, in one replication. */
public interface Planner extends AutoCloseable {
    /**
     * Its answer, which nobody has checked.
     *
     * @param situation all that it is told
     * @throws Unusable if there is none in time, or it is not JSON
     */
    JsonNode answer(ObjectNode situation) throws Unusable;

    /** Whether the last answer missed its timeout. */
    boolean wasLate();

    /** Its last answer could not be used. */
    default void rejected() {}

    /** Once it is closed: whether it gave more answers than it had questions, so that they were taken for the wrong ones. */
    default boolean isOutOfStep() {
        return false;
    }

    /** The most characters of its notes that are kept. */
    int notesMax();

    @Override
    default void close() {}
}
