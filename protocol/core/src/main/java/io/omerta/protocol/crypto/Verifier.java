package io.omerta.protocol.crypto;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import org.apiguardian.api.API;

/** Port: tells true signatures from others. */
@FunctionalInterface
@API(status = API.Status.STABLE)
public interface Verifier {
    /** Whether the peer signed the hash. Never throws: a peer id that is no key has signed nothing. */
    boolean verify(PeerId signer, Hash message, Signature signature);

    /** Whether the last field of a struct is the peer's signature of {@link Hasher#hashBeginning the others}. */
    default boolean verify(PeerId signer, Hasher hasher, HashDomain domain, Struct signed, StructShape unsigned) {
        return verify(signer, hasher.hashBeginning(domain, signed, unsigned), (Signature) signed.get(unsigned.size()));
    }
}
