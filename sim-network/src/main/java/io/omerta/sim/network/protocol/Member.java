package io.omerta.sim.network.protocol;

import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.Instance;
import io.omerta.protocol.machine.MachineSpec;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.PeerId;
import java.util.Arrays;

/** One machine of a session, with what its node keeps for it: all of it durable, but for the timers. */
final class Member {
    private static final long NONE = -1;

    final Session session;

    /** Among the members of its session. */
    final int place;

    final int node;
    final PeerId peer;

    /** What it runs: the protocol, or what a liar takes for it. */
    final TransactionSpec transaction;

    final MachineSpec machine;
    Configuration configuration;

    /** What properties see of it. */
    Instance instance;

    boolean hasStarted;

    /** False from a crash until the machine has handled its restart and the timeouts that it missed. */
    boolean up = true;

    /** Virtual time at which it came into its state. */
    long sinceNanos;

    /** Clock time of the node at which timers are due, and the network's handles for them. */
    private long[] deadlines = {};

    private long[] handles = {};

    Member(Session session, int place, int node, PeerId peer, TransactionSpec transaction, String role) {
        this.session = session;
        this.place = place;
        this.node = node;
        this.peer = peer;
        this.transaction = transaction;
        this.machine = transaction.machine(role);
        this.configuration = machine.initial();
        this.instance = new Instance(peer, configuration);
    }

    String role() {
        return machine.model().name();
    }

    void is(Configuration next) {
        configuration = next;
        seems(next);
    }

    /** Properties see it so until its next step. */
    void seems(Configuration seen) {
        instance = new Instance(peer, seen, up);
    }

    void setUp(boolean isUp) {
        up = isUp;
        seems(instance.configuration());
    }

    boolean hasOverdueTimer(long clockNanos) {
        return Arrays.stream(deadlines).anyMatch(deadline -> deadline != NONE && deadline <= clockNanos);
    }

    /** Its disk is lost: it begins anew. */
    void forget() {
        is(machine.initial());
        hasStarted = false;
        deadlines = new long[0];
        handles = new long[0];
    }

    void arm(int timer, long deadlineNanos, long handle) {
        if (timer >= deadlines.length) {
            int before = deadlines.length;
            deadlines = Arrays.copyOf(deadlines, timer + 1);
            handles = Arrays.copyOf(handles, timer + 1);
            Arrays.fill(deadlines, before, timer + 1, NONE);
        }
        deadlines[timer] = deadlineNanos;
        handles[timer] = handle;
    }

    /** The handle of a timer that runs no more from now on, or a negative number if it did not run. */
    long disarm(int timer) {
        if (!isArmed(timer)) {
            return NONE;
        }
        deadlines[timer] = NONE;
        return handles[timer];
    }

    boolean isArmed(int timer) {
        return timer < deadlines.length && deadlines[timer] != NONE;
    }

    int timers() {
        return deadlines.length;
    }

    long deadlineNanos(int timer) {
        return deadlines[timer];
    }
}
