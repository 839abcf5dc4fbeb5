package io.omerta.protocol.envelope;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.wire.Hash;

/** Puts the messages of one machine into envelopes, for those who want the bytes at once. Not for use by several threads. */
public final class Sealing {
    private final String transaction;
    private final Hash session;
    private final Signer signer;
    private final EnvelopeWriter writer;

    /**
     * @param transaction id of the transaction
     * @param signer of the identity whose machine it is
     */
    public Sealing(String transaction, Hash session, Hasher hasher, Signer signer) {
        this.transaction = transaction;
        this.session = session;
        this.signer = signer;
        this.writer = new EnvelopeWriter(hasher);
    }

    /**
     * The bytes to send.
     *
     * @param recipientRole the role in which the recipient takes part, one of the message's recipients
     * @param sequence not used before for a message of the same type in the session
     * @throws IllegalArgumentException if the envelope would exceed the limits of values
     */
    public byte[] seal(MachineEffect.Send send, String recipientRole, long sequence) {
        return new SealedMessage(
                        writer, new Form(transaction, send.message(), recipientRole), session, signer, send, sequence)
                .bytes();
    }
}
