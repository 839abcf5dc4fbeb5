package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyForge.struct;
import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static io.omerta.protocol.transaction.MoneyHarness.RATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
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

    @Test
    void aLockIsNotClosedBehindItsMachineAlsoAfterARestart() {
        Hash session = harness.lock(10 * CREDIT, 5, false);
        harness.runSeconds(60);
        harness.provider().restart();
        ByteString salt = harness.salt(CONSUMER);
        Hash lock = (Hash) of(session, "lock_hash");
        Struct close =
                struct("CLOSE", "salt lock receipt", salt, of(session, "whole"), forge.receipt(CONSUMER, lock, 1));

        forge.send(
                "02@3",
                SessionId.of(harness.peer(CONSUMER), salt, harness.hasher),
                CONSUMER,
                PROVIDER,
                "Provider",
                close);
        harness.runSeconds(7 * HOUR);

        long owed = ((Value.Int) harness.variable(PROVIDER, "01", session, "Provider", "owed")).value();
        assertTrue(
                owed - harness.paid(2, lock) <= RATE / 60, () -> "served " + owed + ", paid " + harness.paid(2, lock));
    }

    @Test
    void oneLockBuysOneMachineAlsoIfTwoOffersWereMadeInTheSameMillisecond() {
        Hash session = harness.lock(10 * CREDIT, 5, false);
        harness.runUntil(
                5, () -> harness.state(PROVIDER, "00", session, "Provider").equals("OFFERED"));
        ByteString salt = harness.salt(CONSUMER);
        Hash second = SessionId.of(harness.peer(CONSUMER), salt, harness.hasher);
        forge.send(
                "00@2",
                second,
                CONSUMER,
                PROVIDER,
                "Provider",
                struct(
                        "LOCK_REQUEST",
                        "salt amount serve_until meters before line",
                        salt,
                        of(session, "amount"),
                        of(session, "serve_until"),
                        ValueList.of(),
                        Forge.field(of(session, "next"), "before"),
                        ValueList.of()));
        harness.runSeconds(5);

        forge.send("00@2", second, CONSUMER, PROVIDER, "Provider", struct("LOCK_MADE", "lock", of(session, "whole")));
        for (int seconds = 10; seconds <= 600; seconds += 10) {
            harness.runSeconds(10);
            Struct receipt = forge.receipt(CONSUMER, of(session, "lock_hash"), RATE * seconds / HOUR);
            forge.send("01@2", second, CONSUMER, PROVIDER, "Provider", struct("RECEIPT", "receipt", receipt));
        }

        assertTrue(harness.state(PROVIDER, "01", session, "Provider").startsWith("RUNNING"));
        assertFalse(harness.state(PROVIDER, "01", second, "Provider").startsWith("RUNNING"));
    }

    @Test
    void theClosingOfAnotherLockEndsNoSession() {
        Hash earlier = harness.lock(CONSUMER, 2, CREDIT, 1, false);
        harness.runSeconds(60);
        Hash session = harness.lock(10 * CREDIT, 5, false);
        harness.runSeconds(60);

        forge.send(
                "02@3",
                session,
                2,
                CONSUMER,
                "Consumer",
                struct("CLOSED", "closing", forge.closing(2, of(earlier, "lock_hash"))));
        harness.runSeconds(5);

        assertEquals("METERED", harness.state(CONSUMER, "01", session, "Consumer"));
    }

    @Test
    void whatWasPaidAheadForNothingIsLostWhateverReasonTheProviderGives() {
        MoneyScripts.answer(harness.provider(), "omerta.money", "ahead_asked", new Value.Int(30_000));
        harness.machineMillis = 10_000_000;
        Hash session = harness.lock(CREDIT, 1, false);
        harness.runSeconds(5);

        forge.send(
                "01@2",
                session,
                PROVIDER,
                CONSUMER,
                "Consumer",
                struct("STOPPED", "reason", new Value.EnumMember("DONE")));

        assertEquals(new Value.Int(RATE / 120), harness.variable(CONSUMER, "01", session, "Consumer", "lost"));
    }

    @Test
    void whatARivalVoidsAfterTheClosingStaysAtRisk() {
        MoneyPeer steward = harness.steward();
        harness.runSeconds(HOUR);
        MoneyScripts.silence(harness, steward.index);
        Hash session = harness.lock(10 * CREDIT, 5, false);
        harness.runSeconds(50 * 60);
        MoneyScripts.stop(harness, session);
        harness.runSeconds(60);
        Hash lock = (Hash) of(session, "lock_hash");
        assertTrue(harness.paid(2, lock) > 0);
        Struct other = Forge.changed((Struct) of(session, "lock"), "amount", new Value.Int(CREDIT));

        forge.show(CONSUMER, steward.index, forge.signed(harness.consumer().identity, other, (Struct)
                of(session, "whole")));
        harness.runSeconds(HOUR);
        assertTrue(steward.money.firm().counts(forge.hash(other)));
        harness.consumer().isAsleep = true; // an honest ledger would repeat the lock that has lost
        harness.network.heal();
        steward.meetAll();
        harness.runSeconds(3 * HOUR);

        assertEquals(0, harness.paid(2, lock), "voided");
        assertEquals(RATE * 50 / 60.0, harness.riskMicros(), RATE / 60.0, "50 minutes are lost");
    }

    @Test
    void allThatIsServedIsAtRiskUntilTheLockIsFirmAlsoAfterARestart() {
        harness.steward().isAsleep = true;
        Hash session = harness.lock(10 * CREDIT, 5, false);
        harness.runSeconds(90 * 60);
        MoneyScripts.stop(harness, session);
        harness.runSeconds(60);

        harness.provider().restart();

        assertEquals(1.5 * RATE, harness.riskMicros(), RATE / 60.0);
        harness.steward().wake();
        harness.runSeconds(HOUR);
        assertEquals(0, harness.riskMicros());
    }

    @Test
    void aLockThatIsClosedBeforeItsMachineBeginsIsNotServed() {
        MoneyHarness strangers = MoneyHarness.ofStrangers(1);
        Hash session = strangers.lock(10 * CREDIT, 5, false);
        strangers.runSeconds(10);
        assertEquals("WATCHING", strangers.state(PROVIDER, "00", session, "Provider"));

        close(strangers, session, session);
        strangers.runSeconds(200);

        assertEquals("DECLINED", strangers.state(PROVIDER, "00", session, "Provider"));
    }

    @Test
    void anotherLockDoesNotUseUpTheSettlementOfASession() {
        Hash earlier = harness.lock(CREDIT, 1, false);
        harness.runSeconds(10);
        harness.machineMillis = 60_000;
        Hash session = harness.lock(10 * CREDIT, 5, false);
        harness.runSeconds(10);

        close(harness, session, earlier);
        harness.runSeconds(200);

        assertEquals("KEEPING", harness.state(PROVIDER, "02", session, "Provider"));
    }

    /** The consumer asks in one session to close the lock of that or another one for nothing. */
    private static void close(MoneyHarness harness, Hash session, Hash ofLock) {
        MoneyForge forge = new MoneyForge(harness);
        forge.send(
                "02@3",
                session,
                CONSUMER,
                PROVIDER,
                "Provider",
                struct(
                        "CLOSE",
                        "salt lock receipt",
                        harness.variable(CONSUMER, "00", session, "Consumer", "salt"),
                        harness.variable(CONSUMER, "00", ofLock, "Consumer", "whole"),
                        forge.receipt(CONSUMER, harness.variable(CONSUMER, "00", ofLock, "Consumer", "lock_hash"), 0)));
    }
}
