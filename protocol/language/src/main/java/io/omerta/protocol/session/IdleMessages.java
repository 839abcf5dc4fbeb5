package io.omerta.protocol.session;

import io.omerta.protocol.envelope.ReplayWindow;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Step;

/**
 * Bounds the messages that move no machine. Anybody can send them to any session, and each would stay in the journal, in the
 * session's window and, if it waits, in memory, for as long as the session lasts. One beyond the bounds is as good as lost, and
 * is not written down: so the bounds need not hold when a journal is taken again.
 */
final class IdleMessages {
    /** What an envelope and an entry of the journal add to a body. */
    private static final int ENVELOPE_BYTES = 512;

    /** What a session may have of them, whatever the others have. */
    private static final int OWN_BYTES = 4 << 10;

    /** The same where a message is for several machines, and has to be judged before any of them has seen it. */
    private static final int OWN_BYTES_OF_SEVERAL = 64 << 10;

    private final long bytesMax;
    private long bytes;

    /** @param bytesMax for all sessions together; 0 for no bounds */
    IdleMessages(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** What a step costs that has only dropped a message or let it wait; 0 of any other. */
    static int cost(Step step) {
        if (step.assigned() != 0
                || step.effects().size() != 1
                || !(step.input() instanceof MachineInput.Received received)) {
            return 0;
        }
        MachineEffect effect = step.effects().get(0);
        return effect instanceof MachineEffect.Dropped || effect instanceof MachineEffect.Deferred
                ? ENVELOPE_BYTES + received.body().encodedBytes()
                : 0;
    }

    /** Half of a window stays for those whose messages count. */
    boolean refuses(Session session, Step step, int cost) {
        return (bytes + cost > bytesMax && session.idleBytes + cost > OWN_BYTES)
                || (step.effects().get(0) instanceof MachineEffect.Dropped
                        && session.window.size() > ReplayWindow.ENTRIES_MAX / 2);
    }

    boolean refusesForSeveral(Session session, int length) {
        return bytesMax > 0 && bytes + length > bytesMax && session.idleBytes + length > OWN_BYTES_OF_SEVERAL;
    }

    void add(Session session, int cost) {
        session.idleBytes += cost;
        bytes += session.filedAs >= 0 ? cost : 0;
    }

    /** A session comes into the table, or leaves it. */
    void count(Session session, int sign) {
        if (session.idleBytes > 0) {
            bytes += sign * session.idleBytes;
        }
    }
}
