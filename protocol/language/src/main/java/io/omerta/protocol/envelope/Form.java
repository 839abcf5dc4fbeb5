package io.omerta.protocol.envelope;

import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.StructuralHash;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;

/** What all envelopes of one type of message to one role have in common. */
public final class Form {
    final String transaction;
    final int hashOfTransaction;
    final MessageModel message;
    final String recipientRole;

    /** The encoded header up to the session, and from there to the sender. */
    final byte[] beginning;

    final byte[] names;

    /** Stands for both in a hash. */
    final long mark;

    /** Place of the payload's field that names its session, or -1. */
    final int sessionField;

    final boolean isForEveryone;

    private final int headerBytes;

    /** @param recipientRole in which recipients are addressed */
    public Form(String transaction, MessageModel message, String recipientRole) {
        this.transaction = transaction;
        this.hashOfTransaction = transaction.hashCode();
        this.message = message;
        this.sessionField = message.sessionField();
        this.isForEveryone = recipientRole.equals(MessageModel.EVERYONE);
        this.recipientRole = recipientRole;
        CanonicalEncoder encoder = new CanonicalEncoder();
        this.beginning = encoder.beginList(Header.FIELDS)
                .append(new Value.Int(Header.VERSION))
                .append(new Text(transaction))
                .toByteArray();
        this.names = encoder.clear()
                .append(new Text(message.name()))
                .append(new Text(message.sender()))
                .append(new Text(recipientRole))
                .toByteArray();
        this.mark = new StructuralHash().add(beginning).add(names).high();
        this.headerBytes = beginning.length + names.length + 2 * (1 + Hash.BYTES) + 2 * (1 + PeerId.BYTES);
    }

    int headerBytes(long sequence) {
        return headerBytes + new Value.Int(sequence).encodedBytes();
    }
}
