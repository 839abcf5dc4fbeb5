package io.omerta.node.mesh;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.omerta.node.transfer.Inbox;
import io.omerta.node.transfer.Outbox;
import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that there is with one peer: sessions, which come and go with their keys, the path, the messages in both directions, and
 * the attempts to reach it, which never end once it was met.
 */
final class Connection {
    private static final long SECOND = 1_000_000_000;
    private static final long HURRIED = SECOND / 4;

    private static final int TIMEOUTS_SUSPICIOUS = 3;

    private static final int HANDSHAKES_PER_SECOND = 2;
    private static final int ANNOUNCEMENTS_PER_SECOND = 100;
    private static final int FAVOURS_PER_SECOND = 2;

    final PeerId peer;

    /** Of the peer, while it is connected. */
    final TokenBucket handshakes;

    /** How many statements of others are verified for the peer. */
    final TokenBucket announcements;

    /** How often something is sent elsewhere because the peer wants it. */
    final TokenBucket favours;

    /** How the peer is reached if not simply at its address. */
    final HolePuncher passage;

    private final MeshContext context;
    private final MessageHandler handler;
    final Outbox outbox;
    final Inbox inbox = new Inbox(MessageKind.ENCODED_BYTES_MAX);
    final Reachability reachability;
    private final Attempts attempts;
    private final SessionPair sessions;
    private final FrameSender frames;
    private final PeerLiveness pulse;
    private final Path path;
    private final FrameReader reader;
    final Rebuffs rebuffs = new Rebuffs();
    final PeerKeys keys;
    final Notices notices;

    private byte @Nullable [] machineKey;
    private long latestHello = -1;
    private boolean up;
    private boolean barred;

    private boolean answeredUs;
    private int timeoutsAtHandshake;
    private long wantedUntil;
    private long lookAfterAt;

    /** When an earlier life of the peer was first heard of during the present one; 0 if it was not. */
    private long earlierSpokeAt;

    /**
     * @param firstMessage number of the first message to the peer
     * @param now from when on the peer is looked for
     */
    Connection(
            MeshContext context,
            MessageHandler handler,
            Traversal traversal,
            PeerId peer,
            long firstMessage,
            long now) {
        this.context = context;
        this.handler = handler;
        this.peer = peer;
        this.outbox = new Outbox(firstMessage, context.uploadLimit);
        this.reachability = new Reachability(context);
        this.handshakes = new TokenBucket(HANDSHAKES_PER_SECOND, NANOSECONDS.toMillis(now));
        this.announcements = new TokenBucket(ANNOUNCEMENTS_PER_SECOND, NANOSECONDS.toMillis(now));
        this.favours = new TokenBucket(FAVOURS_PER_SECOND, NANOSECONDS.toMillis(now));
        this.passage = new HolePuncher(context, traversal, this, now);
        this.attempts = new Attempts(context, now);
        this.notices = new Notices(context, outbox, inbox);
        this.keys = new PeerKeys(context);
        this.sessions = new SessionPair(context);
        this.frames = new FrameSender(context, sessions);
        this.pulse = new PeerLiveness(now);
        this.path = new Path(context, sessions, frames, reachability, pulse);
        this.reader = new FrameReader(context, this, handler, frames, inbox, outbox);
        this.lookAfterAt = now;
    }

    boolean isUp() {
        return up;
    }

    /** Whether the {@link AccessRule} refuses the peer. It is then never up, and its sessions carry only notices. */
    boolean isBarred() {
        return barred;
    }

    /** The access rule has changed. */
    void reconsider(long now) {
        boolean refused = keys.areRefused(peer);
        if (refused && !barred) {
            bar(now);
        } else if (!refused && barred) {
            barred = false;
            attempts.restart(now);
        }
    }

    private void bar(long now) {
        barred = true;
        notices.begin(now);
        rebuffs.came(now);
        leave();
        outbox.giveUp();
        if (sessions.current() != null) {
            notices.send(now);
        }
    }

    private void dismissAfterNotices(long now) {
        InetSocketAddress address = path.address();
        if (sessions.current() != null && notices.areOver(now)) {
            if (address != null) {
                frames.goodbye(address);
            }
            dismissed(now);
        }
    }

    void probeFormerKey(long now) {
        InetSocketAddress address = path.address();
        if (up && address != null && machineKey != null) {
            keys.probe(peer, machineKey, address, now);
        }
    }

    /** Whether the present connection began with a hello of this node. */
    boolean answeredUs() {
        return answeredUs;
    }

    /** Whether there was a session with the peer. */
    boolean isMet() {
        return sessions.isAcquainted();
    }

    /** The peer is to be looked for until a time, at least. */
    void want(long until) {
        wantedUntil = Math.max(wantedUntil, until);
    }

    /** Whether the peer was never met, and nobody wants it any more. */
    boolean isFutile(long now) {
        return !isMet() && now > wantedUntil;
    }

