package io.omerta.protocol.members;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A network key. It never enters a peer's inputs, so it is in no journal, recording or trace. */
public record SharedKey(ByteString secret) {
    public static final int BYTES = 32;

    private static final int ID_BYTES = 8;
    private static final HashDomain DOMAIN = HashDomain.of("omerta.members.key");

    /** A steward derives a key from a signature that it shows to nobody, and makes again whenever it needs the key. */
    public static SharedKey derive(Signer steward, Hasher hasher, Hash seed) {
        return new SharedKey(ByteString.of(
                hasher.hash(DOMAIN, steward.sign(hasher.hash(DOMAIN, seed))).toByteArray()));
    }

    /** Of a key that a member list names. */
    static SharedKey derive(NodeIdentity steward, Appointment origin, long number, Hash content) {
        Hash key = steward.hasher()
                .hash(
                        DOMAIN,
                        ValueList.of(
                                steward.secret(), Appointment.CODEC.toStruct(origin), new Value.Int(number), content));
        return new SharedKey(ByteString.of(key.toByteArray()));
    }

    /** The network's id under this key: the start of its SHA-256. */
    public String id() {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(secret.toByteArray()), 0, ID_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return "SharedKey[" + id() + "]";
    }
}
