package io.omerta.node.transfer;

import io.omerta.node.transfer.InFlight.Piece;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of one peer: a bounded queue of messages in {@link Lane}s, which send a piece each in turn, so that neither a
 * long message holds up a short one nor one kind another. Not for use by several threads.
 */
public final class Outbox implements Box {
    /** How much may wait for one peer; beyond it only a lane that holds little takes more. */
    static final int BYTES_MAX = 8 << 20;

    static final int MESSAGES_MAX = 4096;

    /** After this time a message is given up. */
    static final long LIFETIME_NANOS = 60_000_000_000L;

    /** Less than an {@link Inbox} holds; the longest messages leave some of it to others. */
    private static final int UNDER_WAY_BYTES_MAX = 7 << 19;

    private static final int UNDER_WAY_WITH_LONGEST_BYTES_MAX = 2 << 20;

    /** What Java spends on a message beside its content. */
    private static final int OVERHEAD_BYTES = 256;

    private static final int PIECES_REPEATED = 2;

    /** Longer waits would make a peer that was overloaded for a moment seem gone. */
    private static final long TIMEOUT_NANOS_MAX = 4_000_000_000L;

    private static final int TIMEOUTS_TO_COLLAPSE = 3;

    /** Those that hold something, in turn. */
    private final Deque<Lane> lanes = new ArrayDeque<>();

    /** By number, hence in the order in which they were begun. */
    private final Map<Long, Outgoing> underWay = new LinkedHashMap<>();

    private final Deque<Piece> lost = new ArrayDeque<>();
    private final CongestionControl pace = new CongestionControl();
    private final InFlight inFlight = new InFlight(pace);
    private final UploadLimit limit;

    private long limitedUntil = Long.MIN_VALUE;
    private long nextNumber;
    private int queuedBytes;
    private int queuedMessages;
    private int underWayBytes;
    private int timeouts;
    private int extra;
    private long timerFrom;

    /** Numbers its messages from 0. */
    public Outbox() {
        this(0);
    }

    /** @param firstNumber above that of every message which the peer may remember */
    public Outbox(long firstNumber) {
        this(firstNumber, new UploadLimit(0));
    }

    /** @param limit shared by all outboxes of the node */
    public Outbox(long firstNumber, UploadLimit limit) {
        this.nextNumber = firstNumber;
        this.limit = limit;
    }

    /** Above the numbers of all messages so far. */
    public long nextNumber() {
        return nextNumber;
    }

    /** Queues a message of kind 0. */
    public boolean offer(byte[] content, long now) {
        return offer(0, content, now);
    }

    /**
     * Queues a message.
     *
     * @param kind one of a few; it is not sent
     * @return false if too much is waiting; it is dropped then
     */
    public boolean offer(int kind, byte[] content, long now) {
        Lane lane = lane(kind, content.length);
        if ((queuedBytes + content.length > BYTES_MAX || queuedMessages >= MESSAGES_MAX)
                && !lane.hasRoomOfItsOwn(content.length)) {
            return false;
        }
        if (lane.isEmpty()) {
            lanes.addLast(lane);
        }
        lane.add(new Outgoing(lane, content, now + LIFETIME_NANOS));
        queuedBytes += content.length;
        queuedMessages++;
        return true;
    }

    private Lane lane(int kind, int length) {
        for (Lane lane : lanes) {
            if (lane.isFor(kind, length)) {
                return lane;
            }
        }
        return new Lane(kind, length);
    }

    /**
     * Writes the next piece if one may be sent now and has room, with what stands before it.
     *
     * @param type octet that is put before the piece
     * @return whether there was one
     */
    public boolean write(ByteBuffer to, byte type, long now) {
        if (extra == 0 && (inFlight.count() >= pace.window() || nextAt(now) > now)) {
            return false;
        }
        Piece next = next(now);
        if (next == null) {
            return false;
        }
        Outgoing message = next.message();
        int bytes = 1 + Fragment.HEADER_BYTES + Fragment.length(message.content.length, next.index());
        if (to.remaining() < bytes) {
            lost.addFirst(next);
            return false;
        }
        to.put(type);
        Fragment.encode(to, message.number, message.content, next.index(), (int) (now / 1000));
        if (inFlight.count() == 0) {
            timerFrom = now;
        }
        inFlight.add(message, next.index(), now);
        pace.sent(now);
        limitedUntil = limit.charge(bytes + Fragment.ENVELOPE_BYTES, now);
        extra = Math.max(0, extra - 1);
        return true;
    }

