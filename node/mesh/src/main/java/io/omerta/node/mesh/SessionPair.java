package io.omerta.node.mesh;

import org.jspecify.annotations.Nullable;

/** The sessions with one peer: the one that is sent in, and the one before it for what is still under way. */
final class SessionPair {
    private static final long SECOND = 1_000_000_000;
    private static final long REKEY = 120 * SECOND;
    private static final long REKEY_BY_RESPONDER = 135 * SECOND;
    private static final long LIFETIME = 180 * SECOND;

    private final MeshContext context;
    private @Nullable Session current;
    private @Nullable Session previous;

    /** Of the peer's life that the sessions are with; negative before the first one. */
    private long incarnation = -1;

    SessionPair(MeshContext context) {
        this.context = context;
    }

    /** The session to send in, or null. */
    @Nullable
    Session current() {
        return current;
    }

    long incarnation() {
        return incarnation;
    }

    /** Whether there was a session before. */
    boolean isAcquainted() {
        return incarnation >= 0;
    }

    /** Whether a session is with an earlier life of the peer than the latest known. */
    boolean isOutlived(Session session) {
        return session.incarnation < incarnation;
    }

    /** Whether a session is with another life of the peer, which knows nothing of what was before. */
    boolean isNewLife(Session session) {
        return session.incarnation != incarnation;
    }

    /** Begins to send in a session. */
    void add(Session session) {
        if (isNewLife(session)) {
            release();
            incarnation = session.incarnation;
        }
        if (previous != null) {
            context.release(previous.localIndex);
        }
        previous = current;
        current = session;
    }

    /** Ends the sessions that are too old for anything. */
    void expire(long now) {
        if (current != null && now - current.createdAt > LIFETIME) {
            release();
        } else if (previous != null && now - previous.createdAt > LIFETIME) {
            context.release(previous.localIndex);
            previous = null;
        }
    }

    /** Whether it is time for a new session. */
    boolean needsAnother(long now) {
        return current == null || now - current.createdAt > (current.initiator ? REKEY : REKEY_BY_RESPONDER);
    }

    void release() {
        if (current != null) {
            context.release(current.localIndex);
        }
        if (previous != null) {
            context.release(previous.localIndex);
        }
        current = null;
        previous = null;
    }
}
