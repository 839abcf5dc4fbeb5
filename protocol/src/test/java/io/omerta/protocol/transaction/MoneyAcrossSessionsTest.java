package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import org.junit.jupiter.api.Test;

/** What is genuine in one session, or of one lock, gets nobody anything in another. */
class MoneyAcrossSessionsTest {
    private static final int ACCOMPLICE = 7;

    private final MoneyHarness harness = MoneyHarness.ofAcquaintances(1);
    private final MoneyForge forge = new MoneyForge(harness);

    private Value of(Hash session, String variable) {
        return harness.variable(CONSUMER, "00", session, "Consumer", variable);
    }

    @Test
    void whatMetersOfAnotherLockHaveSignedCostsAConsumerNothing() {
        MoneyScripts.give(harness, ACCOMPLICE, 11 * CREDIT);
        harness.runSeconds(HOUR + 300);
        Hash theirs = harness.lock(ACCOMPLICE, PROVIDER, 10 * CREDIT, 5, true);
        Hash session = harness.lock(10 * CREDIT, 5, false);
        harness.runSeconds(60);
        Value metered = forge.metered(
                ACCOMPLICE, harness.variable(ACCOMPLICE, "00", theirs, "Consumer", "lock_hash"), 10 * CREDIT);
        Value signed = harness.variable(CONSUMER, "01", session, "Consumer", "total");

        forge.send(
                "01@2",
                session,
                PROVIDER,
                CONSUMER,
                "Consumer",
                forge.machineState(of(session, "lock_hash"), 55, true, metered));

        assertEquals(signed, harness.variable(CONSUMER, "01", session, "Consumer", "total"));
    }
}
