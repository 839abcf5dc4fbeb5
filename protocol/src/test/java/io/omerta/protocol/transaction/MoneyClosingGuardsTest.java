package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyForge.struct;
import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.Struct;
import org.junit.jupiter.api.Test;

/** A closing (02) is about its session's own lock. */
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
    void aConsumerStopsAskingWhenTheLockIsDue() {
        MoneyMachine consumer = running(1).beside(CONSUMER, "02", "Consumer");
        harness.peers.forEach(peer -> peer.isAsleep = peer.index != CONSUMER);
        harness.runSeconds(HOUR + MoneyHarness.GRACE_SECONDS - 60);
        assertEquals("CLOSING", consumer.state());
        harness.runSeconds(11 * 60);
        assertEquals("UNCLOSED", consumer.state());
    }
}
