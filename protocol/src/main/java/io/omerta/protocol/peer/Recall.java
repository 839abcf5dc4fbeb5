package io.omerta.protocol.peer;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.BYTES;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.PeerView;
import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.chain.SignedHeader;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a peer that has just started, or come back, asks its neighbours: which of its own statements do you have? The answer is proved by its
 * own signatures. Frames of their own carry both, which peers of earlier versions ignore.
 */
public final class Recall {
    /** First byte of the question, which has no more, and of the answer. */
    private static final byte QUESTION = 5;

    private static final byte ANSWER = 6;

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

        /** As it travels. */
        public byte[] toFrame() {
            return frame(ANSWER, CODEC.encode(this));
        }
    }

    private Recall() {}

    /** Whether a message is the question; a peer is not bothered with it. */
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
        return (message.length > 1 && message[0] == ANSWER)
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
        List<ByteString> signed = peer.signedBy(asker).stream()
                .limit(STATEMENTS_MAX)
                .map(ByteString::of)
                .toList();
        return new Answer(peer.knowledge().view(asker).map(PeerView::head).orElse(null), signed);
    }

    /** The answer that a frame carries, or null. Nothing in it is verified. */
    static @Nullable Answer parse(byte[] frame) {
        if (frame.length < 2 || frame[0] != ANSWER) {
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
