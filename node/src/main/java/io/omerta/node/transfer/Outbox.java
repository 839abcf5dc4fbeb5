package io.omerta.node.transfer;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of one peer: a bounded queue of messages, of which several are under way at once, so that a long one does
 * not hold up the short ones behind it. Not for use by several threads.
 */
public final class Outbox implements Box {
    /** How much may wait for one peer. */
    static final int BYTES_MAX = 8 << 20;

    static final int MESSAGES_MAX = 4096;

    /** After this time a message is given up. */
    static final long LIFETIME_NANOS = 60_000_000_000L;

    private static final int UNDER_WAY_BYTES_MAX = 2 << 20;

    /** What Java spends on a message beside its content. */
    private static final int OVERHEAD_BYTES = 256;

    private static final int PIECES_REPEATED = 2;

    /** Longer waits would make a peer that was overloaded for a moment seem gone. */
    private static final long TIMEOUT_NANOS_MAX = 4_000_000_000L;

    private static final int TIMEOUTS_TO_COLLAPSE = 3;

    private static final class Message {
        final byte[] content;
        final long expiry;
        final BitSet arrived = new BitSet();
        long number;

        /** Order of the last sending of each piece; 0 if it is not on its way. */
        long[] orders = new long[0];

        int next;

        Message(byte[] content, long expiry) {
            this.content = content;
            this.expiry = expiry;
        }

        void begin(long newNumber) {
            number = newNumber;
            orders = new long[Fragment.count(content.length)];
            arrived.clear();
            next = 0;
        }

        boolean isWhollySent() {
            return next == orders.length;
        }
    }

    private record Piece(Message message, int index, long order, long sentAt) {
        boolean isOnItsWay() {
            return message.orders[index] == order;
        }
    }

    private final Deque<Message> waiting = new ArrayDeque<>();

    /** By number, hence in the order in which they were begun. */
    private final Map<Long, Message> underWay = new LinkedHashMap<>();

    /** Those with pieces that were never sent, in turn. */
    private final Deque<Message> unsent = new ArrayDeque<>();

    private final Deque<Piece> lost = new ArrayDeque<>();
    private final Deque<Piece> sent = new ArrayDeque<>();
    private final Pace pace = new Pace();

