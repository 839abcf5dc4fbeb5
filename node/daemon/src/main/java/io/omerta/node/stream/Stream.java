package io.omerta.node.stream;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Bytes in both directions between a connection at the provider and one at the consumer. What was written is kept until the
 * other side has it, and said again if that takes too long. Belongs to a {@link Tunnel}, which calls what is not public.
 */
public final class Stream {
    /** What a side may send before it has heard of the other one's window. */
    static final int FIRST_WINDOW = 64 << 10;

    /** A window that grows by less is not worth a word. */
    public static final int WINDOW_STEP = 32 << 10;

    /** Longest content of one message. */
    static final int CHUNK_BYTES_MAX = 64 << 10;

    private static final int EARLY_MAX = 4_096;
    static final long REPEAT_NANOS = 10_000_000_000L;
    private static final int BACKOFF_MAX = 3;

    enum Phase {
        /** This side has asked for it. */
        ASKING,
        /** The other side has. */
        ASKED,
        OPEN,
        /** Reset by this side; the other does not know yet. */
        RESETTING,
        OVER
    }

    private final Tunnel tunnel;
    final int number;
    final Target target;
    Phase phase;
    Reason resetFor = Reason.LOST;

    private final Deque<Flight.Chunk> underWay = new ArrayDeque<>();
    private final Pieces unsent = new Pieces();
    private final WindowSize sendWindow = new WindowSize();
    private long written;
    private long received;
    private long allowed = FIRST_WINDOW;
    private boolean ended;
    private boolean endSent;
    private boolean endReceived;

    private final Pieces ready = new Pieces();
    private final NavigableMap<Long, byte[]> early = new TreeMap<>();
    private final WindowSize receiveWindow = new WindowSize();
    private long earlyBytes;
    private long arrived;
    private long consumed;
    private long otherEnd = -1;
    private long toldArrived;
    private long toldAllowed = FIRST_WINDOW;
    private boolean toldEnd;
    private long toldAt;
    private long tellAt = Long.MAX_VALUE;

    private long repeatAt = Long.MAX_VALUE;
    private int repeats;

    Stream(Tunnel tunnel, int number, Target target, Phase phase) {
        this.tunnel = tunnel;
        this.number = number;
        this.target = target;
        this.phase = phase;
    }

    /** Where it leads. */
    public Target target() {
        return target;
    }

    /** Whether both sides may use it. */
    public boolean isOpen() {
        return phase == Phase.OPEN;
    }

    /** Whether this side has asked for it, and has no answer yet. */
    public boolean isAsking() {
        return phase == Phase.ASKING;
    }

    /** Whether nobody can use it any more. */
    public boolean isOver() {
        return phase == Phase.OVER || phase == Phase.RESETTING;
    }

    void ask(long now) {
        tunnel.sendQuestion(this);
        expectAnswer(now);
    }

    /** Says that the stream which the other side asked for leads where it should. */
    public void accept() {
        if (phase == Phase.ASKED) {
            phase = Phase.OPEN;
            tunnel.send(Messages.OPENED, number);
        }
    }

    /** Gives the stream up; what is under way is lost. */
    public void reset(Reason reason) {
        if (ready.bytes() > 0) {
            ready.drop(ready.bytes());
            otherEnd = -1; // or what is cut off would seem whole
        }
        if (phase != Phase.RESETTING && phase != Phase.OVER) {
            letGo();
            phase = Phase.RESETTING;
            resetFor = reason;
            repeats = 0;
            tunnel.sendReset(number, reason);
            expectAnswer(tunnel.now());
        }
    }

    /** Bytes that can be read. */
    public int readable() {
        return ready.bytes();
    }

    /** Copies bytes that can be read, and leaves them there. */
    public void copy(int skip, int length, ByteBuffer to) {
        ready.copy(skip, length, to);
    }

    /** The same into a buffer of their own. */
    public ByteBuffer peek(int skip, int length) {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        copy(skip, length, bytes);
        return bytes.flip();
    }

    /** Takes bytes that were copied: the other side may send more. */
    public void consume(int length) {
        ready.drop(length);
        consumed += length;
        tunnel.owes(this);
        finishIfDone();
    }

    /** Whether nothing will come after what can be read. */
    public boolean hasWholeContent() {
        return otherEnd == arrived;
    }

    /** Whether all that was written has arrived, and the end. */
    public boolean isDelivered() {
        return endReceived;
    }

    /** Bytes that can be written now. What there was room for once, there is room for until it is written. */
    public int room() {
        return phase != Phase.OPEN || ended ? 0 : (int) Math.min(Integer.MAX_VALUE, allowed - written);
    }

