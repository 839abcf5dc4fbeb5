package io.omerta.scenarios.trader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** The model or program of one group in one replication. */
interface Planner extends AutoCloseable {
    /**
     * Its answer, which nobody has checked.
     *
     * @param situation the figures, with the present strategy and its notes
     * @throws StrategyJson.Illegal if there is none in time, or it is not JSON
     */
    JsonNode answer(ObjectNode situation) throws StrategyJson.Illegal;

    /** The most characters of its notes that are kept. */
    int notesMax();

    @Override
    default void close() {}
}
