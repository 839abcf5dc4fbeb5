package io.omerta.protocol.crypto;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.math.ec.rfc8032.Ed25519.PublicPoint;
import org.jspecify.annotations.Nullable;

/**
 * Verifies Ed25519 signatures (RFC 8032, 5.1.7), strictly: the public key and the point of the signature are canonical
 * encodings of points of the prime-order subgroup other than its neutral element, and the scalar is below the order.
 *
 * <p>Without the subgroup, verifiers that all follow the RFC disagree on some signatures (Chalkias, Garillot and
 * Nikolaenko, "Taming the many EdDSAs", 2020): those a signer makes on purpose, to split the witnesses who check them.
 * Within it the equations with and without cofactor agree, so that there is one answer.
 *
 * <p>A key that signs often gets an {@link Ed25519Table}. What that does not confirm is judged as without it.
 *
 * <p>Not for use by several threads.
 */
public final class Ed25519Verifier implements Verifier {
    /** True signatures that earn a key its table. Making one takes as long as a few of them, so that nobody gains by churn. */
    static final int SIGNATURES_BEFORE_TABLE = 16;

    private static final int TABLES_MAX = 128;

    private static final class Key {
        final PublicPoint point;
        int signatures;

        Key(PublicPoint point) {
            this.point = point;
        }
    }

    private final RecentlyUsed<PeerId, Ed25519Table> tables;

    /** Valid keys, decoded. Only these are kept, so that invalid ones displace nothing. */
    private final RecentlyUsed<PeerId, Key> keys;

    /** @param keysMax how many public keys are remembered as valid; checking one takes about as long as a signature */
    public Ed25519Verifier(int keysMax) {
        this.keys = new RecentlyUsed<>(keysMax);
        this.tables = new RecentlyUsed<>(Math.min(keysMax, TABLES_MAX));
    }

    @Override
    public boolean verify(PeerId signer, Hash message, Signature signature) {
        return verify(signer, message.toByteArray(), signature);
    }

    boolean verify(PeerId signer, byte[] message, Signature signature) {
        byte[] octets = signature.toByteArray();
        Ed25519Table table = tables.get(signer);
        if (table != null && table.confirms(message, octets)) {
            return true;
        }
        Key key = key(signer);
        if (key == null
                || !Ed25519.verify(octets, 0, key.point, message, 0, message.length)
                || !Ed25519.validatePublicKeyFull(octets, 0)) {
            return false;
        }
        if (++key.signatures == SIGNATURES_BEFORE_TABLE) {
            key.signatures = 0;
            tables.put(signer, new Ed25519Table(signer));
        }
        return true;
    }

    private @Nullable Key key(PeerId signer) {
        Key key = keys.get(signer);
        PublicPoint point = key == null ? Ed25519.validatePublicKeyFullExport(signer.toByteArray(), 0) : null;
        if (point != null) {
            key = new Key(point);
            keys.put(signer, key);
        }
        return key;
    }
}
