package io.omerta.protocol.transaction;

/**
 * A hole of the published transactions, and the exploration that finds it.
 *
 * @param name as the published defects are numbered: {@code H1} to {@code H22} for security, {@code D1} to {@code D13} for
 *     what does not work
 * @param what goes wrong
 * @param property that the explorer finds violated
 * @param broken a session of the published transaction
 */
record Hole(String name, String what, String property, Exploration broken) {
    @Override
    public String toString() {
        return name + " " + what;
    }
}