    /** Whether the peer can be reached without a relay. */
    boolean isDirect() {
        return up && path.address() != null && !path.isRelayed();
    }

    /** Whether it can be reached, and all goes through a relay. */
    boolean isRelayed() {
        return up && path.isRelayed();
    }

    /** Whether nothing has come along the path for some seconds, although it was asked for. */
    boolean isDoubtful(long now) {
        return pulse.isDoubtful(now, outbox.roundTripNanos());
    }

    MeshStatus.Peer status(long now) {
        InetSocketAddress address = path.address();
        Connection relay = address != null && path.isRelayed() ? context.routes.relay(StandIn.route(address)) : null;
        return new MeshStatus.Peer(
                peer,
                up,
                address(),
                relay == null ? null : relay.peer,
                passage.usedUpRelay(now),
                now - pulse.heardAt(),
                outbox.roundTripNanos(),
                outbox.queuedBytes(),
                StandIn.isTcp(address));
    }

    @Nullable
    InetSocketAddress path() {
        return path.address();
    }

    /** The peer's address on the path, or null if that is no direct one. */
    @Nullable
    InetSocketAddress address() {
        InetSocketAddress used = path.address();
        return used == null || StandIn.is(context.real(used)) ? null : context.real(used);
    }

    /** Above the numbers of all messages to the peer. */
    long nextMessage() {
        return outbox.nextNumber();
    }

    /** Which life of the peer it is with; negative before the first session. */
    long incarnation() {
        return sessions.incarnation();
    }

    /** When the peer was last heard of. */
    long receivedAt() {
        return pulse.heardAt();
    }

    /**
     * The peer has said where it is, in a statement that others pass on.
     *
     * @param untilMillis how long it is to be looked for there
     */
    void announced(Announcement announcement, long untilMillis) {
        if (!up) {
            machineKey = announcement.machineKey().toByteArray();
        }
        reachability.announce(announcement.addresses(), untilMillis);
    }

    /** Leaves it to the peer to begin, until a time. */
    void lookLater(long time) {
        attempts.restart(time);
    }

    /** Whether a hello is later than all before it; notes it. */
    boolean isNewHello(long stamp) {
        boolean isNew = stamp > latestHello;
        latestHello = Math.max(latestHello, stamp);
        return isNew;
    }

    /** Begins to use a session that the peer has proved to hold. */
    void adopt(Session session, InetSocketAddress from, long now) {
        if (sessions.isOutlived(session) && up && !pulse.isGone(now)) {
            lookForTwin(session, from, now);
            context.release(session.localIndex); // from before the peer began anew
            return;
        }
        answeredUs = up ? answeredUs : session.initiator;
        boolean unnoticed = up && sessions.isNewLife(session);
        if (sessions.isNewLife(session)) {
            if (sessions.isAcquainted()) {
                outbox.restart();
            }
            inbox.clear();
            earlierSpokeAt = 0;
        }
        sessions.add(session);
        session.connection = this;
        timeoutsAtHandshake = outbox.timeouts();
        machineKey = session.machineKey;
        attempts.restart(now);
        if (session.answeredTo == null || session.answeredTo.equals(from)) {
            usePath(from);
        }
        keys.used(session.keyId, now);
        notices.begin(now);
        barred = keys.areRefused(peer);
        if (barred) {
            bar(now);
        }
        heard(from, now);
        path.ping(now);
        if (unnoticed) {
            handler.needsOthers(this);
        }
    }

    /**
     * What an earlier life of the peer had begun may arrive late, and a clock may have gone back at a restart. But if the later
     * life speaks after the earlier one has, both live.
     */
    private void lookForTwin(Session earlier, InetSocketAddress from, long now) {
        Session later = sessions.current();
        InetSocketAddress address = path.address();
        if (later == null || address == null) {
            return;
        }
        if (earlierSpokeAt == 0) {
            earlierSpokeAt = now;
            path.ping(now);
        } else if (pulse.heardAt() > earlierSpokeAt && earlier.createdAt > earlierSpokeAt) {
            frames.twin(earlier, from, later.incarnation, address);
            frames.twin(later, address, earlier.incarnation, from);
            context.effects.twins(peer, context.real(from), context.real(address));
        }
    }

    private void heard(InetSocketAddress from, long now) {
        reachability.heardFrom(from, now);
        pulse.heard(from.equals(path.address()), now);
        if (!up && !barred) {
            up = true;
            rebuffs.came(now);
            lookAfterAt = now;
            handler.joined(this);
        }
    }

    private void usePath(InetSocketAddress address) {
        InetSocketAddress before = path.address();
        if (path.use(address)) {
            handler.moved(this, before, address);
        }
    }

    /**
     * Takes what a session of this connection has opened.
     *
     * @param latest whether it is the latest datagram: only that says where the peer is
     */
    void received(Session session, InetSocketAddress from, ByteBuffer content, boolean latest, long now) {
        session.finish = null;
        heard(from, now);
        // In whichever session: when both sides began at once, each goes on with another one.
        path.consider(from, latest, now);
        reader.read(content, from, now);
        timeoutsAtHandshake = Math.min(timeoutsAtHandshake, outbox.timeouts());
        flush(now);
    }

