package io.omerta.protocol.envelope;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Everything about a message but its payload: what the sender of an envelope signs. The signature is over the encoding, so
 * that it is kept: who receives a header hashes the bytes that came.
 */
@API(status = API.Status.STABLE)
public final class Header {
    /** The version of the protocol that this implementation speaks. */
    public static final int VERSION = 1;

    static final int FIELDS = 10;
    private static final CanonicalDecoder DECODER = new CanonicalDecoder();

    private final long version;
    private final String transaction;
    private final Hash session;
    private final String message;
    private final String senderRole;
    private final String recipientRole;
    private final PeerId sender;
    private final PeerId recipient;
    private final long sequence;
    private final Hash bodyHash;
    private final ByteString encoded;

    /** @param fields of a header, see {@link #isHeader} */
    private Header(ValueList fields, ByteString encoded) {
        this.version = ((Value.Int) fields.get(0)).value();
        this.transaction = ((Text) fields.get(1)).text();
        this.session = (Hash) fields.get(2);
        this.message = ((Text) fields.get(3)).text();
        this.senderRole = ((Text) fields.get(4)).text();
        this.recipientRole = ((Text) fields.get(5)).text();
        this.sender = (PeerId) fields.get(6);
        this.recipient = (PeerId) fields.get(7);
        this.sequence = ((Value.Int) fields.get(8)).value();
        this.bodyHash = (Hash) fields.get(9);
        this.encoded = encoded;
    }

    /** The header that bytes are the encoding of, or null if they are none. Never throws. */
    static @Nullable Header parse(ByteString encoded) {
        return DECODER.decode(encoded) instanceof Decoded.Accepted accepted
                        && accepted.value() instanceof ValueList fields
                        && isHeader(fields)
                ? new Header(fields, encoded)
                : null;
    }

    private static boolean isHeader(ValueList fields) {
        return fields.size() == FIELDS
                && fields.get(0) instanceof Value.Int
                && fields.get(1) instanceof Text
                && fields.get(2) instanceof Hash
                && fields.get(3) instanceof Text
                && fields.get(4) instanceof Text
                && fields.get(5) instanceof Text
                && fields.get(6) instanceof PeerId
                && fields.get(7) instanceof PeerId
                && fields.get(8) instanceof Value.Int sequence
                && sequence.value() >= 0
                && fields.get(9) instanceof Hash;
    }

    /** The canonical encoding of the list of its fields. */
    ByteString encoded() {
        return encoded;
    }

    /** Of the protocol. */
    public long version() {
        return version;
    }

    /** The id of the transaction. */
    public String transaction() {
        return transaction;
    }

    public Hash session() {
        return session;
    }

    /** The name of the message. */
    public String message() {
        return message;
    }

    /** In which the sender speaks. */
    public String senderRole() {
        return senderRole;
    }

    /** In which the recipient is addressed. */
    public String recipientRole() {
        return recipientRole;
    }

    public PeerId sender() {
        return sender;
    }

    public PeerId recipient() {
        return recipient;
    }

    /** Distinguishes messages of one sender and type; at least 0. */
    public long sequence() {
        return sequence;
    }

    /** Of the encoded payload. */
    public Hash bodyHash() {
        return bodyHash;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Header that && encoded.equals(that.encoded);
    }

    @Override
    public int hashCode() {
        return encoded.hashCode();
    }

    @Override
    public String toString() {
        return transaction + "." + message + " " + sequence + " from " + senderRole + " " + sender + " to "
                + recipientRole + " " + recipient;
    }
}
