package io.omerta.protocol.envelope;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Limits;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import org.jspecify.annotations.Nullable;

/**
 * Writes envelopes, as {@link EnvelopeCodec} reads them, into one buffer that it keeps. The payload stands at a fixed place and
 * the header is written before it, so that a payload for several recipients is encoded and hashed once. Not for use by several threads.
 */
public final class EnvelopeWriter {
    /** The tag and the length of the list, and the signature. */
    private static final int FRAME_BYTES = 2 + 1 + Signature.BYTES;

    private final Hasher hasher;
    private final CanonicalEncoder encoder = new CanonicalEncoder();

    private int bodyAt;
    private @Nullable Struct body;
    private @Nullable Hash bodyHash;

    public EnvelopeWriter(Hasher hasher) {
        this.hasher = hasher;
    }

    static int length(int headerBytes, int bodyBytes) {
        return Limits.requireSize(
                FRAME_BYTES + ByteString.encodedBytes(headerBytes) + ByteString.encodedBytes(bodyBytes));
    }

    byte[] buffer() {
        return encoder.buffer();
    }

    /** Where in the buffer the envelope begins; the byte before it is free. */
    int write(SealedMessage message) {
        Form form = message.form;
        int bodyBytes = message.body().encodedBytes();
        int before = message.length() - bodyBytes;
        Hash hash = writeBody(message.body(), before + 1);
        int headerAt = encoder.seek(bodyAt - before)
                .beginList(EnvelopeCodec.PARTS)
                .beginBytes(form.headerBytes(message.sequence))
                .length();
        encoder.appendEncoded(form.beginning)
                .append(message.session)
                .appendEncoded(form.names)
                .append(message.sender())
                .append(message.recipient)
                .appendInt(message.sequence)
                .append(hash);
        if (message.signature == null) {
            message.signature = message.signer.sign(
                    hasher.hash(EnvelopeCodec.HEADER, encoder.buffer(), headerAt, encoder.length()));
        }
        encoder.append(message.signature).beginBytes(bodyBytes);
        return bodyAt - before;
    }

    @SuppressWarnings("ReferenceEquality") // a broadcast sends one object
    private Hash writeBody(Struct next, int roomBefore) {
        if (bodyHash == null || next != body || roomBefore > bodyAt) {
            body = next;
            bodyAt = Math.max(bodyAt, roomBefore);
            encoder.seek(bodyAt).append(next);
            bodyHash = hasher.hash(EnvelopeCodec.BODY, encoder.buffer(), bodyAt, encoder.length());
        }
        return bodyHash;
    }
}
