package io.omerta.node.identity;

import io.omerta.node.noise.StaticKey;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The statement of an identity that a machine speaks for it until some time. The machine's key is not part of it: who
 * verifies it knows the key from the handshake.
 *
 * @param identity who says so
 * @param notAfterMillis since 1970
 * @param signature of the identity
 */
public record MachineCertificate(PeerId identity, long notAfterMillis, Signature signature) {
    /** Length of the encoding. */
    public static final int BYTES = PeerId.BYTES + Long.BYTES + Signature.BYTES;

    private static final HashDomain DOMAIN = HashDomain.of("omerta.machine");

    /**
     * States that a machine speaks for the signer.
     *
     * @param machineKey public X25519 key of the machine
     * @param notAfterMillis since 1970, at least 0
     */
    public static MachineCertificate issue(Signer signer, byte[] machineKey, long notAfterMillis) {
        Hash statement = statement(signer.peerId(), machineKey, notAfterMillis);
        return new MachineCertificate(signer.peerId(), notAfterMillis, signer.sign(statement));
    }

    /** Whether it is true of the machine; it may no longer hold. */
    public boolean isTrueOf(byte[] machineKey, Verifier verifier) {
        return machineKey.length == StaticKey.BYTES
                && verifier.verify(identity, statement(identity, machineKey, notAfterMillis), signature);
    }

    private static Hash statement(PeerId identity, byte[] machineKey, long notAfterMillis) {
        return new Sha256Hasher()
                .hash(DOMAIN, ValueList.of(identity, ByteString.of(machineKey), new Value.Timestamp(notAfterMillis)));
    }

    /** Appends the encoding: identity, time, signature. */
    public void encode(ByteBuffer buffer) {
        buffer.put(identity.toByteArray()).putLong(notAfterMillis).put(signature.toByteArray());
    }

    /** Reads an encoding, or gives null if there is none. Nothing is verified. */
    public static @Nullable MachineCertificate decode(ByteBuffer buffer) {
        if (buffer.remaining() < BYTES) {
            return null;
        }
        byte[] identity = new byte[PeerId.BYTES];
        byte[] signature = new byte[Signature.BYTES];
        buffer.get(identity);
        long notAfterMillis = buffer.getLong();
        buffer.get(signature);
        return notAfterMillis < 0
                ? null
                : new MachineCertificate(PeerId.of(identity), notAfterMillis, Signature.of(signature));
    }
}
