package io.omerta.protocol.crypto;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import org.apiguardian.api.API;

/** Port: signs as one peer. Whoever has it can sign for that peer and for no other. */
@API(status = API.Status.STABLE)
public interface Signer {
    /** The peer that signs. */
    PeerId peerId();

    /** The signature of a hash; the same each time. What is signed is always hashed first, in a {@link HashDomain}. */
    Signature sign(Hash message);

    /**
     * The signature of {@link Hasher#hash(HashDomain, StructShape, Value[])}.
     *
     * @param values the first of them, one for each field, are not changed afterwards
     */
    default Signature sign(Hasher hasher, HashDomain domain, StructShape shape, Value[] values) {
        return sign(hasher.hash(domain, shape, values));
    }
}
