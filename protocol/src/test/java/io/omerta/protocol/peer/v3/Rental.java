package io.omerta.protocol.peer.v3;

import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;

/** One session of transactions 00 to 02 in a {@link Town}. */
record Rental(Resident consumer, Resident provider, Hash session) {
    String vmState() {
        return provider.state(ShippedTransactions.METERING, session, "Provider");
    }

    boolean isRunning() {
        return vmState().startsWith("RUNNING");
    }

    Hash lock() {
        return (Hash) consumer.variable(ShippedTransactions.MONEY_LOCK, session, "Consumer", "lock_hash");
    }

    /** What the consumer has signed. */
    long signedMicros() {
        Value total = consumer.variable(ShippedTransactions.CLOSING_V3, session, "Consumer", "total");
        return ((Value.Int) total).value();
    }

    String closingState() {
        return consumer.state(ShippedTransactions.CLOSING_V3, session, "Consumer");
    }

    void trigger(String name, Value... arguments) {
        consumer.trigger(new SessionKey(ShippedTransactions.METERING.id(), session, "Consumer"), name, arguments);
    }

    void stop() {
        trigger("stop", new Value.EnumMember("DONE"));
    }
}