    private long nextAt(long now) {
        return Math.max(limitedUntil, pace.nextAt(now));
    }

    /** The next piece to send: first what was lost, then one of each lane in turn. */
    private @Nullable Piece next(long now) {
        for (Piece piece = lost.pollFirst(); piece != null; piece = lost.pollFirst()) {
            Outgoing message = piece.message();
            if (underWay.get(message.number) == message
                    && message.orders[piece.index()] == 0
                    && !message.arrived.get(piece.index())) {
                return piece;
            }
        }
        expire(now);
        for (int left = lanes.size(); left > 0; left--) {
            Lane lane = lanes.removeFirst();
            lanes.addLast(lane);
            Outgoing message = sendable(lane);
            if (message != null) {
                if (message == lane.firstWaiting()) {
                    lane.begin(nextNumber++);
                    underWay.put(message.number, message);
                    underWayBytes += message.content.length;
                }
                return new Piece(message, message.next++, 0, now);
            }
        }
        return null;
    }

    /** The message of a lane of which a piece may be sent for the first time. */
    private @Nullable Outgoing sendable(Lane lane) {
        Outgoing halfSent = lane.halfSent();
        if (halfSent != null) {
            return halfSent;
        }
        Outgoing waiting = lane.firstWaiting();
        return waiting != null && mayBegin(waiting) ? waiting : null;
    }

    private boolean hasUnsent() {
        for (Lane lane : lanes) {
            if (sendable(lane) != null) {
                return true;
            }
        }
        return false;
    }

    private boolean mayBegin(Outgoing message) {
        int bytesMax = message.lane.isForLongest() ? UNDER_WAY_WITH_LONGEST_BYTES_MAX : UNDER_WAY_BYTES_MAX;
        return underWay.isEmpty()
                || (underWayBytes + message.content.length <= bytesMax
                        && nextNumber - underWay.keySet().iterator().next() < Inbox.MESSAGES_KNOWN);
    }

    /**
     * Takes what {@link Inbox#acknowledge} wrote, from the beginning of what is left.
     *
     * @return whether there was such
     */
    public boolean acknowledged(ByteBuffer from, long now) {
        if (from.remaining() < Integer.BYTES + 1) {
            return false;
        }
        int elapsedMicros = (int) (now / 1000) - from.getInt();
        long roundTrip = elapsedMicros * 1000L;
        int receipts = Byte.toUnsignedInt(from.get());
        boolean full = (hasUnsent() && limitedUntil <= now) || inFlight.count() >= pace.window() * 3 / 4;
        int arrived = 0;
        for (int i = 0; i < receipts; i++) {
            Receipt receipt = Receipt.decode(from);
            if (receipt == null) {
                return false;
            }
            Outgoing message = underWay.get(receipt.message());
            if (message != null) {
                arrived += settle(message, receipt, roundTrip, now);
            }
        }
        if (arrived > 0) {
            if (roundTrip >= 0) {
                pace.measured(roundTrip);
            }
            timeouts = 0;
            timerFrom = now;
            inFlight.findLost(now, lost::addLast);
            pace.arrived(arrived, inFlight.highestArrived(), inFlight.lastOrder(), full, now);
        }
        return true;
    }

    private int settle(Outgoing message, Receipt receipt, long roundTrip, long now) {
        int pieces = message.orders.length;
        int below = Math.min(receipt.below(), pieces);
        int arrived = 0;
        for (int i = message.arrived.nextClearBit(0); i < below; i = message.arrived.nextClearBit(i + 1)) {
            arrived += settle(message, i, roundTrip, now);
        }
        for (int i = receipt.others().nextSetBit(0);
                i >= 0 && below + i < pieces;
                i = receipt.others().nextSetBit(i + 1)) {
            arrived += message.arrived.get(below + i) ? 0 : settle(message, below + i, roundTrip, now);
        }
        if (message.arrived.cardinality() == pieces) {
            drop(message);
        }
        return arrived;
    }

