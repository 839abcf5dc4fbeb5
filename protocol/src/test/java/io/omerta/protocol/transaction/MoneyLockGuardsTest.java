package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** What the machines of a lock (00) refuse, beside the nearest thing that they take. */
class MoneyLockGuardsTest {
    private final MoneyHarness harness = MoneyHarness.ofAcquaintances(1);
    private final MoneyForge forge = new MoneyForge(harness);

    private MoneyMachine lock() {
        return forge.machine(CONSUMER, "00", harness.lock(CREDIT, 1, false), "Consumer");
    }

    @Test
    void aProviderOffersItselfNothing() {
        ByteString salt = harness.salt(CONSUMER);
        Struct request = forge.request(salt, ValueList.of());

        assertFalse(forge.machine(PROVIDER, "00", forge.session(PROVIDER, salt), "Provider")
                .takes(PROVIDER, request));
        assertTrue(forge.machine(PROVIDER, "00", forge.session(CONSUMER, salt), "Provider")
                .takes(CONSUMER, request));
    }

    @Test
    void aRequestShowsOnlySoManyLocks() {
        MoneyMachine consumer = lock();
        consumer.await("DONE");
        ByteString salt = harness.salt(CONSUMER);
        MoneyMachine provider = forge.machine(PROVIDER, "00", forge.session(CONSUMER, salt), "Provider");
        Value whole = consumer.get("whole");

        assertFalse(provider.takes(CONSUMER, forge.request(salt, ValueList.of(Collections.nCopies(9, whole)))));
        assertTrue(provider.takes(CONSUMER, forge.request(salt, ValueList.of(Collections.nCopies(8, whole)))));
    }

    @Test
    void aLockNeedsNoWitness() {
        harness.steward().isAsleep = true;
        lock().await("DONE");
        lock().await("DONE");
    }

    @Test
    void theRiskIsBookedBeforeAMachineIsStarted() {
        harness.steward().isAsleep = true;
        MoneyMachine consumer = lock();
        consumer.beside(PROVIDER, "01", "Provider").await("STARTING");

        assertEquals(MoneyHarness.RATE / 60, harness.riskMicros());
    }
}
