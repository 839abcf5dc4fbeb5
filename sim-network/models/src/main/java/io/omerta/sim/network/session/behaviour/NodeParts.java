package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** What a behaviour can make a node of: machines under the node's own identity, and no other. */
@API(status = API.Status.STABLE)
public interface NodeParts {
    /** What the node signs with. */
    NodeIdentity identity();

    default PeerId peer() {
        return identity().peerId();
    }

    /** Those that the node takes part in. */
    List<TransactionSpec> transactions();

    /**
     * The id of a session that this identity opens.
     *
     * @param salt not used by it before
     */
    default Hash session(ByteString salt) {
        return SessionId.of(peer(), salt, identity().hasher());
    }

    /**
     * The same node under another identity: nobody has met it, and it owns nothing.
     *
     * @param number of the identity among the further ones of the node, from 1
     */
    NodeParts renamed(int number);

    /**
     * The machine of the node, whose owner goes on to command it.
     *
     * @param senses what it believes to see in place of what it sees
     */
    Machine observed(UnaryOperator<NativeLibrary> senses);

    /** Another machine under the same identity, of which the node's owner knows nothing. */
    Machine unobserved(UnaryOperator<NativeLibrary> senses);

    /** The node of a peer, or -1 if there is none. */
    int address(PeerId peer);

    /**
     * Statements of money that the node's own books have heard since it began, in order; more are added as they come.
     */
    List<Struct> heard();

    /** The envelope that a message of the node carries, or null if it is not one of a session. */
    @Nullable
    Envelope envelope(byte[] payload);

    /** The same for who needs no more than where the message belongs. */
    default @Nullable Mail mail(Parcel payload) {
        return envelope(payload.bytes());
    }

    /** The message that carries an envelope. */
    byte[] payload(byte[] envelope);

    /** Reports that the node has just sent or withheld something against the protocol. */
    default void deviated() {}

    /** The machine of an honest node. */
    default Machine honest() {
        return observed(UnaryOperator.identity());
    }
}
