package io.omerta.protocol.money;

/** The time of a node's current input, in seconds since the epoch. It never goes back, and stands still during an input. */
@FunctionalInterface
public interface MoneyClock {
    /** The interval between two ticks of a node. */
    long TICK_MILLIS = 60_000;

    long seconds();
}
