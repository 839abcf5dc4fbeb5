package io.omerta.node.guest;

import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import java.nio.ByteBuffer;

/**
 * The node's end of a TCP connection of the machine (RFC 9293). Its content is that of a stream: what the machine has
 * acknowledged is taken from it, and what the stream has room for is the window. If nothing is acknowledged for long, all is
 * sent again from there.
 */
final class Connection {
    private static final long PATIENCE_NANOS = 2_000_000_000L;
    private static final long CALL_AGAIN_NANOS = 1_000_000_000L;
    private static final int CALLS_MAX = 20;
    private static final int SCALE = 7;
    private static final int MSS = Dhcp.MTU - Frames.IP_BYTES - Segment.HEADER_BYTES;
    private static final int MSS_UNSAID = 536;
    private static final int WINDOW_FIELD_MAX = 0xffff;

    private enum State {
        /** The machine has asked; the consumer has not answered. */
        ASKING,
        /** The machine has been told that the way is there. */
        ANSWERED,
        /** The consumer has asked; the machine has not answered. */
        CALLING,
        OPEN
    }

    private final Frames frames;
    private final int machine;
    private final int machinePort;
    private final int other;
    private final int otherPort;
    final Stream stream;
    private final int begin;

    private State state;
    private long sent;
    private long acknowledged;
    private boolean endSent;
    private boolean endAcknowledged;
    private long window;
    private int mss = MSS_UNSAID;
    private int scale = -1;

    private int otherBegin;
    private long taken;
    private boolean machineEnded;
    private long offered;
    private boolean owesAcknowledgement;

    private long repeatAt = Long.MAX_VALUE;
    private int calls;

    /** A connection that the machine asks for. */
    Connection(Frames frames, int machine, Segment question, Stream stream, int begin) {
        this(frames, machine, question.fromPort(), question.to(), question.toPort(), stream, begin, State.ASKING);
        greet(question);
    }

    private Connection(
            Frames frames,
            int machine,
            int machinePort,
            int other,
            int otherPort,
            Stream stream,
            int begin,
            State state) {
        this.frames = frames;
        this.machine = machine;
        this.machinePort = machinePort;
        this.other = other;
        this.otherPort = otherPort;
        this.stream = stream;
        this.begin = begin;
        this.state = state;
    }

    /** A connection to a port of the machine. */
    static Connection call(Frames frames, int machine, int fromPort, Stream stream, int begin, long now) {
        Connection connection = new Connection(
                frames, machine, stream.target().port(), caller(stream), fromPort, stream, begin, State.CALLING);
        connection.sendGreeting(now);
        return connection;
    }

    /** Whom the machine sees: a neighbour, or its router in place of its consumer. */
    static int caller(Stream stream) {
        return stream.target().address() == 0
                ? Addresses.ROUTER
                : stream.target().address();
    }

    /** What tells it from other connections of the machine. */
    static long key(int machinePort, int other, int otherPort) {
        return (long) other << 32 | (long) machinePort << 16 | otherPort;
    }

    long key() {
        return key(machinePort, other, otherPort);
    }

    private void greet(Segment greeting) {
        otherBegin = greeting.sequence();
        mss = Math.min(MSS, greeting.mss() == 0 ? MSS_UNSAID : Math.max(64, greeting.mss()));
        scale = greeting.scale();
        window = greeting.window();
    }

    private void sendGreeting(long now) {
        boolean asks = state == State.CALLING;
        ByteBuffer packet = header(Segment.SYN | (asks ? 0 : Segment.ACK), begin, 4 + (asks || scale >= 0 ? 4 : 0), 0);
        packet.putInt(2 << 24 | 4 << 16 | MSS);
        if (asks || scale >= 0) {
            packet.putInt(1 << 24 | 3 << 16 | 3 << 8 | SCALE);
        }
        frames.endPacket(16, true);
        repeatAt = now + (asks ? CALL_AGAIN_NANOS : PATIENCE_NANOS);
    }

    /** Begins a segment; options and content follow. */
    private ByteBuffer header(int flags, int sequence, int optionBytes, int contentBytes) {
        boolean greeting = (flags & Segment.SYN) != 0;
        int length = Segment.HEADER_BYTES + optionBytes;
        int room = stream.room();
        int shift = greeting || scale < 0 ? 0 : SCALE;
        int field = Math.min(WINDOW_FIELD_MAX, room >> shift);
        offered = taken + ((long) field << shift);
        owesAcknowledgement = false;
        return frames.beginPacket(Segment.PROTOCOL, other, machine, length + contentBytes)
                .putShort((short) otherPort)
                .putShort((short) machinePort)
                .putInt(sequence)
                .putInt((flags & Segment.ACK) == 0 ? 0 : expected())
                .putShort((short) ((length / Integer.BYTES << 12) | flags))
                .putShort((short) field)
                .putInt(0);
    }

    private int expected() {
        return otherBegin + 1 + (int) taken + (machineEnded ? 1 : 0);
    }

    /** The consumer has reached what the machine asked for. */
    void opened(long now) {
        if (state == State.ASKING) {
            state = State.ANSWERED;
            sendGreeting(now);
        }
    }

    /** Ends it at once. */
    void refuse() {
        header(Segment.RST | Segment.ACK, begin + (state == State.ASKING ? 0 : 1 + (int) sent), 0, 0);
        frames.endPacket(16, true);
    }

