package io.omerta.node.peer;

import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.security.SecureRandom;
import java.util.List;

/** A payment for nothing in return, ready to be started by its {@link #command}. */
public record Gift(PeerId receiver, long micros, ByteString salt, Hash session) {
    static Gift of(PeerId giver, PeerId receiver, long micros) {
        byte[] random = new byte[Hash.BYTES];
        new SecureRandom().nextBytes(random);
        ByteString salt = ByteString.of(random);
        return new Gift(receiver, micros, salt, SessionId.of(giver, salt, new Sha256Hasher()));
    }

    /** The state machine that signs the lock of a gift. */
    public static SessionKey key(Hash session) {
        return new SessionKey(ShippedTransactions.MONEY_LOCK.id(), session, "Consumer");
    }

    public SessionCommand command() {
        return new SessionCommand.Trigger(key(session), "pay", List.of(salt, receiver, new Value.Int(micros)));
    }
}
