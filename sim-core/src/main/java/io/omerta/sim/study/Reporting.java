package io.omerta.sim.study;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a run asks of a model's output before the model starts. None of it changes the trace. */
public interface Reporting {
    /** Of a model whose output is always the same. */
    Reporting NONE = new Reporting() {};

    /** Asks for the table of rentals while they end: first the names of its columns, then its rows. */
    default void listRentals(Consumer<List<String>> rows) {}

    /**
     * What an event that is about to be executed is about.
     *
     * @param type its name
     * @return numbers and texts by name; null if the model does not name the payloads of its events
     */
    default @Nullable Map<String, Object> payload(String type, int target, long a, long b, long c) {
        return null;
    }
}
