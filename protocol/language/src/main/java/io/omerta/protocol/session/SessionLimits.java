package io.omerta.protocol.session;

/**
 * Bounds of what a node keeps for sessions, so that no peer can make it grow without end.
 *
 * @param sessionsMax sessions under way with which another peer may begin one more; those that the node itself begins
 *     have room always
 * @param openingsGiveWay whether, beyond that number, a session that has come no further than its first message gives way
 *     to a new one; if not, the new one is refused, and whoever opens sessions under many names shuts everybody out
 * @param perPeerMax sessions under way that one peer began, and as many of whose messages came too early
 * @param pendingMax sessions of which messages came before the one that begins them; the oldest gives way
 * @param finishedMax ended sessions that are remembered, so that nothing begins them again; the oldest is forgotten
 * @param messageBytesMax largest envelope; with what is known outside, it must fit into a journal entry
 * @param segmentBytesMax largest part of the own chain that is given to a machine; a longer one is referred to, at 0 any
 * @param idleBytesMax of messages that have moved no machine of the sessions under way, see {@link IdleMessages}; 0 for no bound
 */
public record SessionLimits(
        int sessionsMax,
        boolean openingsGiveWay,
        int perPeerMax,
        int pendingMax,
        int finishedMax,
        int messageBytesMax,
        int segmentBytesMax,
        long idleBytesMax) {
    /** 256 sessions under way, 16 by one peer, 256 pending, 4,096 ended; 512 and 256 KiB. */
    public static final SessionLimits DEFAULT = new SessionLimits(256, true, 16, 256, 4096, 512 << 10, 256 << 10);

    /** Of a live node with its default heap of 384 MiB, and of simulated full nodes. */
    public static final SessionLimits OF_NODE = DEFAULT.withIdleBytes(4 << 20);

    /** Without a bound on messages that move no machine. */
    public SessionLimits(
            int sessionsMax,
            boolean openingsGiveWay,
            int perPeerMax,
            int pendingMax,
            int finishedMax,
            int messageBytesMax,
            int segmentBytesMax) {
        this(sessionsMax, openingsGiveWay, perPeerMax, pendingMax, finishedMax, messageBytesMax, segmentBytesMax, 0);
    }

    /** The same with another bound on messages that move no machine. */
    public SessionLimits withIdleBytes(long bytesMax) {
        return new SessionLimits(
                sessionsMax,
                openingsGiveWay,
                perPeerMax,
                pendingMax,
                finishedMax,
                messageBytesMax,
                segmentBytesMax,
                bytesMax);
    }

    /** The same with another rule for a node that has as many sessions as it may. */
    public SessionLimits withOpeningsGivingWay(boolean whether) {
        return new SessionLimits(
                sessionsMax,
                whether,
                perPeerMax,
                pendingMax,
                finishedMax,
                messageBytesMax,
                segmentBytesMax,
                idleBytesMax);
    }
}