    /** Writes what the buffer has, which is at most {@link #room}. */
    public void write(ByteBuffer content) {
        byte[] copy = new byte[content.remaining()];
        content.get(copy);
        unsent.add(copy, 0, copy.length);
        written += copy.length;
        tunnel.wants(this);
    }

    /** Writes as much of a buffer as there is room for, and advances it; gives whether that was all. */
    public boolean writeWhatFits(ByteBuffer content) {
        int length = Math.min(content.remaining(), room());
        if (length > 0) {
            write(content.slice(content.position(), length));
            content.position(content.position() + length);
        }
        return !content.hasRemaining();
    }

    /** Says that nothing will follow. */
    public void end() {
        if (!ended) {
            ended = true;
            tunnel.wants(this);
        }
    }

    int unsentBytes() {
        return unsent.bytes();
    }

    /** Bytes that were written, and are not known to have arrived. */
    long unconfirmedBytes() {
        return written - received;
    }

    /** Sends the next message if there is one; whether there are more. */
    boolean sendNext(int bytesMax, boolean isInTurn, long now) {
        if (unsent.bytes() > 0 && !underWay.isEmpty() && underWay.getFirst().isOverdue) {
            return false; // until the other side answers
        }
        if (phase == Phase.OPEN && unsent.bytes() > 0) {
            int length = Math.min(unsent.bytes(), bytesMax);
            long offset = written - unsent.bytes();
            ByteBuffer message =
                    tunnel.begin(Messages.DATA, number, Long.BYTES + length).putLong(offset);
            unsent.copy(0, length, message);
            unsent.drop(length);
            underWay.addLast(tunnel.flight().new Chunk(offset, message.array(), isInTurn, now));
            tunnel.carry(message.array());
            expectAnswer(now);
        }
        if (phase == Phase.OPEN && unsent.bytes() == 0 && ended && !endSent) {
            endSent = true;
            sendEnd();
            expectAnswer(now);
        }
        if (written == allowed) {
            expectAnswer(now);
        }
        return phase == Phase.OPEN && unsent.bytes() > 0;
    }

    private void sendEnd() {
        tunnel.carry(
                tunnel.begin(Messages.END, number, Long.BYTES).putLong(written).array());
    }

    private void expectAnswer(long now) {
        if (repeatAt == Long.MAX_VALUE) {
            repeatAt = now + (REPEAT_NANOS << Math.min(repeats, BACKOFF_MAX));
        }
    }

    /** The other side has been away: if it does not answer soon, it has missed something. */
    void hurry(long until) {
        if (repeatAt != Long.MAX_VALUE) {
            repeats = 0;
            repeatAt = until;
        }
    }

    /** Data has come; gives whether it was allowed. */
    boolean take(long offset, byte[] message) {
        int length = message.length - Messages.DATA_AT;
        if (offset < 0 || offset + length > toldAllowed || (otherEnd >= 0 && offset + length > otherEnd)) {
            return false;
        }
        if (offset + length <= arrived) {
            tellAt = Long.MIN_VALUE; // the other side has not heard that it is here
        } else if (offset <= arrived) {
            add(offset, message);
            for (var next = early.firstEntry(); next != null && next.getKey() <= arrived; next = early.firstEntry()) {
                early.remove(next.getKey());
                earlyBytes -= next.getValue().length + Pieces.OVERHEAD_BYTES;
                add(next.getKey(), next.getValue());
            }
        } else if (early.size() < EARLY_MAX
                && earlyBytes < WindowSize.BYTES_USUAL + Math.max(WindowSize.BYTES_USUAL, toldAllowed - arrived)
                && early.putIfAbsent(offset, message) == null) {
            earlyBytes += message.length + Pieces.OVERHEAD_BYTES;
        }
        tunnel.owes(this);
        return true;
    }

    private void add(long offset, byte[] message) {
        int from = Messages.DATA_AT + (int) Math.min(arrived - offset, message.length - Messages.DATA_AT);
        if (from < message.length) {
            ready.add(message, from, message.length);
            arrived += message.length - from;
        }
    }

    /** The other side says where it ends; gives whether that can be. */
    boolean takeEnd(long offset) {
        if (offset < arrived || offset > toldAllowed || (otherEnd >= 0 && otherEnd != offset)) {
            return false;
        }
        if (toldEnd) {
            tellAt = Long.MIN_VALUE;
        }
        otherEnd = offset;
        tunnel.owes(this);
        return true;
    }

