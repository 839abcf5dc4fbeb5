package io.omerta.protocol.envelope;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A message on its way.
 *
 * @param header what the signature is over
 * @param signature of the sender
 * @param body the canonical encoding of the payload
 */
@API(status = API.Status.STABLE)
public record Envelope(Header header, Signature signature, ByteString body) implements Mail {
    /**
     * The envelope that bytes are the encoding of, or null if they are none. Nothing in it is verified, see {@link
     * Admission}. Never throws.
     */
    public static @Nullable Envelope parse(byte[] bytes) {
        return EnvelopeCodec.decode(bytes);
    }

    @Override
    public String transaction() {
        return header.transaction();
    }

    @Override
    public Hash session() {
        return header.session();
    }

    @Override
    public String message() {
        return header.message();
    }

    @Override
    public PeerId sender() {
        return header.sender();
    }

    @Override
    public String recipientRole() {
        return header.recipientRole();
    }

    @Override
    public String senderRole() {
        return header.senderRole();
    }
}
