package io.omerta.node.transfer;

import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The receiving side of one peer: puts messages together, gives each out once, and acknowledges what came. Holds no more than
 * was really sent, and at most {@link #BYTES_MAX}. Not for use by several threads.
 */
public final class Inbox implements Box {
    /** How long an acknowledgement may wait for company. */
    static final long DELAY_NANOS = 5_000_000;

    /** How many messages can be told from repetitions; a sender does not begin one that is so far after an unfinished one. */
    static final int MESSAGES_KNOWN = 4096;

    /** Memory for unfinished messages. */
    static final int BYTES_MAX = 4 << 20;

    private static final int PIECES_PER_RECEIPT = 8;
    private static final int REPORTED_MAX = 64;
    private static final long ABANDONED_NANOS = 60_000_000_000L;

    private final int messageBytesMax;
    private final Map<Long, Partial> partials = new LinkedHashMap<>();

    /** Messages of which something came lately; each is reported twice, since acknowledgements get lost, too. */
    private final Set<Long> fresh = new LinkedHashSet<>();

    private final Set<Long> reported = new LinkedHashSet<>();
    private SequenceWindow finished = new SequenceWindow(MESSAGES_KNOWN);
    private int heldBytes;
    private int unreportedPieces;
    private long firstUnreported;
    private int lastStampMicros;
    private long lastAt;

    public Inbox(int messageBytesMax) {
        this.messageBytesMax = messageBytesMax;
    }

    /**
     * Takes a piece from the beginning of what is left.
     *
     * @param deliver is given a message if it has become whole
     * @return whether there was a piece
     */
    public boolean receive(ByteBuffer from, long now, Consumer<byte[]> deliver) {
        Fragment fragment = Fragment.decode(from, messageBytesMax);
        if (fragment == null) {
            return false;
        }
        byte[] message = null;
        if (!finished.covers(fragment.message())) {
            Partial partial = partials.get(fragment.message());
            if (partial != null && partial.bytes != fragment.messageBytes()) {
                return false;
            }
            if (Fragment.count(fragment.messageBytes()) == 1) {
                finished.add(fragment.message());
                message = fragment.copy();
            } else if (heldBytes > BYTES_MAX - 2 * Fragment.BYTES) {
                return true;
            } else {
                message = add(fragment, partial == null ? begin(fragment, now) : partial, now);
            }
        }
        note(fragment, now);
        if (message != null) {
            deliver.accept(message);
        }
        return true;
    }

    private Partial begin(Fragment fragment, long now) {
        Partial partial = new Partial(fragment.messageBytes(), now);
        partials.put(fragment.message(), partial);
        heldBytes += partial.heldBytes();
        return partial;
    }

    private byte @Nullable [] add(Fragment fragment, Partial partial, long now) {
        heldBytes += partial.add(fragment, now);
        if (!partial.isWhole()) {
            return null;
        }
        partials.remove(fragment.message());
        heldBytes -= partial.heldBytes();
        finished.add(fragment.message());
        return partial.whole();
    }

    private void note(Fragment fragment, long now) {
        if (unreportedPieces++ == 0) {
            firstUnreported = now;
        }
        lastStampMicros = fragment.stampMicros();
        lastAt = now;
        if (fresh.size() < REPORTED_MAX) {
            fresh.add(fragment.message());
        }
    }

    /** When {@link #acknowledge} has something to say; {@link Long#MAX_VALUE} if it has not. */
    public long acknowledgeAt() {
        return unreportedPieces == 0
                ? Long.MAX_VALUE
                : unreportedPieces >= PIECES_PER_RECEIPT ? firstUnreported : firstUnreported + DELAY_NANOS;
    }

    /**
     * Writes what has arrived. The time stamp of the last piece is given back, advanced by how long it was held: the sender
     * sees the time of the journey alone.
     */
    public void acknowledge(ByteBuffer to, long now) {
        int countAt = to.position() + Integer.BYTES;
        to.putInt(lastStampMicros + (int) ((now - lastAt) / 1000)).put((byte) 0);
        reported.removeAll(fresh);
        int count = write(fresh, to) + write(reported, to);
        to.put(countAt, (byte) count);
        reported.clear();
        reported.addAll(fresh);
        fresh.clear();
        unreportedPieces = 0;
    }

    private int write(Set<Long> messages, ByteBuffer to) {
        int count = 0;
        for (long message : messages) {
            Receipt receipt = receipt(message);
            if (receipt != null && receipt.encodedBytes() <= to.remaining()) {
                receipt.encode(to);
                count++;
            }
        }
        return count;
    }

    private @Nullable Receipt receipt(long message) {
        Partial partial = partials.get(message);
        if (partial == null) {
            return finished.covers(message) ? new Receipt(message, Receipt.WHOLE, new BitSet()) : null;
        }
        return partial.receipt(message);
    }

    /** Drops messages whose sender has given up. */
    public void forgetAbandoned(long now) {
        for (Iterator<Partial> i = partials.values().iterator(); i.hasNext(); ) {
            Partial partial = i.next();
            if (now - partial.touchedAt() > ABANDONED_NANOS) {
                heldBytes -= partial.heldBytes();
                i.remove();
            }
        }
    }

    /** The numbers of the messages that were whole, for an inbox that takes the place of this one. */
    public SequenceWindow givenOut() {
        return finished;
    }

    /** Takes the place of an earlier inbox for the same life of the peer; before anything is received. */
    public void goOnFrom(SequenceWindow givenOut) {
        finished = givenOut;
    }

    /** Forgets everything: the peer has begun anew, and counts from 0 again. */
    public void clear() {
        finished.clear();
        giveUp();
        fresh.clear();
        reported.clear();
        unreportedPieces = 0;
    }

    @Override
    public int heldBytes() {
        return heldBytes;
    }

    @Override
    public long waitedNanos(long now) {
        return partials.isEmpty() ? 0 : now - partials.values().iterator().next().begunAt;
    }

    @Override
    public void giveUp() {
        partials.clear();
        heldBytes = 0;
    }
}
