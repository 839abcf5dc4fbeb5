package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocksWithGraceTest {
    private static final long DAY = 24 * HOUR;

    private final MoneyHarness harness = MoneyHarness.ofAcquaintances(1, 2, MoneyHarness.SHIPPED);

    private Hash lock(long credits, long hours) {
        Hash session = harness.lock(credits * CREDIT, hours, false);
        harness.runSeconds(70);
        return session;
    }

    @ParameterizedTest
    @ValueSource(longs = {10, 60})
    void serviceEndsAtTheOfferedTime(long credits) {
        Hash session = lock(credits, 1);
        Hash lock = (Hash) harness.variable(CONSUMER, "00", session, "Consumer", "lock_hash");
        assertEquals(
                MoneyHarness.GRACE_SECONDS,
                harness.consumer().money.lock(lock).orElseThrow().graceSeconds());
        harness.runSeconds(HOUR - 80);
        assertEquals("METERED RUNNING", harness.states("01", session));
        harness.runSeconds(30);
        assertEquals("PAID CLOSED", harness.states("02", session));
        harness.assertSound();
    }

    @Test
    void aLargeGiftWaitsForItsRecipientForDays() {
        harness.provider().isAsleep = true;
        MoneyScripts.give(harness, PROVIDER, 90 * CREDIT);
        harness.runSeconds(9 * DAY);
        harness.provider().wake();
        harness.runSeconds(2 * HOUR);
        assertEquals(90 * CREDIT, harness.free(CONSUMER, PROVIDER));
        assertEquals(90 * CREDIT, harness.free(PROVIDER, PROVIDER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"now - HOUR", "asked"})
    void anOfferWhoseEndWouldBeReadAsGraceIsNotSigned(String offered) {
        MoneyScripts.answer(harness.provider(), "omerta.money", "would_begin", new Value.EnumMember("AT_ONCE"));
        harness.provider()
                .turnBad(Variant.of(ShippedTransactions.MONEY_LOCK)
                        .with("MIN(asked, now + SESSION_MAX - 2 * CLOCK_SKEW)", offered)
                        .compile());
        Hash session = lock(60, 50);
        assertEquals(
                new Text("the lock is malformed"), harness.variable(CONSUMER, "00", session, "Consumer", "reason"));
        assertEquals(0, harness.consumer().money.heldLocks());
    }
}