    /**
     * The other side says what it has and what it takes.
     *
     * @param has one more than there is if it has the end, too
     * @return whether this side may write more than before, or is rid of something
     */
    boolean takeCredit(long has, long offered, long now) {
        if (has > written - unsent.bytes() + (endSent ? 1 : 0)) {
            return false;
        }
        long takes = Math.min(
                offered,
                has + sendWindow.bytes(Math.max(has, received), tunnel.flight().roundTripNanos(), now));
        boolean news = takes > allowed || has > received;
        if (takes > allowed) {
            allowed = takes;
            if (underWay.isEmpty() && !endSent) {
                repeatAt = Long.MAX_VALUE;
            }
        }
        if (has > received) {
            received = has;
            endReceived = has > written;
            while (!underWay.isEmpty()
                    && underWay.getFirst().offset + underWay.getFirst().length() <= has) {
                underWay.removeFirst().confirmed(now);
            }
            repeats = 0;
            repeatAt = Long.MAX_VALUE;
            if (!underWay.isEmpty() || (endSent && !endReceived)) {
                expectAnswer(now);
            }
            if (unsent.bytes() > 0) {
                tunnel.wants(this);
            }
            finishIfDone();
        }
        return news;
    }

    /** Whether the other side has something to hear, and when at the latest. */
    long tellAt(long now, int windowMax) {
        int window = window(now, windowMax);
        long takes = Math.max(toldAllowed, consumed + window);
        boolean hasEnd = hasWholeContent() && !toldEnd;
        if (tellAt == Long.MIN_VALUE
                || hasEnd
                || arrived - toldArrived >= CHUNK_BYTES_MAX
                || takes - toldAllowed >= window / 4) {
            tellAt = now;
        } else if (arrived > toldArrived && tellAt == Long.MAX_VALUE) {
            tellAt = now + Tunnel.DELAY_NANOS;
        }
        return tellAt;
    }

    private int window(long now, int windowMax) {
        return Math.min(windowMax, receiveWindow.bytes(consumed, tunnel.flight().roundTripNanos(), now));
    }

    void tell(long now, int windowMax) {
        toldAllowed = Math.max(toldAllowed, consumed + window(now, windowMax));
        toldArrived = arrived;
        toldEnd = hasWholeContent();
        toldAt = now;
        tellAt = Long.MAX_VALUE;
        tunnel.carry(tunnel.begin(Messages.CREDIT, number, 2 * Long.BYTES)
                .putLong(toldEnd ? arrived + 1 : arrived)
                .putLong(toldAllowed)
                .array());
        finishIfDone();
    }

    /** Whether the other side has not been told anything for so long that its question deserves an answer. */
    boolean isSilent(long now) {
        return now - toldAt >= REPEAT_NANOS / 2;
    }

    long repeatAt() {
        return repeatAt;
    }

    /** Says again what the other side does not seem to have. */
    void repeat(long now) {
        repeatAt = Long.MAX_VALUE;
        if (!underWay.isEmpty() && underWay.getFirst().mayBeQueued(now)) {
            expectAnswer(now);
            return;
        }
        repeats++;
        switch (phase) {
            case ASKING -> tunnel.sendQuestion(this);
            case RESETTING -> tunnel.sendReset(number, resetFor);
            case OPEN -> {
                for (Flight.Chunk chunk : underWay) {
                    chunk.repeated(now);
                    tunnel.carry(chunk.message);
                }
                if (endSent && !endReceived) {
                    sendEnd();
                }
                if (written == allowed) {
                    tell(now, FIRST_WINDOW); // asks for the other side's: its last word may be lost
                }
                if (underWay.isEmpty() && written < allowed && (!endSent || endReceived)) {
                    return;
                }
            }
            default -> {
                return;
            }
        }
        expectAnswer(now);
    }

    /** How often in a row the other side did not answer. */
    int repeats() {
        return repeats;
    }

    /** The other side knows nothing of it any more; that is no loss if it had said everything and heard everything. */
    boolean isComplete() {
        return hasWholeContent() && ended && unsent.bytes() == 0;
    }

    /** The memory that its content takes. */
    long heldBytes() {
        long sent = underWay.isEmpty() ? 0 : written - unsent.bytes() - underWay.getFirst().offset;
        return ready.heldBytes() + earlyBytes + unsent.heldBytes() + sent;
    }

    private void finishIfDone() {
        if (phase == Phase.OPEN && endReceived && toldEnd && consumed == otherEnd) {
            tunnel.finish(this);
        }
    }

    /** Forgets what was to be sent. */
    void letGo() {
        underWay.forEach(Flight.Chunk::givenUp);
        underWay.clear();
        unsent.drop(unsent.bytes());
        early.clear();
        earlyBytes = 0;
        repeatAt = Long.MAX_VALUE;
    }
}