    /** Takes a segment; gives whether the connection is still there. */
    boolean take(Segment segment, long now) {
        if (segment.has(Segment.RST)) {
            stream.reset(state == State.CALLING ? Reason.REFUSED : Reason.ABORTED);
            return false;
        }
        if (segment.has(Segment.SYN)) {
            takeGreeting(segment, now);
            return true;
        }
        if (!segment.has(Segment.ACK) || state == State.ASKING || state == State.CALLING) {
            return true;
        }
        if (state == State.ANSWERED) {
            state = State.OPEN;
            repeatAt = Long.MAX_VALUE;
        }
        takeAcknowledgement(segment, now);
        takeContent(segment);
        if (machineEnded && endAcknowledged) {
            acknowledge();
            return false;
        }
        return true;
    }

    private void acknowledge() {
        header(Segment.ACK, begin + 1 + (int) sent + (endSent ? 1 : 0), 0, 0);
        frames.endPacket(16, true);
    }

    private void takeGreeting(Segment segment, long now) {
        if (state == State.ANSWERED) {
            sendGreeting(now);
        } else if (state == State.CALLING && segment.has(Segment.ACK) && segment.acknowledged() == begin + 1) {
            greet(segment);
            state = State.OPEN;
            repeatAt = Long.MAX_VALUE;
            owesAcknowledgement = true;
            stream.accept();
        } else if (state == State.OPEN) {
            owesAcknowledgement = true;
        }
    }

    private void takeAcknowledgement(Segment segment, long now) {
        window = (long) segment.window() << Math.max(0, scale);
        int more = segment.acknowledged() - (begin + 1 + (int) acknowledged);
        long outstanding = sent - acknowledged;
        if (more <= 0 || more > outstanding + (endSent ? 1 : 0)) {
            return;
        }
        endAcknowledged = more > outstanding;
        int content = (int) Math.min(more, outstanding);
        acknowledged += content;
        stream.consume(content);
        repeatAt = sent > acknowledged || (endSent && !endAcknowledged) ? now + PATIENCE_NANOS : Long.MAX_VALUE;
    }

    private void takeContent(Segment segment) {
        ByteBuffer content = segment.content();
        int old = expected() - segment.sequence();
        boolean end = segment.has(Segment.FIN);
        if (!content.hasRemaining() && !end) {
            // Asks whether this side is still there, with a number that has been.
            owesAcknowledgement |= old > 0;
            return;
        }
        owesAcknowledgement = true;
        if (old < 0 || old > content.remaining() || machineEnded) {
            return;
        }
        content.position(content.position() + old);
        int length = Math.min(content.remaining(), stream.room());
        boolean whole = length == content.remaining();
        if (length > 0) {
            stream.write(content.limit(content.position() + length));
            taken += length;
        }
        if (end && whole) {
            machineEnded = true;
            stream.end();
        }
    }

    /** Sends what the machine can take, and acknowledges what it has sent. */
    void flush(long now) {
        if (state != State.OPEN) {
            return;
        }
        while (frames.hasRoom()) {
            int there = stream.readable() - (int) (sent - acknowledged);
            int length = (int) Math.min(Math.min(there, mss), acknowledged + window - sent);
            boolean last = length == there && stream.hasWholeContent() && !endSent;
            if (length <= 0 && !last) {
                break;
            }
            length = Math.max(0, length);
            int flags = Segment.ACK | (length == there ? Segment.PSH : 0) | (last ? Segment.FIN : 0);
            ByteBuffer packet = header(flags, begin + 1 + (int) sent, 0, length);
            stream.copy((int) (sent - acknowledged), length, packet);
            frames.endPacket(16, true);
            sent += length;
            endSent |= last;
            if (repeatAt == Long.MAX_VALUE) {
                repeatAt = now + PATIENCE_NANOS;
            }
        }
        boolean opensWindow = taken + stream.room() - offered >= Math.min(2 * MSS, Stream.WINDOW_STEP);
        if (owesAcknowledgement || (opensWindow && !machineEnded)) {
            acknowledge();
        }
    }

    /** Sends a number that has been: the machine answers with its window, or with a reset if it knows of no such connection. */
    private void provoke() {
        header(Segment.ACK, begin + (int) acknowledged, 0, 0);
        frames.endPacket(16, true);
    }

    /** Finds out whether the machine still waits. It forgets in silence what it has closed and its counterpart never does. */
    void askIfForgotten() {
        if (machineEnded && stream.isDelivered()) {
            provoke();
        }
    }

    long repeatAt() {
        return repeatAt;
    }

    /** Nothing was acknowledged for long; gives whether the connection is still there. */
    boolean repeat(long now) {
        repeatAt = Long.MAX_VALUE;
        switch (state) {
            case CALLING -> {
                if (++calls >= CALLS_MAX) {
                    stream.reset(Reason.UNREACHABLE);
                    return false;
                }
                sendGreeting(now);
            }
            case ANSWERED -> sendGreeting(now);
            case OPEN -> {
                sent = acknowledged;
                endSent = false;
                if (window == 0) {
                    provoke();
                    repeatAt = now + PATIENCE_NANOS;
                }
            }
            default -> {}
        }
        return true;
    }
}
