package io.omerta.protocol.machine;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.language.model.Builtin;
import io.omerta.protocol.language.model.NativeModel;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import java.nio.ByteBuffer;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Everything that a step may learn besides its configuration and input. A host answers from its clock, its keys, its
 * chain and its libraries; a replay answers from a recording. During one step equal questions have equal answers, but
 * for {@link #randomBytes}.
 *
 * <p>An answer that is impossible is given by throwing {@link UnanswerableException}, which becomes a {@link Fault}.
 */
@API(status = API.Status.STABLE)
public interface Surroundings {
    /** The identity whose machine steps. */
    PeerId self();

    /** The session that the machine belongs to. */
    Hash session();

    /** Milliseconds since the epoch of the host's clock, at least 0. */
    long nowMillis();

    /** Bytes that nobody else can guess. */
    ByteString randomBytes(int count);

    /**
     * The delay of a randomised timeout: uniform between two bounds, both included. It comes from {@link #randomBytes}, so a
     * recording repeats it.
     *
     * @param timer its number within the actor
     */
    default long timeoutMillis(int timer, long shortest, long longest) {
        long drawn = ByteBuffer.wrap(randomBytes(Long.BYTES).toByteArray()).getLong();
        return shortest + Long.remainderUnsigned(drawn, longest - shortest + 1);
    }

    /** The hash of a value, see {@link io.omerta.protocol.crypto.Hasher}. */
    Hash hash(HashDomain domain, Value value);

    /** Signs as {@link #self()}. */
    Signature sign(Hash hash);

    /** Signs the hash of the struct of a shape and the first values, which are not changed afterwards. */
    default Signature sign(HashDomain domain, StructShape shape, Value[] values) {
        return sign(hash(domain, Struct.ofFirst(shape, values)));
    }

    boolean verify(PeerId signer, Hash hash, Signature signature);

    /** Whether the last field of a struct is a peer's signature of the hash of its {@link Struct#beginning beginning}. */
    default boolean verify(PeerId signer, HashDomain domain, Struct signed, StructShape unsigned) {
        return verify(signer, hash(domain, signed.beginning(unsigned)), (Signature) signed.get(unsigned.size()));
    }

    /**
     * The answer of a builtin that asks for a chain or for what is known of a peer: {@code READ} and {@code CHAIN_...}.
     * The own chain, as an argument, is {@link Value.Absent}.
     */
    Value ask(Builtin builtin, List<Value> arguments);

    /** The result of a native function; {@link Value.Absent} for {@code null}. */
    Value call(NativeModel function, List<Value> arguments);
}
