package io.omerta.sim.network.fault;

import io.omerta.sim.random.RandomStream;
import java.util.BitSet;
import org.apiguardian.api.API;

/** A fault that is a process of its own: it decides as it goes on when what happens to which of its nodes. */
@API(status = API.Status.STABLE)
public non-sealed interface ProcessFault extends Fault {
    /** Begins at these nodes, at the time of the fault. */
    void run(BitSet where, Schedule schedule, NodeControl control);

    /** What it may ask for. */
    interface Schedule {
        /** The time now, nanoseconds. */
        long now();

        /** Does something after a while, unless the fault has ended by then. */
        void after(long nanos, Runnable action);

        /** Does something when the fault ends. */
        void atEnd(Runnable action);

        /** A stream of the fault's own for a node. */
        RandomStream stream(int node);
    }
}
