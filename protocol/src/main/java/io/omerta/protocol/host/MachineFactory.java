package io.omerta.protocol.host;

/** Makes the machines that a host runs. */
@FunctionalInterface
public interface MachineFactory {
    /**
     * A machine that has taken no input yet. Called at the first start and again at every restart.
     *
     * @param self the peer that the machine will be
     */
    Machine create(int self);

    /** Whether the machine of a node does nothing when it starts without a journal, so that it need not be made until it has an input. */
    default boolean startsIdle(int self) {
        return false;
    }
}
