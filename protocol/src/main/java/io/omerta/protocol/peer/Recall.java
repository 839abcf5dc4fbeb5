package io.omerta.protocol.peer;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.BYTES;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.PeerView;
import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.chain.SignedHeader;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a peer that has just started, or come back, asks its neighbours: which of its own statements do you have? The answer is proved by its
 * own signatures. Frames of their own carry both, which peers of earlier versions ignore.
 */
public final class Recall {
    /** First byte of the question, which has no more, and of the answer. */
    private static final byte QUESTION = 5;

    private static final byte ANSWER = 6;

    /** Begins the entry among an answer's statements that lists peers. Older programs skip it as a statement that they cannot read. */
    private static final byte[] PEERS = "\0peers".getBytes(StandardCharsets.US_ASCII);

    private static final int PEERS_MAX = 256;

    /** Older programs cut an answer to so many statements, and may thereby drop the last lock. */
    private static final int CUT_AT = 200;

    private static final int STATEMENTS_MAX = 256;
    private static final int ENCODED_BYTES_MAX = 1 << 18;

    /**
     * What a neighbour knows of the one who asks.
     *
     * @param head the highest head of his chain that it has seen, or null
     * @param statements what else it holds that he has signed, for whoever understands them
     */
    public record Answer(@Nullable SignedHeader head, List<ByteString> statements) {
        private static final RecordCodec<Answer> CODEC = new RecordCodec<>(
                new TypeDescriptor.StructOf(
                        StructShape.of("RECALLED", "version", "head", "statements"),
                        List.of(
                                UINT,
                                new TypeDescriptor.OptionalOf(SignedHeader.CODEC.type()),
                                new TypeDescriptor.ListOf(BYTES))),
                ENCODED_BYTES_MAX,
                Answer::toStruct,
                Answer::read);

        public Answer {
            statements = List.copyOf(statements);
            if (statements.size() > STATEMENTS_MAX) {
                throw new IllegalArgumentException(
                        "at most " + STATEMENTS_MAX + " statements are recalled, not " + statements.size());
            }
        }

        private Struct toStruct() {
            return Struct.of(
                    CODEC.type().shape(),
                    new Value.Int(1),
                    head == null ? Value.Absent.INSTANCE : SignedHeader.CODEC.toStruct(head),
                    ValueList.of(statements));
        }

        private static Answer read(List<Value> values) {
            return new Answer(
                    values.get(1) instanceof Value.Absent ? null : SignedHeader.CODEC.fromStruct(values.get(1)),
                    ((ValueList) values.get(2)).elements(ByteString.class));
        }

        /** The statements without the list of peers. */
        List<ByteString> signed() {
            return statements.stream().filter(entry -> !isPeerList(entry)).toList();
        }

        /** The other peers that the sender knows of; empty if its program does not tell. */
        Optional<List<PeerId>> peers() {
            return statements.stream().filter(Recall::isPeerList).findFirst().map(Recall::readPeers);
        }

        boolean mayLackLastLock() {
            return statements.size() >= CUT_AT && peers().isEmpty();
        }

        /** As it travels. */
        public byte[] toFrame() {
            return frame(ANSWER, CODEC.encode(this));
        }
    }

    private Recall() {}

    /** Whether a message is the question. */
    public static boolean isQuestion(byte[] frame) {
        return frame.length == 1 && frame[0] == QUESTION;
    }

    /** Whether a message asks for nothing but what a peer has signed: the question, or blocks of its chain. */
    public static boolean asksOf(PeerId owner, byte[] message) {
        Frame frame = frameOf(Frame.Kind.CHAIN_REQUEST, message);
        return isQuestion(message)
                || (frame != null
                        && ChainRequest.CODEC.parse(frame.payload()) instanceof Parsed.Read<ChainRequest> read
                        && read.record().owner().equals(owner));
    }

    /** Whether a message answers {@linkplain #asksOf that}, if it goes to that peer. */
    public static boolean tellsOf(PeerId owner, byte[] message) {
        Frame frame = frameOf(Frame.Kind.CHAIN_PAGE, message);
        return isAnswer(message)
                || (frame != null
                        && ChainPage.CODEC.parse(frame.payload()) instanceof Parsed.Read<ChainPage> read
                        && read.record().owner().equals(owner));
    }

    private static @Nullable Frame frameOf(Frame.Kind kind, byte[] message) {
        Frame frame = Frame.parse(message);
        return frame != null && frame.kind() == kind ? frame : null;
    }

    static byte[] question() {
        return new byte[] {QUESTION};
    }

    /** What a peer knows of a neighbour who asks. */
    public static Answer of(Peer peer, PeerId asker) {
        return peer.recalled(asker);
    }

    /**
     * @param signed the statements of the one who asks
     * @param met peers that the ledger may not know
     */
    static Answer of(@Nullable PeerLedger money, Optional<PeerView> view, List<byte[]> signed, Collection<PeerId> met) {
        List<ByteString> entries = new ArrayList<>();
        if (money != null) {
            signed.forEach(statement -> entries.add(ByteString.of(statement)));
            entries.add(peerList(Stream.concat(met.stream(), peersOf(money))));
        }
        return new Answer(view.map(PeerView::head).orElse(null), entries);
    }

    /** The peers that a node trusts or has in its ledger. */
    static Stream<PeerId> peersOf(PeerLedger money) {
        return Stream.concat(money.belief().known().stream(), money.accounts());
    }

    private static ByteString peerList(Stream<PeerId> peers) {
        List<PeerId> listed = peers.distinct().limit(PEERS_MAX).toList();
        ByteBuffer bytes =
                ByteBuffer.allocate(PEERS.length + listed.size() * PeerId.BYTES).put(PEERS);
        listed.forEach(peer -> bytes.put(peer.toByteArray()));
        return ByteString.ofOwned(bytes.array());
    }

    private static boolean isPeerList(ByteString entry) {
        return entry.length() % PeerId.BYTES == PEERS.length
                && Arrays.equals(entry.toByteArray(), 0, PEERS.length, PEERS, 0, PEERS.length);
    }

    private static List<PeerId> readPeers(ByteString entry) {
        byte[] bytes = entry.toByteArray();
        List<PeerId> peers = new ArrayList<>();
        for (int at = PEERS.length; at < bytes.length && peers.size() < PEERS_MAX; at += PeerId.BYTES) {
            peers.add(PeerId.of(Arrays.copyOfRange(bytes, at, at + PeerId.BYTES)));
        }
        return peers;
    }

    static boolean isAnswer(byte[] frame) {
        return frame.length > 1 && frame[0] == ANSWER;
    }

    /** The answer that a frame carries, or null. Nothing in it is verified. */
    static @Nullable Answer parse(byte[] frame) {
        if (!isAnswer(frame)) {
            return null;
        }
        byte[] content = new byte[frame.length - 1];
        System.arraycopy(frame, 1, content, 0, content.length);
        return Answer.CODEC.parse(content) instanceof Parsed.Read<Answer> read ? read.record() : null;
    }

    private static byte[] frame(byte tag, byte[] content) {
        byte[] frame = new byte[1 + content.length];
        frame[0] = tag;
        System.arraycopy(content, 0, frame, 1, content.length);
        return frame;
    }
}
