package io.omerta.sim.record;

import java.io.Serializable;
import java.util.List;

/**
 * What a reader of a run should see first, and what to keep in mind at its charts over time.
 *
 * @param answer one sentence that answers what the run was made for, from measured values; "" if it follows from the metrics
 * @param lead names of metrics, charts and tables that answer the scenario's question, most important first; empty if nobody
 *     said
 * @param stretches times in which something was different from the rest of the run
 * @param losses sentences that say who lost what to whom, the greatest first
 */
public record Highlights(String answer, List<String> lead, List<Stretch> stretches, List<String> losses)
        implements Serializable {
    public static final Highlights NONE = new Highlights("", List.of(), List.of());

    public Highlights {
        lead = List.copyOf(lead);
        stretches = List.copyOf(stretches);
        losses = losses == null ? List.of() : List.copyOf(losses); // older shards store none
    }

    /** Of a run in which nobody lost anything. */
    public Highlights(String answer, List<String> lead, List<Stretch> stretches) {
        this(answer, lead, stretches, List.of());
    }

    /** Of a run whose answer follows from its metrics. */
    public Highlights(List<String> lead, List<Stretch> stretches) {
        this("", lead, stretches);
    }

    /** Whether a name of the lead means a chart or table: that of this identifier, or one of several that begin with it. */
    public static boolean names(String name, String id) {
        return id.equals(name) || id.startsWith(name + "-");
    }

    /**
     * @param label for people, such as "partition"
     * @param from virtual time in seconds
     * @param until virtual time in seconds; infinite if it lasted to the end
     */
    public record Stretch(String label, double from, double until) implements Serializable {}
}