    void pinged(InetSocketAddress from, long now) {
        if (from.equals(path.address())) {
            pulse.pinged(now);
        }
    }

    /** The peer has returned a token. */
    void answered(long token, InetSocketAddress from) {
        if (path.isProvedBy(token, from)) {
            usePath(from);
        }
        if (from.equals(path.address())) {
            pulse.ponged();
        }
    }

    /** The peer has said good-bye. */
    void dismissed(long now) {
        sessions.release();
        attempts.restart(now + context.about(rebuffs.dismissed(now)));
        leave();
    }

    /** Whether the peer has said of late that it has no room. */
    boolean isTurnedAway(long now) {
        return rebuffs.isRecent(now);
    }

    /** There is no room for the peer: tells it of others, once, and says good-bye. The connection is of no use afterwards. */
    void turnAway(Session session, InetSocketAddress from) {
        sessions.add(session);
        if (from.equals(session.answeredTo)) {
            path.use(from);
            handler.needsOthers(this);
            frames.goodbye(from);
        }
        sessions.release();
    }

    private void leave() {
        if (up) {
            up = false;
            handler.left(this);
        }
    }

    /** Sends a message about how to reach somebody. */
    void tell(Control control, long now) {
        send(MessageKind.encode(MessageKind.CONTROL, control.encode()), now);
    }

    /** Sends something to where the peer may be, so that a router lets in what comes from there. */
    void probe(InetSocketAddress address) {
        path.probe(address);
    }

    /** There is a way through a relay. */
    void routed(InetSocketAddress route, long now) {
        reachability.know(route);
        if (!up || isDoubtful(now)) {
            attempts.restart(now);
            lookAfterAt = now;
        }
    }

    /** Queues a message that begins with its {@link MessageKind}, or gives false if too much is waiting. */
    boolean send(byte[] message, long now) {
        boolean accepted = !barred && outbox.offer(message[0], message, now);
        flush(now);
        return accepted;
    }

    private void flush(long now) {
        InetSocketAddress address = path.address();
        if (address != null) {
            frames.flush(address, outbox, inbox, now);
        }
    }

    /** This node may have another address now: the peer is to see it at once. */
    void networkChanged(long now) {
        attempts.restart(now);
        lookAfterAt = now;
        path.networkChanged(now);
    }

    /** When {@link #tick} has something to do. */
    long wakeAt(long now) {
        return sessions.current() == null || path.address() == null
                ? lookAfterAt
                : Math.min(lookAfterAt, Math.min(outbox.wakeAt(now), inbox.acknowledgeAt()));
    }

    void tick(long now) {
        outbox.tick(now);
        if (now >= lookAfterAt) {
            sessions.expire(now);
            if (barred) {
                dismissAfterNotices(now);
            }
            if (pulse.isGone(now)) {
                leave();
            }
            path.tick(now);
            lookAfterAttempts(now);
            inbox.forgetAbandoned(now);
            boolean hurried = attempts.isUnderWay() || path.isHurried();
            lookAfterAt = context.beatAfter(now, hurried ? HURRIED : SECOND);
        }
        flush(now);
    }

    private void lookAfterAttempts(long now) {
        if (!attempts.isUnderWay() && !needsSession(now)) {
            return;
        }
        List<InetSocketAddress> addresses = reachability.everywhere(needsRelay(now));
        attempts.repeat(addresses, now);
        if (machineKey != null && !addresses.isEmpty() && attempts.isDue(now) && needsSession(now)) {
            if (attempts.needsTcp() && needsRelay(now)) {
                addresses = Stream.concat(addresses.stream(), reachability.overTcp().stream())
                        .distinct()
                        .toList();
            }
            attempts.begin(
                    Dial.known(context, keys.forAttempt(attempts.count()), peer, machineKey, now), addresses, now);
        }
    }

    /** Timeouts before the last handshake do not count. Otherwise each would cause the next, and retire the keys of packets in flight. */
    private boolean isStalled() {
        return outbox.timeouts() - timeoutsAtHandshake >= TIMEOUTS_SUSPICIOUS;
    }

    private boolean needsSession(long now) {
        return sessions.needsAnother(now) || isDoubtful(now) || isStalled();
    }

    private boolean needsRelay(long now) {
        return !isDirect() || isDoubtful(now) || isStalled();
    }

    /** Ends the connection; the peer is told if it can be. */
    void close(boolean politely) {
        InetSocketAddress address = path.address();
        if (politely && up && address != null) {
            frames.goodbye(address);
        }
        attempts.end();
        keys.endProbe();
        sessions.release();
    }

    /** Ends the connection to make room for another. */
    void giveWay() {
        close(true);
        leave();
    }
}
