package io.omerta.protocol.peer;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.v3.exchange.MessageCodec;
import io.omerta.protocol.v3.exchange.Place;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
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
        /** A message of the exchange of statements. Tags 2 to 6, and 8 to 10, are taken. */
        MONEY(7, 3 << 18);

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

    /** The frame that pushes any bytes as statements, for an attacker in a simulation that runs no peer. */
    public static Parcel telling(PeerId sender, List<ByteString> statements) {
        return Kind.MONEY.frame(new Parcel.Bytes(MessageCodec.encodeNews(new Place(0, sender, 0), false, statements)));
    }

    /** Whether a message is of the exchange of statements. */
    public static boolean isMoney(Parcel parcel) {
        Frame frame = of(parcel);
        return frame != null && frame.kind() == Kind.MONEY;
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
