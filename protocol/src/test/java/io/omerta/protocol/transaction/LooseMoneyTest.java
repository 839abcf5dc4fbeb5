package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyForge.struct;
import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static io.omerta.protocol.transaction.MoneyHarness.RATE;
import static io.omerta.protocol.transaction.MoneyScripts.MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import org.junit.jupiter.api.Test;

/** A provider that has begun at once goes on for money that is not firm only as far as somebody carries the risk. */
class LooseMoneyTest {
    private static final int BUYER = 7;
    private static final long GIFT = 30 * CREDIT;

    private final MoneyHarness harness = MoneyHarness.ofAcquaintances(1);

    private Books books(int peer) {
        return harness.peers.get(peer).money.books();
    }

    private Hash lockOf(int consumer, Hash session) {
        return (Hash) harness.variable(consumer, "00", session, "Consumer", "lock_hash");
    }

    private long believedMicros() {
        return harness.provider().money.belief().believedMicros(harness.peer(BUYER), harness.nowMillis() / 1_000);
    }

    /** The provider asks what its books want to know, as a whole peer does. */
    private void runAMinute() {
        harness.provider().money.question().ifPresent(question -> {
            ByteString salt = harness.salt(PROVIDER);
            harness.trigger(
                    PROVIDER,
                    MoneyScripts.key("03@2", new MoneyForge(harness).session(PROVIDER, salt), "Requester"),
                    "query",
                    salt,
                    ValueList.of(question.witnesses()),
                    ValueList.of(question.locks()),
                    ValueList.of(question.accounts()));
        });
        harness.runSeconds(MINUTE);
    }

    /** The buyer is believed for one hour, and hires the machine for ten. */
    private Hash hire() {
        harness.provider().money.belief().believe(harness.peer(BUYER), RATE, harness.nowMillis() / 1_000);
        Hash session = harness.lock(BUYER, PROVIDER, 10 * RATE, 12, false);
        harness.runSeconds(10 * MINUTE);
        assertEquals("METERED", harness.state(BUYER, "01", session, "Consumer"));
        return session;
    }

    /** The buyer is given money, of which a rival is shown so much later; these peers hear of the gift some four minutes late. */
    private void giveContested(long rivalSeconds, int... late) {
        harness.runSeconds(5 * MINUTE);
        MoneyScripts.silence(harness, late);
        Hash gift = MoneyScripts.give(harness, BUYER, GIFT);
        harness.runSeconds(3 * MINUTE);
        harness.network.heal();
        harness.runSeconds(rivalSeconds - 4 * MINUTE);

        MoneyForge forge = new MoneyForge(harness);
        Struct lock = (Struct) harness.variable(CONSUMER, "00", gift, "Consumer", "lock");
        Struct whole = (Struct) harness.variable(CONSUMER, "00", gift, "Consumer", "whole");
        Struct rival =
                forge.signed(harness.consumer().identity, Forge.changed(lock, "amount", new Value.Int(1)), whole);
        ByteString salt = harness.salt(CONSUMER);
        forge.send(
                "00@2",
                forge.session(CONSUMER, salt),
                CONSUMER,
                2,
                "Witness",
                struct("LOCK_PROPOSED", "salt lock line", salt, rival, ValueList.of(rival)));
        harness.runSeconds(3 * HOUR);
        assertTrue(books(PROVIDER).own().counts(lockOf(CONSUMER, gift)));
        assertFalse(books(PROVIDER).firm().counts(lockOf(CONSUMER, gift)));
    }

    @Test
    void moneyThatCountsWithTheProviderAloneBuysTwoHoursAndWhatTheAllowanceCovers() {
        giveContested(62 * MINUTE, 2, 3, 4, 5, 6);
        Hash session = hire();
        // Two hours of service, a pause of as long, and an hour for the closing.
        for (int minute = 0; minute < 330; minute++) {
            runAMinute();
        }

        assertEquals(0, harness.paid(2, lockOf(BUYER, session)));
        assertEquals("ENDED", harness.state(PROVIDER, "01", session, "Provider"));
        long owed = ((Value.Int) harness.variable(PROVIDER, "01", session, "Provider", "owed")).value();
        assertEquals(2.0 * RATE, owed, RATE / 20.0);
        assertEquals(owed, harness.paid(PROVIDER, lockOf(BUYER, session)), RATE / 20.0);
        assertEquals(RATE, believedMicros(), "what counts here alone earns no belief");
    }

    @Test
    void moneyThatCountsWithAllIsServedWithoutAPauseAndCarriedByThoseWhoSaySo() {
        giveContested(70 * MINUTE);
        Hash session = hire();
        for (int minute = 10; minute < 180; minute++) {
            runAMinute();
            assertTrue(harness.state(PROVIDER, "01", session, "Provider").startsWith("RUNNING"), "minute " + minute);
        }

        Belief.Risk risk =
                harness.provider().money.belief().riskOf(lockOf(BUYER, session)).orElseThrow();
        assertEquals(10 * RATE, risk.knownMicros());
        assertTrue(risk.names().contains(harness.peer(2)));
    }

    @Test
    void aShortSessionEarnsBeliefOnceOthersSayThatItsMoneyCounts() {
        giveContested(70 * MINUTE);
        Hash session = hire();
        harness.trigger(BUYER, MoneyScripts.key("01@2", session, "Consumer"), "stop", new Value.EnumMember("DONE"));
        for (int minute = 0; minute < 80; minute++) {
            runAMinute();
        }

        assertEquals(RATE, believedMicros(), "a conflict may still arrive in the lock's second hour");

        for (int minute = 0; minute < 35; minute++) {
            runAMinute();
        }
        assertTrue(believedMicros() > RATE);
        assertEquals(RATE + harness.paid(2, lockOf(BUYER, session)), believedMicros());
    }

    @Test
    void freshMoneyIsServedOnWithoutMoreAtRisk() {
        harness.runSeconds(5 * MINUTE);
        MoneyScripts.give(harness, BUYER, GIFT);
        harness.runSeconds(65 * MINUTE);
        Hash session = hire();
        harness.runSeconds(4 * HOUR);

        assertEquals("METERED", harness.state(BUYER, "01", session, "Consumer"));
        assertFalse(harness.provider().money.belief().riskOf(lockOf(BUYER, session)).stream()
                .anyMatch(risk -> risk.knownMicros() + risk.strangersMicros() > RATE));
    }
}
