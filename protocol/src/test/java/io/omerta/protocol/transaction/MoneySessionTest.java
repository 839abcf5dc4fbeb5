package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.FUNDS;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static io.omerta.protocol.transaction.MoneyHarness.RATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a session costs, who is paid, and how much its parties say. */
class MoneySessionTest {
    private static final int ANOTHER = 7;

    private static void stop(MoneyHarness harness, Hash session) {
        harness.trigger(CONSUMER, new SessionKey("01@2", session, "Consumer"), "stop", new Value.EnumMember("DONE"));
    }

    private static long closed(MoneyHarness harness) {
        Struct block = harness.blocks(PROVIDER, "MONEY_CLOSED").get(0);
        return ((Value.Int) Forge.field(block, "closing", "total")).value();
    }

    @Test
    void aProviderIsPaidByTheSecondAndTheRestIsFreeAtOnce() {
        MoneyHarness harness = MoneyHarness.ofAcquaintances(3);
        Hash session = harness.lock(10 * CREDIT, 5, false);
        // It serves from its first state on, in which it looks more often whether it is paid.
        harness.runUntil(10, () -> harness.states("01", session).startsWith("METERED RUNNING"));
        harness.runSeconds(1_800);
        stop(harness, session);
        harness.runSeconds(10);
        long total = closed(harness);
        assertTrue(Math.abs(total - RATE / 2) <= RATE / HOUR, "half an hour costs " + total);
        assertEquals(total, harness.free(ANOTHER, PROVIDER));
        assertEquals(FUNDS - total - MoneyHarness.FEE, harness.free(ANOTHER, CONSUMER));
        assertEquals(1, harness.blocks(CONSUMER, "MONEY_PAID").size());
        harness.assertSound();
    }

    @Test
    void anHourCostsItsPartiesFewerThan400MessagesAndLessThan200Kilobytes() {
        MoneyHarness harness = MoneyHarness.ofAcquaintances(4);
        Hash session = harness.lock(10 * CREDIT, 5, false);
        harness.runSeconds(HOUR);
        stop(harness, session);
        harness.runSeconds(60);
        assertTrue(harness.messages < 400, harness.messages + " messages");
        assertTrue(harness.bytes < 200_000, harness.bytes + " bytes");
    }

    @Test
    void whoMakesManyLocksInARowShowsThoseThatOthersMayHaveMissed() {
        MoneyHarness harness = MoneyHarness.ofAcquaintances(5);
        for (int i = 0; i < 10; i++) {
            harness.lock(CONSUMER, 2, CREDIT, 1, false);
            harness.runSeconds(2);
        }
        harness.network.lose(packet -> packet.to() == PROVIDER);
        for (int i = 0; i < 3; i++) {
            harness.lock(CONSUMER, 2, CREDIT, 1, false);
            harness.runSeconds(2);
        }
        harness.network.heal();
        Hash session = harness.lock(CREDIT, 1, false);
        harness.runSeconds(5);
        assertEquals("SERVING", harness.state(PROVIDER, "00", session, "Provider"));
    }

    @Test
    void anAccountRentsFortyMachinesWithTheSameMeters() {
        MoneyHarness harness = MoneyHarness.ofAcquaintances(6);
        List<Hash> sessions = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            Hash session = harness.lock(CONSUMER, i < 30 ? PROVIDER : MoneyHarness.FIRST_OTHER, CREDIT / 4, 1, i < 30);
            harness.runSeconds(5);
            assertEquals("METERED", harness.state(CONSUMER, "01", session, "Consumer"), "machine " + i);
            if (i >= 30) {
                continue; // one of the meters has room left to be a provider
            }
            sessions.add(session);
            harness.trigger(
                    CONSUMER,
                    new SessionKey("01@2", session, "Consumer"),
                    "leave",
                    new Value.Int(CREDIT),
                    new Value.Timestamp(harness.nowMillis() + 1000 * HOUR));
        }
        harness.runSeconds(30);

        for (Hash session : sessions) {

            assertEquals(5, ((ValueList) harness.variable(CONSUMER, "01", session, "Consumer", "taken")).size());
        }
        harness.assertSound();
    }

    @Test
    void aCountThatFallsAndRisesAgainIsNeitherForgottenNorSeenTwice() {
        MoneyHarness harness = MoneyHarness.ofAcquaintances(7);
        MoneyForge forge = new MoneyForge(harness);
        Hash session = harness.lock(10 * CREDIT, 5, false);
        harness.runSeconds(605);
        Value lock = harness.variable(CONSUMER, "01", session, "Consumer", "lock_hash");
        Value seen = harness.variable(CONSUMER, "01", session, "Consumer", "seen");

        for (long countSeconds : new long[] {1, 500}) {
            forge.send(
                    "01@2",
                    session,
                    PROVIDER,
                    CONSUMER,
                    "Consumer",
                    forge.machineState(lock, countSeconds, true, Value.Absent.INSTANCE));
            harness.runSeconds(10);
            assertEquals(seen, harness.variable(CONSUMER, "01", session, "Consumer", "seen"));
        }
        harness.assertSound();
    }
}
