package io.omerta.node.swarm;

/** Port: a {@link Fleet.Machine} that runs on an advance and on its provider's credit while this node is away. */
public interface Detachable {
    /** How much longer it runs if this node goes away now. */
    long aloneSeconds();

    /** Says that the job has what the VM holds. Only then is the time on credit paid for. Does not block. */
    void fetched();
}
