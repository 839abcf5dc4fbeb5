package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/** The legal values of one field. Cassettes hash their schemas and words. */
public interface Values {
    /** Puts one question to a model, and returns a legal answer. */
    @FunctionalInterface
    interface Question {
        JsonNode ask(String what, Values values);
    }

    /** Every legal value is an instance. Unless it {@link #needsSteps}, every instance is legal too. */
    ObjectNode schema();

    String words();

    /** The value as a plan writes it; null if the answer is not legal. */
    @Nullable
    JsonNode read(JsonNode answer);

    /** The value itself if it is legal, or else the most similar one that is. There must be one. */
    JsonNode nearest(JsonNode given);

    /** Whether a value is of their kind, legal or not. No legal value is similar to a misspelt name. */
    default boolean understands(JsonNode given) {
        return read(given) != null;
    }

    default boolean isEmpty() {
        return false;
    }

    /** The value to take without asking, if there is no choice to make. */
    default @Nullable JsonNode fixed() {
        return null;
    }

    /** Whether no schema that all servers enforce has only legal instances. */
    default boolean needsSteps() {
        return false;
    }

    /** Builds a legal value from answers to simpler questions. */
    default JsonNode inSteps(String field, Question question) {
        return question.ask(field, this);
    }
}
