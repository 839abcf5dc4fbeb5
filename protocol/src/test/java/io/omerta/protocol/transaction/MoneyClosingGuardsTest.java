package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyForge.struct;
import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import org.junit.jupiter.api.Test;

/** A closing (02) is about its session's own lock, and what is not closed is shown. */
class MoneyClosingGuardsTest {
    private static final int OTHER = 7;

    private final MoneyHarness harness = MoneyHarness.ofAcquaintances(1);
    private final MoneyForge forge = new MoneyForge(harness);

    private MoneyMachine running(long hours) {
        MoneyMachine consumer = forge.machine(CONSUMER, "01", harness.lock(4 * CREDIT, hours, false), "Consumer");
        harness.runSeconds(20);
        return consumer;
    }

    private Struct closed(MoneyMachine of) {
        return struct("CLOSED", "closing", forge.closing(PROVIDER, of.get("lock_hash")));
    }

    private Struct close(MoneyMachine of) {
        return struct(
                "CLOSE",
                "salt lock receipt",
                of.get("salt"),
                of.get("whole"),
                forge.receipt(CONSUMER, of.get("lock_hash"), CREDIT));
    }

    private Struct kept(MoneyMachine of) {
        Struct receipt = forge.receipt(CONSUMER, of.get("lock_hash"), CREDIT);
        return struct(
                "RECEIPT_KEPT",
                "salt claim",
                of.get("salt"),
                struct("ProvenClaim", "lock receipt metered", of.get("whole"), receipt, Value.Absent.INSTANCE));
    }

    @Test
    void onlyTheOwnerOfALockRecordsThatItHasPaid() {
        MoneyMachine own = running(1);
        assertFalse(own.beside(OTHER, "02", "Consumer").takes(PROVIDER, closed(own)));
        assertTrue(own.beside(CONSUMER, "02", "Consumer").takes(PROVIDER, closed(own)));
    }

    @Test
    void neitherSideClosesWithWhatIsOfAnotherLock() {
        MoneyMachine other = running(1);
        MoneyMachine own = running(1);
        MoneyMachine provider = own.beside(PROVIDER, "02", "Provider");
        MoneyMachine consumer = own.beside(CONSUMER, "02", "Consumer");
        assertFalse(provider.takes(CONSUMER, close(other)));

        MoneyScripts.lose(harness, "CLOSE");
        MoneyScripts.stop(harness, own.session());
        provider.await("AWAITING_LAST");
        assertFalse(provider.takes(CONSUMER, close(other)));
        assertFalse(consumer.takes(PROVIDER, closed(other)));
        assertTrue(provider.takes(CONSUMER, close(own)));
        consumer.await("PAID");
    }

    @Test
    void aKeeperKeepsOneLockAndShowsItsReceiptWhenTheProviderIsSilent() {
        MoneyMachine other = running(1);
        MoneyMachine own = running(1);
        MoneyMachine keeper = own.beside(OTHER, "02", "Witness");
        assertTrue(keeper.takes(PROVIDER, kept(own)));
        assertFalse(keeper.takes(PROVIDER, kept(other)));
        harness.provider().isAsleep = true;
        harness.runSeconds(HOUR + 20 * 60);
        assertEquals(CREDIT, harness.paid(2, (Hash) own.get("lock_hash")));
    }

    @Test
    void aProviderWithoutKeepersShowsItsReceiptBeforeItRests() {
        MoneyScripts.lose(harness, "RECEIPT_KEPT");
        MoneyMachine own = running(1);
        own.beside(PROVIDER, "01", "Provider")
                .takes(CONSUMER, struct("RECEIPT", "receipt", forge.receipt(CONSUMER, own.get("lock_hash"), CREDIT)));
        own.beside(PROVIDER, "02", "Provider").trigger("rest");
        harness.runSeconds(10);
        harness.provider().isAsleep = true;
        harness.runSeconds(HOUR + 120);
        assertEquals(CREDIT, harness.paid(2, (Hash) own.get("lock_hash")));
    }

    @Test
    void aProviderWhoseBooksHaveNoClaimGoesOnWithoutTellingKeepers() {
        MoneyScripts.answer(harness.provider(), "omerta.money", "newest_claim", Value.Absent.INSTANCE);
        MoneyMachine provider = running(1).beside(PROVIDER, "02", "Provider");
        long sent = harness.messages;
        provider.trigger("rest");
        assertEquals(sent, harness.messages);
        harness.assertSound();
    }

    @Test
    void aConsumerStopsAskingWhenNoClaimCanComeInTime() {
        MoneyMachine consumer = running(1).beside(CONSUMER, "02", "Consumer");
        harness.peers.forEach(peer -> peer.isAsleep = peer.index != CONSUMER);
        harness.runSeconds(3 * HOUR - 60);
        assertEquals("CLOSING", consumer.state());
        harness.runSeconds(11 * 60);
        assertEquals("UNCLOSED", consumer.state());
    }
}
