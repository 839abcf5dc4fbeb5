package io.omerta.protocol.envelope;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import org.jspecify.annotations.Nullable;

/** A message as far as it says where it belongs. Nothing of that is believed before its {@link Admission}. */
public sealed interface Mail permits Envelope, SealedMessage {
    /** The id of the transaction. */
    String transaction();

    Hash session();

    /** The name of the message. */
    String message();

    PeerId sender();

    String senderRole();

    String recipientRole();

    /** What a parcel holds, or null if it is no envelope. */
    static @Nullable Mail in(Parcel parcel) {
        return parcel instanceof SealedMessage sealed ? sealed : Envelope.parse(parcel.bytes());
    }
}
