package io.omerta.node.stream;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One side of everything that goes on between the consumer and the provider of one machine. It does nothing of its own accord:
 * a host brings messages and the time, in nanoseconds, calls {@link #flush} when it has brought all that it had, and {@link
 * #tick} at {@link #wakeAt}. Not for use by several threads.
 */
public final class Tunnel {
    /** Is told what comes through the tunnel. The tunnel may be used from within. */
    public interface Owner {
        /** The other side wants a stream; it is to be accepted or reset, now or later. */
        void asked(Stream stream);

        /** A stream that this side has asked for leads where it should. */
        void opened(Stream stream);

        /** There may be more to read, an end, or more room to write. */
        void changed(Stream stream);

        /** The other side has reset a stream. */
        void reset(Stream stream, Reason reason);

        /** A datagram has come. */
        void datagram(int machinePort, int address, int port, ByteBuffer content);

        /** The consumer wants to know whether the machine is there. */
        void probed(byte[] nonce);

        /** The provider says that it is. */
        void alive(byte[] nonce, byte[] key, byte[] signature);
    }

    /** How long good news for the other side may wait for company. */
    static final long DELAY_NANOS = 20_000_000;

    /** Streams at once, those included that the other side has not yet forgotten. */
    public static final int STREAMS_MAX = 1_024;

    private static final int STREAMS_OF_CONSUMER = 24;
    private static final int WINDOWS_BYTES = 16 << 20;
    private static final int FINISHED_MAX = 4_096;
    private static final int RESETS_REPEATED = 8;
    private static final long SOON_NANOS = 2_000_000_000L;
    private static final int DATAGRAMS_UNHEARD_MAX = 256;

    /** A datagram counts once more for each so many bytes. */
    private static final int DATAGRAM_BYTES = 4 << 10;

    private final long session;
    private final boolean provider;
    private final Flight flight;
    private final Owner owner;
    private final Consumer<byte[]> carrier;
    private final Map<Integer, Stream> streams = new LinkedHashMap<>();
    private final Set<Integer> finished = new LinkedHashSet<>();
    private final Set<Stream> owing = new LinkedHashSet<>();

    /** Over for both sides, but its owner has not read all of it. */
    private final Set<Stream> unread = new LinkedHashSet<>();

    private boolean isShort;
    private int next;
    private int otherLife;
    private long now;
    private boolean connected = true;
    private int datagramsSent;
    private int datagramsHeard;
    private int datagramsUntold;
    private long datagramAt;
    private long refused;

    /**
     * @param session the first eight octets of its id
     * @param life any number that another life of this side will hardly choose
     * @param carrier sends a message, or loses it; its first octet is the carrier's
     */
    public Tunnel(long session, boolean provider, int life, Flight flight, Owner owner, Consumer<byte[]> carrier) {
        this.session = session;
        this.provider = provider;
        this.flight = flight;
        this.owner = owner;
        this.carrier = carrier;
        // So that streams of an earlier life are not taken for new ones.
        this.next = (life << 8 & 0x7fffff00) | (provider ? 1 : 2);
    }

    /** The session of a message, or nothing if it is none. */
    public static @Nullable Long sessionOf(byte[] message) {
        return Messages.isWellFormed(message) ? ByteBuffer.wrap(message).getLong(Messages.SESSION_AT) : null;
    }

    /** Whether what runs in machines may have another stream: the last ones are the consumer's, who must always get in. */
    public boolean hasSpareStream() {
        return streams.size() < STREAMS_MAX - STREAMS_OF_CONSUMER;
    }

    /** Asks for a stream, or gives null if there are too many. */
    public @Nullable Stream open(Target target, long time) {
        now = time;
        if (streams.size() >= STREAMS_MAX) {
            return null;
        }
        Stream stream = new Stream(this, next, target, Stream.Phase.ASKING);
        next += 2;
        streams.put(stream.number, stream);
        stream.ask(now);
        return stream;
    }

    void sendQuestion(Stream stream) {
        Target target = stream.target;
        boolean hasAddress = provider || target.address() != 0;
        ByteBuffer question = begin(provider ? Messages.OPEN : Messages.CALL, stream.number, hasAddress ? 6 : 2)
                .putShort((short) target.port());
        carry((hasAddress ? question.putInt(target.address()) : question).array());
    }

    /** Takes a message of this session. */
    public void receive(byte[] message, long time) {
        now = time;
        ByteBuffer rest = ByteBuffer.wrap(message);
        int number = rest.getInt(Messages.NUMBER_AT);
        rest.position(Messages.REST_AT);
        switch (message[Messages.TYPE_AT]) {
            case Messages.OPEN, Messages.CALL -> asked(message[Messages.TYPE_AT], number, rest);
            case Messages.DATAGRAM -> datagram(number, rest);
            case Messages.HEARD -> {
                datagramsHeard = number;
                datagramAt = now;
            }
            case Messages.PROBE -> {
                if (counted(provider)) {
                    probed(number, rest);
                }
            }
            case Messages.ALIVE -> {
                if (!counted(!provider)) {
                    return;
                }
                byte[] nonce = new byte[Messages.NONCE_BYTES];
                byte[] key = new byte[32];
                byte[] signature = new byte[64];
                rest.get(nonce).get(key).get(signature);
                owner.alive(nonce, key, signature);
            }
            default -> ofStream(message, number, rest);
        }
    }

    private void asked(byte type, int number, ByteBuffer rest) {
        boolean odd = (number & 1) == 1;
        if (odd == provider || (type == Messages.OPEN) == provider) {
            refused++;
            return;
        }
        Stream known = streams.get(number);
        if (known != null) {
            if (known.phase == Stream.Phase.OPEN) {
                send(Messages.OPENED, number);
            }
            return;
        }
        if (finished.contains(number)) {
            return; // it was overtaken by all that followed from it
        }
        int port = Short.toUnsignedInt(rest.getShort());
        Target target = new Target(rest.hasRemaining() ? rest.getInt() : 0, port);
        if (streams.size() >= STREAMS_MAX) {
            sendReset(number, Reason.TOO_MANY);
            return;
        }
        Stream stream = new Stream(this, number, target, Stream.Phase.ASKED);
        streams.put(number, stream);
        owner.asked(stream);
    }

    private void ofStream(byte[] message, int number, ByteBuffer rest) {
        byte type = message[Messages.TYPE_AT];
        Stream stream = streams.get(number);
        if (type == Messages.RESET) {
            reset(stream, number, Reason.of(rest.get()));
            return;
        }
        if (stream == null) {
            // An answer would be repeated for ever if both sides had forgotten.
            if (type != Messages.CREDIT || !finished.contains(number)) {
                sendReset(number, Reason.LOST);
            }
            return;
        }
        if (stream.phase == Stream.Phase.ASKING) {
            stream.phase = Stream.Phase.OPEN; // also by what has overtaken the answer
            stream.hurry(Long.MAX_VALUE);
            owner.opened(stream);
        }
        if (stream.phase != Stream.Phase.OPEN) {
            return;
        }
        boolean changed =
                switch (type) {
                    case Messages.DATA -> counted(stream.take(rest.getLong(), message));
                    case Messages.END -> counted(stream.takeEnd(rest.getLong()));
                    case Messages.CREDIT -> {
                        boolean news = stream.takeCredit(rest.getLong(), rest.getLong(), now);
                        if (!news && stream.isSilent(now)) {
                            stream.tell(now, window());
                        }
                        yield news;
                    }
                    default -> false;
                };
        if (changed && stream.phase == Stream.Phase.OPEN) {
            owner.changed(stream);
        }
    }

    private boolean counted(boolean allowed) {
        refused += allowed ? 0 : 1;
        return allowed;
    }

    private void reset(@Nullable Stream stream, int number, Reason reason) {
        if (reason != Reason.CONFIRMED) {
            sendReset(number, Reason.CONFIRMED);
        }
        if (stream == null) {
            remember(number); // the question may have been overtaken
            return;
        }
        boolean told = stream.phase == Stream.Phase.RESETTING;
        boolean complete = stream.isComplete();
        if (!told && reason == Reason.CONFIRMED) {
            return; // of an earlier stream
        }
        finish(stream);
        if (!told && !complete) {
            owner.reset(stream, reason);
        } else if (stream.readable() > 0) {
            unread.add(stream);
        }
    }

    /** Sends a datagram at once, or drops it if the other side has not heard of many before it. */
    public void sendDatagram(int machinePort, int address, int port, ByteBuffer content, long time) {
        now = time;
        if (now - datagramAt > Stream.REPEAT_NANOS) {
            datagramsHeard = datagramsSent; // or nothing would ever go on after a loss
        }
        if (datagramsSent - datagramsHeard < DATAGRAMS_UNHEARD_MAX) {
            datagramAt = now;
            datagramsSent += weight(content);
            carry(begin(Messages.DATAGRAM, datagramsSent, 8 + content.remaining())
                    .putShort((short) machinePort)
                    .putShort((short) port)
                    .putInt(address)
                    .put(content)
                    .array());
        }
    }

    private static int weight(ByteBuffer content) {
        return 1 + content.remaining() / DATAGRAM_BYTES;
    }

    private void datagram(int number, ByteBuffer rest) {
        int machinePort = Short.toUnsignedInt(rest.getShort());
        int port = Short.toUnsignedInt(rest.getShort());
        int address = rest.getInt();
        datagramsUntold += weight(rest);
        if (datagramsUntold >= DATAGRAMS_UNHEARD_MAX / 4) {
            datagramsUntold = 0;
            send(Messages.HEARD, number);
        }
        owner.datagram(machinePort, address, port, rest);
    }

    /** Asks the provider to let the machine sign. */
    public void probe(byte[] nonce, int life) {
        carry(begin(Messages.PROBE, life, nonce.length).put(nonce).array());
    }

    private void probed(int life, ByteBuffer rest) {
        if (otherLife != 0 && otherLife != life) {
            loseAll(); // the other side has begun anew, and knows none of them
        }
        otherLife = life;
        byte[] nonce = new byte[Messages.NONCE_BYTES];
        rest.get(nonce);
        owner.probed(nonce);
    }

    /** Answers a probe. */
    public void answer(byte[] nonce, byte[] key, byte[] signature) {
        carry(begin(Messages.ALIVE, 0, Messages.ALIVE_BYTES)
                .put(nonce)
                .put(key)
                .put(signature)
                .array());
    }

    /** The link has reached the other side again, or has lost it. */
    public void connected(boolean isConnected, long time) {
        now = time;
        connected = isConnected;
        if (isConnected) {
            // The link may still bring what it holds; what it has given up is said again.
            streams.values().forEach(stream -> stream.hurry(now + SOON_NANOS));
            datagramsHeard = datagramsSent;
        }
    }

    /** Resets all streams, without a word to the other side. */
    public void loseAll() {
        for (Stream stream : List.copyOf(streams.values())) {
            boolean told = stream.phase == Stream.Phase.RESETTING;
            finish(stream);
            if (!told) {
                owner.reset(stream, Reason.LOST);
            }
        }
    }

    /** Sends what may be sent by now; also for the other tunnels of its flight, whose {@link #wakeAt} may change by it. */
    public void flush(long time) {
        now = time;
        flight.send(now);
        if (!owing.isEmpty()) {
            int window = window();
            for (Stream stream : new ArrayList<>(owing)) {
                if (stream.phase != Stream.Phase.OPEN) {
                    owing.remove(stream);
                } else {
                    long tellAt = stream.tellAt(now, window);
                    if (tellAt <= now) {
                        owing.remove(stream);
                        stream.tell(now, window);
                    } else if (tellAt == Long.MAX_VALUE) {
                        owing.remove(stream);
                    }
                }
            }
        }
    }

    private int window() {
        int part = isShort ? 0 : WINDOWS_BYTES / Math.max(1, streams.size());
        return Math.max(Stream.FIRST_WINDOW, Math.min(WindowSize.BYTES_MAX, part));
    }

    /** Says whether memory is short: the other side is then offered the smallest windows. */
    public void setShort(boolean isMemoryShort) {
        isShort = isMemoryShort;
    }

    /** The memory that the content of its streams takes. */
    public long heldBytes() {
        unread.removeIf(stream -> stream.readable() == 0);
        long bytes = 0;
        for (Stream stream : streams.values()) {
            bytes += stream.heldBytes();
        }
        for (Stream stream : unread) {
            bytes += stream.heldBytes();
        }
        return bytes;
    }

    /** Resets the stream that holds most, and tells the owner as of one that the other side has reset. */
    public void shed(long time) {
        now = time;
        List<Stream> all = new ArrayList<>(streams.values());
        all.addAll(unread);
        Stream largest = Collections.max(all, Comparator.comparingLong(Stream::heldBytes));
        largest.reset(Reason.TOO_MANY);
        owner.reset(largest, Reason.TOO_MANY);
    }

    /** When {@link #tick} has something to do. */
    public long wakeAt() {
        long at = owing.isEmpty() ? Long.MAX_VALUE : now + DELAY_NANOS;
        if (connected) {
            for (Stream stream : streams.values()) {
                at = Math.min(at, stream.repeatAt());
            }
        }
        return at;
    }

    /** Does what is due. */
    public void tick(long time) {
        now = time;
        if (connected) {
            for (Stream stream : List.copyOf(streams.values())) {
                if (stream.repeatAt() <= now) {
                    if (stream.phase == Stream.Phase.RESETTING && stream.repeats() >= RESETS_REPEATED) {
                        finish(stream);
                    } else {
                        stream.repeat(now);
                    }
                }
            }
        }
        flush(time);
    }

    /** How many streams there are. */
    public int size() {
        return streams.size();
    }

    /** Messages that the other side should not have sent. */
    public long refused() {
        return refused;
    }

    long now() {
        return now;
    }

    Flight flight() {
        return flight;
    }

    void wants(Stream stream) {
        flight.wants(stream);
    }

    void owes(Stream stream) {
        owing.add(stream);
    }

    void finish(Stream stream) {
        stream.letGo();
        stream.phase = Stream.Phase.OVER;
        streams.remove(stream.number);
        flight.forget(stream);
        owing.remove(stream);
        remember(stream.number);
    }

    private void remember(int number) {
        if (finished.size() >= FINISHED_MAX) {
            Iterator<Integer> oldest = finished.iterator();
            oldest.next();
            oldest.remove();
        }
        finished.add(number);
    }

    ByteBuffer begin(byte type, int number, int rest) {
        return Messages.begin(session, type, number, rest);
    }

    void send(byte type, int number) {
        carry(begin(type, number, 0).array());
    }

    void sendReset(int number, Reason reason) {
        carry(begin(Messages.RESET, number, 1).put((byte) reason.ordinal()).array());
    }

    void carry(byte[] message) {
        carrier.accept(message);
    }
}