    private int settle(Outgoing message, int index, long roundTrip, long now) {
        if (index >= message.next) {
            return 0; // acknowledged before it was sent: the peer is confused
        }
        message.arrived.set(index);
        inFlight.arrived(message, index, roundTrip, now);
        return 1;
    }

    private void drop(Outgoing message) {
        halt(message);
        message.lane.remove(message);
        if (message.lane.isEmpty()) {
            lanes.remove(message.lane);
        }
        queuedBytes -= message.content.length;
        queuedMessages--;
    }

    /** A message is not under way any more, if it was. */
    private void halt(Outgoing message) {
        if (underWay.remove(message.number, message)) {
            underWayBytes -= message.content.length;
            for (int i = 0; i < message.next; i++) {
                inFlight.remove(message, i);
            }
        }
    }

    /** When {@link #tick} or {@link #write} has something to do; {@link Long#MAX_VALUE} if that depends on others. */
    public long wakeAt(long now) {
        long timeout = inFlight.count() == 0 ? Long.MAX_VALUE : timerFrom + timeoutNanos();
        boolean more = !lost.isEmpty() || hasUnsent();
        return more && inFlight.count() < pace.window() ? Math.min(timeout, nextAt(now)) : timeout;
    }

    private long timeoutNanos() {
        return Math.min(TIMEOUT_NANOS_MAX, pace.timeoutNanos() << Math.min(timeouts, Byte.SIZE));
    }

    /** Repeats the oldest pieces if nothing was acknowledged for too long, and gives up messages that are too old. */
    public void tick(long now) {
        expire(now);
        if (inFlight.count() == 0 || now < timerFrom + timeoutNanos()) {
            return;
        }
        if (++timeouts == TIMEOUTS_TO_COLLAPSE) {
            pace.collapse();
        }
        timerFrom = now;
        extra = PIECES_REPEATED;
        inFlight.takeOldest(PIECES_REPEATED).forEach(lost::addFirst);
    }

    private void expire(long now) {
        for (Outgoing oldest = oldest(); oldest != null && oldest.expiry < now; oldest = oldest()) {
            drop(oldest);
        }
    }

    private @Nullable Outgoing oldest() {
        Outgoing oldest = null;
        for (Lane lane : lanes) {
            Outgoing first = lane.oldest();
            if (first != null && (oldest == null || first.expiry < oldest.expiry)) {
                oldest = first;
            }
        }
        return oldest;
    }

    /** How often in a row a timeout has passed without any acknowledgement. */
    public int timeouts() {
        return timeouts;
    }

    /** How long a datagram and its acknowledgement take, as far as is known. */
    public long roundTripNanos() {
        return pace.roundTripNanos();
    }

    /** Bytes that wait or are under way. */
    public int queuedBytes() {
        return queuedBytes;
    }

    /**
     * The peer has begun anew and knows nothing of what was sent. What was wholly sent may have reached it before and is
     * given up, since nothing may arrive twice; the rest is sent again from the beginning.
     */
    public void restart() {
        for (Outgoing message : List.copyOf(underWay.values())) {
            if (message.isWhollySent()) {
                drop(message);
            } else {
                halt(message);
                message.lane.takeBack();
            }
        }
        inFlight.clear();
        lost.clear();
        timeouts = 0;
        pace.collapse();
    }

    @Override
    public int heldBytes() {
        return queuedBytes + OVERHEAD_BYTES * queuedMessages;
    }

    @Override
    public long waitedNanos(long now) {
        Outgoing oldest = oldest();
        return oldest == null ? 0 : now - (oldest.expiry - LIFETIME_NANOS);
    }

    @Override
    public void giveUp() {
        expire(Long.MAX_VALUE);
        inFlight.clear();
        lost.clear();
    }
}
