package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyForge.struct;
import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import org.junit.jupiter.api.Test;

/** What the machines of a lock (00) refuse, beside the nearest thing that they take. */
class MoneyLockGuardsTest {
    private final MoneyHarness harness = MoneyHarness.ofAcquaintances(1);
    private final MoneyForge forge = new MoneyForge(harness);

    private MoneyMachine lock() {
        return forge.machine(CONSUMER, "00", harness.lock(CREDIT, 1, false), "Consumer");
    }

    /** A second lock, of which no witness hears. */
    private MoneyMachine unheard() {
        lock().await("DONE");
        MoneyScripts.lose(harness, "LOCK_PROPOSED");
        MoneyMachine consumer = lock();
        consumer.await("PROPOSED");
        return consumer;
    }

    private int signer(MoneyMachine consumer) {
        return harness.address((PeerId) ((ValueList) consumer.get("signers")).get(0))
                .orElseThrow();
    }

    @Test
    void silentWitnessesAreAskedOftenAtFirstAndAreNotGivenUpWhileTheyAreInOffice() {
        MoneyMachine consumer = unheard();
        harness.runSeconds(25 * 60);
        assertEquals("UNSIGNED", consumer.state());
        assertEquals(5 + 30, consumer.number("tries"));
    }

    @Test
    void aRefusalCountsOnlyWithGenuineLocks() {
        MoneyMachine consumer = unheard();
        Value forged = forge.spoiled(consumer.get("whole"));
        assertFalse(consumer.takes(signer(consumer), struct("LOCK_REFUSED", "line", ValueList.of(forged))));
        assertTrue(consumer.takes(signer(consumer), struct("LOCK_REFUSED", "line", ValueList.of())));
    }

    @Test
    void aProviderOffersItselfNothing() {
        ByteString salt = harness.salt(CONSUMER);
        Value until = new Value.Timestamp(harness.nowMillis() + 1_000 * HOUR);
        Struct request = struct(
                "LOCK_REQUEST",
                "salt amount serve_until meters before line",
                salt,
                new Value.Int(CREDIT),
                until,
                ValueList.of(),
                forge.hash(),
                ValueList.of());
        assertFalse(forge.machine(PROVIDER, "00", forge.session(PROVIDER, salt), "Provider")
                .takes(PROVIDER, request));
        assertTrue(forge.machine(PROVIDER, "00", forge.session(CONSUMER, salt), "Provider")
                .takes(CONSUMER, request));
    }

    @Test
    void theRiskIsBookedBeforeAMachineIsStarted() {
        MoneyMachine consumer = lock();
        consumer.beside(PROVIDER, "01", "Provider").await("STARTING");
        assertTrue(harness.provider()
                .money
                .belief()
                .riskOf((Hash) consumer.get("lock_hash"))
                .isPresent());
    }

    @Test
    void aWitnessSignsOnlyWhatTheOwnerProposesAndWhatHasBegun() {
        MoneyMachine consumer = unheard();
        Struct lock = (Struct) consumer.get("lock");
        int witness = signer(consumer);
        assertFalse(isConsidered(consumer, witness == 7 ? 6 : 7, lock));
        assertFalse(isConsidered(
                consumer, CONSUMER, Forge.changed(lock, "start", new Value.Timestamp(harness.nowMillis() + 1))));
        assertTrue(isConsidered(
                consumer, CONSUMER, Forge.changed(lock, "start", new Value.Timestamp(harness.nowMillis()))));
        assertEquals(1, harness.blocks(witness, "LOCK_WITNESSED").size());
    }

    private boolean isConsidered(MoneyMachine consumer, int author, Struct lock) {
        ByteString salt = harness.salt(author);
        Struct signed = forge.signed(harness.peers.get(author).identity, lock, (Struct) consumer.get("whole"));
        return forge.machine(signer(consumer), "00", forge.session(author, salt), "Witness")
                .takes(
                        author,
                        struct(
                                "LOCK_PROPOSED",
                                "salt lock line",
                                salt,
                                signed,
                                Forge.field(consumer.get("next"), "line")));
    }
}
