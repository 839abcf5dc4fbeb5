package io.omerta.node.mesh;

import io.omerta.node.identity.MachineCertificate;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Who a side of a handshake is: the payload of the message that carries its key.
 *
 * @param incarnation when the node began, in milliseconds since 1970: it grows when a node begins anew and has forgotten
 *     everything
 */
record Introduction(long incarnation, MachineCertificate certificate) {
    static final int BYTES = Long.BYTES + MachineCertificate.BYTES;

    void encode(ByteBuffer to) {
        to.putLong(incarnation);
        certificate.encode(to);
    }

    /** Reads what an array consists of after some bytes, or gives null if that is no introduction. */
    static @Nullable Introduction decode(byte[] payload, int at) {
        if (payload.length != at + BYTES) {
            return null;
        }
        ByteBuffer from = ByteBuffer.wrap(payload, at, BYTES);
        long incarnation = from.getLong();
        MachineCertificate certificate = MachineCertificate.decode(from);
        return certificate == null || incarnation < 0 ? null : new Introduction(incarnation, certificate);
    }
}
