package io.omerta.sim.network.lie;

import io.omerta.sim.network.fault.NodeSelector;
import java.util.List;
import org.apiguardian.api.API;

/**
 * One entry of {@code workload.liars}: what some nodes do with some of their messages.
 *
 * @param messages names; empty for all
 * @param toHalf whether only those to nodes of odd number are meant, so that the others hear something else
 * @param probability with which a message that is meant is affected
 * @param afterNanos the delay of a repetition
 */
@API(status = API.Status.STABLE)
public record Lie(
        Type type, NodeSelector nodes, List<String> messages, boolean toHalf, double probability, long afterNanos) {
    public enum Type {
        WITHHOLD,
        ALTER,
        REPEAT
    }

    public Lie {
        messages = List.copyOf(messages);
    }

    /** Whether a message of one of its nodes is meant. */
    public boolean concerns(String message, int to) {
        return (messages.isEmpty() || messages.contains(message)) && !(toHalf && to % 2 == 0);
    }
}
