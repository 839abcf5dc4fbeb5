package io.omerta.protocol.transaction;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.util.Optional;
import java.util.OptionalLong;

/** Port: the machines that sessions are about, as a node can ask about them, without waiting. */
public interface ComputePort {
    /**
     * For a provider: what the machine of a session signs when it is asked, or nothing if it does not answer.
     *
     * @param nonce of the meter that asks; see {@link ComputeNatives#statement}
     */
    Optional<Signature> answer(Hash session, ByteString nonce);

    /** For a consumer: whether it has a connection to its machine. */
    boolean isConnected(Hash session, PeerId provider);

    /** For a provider: whether it has a machine for this session of a consumer until then, by its clock. */
    default boolean hasRoom(Hash session, PeerId consumer, long untilMillis) {
        return true;
    }

    /** For a provider: what an hour of the machine for this session costs, in micro-credits; empty if that never changes. */
    default OptionalLong hourlyMicros(Hash session, PeerId consumer) {
        return OptionalLong.empty();
    }
}
