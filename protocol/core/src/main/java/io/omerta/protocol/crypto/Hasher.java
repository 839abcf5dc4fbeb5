package io.omerta.protocol.crypto;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import java.util.Arrays;
import org.apiguardian.api.API;

/** Port: a collision-resistant hash of protocol values. */
@FunctionalInterface
@API(status = API.Status.STABLE)
public interface Hasher {
    /** The hash of a value in a domain. */
    Hash hash(HashDomain domain, Value value);

    /**
     * The hash of the struct of a shape and the first values, one for each of its fields.
     *
     * @throws IllegalArgumentException perhaps, if that struct would exceed the limits of values
     */
    default Hash hash(HashDomain domain, StructShape shape, Value[] values) {
        return hash(domain, Struct.ofFirst(shape, values));
    }

    /** The hash of {@link Struct#beginning}. */
    default Hash hashBeginning(HashDomain domain, Struct struct, StructShape shorter) {
        return hash(domain, struct.beginning(shorter));
    }

    /** The hash of the byte string that lies between two places of an array. */
    default Hash hash(HashDomain domain, byte[] bytes, int from, int to) {
        return hash(domain, ByteString.ofOwned(Arrays.copyOfRange(bytes, from, to)));
    }
}
