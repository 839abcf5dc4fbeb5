package io.omerta.protocol.transaction;

import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;

/** What a session has cost its consumer. */
public final class SessionPayment {
    private SessionPayment() {}

    /**
     * What the provider has closed for; without a closing, what was signed, which is the most that it can claim.
     *
     * @param consumer its machine of {@link ShippedTransactions#CLOSING_V3}, which has not learnt what it owes if the provider has
     *     closed first
     */
    public static long micros(MachineView consumer) {
        Value total = consumer.variable("closing") instanceof Struct closing
                ? closing.get("total")
                : consumer.variable("total");
        return total instanceof Value.Int micros ? micros.value() : 0;
    }
}
