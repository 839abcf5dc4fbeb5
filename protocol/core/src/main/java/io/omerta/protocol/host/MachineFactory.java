package io.omerta.protocol.host;

import java.util.List;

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

    /** A journal from which the same machine is restored, shorter if it can be. Asked of a long one, before a restart. */
    default List<byte[]> compacted(int self, long nowNanos, List<byte[]> journal) {
        return journal;
    }
}
