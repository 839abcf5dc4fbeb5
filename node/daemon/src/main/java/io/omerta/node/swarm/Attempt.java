package io.omerta.node.swarm;

/**
 * A task on one machine.
 *
 * @param task its number, from 0
 * @param number how often it was begun, this time included
 */
record Attempt(int task, int number) {
    /** Tells it from all other attempts of the job. */
    String name() {
        return task + "." + number;
    }
}
