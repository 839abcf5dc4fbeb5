package io.omerta.protocol.money;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.wire.PeerId;

/** What the money of a peer asks for. The order of calls is the order of effects. */
public interface MoneyEffects {
    /** Appends an encoded entry to the journal. */
    void append(byte[] entry);

    /** False where no node ever restarts, which saves the encoding. */
    boolean keepsEntries();

    /** Sends a message to a neighbour, after every entry appended before it is durable. It may be lost on the way. */
    void send(PeerId to, Parcel payload);
}
