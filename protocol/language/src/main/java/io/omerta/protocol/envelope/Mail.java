package io.omerta.protocol.envelope;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A message as far as it says where it belongs. Nothing of that is believed before its {@link Admission}. */
@API(status = API.Status.STABLE)
public sealed interface Mail permits Envelope, SealedMessage {
    /** The id of the transaction. */
    String transaction();

    Hash session();

    /** The name of the message. */
    String message();

    PeerId sender();

    String senderRole();

    String recipientRole();

    /** Whether it is for every machine that its recipient has in the session. */
    default boolean isForEveryone() {
        return recipientRole().equals(MessageModel.EVERYONE);
    }

    /** A hash of its transaction and session, by which a node looks for its machines. */
    default int route() {
        return route(transaction(), session());
    }

    static int route(String transaction, Hash session) {
        return route(transaction.hashCode(), session);
    }

    static int route(int hashOfTransaction, Hash session) {
        return session.hashCode() + hashOfTransaction;
    }

    /** What a parcel holds, or null if it is no envelope. */
    static @Nullable Mail in(Parcel parcel) {
        return parcel instanceof SealedMessage sealed ? sealed : Envelope.parse(parcel.bytes());
    }
}
