package io.omerta.protocol.v3.exchange;

import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the {@link Exchange} knows of one neighbour. */
final class Link {
    final PeerId peer;
    boolean isListed;

    /** Whether it is no neighbour. It then reconciles and asks, but has no part in the tree. */
    boolean isVisitor;

    /** To be pushed with the next batch. */
    final List<Statement> outbox = new ArrayList<>();

    /** To be asked for at the end of this input. */
    final Set<Hash> wanted = new LinkedHashSet<>();

    /** Its messages that call for a reply, and have not had their turn. */
    final Queue<Message.Body> requests = new ArrayDeque<>();

    /** When the last request was answered, and how long the next must wait after that. */
    long answeredMillis;

    long pauseMillis;

    /** The number in {@link Recent} up to which ids were announced. */
    long announced;

    /** Whether the next batch announces the rest. */
    boolean owesAnnouncement;

    boolean isInTree = true;

    /** Whether it has chosen this node as its parent. Only pushes to children wait for a batch. */
    boolean isChild;

    /** The number in {@link Recent} up to which statements were handed over in meetings. */
    long handedEnd;

    /** The number of the question with which this node has begun the running reconciliation as a meeting, or 0. */
    long meeting;

    /** Its last question if that began a meeting, until its next news; and the end of {@link Recent} at the answer. */
    Message.@Nullable Ask itsMeeting;

    long itsMeetingEnd;

    /** Whether a reconciliation has brought all that it had. */
    boolean hasSentAll;

    /** Whether its last news has announced a statement that the tree should have brought. */
    boolean isRepairing;

    /** Until when it gets pushes although it is not in the tree. */
    long graftedUntilMillis = Long.MIN_VALUE;

    /** What the last message has said of the tree. */
    @Nullable
    Place toldPlace;

    boolean toldIsParent;

    /** The running reconciliation and its open question; both are null if there is none. */
    @Nullable
    Reconciliation reconciliation;

    Message.@Nullable Ask ask;

    int attempts;
    long askAgainMillis = Long.MAX_VALUE;

    Link(PeerId peer, boolean isListed, long announced) {
        this.peer = peer;
        this.isListed = isListed;
        this.announced = announced;
    }
}
