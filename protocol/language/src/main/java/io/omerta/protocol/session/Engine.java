package io.omerta.protocol.session;

import io.omerta.protocol.machine.Execution;
import io.omerta.protocol.wire.Hash;
import org.apiguardian.api.API;

/** How nodes run their sessions. What they do and send is the same with each. */
@API(status = API.Status.STABLE)
public enum Engine {
    /** Cached results, and messages as objects where a host hands them over. One session in 128 is compared at first. */
    FAST(Execution.ADAPTIVE, 128),

    /** The interpreter, and every message is read from its bytes and verified. */
    REFERENCE(Execution.INTERPRETED, 0),

    /** Cached results; every step and every message is compared with what the reference makes of it. */
    COMPARED(Execution.ADAPTIVE, 1);

    /** A compared session costs as much as six others, and after so many machines most transitions have been compared. */
    private static final int MANY_MACHINES = 10_000;

    private static final int COMPARED_OF_MANY = 1024;

    private final Execution execution;

    /** A power of two, or 0 for none. */
    private final int comparedOneIn;

    Engine(Execution execution, int comparedOneIn) {
        this.execution = execution;
        this.comparedOneIn = comparedOneIn;
    }

    public Execution execution() {
        return execution;
    }

    /** @param machines how many have been opened before this one by all nodes that share their programs */
    boolean compares(Hash session, long machines) {
        int oneIn = this == FAST && machines > MANY_MACHINES ? COMPARED_OF_MANY : comparedOneIn;
        return oneIn > 0 && (session.word(1) & (oneIn - 1)) == 0;
    }
}
