package io.omerta.node.guest;

import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import io.omerta.node.stream.Target;
import io.omerta.node.stream.Tunnel;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a machine's network card is connected to. It does nothing of its own accord: a host brings frames and the time, in
 * nanoseconds, sends what {@link Frames} has after {@link #flush}, and calls {@link #tick} at {@link #wakeAt}. Not for use by
 * several threads.
 */
public final class VirtualNic {
    private static final int ICMP = 1;
    private static final int ECHO = 8;
    private static final int ARP_BYTES = 28;
    private static final int CONNECTIONS_MAX = Tunnel.STREAMS_MAX;
    /** Only from here on are forgotten connections reset, since a counterpart that reads slowly loses the rest by it. */
    private static final int CROWDED = CONNECTIONS_MAX * 3 / 4;

    private static final int UNANSWERED_MAX = 128;
    private static final long QUESTION_EVERY_NANOS = 2_000_000_000L;

    /** Somebody waits for the first answer. */
    private static final long FIRST_QUESTIONS_NANOS = 200_000_000;

    /** From here on the node chooses ports for connections to the machine. */
    private static final int FIRST_PORT = 20_000;

    private static final int PORTS = 40_000;

    private final int machine;
    private final Frames frames;
    private final IntSupplier random;
    private final Map<Long, Connection> connections = new LinkedHashMap<>();
    private final Map<Stream, Connection> byStream = new HashMap<>();
    private final Map<FrameFault, Long> faults = new EnumMap<>(FrameFault.class);
    private @Nullable Tunnel tunnel;
    private Consumer<FrameFault> onDrop = fault -> {};
    private long questionAt;
    private long answeredAt = Long.MIN_VALUE;
    private int nextPort;

    /**
     * @param machine its address
     * @param random numbers with which connections begin
     */
    public VirtualNic(int machine, Frames frames, IntSupplier random) {
        this.machine = machine;
        this.frames = frames;
        this.random = random;
    }

    /** Gives it the way to the consumer; nothing leads anywhere before. */
    public void connect(Tunnel toConsumer) {
        tunnel = toConsumer;
    }

    /** Takes a frame, which may be anything. */
    public void receive(ByteBuffer frame, long now) {
        if (frame.remaining() < Frames.ETHERNET_BYTES) {
            drop(FrameFault.LENGTH);
            return;
        }
        if (frames.isOverfull()) {
            drop(FrameFault.TOO_MANY);
            return;
        }
        int type = Short.toUnsignedInt(frame.getShort(frame.position() + 12));
        ByteBuffer content = frame.duplicate().position(frame.position() + Frames.ETHERNET_BYTES);
        if (type == Frames.ARP) {
            arp(content, now);
        } else if (type == Frames.IPV4) {
            packet(content, now);
        } else {
            drop(FrameFault.PROTOCOL);
        }
    }

    private void drop(FrameFault fault) {
        faults.merge(fault, 1L, Long::sum);
        onDrop.accept(fault);
    }

    /** Sets who is told of each frame that is dropped. */
    public void onDrop(Consumer<FrameFault> listener) {
        onDrop = listener;
    }

    /** The node stands for every address but the machine's own: so what is forbidden is refused, and not looked for. */
    private void arp(ByteBuffer content, long now) {
        if (content.remaining() < ARP_BYTES) {
            drop(FrameFault.LENGTH);
            return;
        }
        int at = content.position();
        int from = content.getInt(at + 14);
        int to = content.getInt(at + 24);
        if (content.getShort(at + 6) == 2) {
            if (from == machine) {
                answeredAt = now;
            } else {
                drop(FrameFault.SENDER);
            }
        } else if (to != machine && from == machine) {
            ask(2, to, from);
        }
    }

    /** @param operation 1 asks, 2 answers */
    private void ask(int operation, int from, int to) {
        ByteBuffer frame = frames.begin(Frames.ARP, ARP_BYTES);
        frame.putInt(1 << 16 | Frames.IPV4).putShort((short) 0x0604).putShort((short) operation);
        frames.putCard(Addresses.NODE_CARD_NUMBER);
        frame.putInt(from);
        frames.putCard(operation == 1 ? 0 : Addresses.MACHINE_CARD_NUMBER);
        frame.putInt(to);
        frames.end();
    }

    private void packet(ByteBuffer packet, long now) {
        int at = packet.position();
        int header = packet.remaining() < Frames.IP_BYTES ? 0 : (packet.get(at) & 15) * Integer.BYTES;
        if (header < Frames.IP_BYTES || packet.get(at) >> 4 != 4) {
            drop(header == 0 ? FrameFault.LENGTH : FrameFault.PROTOCOL);
            return;
        }
        int length = Short.toUnsignedInt(packet.getShort(at + 2));
        if (length < header || length > packet.remaining()) {
            drop(FrameFault.LENGTH);
            return;
        }
        if ((packet.getShort(at + 6) & 0x3fff) != 0) {
            drop(FrameFault.FRAGMENT);
            return;
        }
        int from = packet.getInt(at + 12);
        int to = packet.getInt(at + 16);
        int protocol = packet.get(at + 9);
        ByteBuffer content = packet.duplicate().limit(at + length).position(at + header);
        boolean asksForAddress = protocol == Frames.UDP && from == 0;
        if (from != machine && !asksForAddress) {
            drop(FrameFault.SENDER);
        } else if (protocol == Frames.UDP) {
            datagram(to, content, now);
        } else if ((to >>> 28) >= 14 || to == (Addresses.NETWORK | 255) || to == 0 || to == machine) {
            drop(FrameFault.RECEIVER);
        } else if (protocol == Segment.PROTOCOL) {
            segment(to, content, now);
        } else if (protocol == ICMP
                && to == Addresses.ROUTER
                && content.remaining() >= 8
                && content.get(at + header) == ECHO) {
            frames.beginPacket(ICMP, to, from, content.remaining()).putInt(0).put(content.position(at + header + 4));
            frames.endPacket(2, false);
        } else {
            drop(FrameFault.PROTOCOL);
        }
    }

    private void datagram(int to, ByteBuffer content, long now) {
        int at = content.position();
        int length = content.remaining() < Frames.UDP_BYTES ? 0 : Short.toUnsignedInt(content.getShort(at + 4));
        if (length < Frames.UDP_BYTES || length > content.remaining()) {
            drop(FrameFault.LENGTH);
            return;
        }
        int fromPort = Short.toUnsignedInt(content.getShort(at));
        int toPort = Short.toUnsignedInt(content.getShort(at + 2));
        ByteBuffer rest =
                content.limit(at + length).position(at + Frames.UDP_BYTES).slice();
        if (toPort == Dhcp.SERVER_PORT) {
            if (!Dhcp.answer(rest, machine, frames)) {
                drop(FrameFault.LENGTH);
            }
        } else if ((to >>> 28) >= 14 || to == (Addresses.NETWORK | 255) || to == 0) {
            drop(FrameFault.RECEIVER);
        } else if (tunnel != null) {
            tunnel.sendDatagram(fromPort, to, toPort, rest, now);
        }
    }

    private void segment(int to, ByteBuffer content, long now) {
        Segment segment = Segment.read(to, content);
        if (segment == null) {
            drop(FrameFault.LENGTH);
            return;
        }
        Connection connection = connections.get(Connection.key(segment.fromPort(), to, segment.toPort()));
        if (connection != null) {
            if (!connection.take(segment, now)) {
                forget(connection);
            }
        } else if ((segment.flags() & (Segment.SYN | Segment.ACK | Segment.RST)) == Segment.SYN) {
            begin(segment, now);
        } else if (!segment.has(Segment.RST)) {
            drop(FrameFault.NO_CONNECTION);
            refuse(segment);
        }
    }

    private void begin(Segment segment, long now) {
        if (unanswered() >= UNANSWERED_MAX) {
            drop(FrameFault.TOO_MANY); // not refused: the machine asks again, as of any busy server
            return;
        }
        Stream stream = tunnel == null || !tunnel.hasSpareStream() || connections.size() >= CONNECTIONS_MAX
                ? null
                : tunnel.open(new Target(segment.to(), segment.toPort()), now);
        if (stream == null) {
            drop(FrameFault.TOO_MANY);
            refuse(segment);
        } else {
            add(new Connection(frames, machine, segment, stream, random.getAsInt()));
        }
    }

    /** Connections that are asked for: each keeps a socket of the consumer busy. */
    private long unanswered() {
        return byStream.keySet().stream().filter(Stream::isAsking).count();
    }

    private void add(Connection connection) {
        connections.put(connection.key(), connection);
        byStream.put(connection.stream, connection);
    }

    private void forget(Connection connection) {
        connections.remove(connection.key());
        byStream.remove(connection.stream);
    }

    /** Answers what belongs to nothing, so that the machine does not wait. */
    private void refuse(Segment segment) {
        int length =
                segment.content().remaining() + (segment.has(Segment.SYN) ? 1 : 0) + (segment.has(Segment.FIN) ? 1 : 0);
        frames.beginPacket(Segment.PROTOCOL, segment.to(), machine, Segment.HEADER_BYTES)
                .putShort((short) segment.toPort())
                .putShort((short) segment.fromPort())
                .putInt(segment.has(Segment.ACK) ? segment.acknowledged() : 0)
                .putInt(segment.sequence() + length)
                .putShort((short) (5 << 12 | Segment.RST | Segment.ACK))
                .putShort((short) 0)
                .putInt(0);
        frames.endPacket(16, true);
    }

    /** The consumer wants to reach a port of the machine. */
    public void call(Stream stream, long now) {
        if (connections.size() >= CONNECTIONS_MAX || frames.isOverfull()) {
            stream.reset(Reason.TOO_MANY);
            return;
        }
        int port;
        do {
            port = FIRST_PORT + nextPort++ % PORTS;
        } while (connections.containsKey(Connection.key(stream.target().port(), Connection.caller(stream), port)));
        add(Connection.call(frames, machine, port, stream, random.getAsInt(), now));
    }

    /** The consumer has reached what the machine asked for. */
    public void opened(Stream stream, long now) {
        Connection connection = byStream.get(stream);
        if (connection != null) {
            connection.opened(now);
        }
    }

    /** A stream is no more. */
    public void reset(Stream stream) {
        Connection connection = byStream.get(stream);
        if (connection != null) {
            connection.refuse();
            forget(connection);
        }
    }

    /** A datagram has come for the machine. */
    public void datagram(int machinePort, int address, int port, ByteBuffer content) {
        if (frames.hasRoom()) {
            frames.datagram(address, port, machine, machinePort, content);
        }
    }

    /** Writes what the machine can take. */
    public void flush(long now) {
        for (Iterator<Connection> i = connections.values().iterator(); i.hasNext() && frames.hasRoom(); ) {
            i.next().flush(now);
        }
    }

    /** When {@link #tick} has something to do. */
    public long wakeAt() {
        long at = questionAt;
        for (Connection connection : connections.values()) {
            at = Math.min(at, connection.repeatAt());
        }
        return at;
    }

    /** Does what is due: asks the machine whether it is there, and repeats what it did not acknowledge. */
    public void tick(long now) {
        if (questionAt <= now) {
            questionAt = now + (answeredAt == Long.MIN_VALUE ? FIRST_QUESTIONS_NANOS : QUESTION_EVERY_NANOS);
            ask(1, Addresses.ROUTER, machine);
            if (connections.size() >= CROWDED && frames.hasRoom()) {
                connections.values().forEach(Connection::askIfForgotten);
            }
        }
        for (Iterator<Connection> i = connections.values().iterator(); i.hasNext(); ) {
            Connection connection = i.next();
            if (connection.repeatAt() <= now && !connection.repeat(now)) {
                i.remove();
                byStream.remove(connection.stream);
            }
        }
        flush(now);
    }

    /** When the machine's own system has answered last; {@link Long#MIN_VALUE} if it never has. */
    public long answeredAt() {
        return answeredAt;
    }

    /** Frames that were dropped, by reason. */
    public Map<FrameFault, Long> faults() {
        return new EnumMap<>(faults);
    }

    /** Connections that there are. */
    public int size() {
        return connections.size();
    }
}
