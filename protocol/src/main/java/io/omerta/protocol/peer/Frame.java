package io.omerta.protocol.peer;

import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.members.Membership;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message as it travels between two peers: one byte that says what it is, and the payload. See
 * {@code docs/encoding.md}.
 *
 * @param content not looked at
 */
public record Frame(Kind kind, Parcel content) {
    private static final List<Kind> KINDS = List.of(Kind.values());

    /** What a payload is. */
    public enum Kind {
        /** The envelope of a session's message. */
        SESSION(1, 512 << 10),
        /** A keepalive, or a step of a comparison. */
        GOSSIP(2, 3 << 18),
        /** A {@link ChainRequest}. */
        CHAIN_REQUEST(3, ChainRequest.ENCODED_BYTES_MAX),
        /** A {@link ChainPage}. */
        CHAIN_PAGE(4, ChainSegment.ENCODED_BYTES_MAX + 256),
        /** A message of the ledger, of version 2 or 3 as the network's terms say; peers of earlier versions ignore them. Tags 5 and 6 are taken. */
        MONEY(7, 3 << 18),
        /** A {@link ChainPage} of the sender's own chain that nobody has asked for; peers of earlier versions ignore it. */
        NEW_BLOCKS(8, ChainSegment.ENCODED_BYTES_MAX + 256),
        /** The {@link Feature}s that the sender offers; older releases ignore it. */
        FEATURES(9, Negotiation.PAYLOAD_BYTES_MAX),
        /** A step of comparing member lists, on links with {@link Feature#MEMBER_LISTS}. */
        MEMBERS(10, Membership.ENCODED_BYTES_MAX);

        private final byte tag;
        private final int payloadBytesMax;

        Kind(int tag, int payloadBytesMax) {
            this.tag = (byte) tag;
            this.payloadBytesMax = payloadBytesMax;
        }

        byte[] frame(byte[] payload) {
            return frame(new Parcel.Bytes(payload)).bytes();
        }

        Parcel frame(Parcel payload) {
            return new Parcel.Tagged(tag, payload);
        }
    }

    /** The envelope in the frame of a session's message, or null if bytes are no such frame. Nothing in it is verified. */
    public static @Nullable Envelope envelope(byte[] bytes) {
        Frame frame = parse(bytes);
        return frame == null || frame.kind() != Kind.SESSION ? null : Envelope.parse(frame.payload());
    }

    /** Like {@link #envelope}, for who needs no more than where the message belongs. */
    public static @Nullable Mail mail(Parcel parcel) {
        Frame frame = of(parcel);
        return frame == null || frame.kind() != Kind.SESSION ? null : Mail.in(frame.content());
    }

    /** The frame that carries an envelope. */
    public static byte[] ofSession(byte[] envelope) {
        return Kind.SESSION.frame(envelope);
    }

    /** The frame that bytes are, or null if they are none: empty, of an unknown kind, or longer than their kind may be. */
    static @Nullable Frame parse(byte[] bytes) {
        Kind kind = bytes.length == 0 ? null : kind(bytes[0], bytes.length - 1);
        return kind == null ? null : new Frame(kind, new Parcel.Bytes(Arrays.copyOfRange(bytes, 1, bytes.length)));
    }

    /** Like {@link #parse}, without the bytes if it was made as a frame. */
    static @Nullable Frame of(Parcel parcel) {
        if (!(parcel instanceof Parcel.Tagged tagged)) {
            return parse(parcel.bytes());
        }
        Kind kind = kind(tagged.tag(), tagged.content().length());
        return kind == null ? null : new Frame(kind, tagged.content());
    }

    static @Nullable Kind kind(byte tag, int payloadBytes) {
        for (int i = 0; i < KINDS.size(); i++) {
            if (KINDS.get(i).tag == tag && payloadBytes <= KINDS.get(i).payloadBytesMax) {
                return KINDS.get(i);
            }
        }
        return null;
    }

    public byte[] payload() {
        return content.bytes();
    }
}
