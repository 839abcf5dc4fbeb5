package io.omerta.sim.network.protocol;

import io.omerta.sim.network.fault.NodeSelector;
import java.util.List;

/** What some nodes do with what their machines send. Who lies has no part in what must hold of all honest machines. */
sealed interface Lie {
    Told told();

    /** One of those that all workloads share. */
    static Lie of(io.omerta.sim.network.lie.Lie lie) {
        Told told = new Told(lie.nodes(), lie.messages(), lie.toHalf(), lie.probability());
        return switch (lie.type()) {
            case WITHHOLD -> new Withhold(told);
            case ALTER -> new Alter(told);
            case REPEAT -> new Repeat(told, lie.afterNanos());
        };
    }

    /**
     * Who lies, and in which messages.
     *
     * @param messages names; empty for all
     * @param toHalf whether only those to nodes of odd number are meant, so that others hear something else
     * @param probability with which one that is meant is concerned
     */
    record Told(NodeSelector nodes, List<String> messages, boolean toHalf, double probability) {
        public Told {
            messages = List.copyOf(messages);
        }

        boolean concerns(String message, int to) {
            return (messages.isEmpty() || messages.contains(message)) && !(toHalf && to % 2 == 0);
        }
    }

    /** They are never sent. */
    record Withhold(Told told) implements Lie {}

    /** They say something else. */
    record Alter(Told told) implements Lie {}

    /** They are sent again. */
    record Repeat(Told told, long afterNanos) implements Lie {}

    /** They come from the machines of another file. */
    record Run(Told told, Program program) implements Lie {}
}