    private long nextNumber;
    private long lastOrder;
    private long highestArrived;
    private int onTheirWay;
    private int queuedBytes;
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
        this.nextNumber = firstNumber;
    }

    /** Above the numbers of all messages so far. */
    public long nextNumber() {
        return nextNumber;
    }

    /**
     * Queues a message.
     *
     * @return false if too much is waiting; it is dropped then
     */
    public boolean offer(byte[] content, long now) {
        if (queuedBytes + content.length > BYTES_MAX || waiting.size() + underWay.size() >= MESSAGES_MAX) {
            return false;
        }
        queuedBytes += content.length;
        waiting.add(new Message(content, now + LIFETIME_NANOS));
        return true;
    }

    /**
     * Writes the next piece if one may be sent now and has room, with what stands before it.
     *
     * @param type octet that is put before the piece
     * @return whether there was one
     */
    public boolean write(ByteBuffer to, byte type, long now) {
        if (extra == 0 && (onTheirWay >= pace.window() || pace.nextAt(now) > now)) {
            return false;
        }
        Piece next = next(now);
        if (next == null) {
            return false;
        }
        Message message = next.message;
        if (to.remaining() < 1 + Fragment.HEADER_BYTES + Fragment.length(message.content.length, next.index)) {
            lost.addFirst(next);
            return false;
        }
        to.put(type);
        Fragment.encode(to, message.number, message.content, next.index, (int) (now / 1000));
        if (onTheirWay++ == 0) {
            timerFrom = now;
        }
        long order = ++lastOrder;
        message.orders[next.index] = order;
        sent.addLast(new Piece(message, next.index, order, now));
        pace.sent(now);
        extra = Math.max(0, extra - 1);
        return true;
    }

    /** The next piece to send: first what was lost, then one of each message in turn. */
    private @Nullable Piece next(long now) {
        for (Piece piece = lost.pollFirst(); piece != null; piece = lost.pollFirst()) {
            Message message = piece.message;
            if (underWay.get(message.number) == message
                    && message.orders[piece.index] == 0
                    && !message.arrived.get(piece.index)) {
                return piece;
            }
        }
        beginMore(now);
        Message message = unsent.pollFirst();
        if (message == null) {
            return null;
        }
        Piece piece = new Piece(message, message.next++, 0, now);
        if (!message.isWhollySent()) {
            unsent.addLast(message);
        }
        return piece;
    }

    private void beginMore(long now) {
        while (!waiting.isEmpty()) {
            Message message = waiting.getFirst();
            if (message.expiry < now) {
                waiting.removeFirst();
                queuedBytes -= message.content.length;
                continue;
            }
            if (!mayBegin(message)) {
                return;
            }
            waiting.removeFirst();
            message.begin(nextNumber++);
            underWay.put(message.number, message);
            underWayBytes += message.content.length;
            unsent.addLast(message);
        }
    }

    private boolean mayBegin(Message message) {
        Message oldest = first();
        return oldest == null
                || (underWayBytes + message.content.length <= UNDER_WAY_BYTES_MAX
                        && nextNumber - oldest.number < Inbox.MESSAGES_KNOWN);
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
        int stampMicros = from.getInt();
        int receipts = Byte.toUnsignedInt(from.get());
        boolean full = !unsent.isEmpty() || onTheirWay >= pace.window() * 3 / 4;
        int arrived = 0;
        for (int i = 0; i < receipts; i++) {
            Receipt receipt = Receipt.decode(from);
            if (receipt == null) {
                return false;
            }
            Message message = underWay.get(receipt.message());
            if (message != null) {
                arrived += settle(message, receipt);
            }
        }
        if (arrived > 0) {
            int elapsedMicros = (int) (now / 1000) - stampMicros;
            if (elapsedMicros >= 0) {
                pace.measured(elapsedMicros * 1000L);
            }
            timeouts = 0;
            timerFrom = now;
            findLost(now);
            pace.arrived(arrived, highestArrived, lastOrder, full);
        }
        return true;
    }

    private int settle(Message message, Receipt receipt) {
        int pieces = message.orders.length;
        int below = Math.min(receipt.below(), pieces);
        int arrived = 0;
        for (int i = message.arrived.nextClearBit(0); i < below; i = message.arrived.nextClearBit(i + 1)) {
            arrived += settle(message, i);
        }
        for (int i = receipt.others().nextSetBit(0);
                i >= 0 && below + i < pieces;
                i = receipt.others().nextSetBit(i + 1)) {
            arrived += message.arrived.get(below + i) ? 0 : settle(message, below + i);
        }
        if (message.arrived.cardinality() == pieces) {
            drop(message);
        }
        return arrived;
    }

    private int settle(Message message, int index) {
        if (index >= message.next) {
            return 0; // acknowledged before it was sent: the peer is confused
        }
        message.arrived.set(index);
        highestArrived = Math.max(highestArrived, message.orders[index]);
        takeOffItsWay(message, index);
        return 1;
    }

    private void takeOffItsWay(Message message, int index) {
        if (message.orders[index] != 0) {
            message.orders[index] = 0;
            onTheirWay--;
        }
    }

    private void drop(Message message) {
        for (int i = 0; i < message.next; i++) {
            takeOffItsWay(message, i);
        }
        underWay.remove(message.number);
        if (!message.isWhollySent()) {
            unsent.remove(message);
        }
        underWayBytes -= message.content.length;
        queuedBytes -= message.content.length;
    }

    /** What was overtaken is lost once a quarter of a round trip more than usual has passed (RFC 8985, 6.2). */
    private void findLost(long now) {
        long patience = pace.roundTripNanos() * 5 / 4 + Inbox.DELAY_NANOS;
        int found = 0;
        for (Piece piece = sent.peekFirst(); piece != null; piece = sent.peekFirst()) {
            if (piece.isOnItsWay()) {
                if (piece.order > highestArrived || now - piece.sentAt < patience) {
                    break;
                }
                takeOffItsWay(piece.message, piece.index);
                lost.addLast(piece);
                found++;
            }
            sent.removeFirst();
        }
        pace.lost(found);
    }

    /** When {@link #tick} or {@link #write} has something to do; {@link Long#MAX_VALUE} if that depends on others. */
    public long wakeAt(long now) {
        long timeout = onTheirWay == 0 ? Long.MAX_VALUE : timerFrom + timeoutNanos();
        boolean more = !lost.isEmpty() || !unsent.isEmpty() || (!waiting.isEmpty() && mayBegin(waiting.getFirst()));
        return more && onTheirWay < pace.window() ? Math.min(timeout, pace.nextAt(now)) : timeout;
    }

    private long timeoutNanos() {
        return Math.min(TIMEOUT_NANOS_MAX, pace.timeoutNanos() << Math.min(timeouts, Byte.SIZE));
    }

    /** Repeats the oldest pieces if nothing was acknowledged for too long, and gives up messages that are too old. */
    public void tick(long now) {
        expire(now);
        if (onTheirWay == 0 || now < timerFrom + timeoutNanos()) {
            return;
        }
        if (++timeouts == TIMEOUTS_TO_COLLAPSE) {
            pace.collapse();
        }
        timerFrom = now;
        extra = PIECES_REPEATED;
        List<Piece> repeated = new ArrayList<>();
        while (repeated.size() < PIECES_REPEATED && !sent.isEmpty()) {
            Piece piece = sent.removeFirst();
            if (piece.isOnItsWay()) {
                takeOffItsWay(piece.message, piece.index);
                repeated.add(piece);
            }
        }
        Collections.reverse(repeated);
        repeated.forEach(lost::addFirst);
    }

    private void expire(long now) {
        for (Message oldest = first(); oldest != null && oldest.expiry < now; oldest = first()) {
            drop(oldest);
        }
        while (!waiting.isEmpty() && waiting.getFirst().expiry < now) {
            queuedBytes -= waiting.removeFirst().content.length;
        }
    }

    private @Nullable Message first() {
        return underWay.isEmpty() ? null : underWay.values().iterator().next();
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
        List<Message> again = new ArrayList<>();
        for (Message message : List.copyOf(underWay.values())) {
            boolean mayHaveArrived = message.isWhollySent();
            drop(message);
            if (!mayHaveArrived) {
                again.add(message);
                queuedBytes += message.content.length;
            }
        }
        Collections.reverse(again);
        again.forEach(waiting::addFirst);
        sent.clear();
        lost.clear();
        timeouts = 0;
        pace.collapse();
    }

    @Override
    public int heldBytes() {
        return queuedBytes + OVERHEAD_BYTES * (waiting.size() + underWay.size());
    }

    @Override
    public long waitedNanos(long now) {
        Message oldest = underWay.isEmpty() ? waiting.peekFirst() : first();
        return oldest == null ? 0 : now - (oldest.expiry - LIFETIME_NANOS);
    }

    @Override
    public void giveUp() {
        expire(Long.MAX_VALUE);
        sent.clear();
        lost.clear();
    }
}
