package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyForge.struct;
import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static io.omerta.protocol.transaction.MoneyHarness.RATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What consumer, provider and meters (01) refuse, beside the nearest thing that they take. */
class MoneyMeteringGuardsTest {
    private static final Value NONE = Value.Absent.INSTANCE;
    private static final int METER = 2;
    private static final int STRANGER = 7;

    private final MoneyHarness harness = MoneyHarness.ofAcquaintances(1);
    private final MoneyForge forge = new MoneyForge(harness);
    private final MoneyMachine consumer = forge.machine(CONSUMER, "01", harness.lock(3 * CREDIT, 1, true), "Consumer");
    private final MoneyMachine provider = consumer.beside(PROVIDER, "01", "Provider");
    private final MoneyMachine meter = consumer.beside(METER, "01", "Meter");

    private Hash lock() {
        return (Hash) consumer.get("lock_hash");
    }

    private Struct receipt(long total) {
        return struct("RECEIPT", "receipt", forge.receipt(CONSUMER, lock(), total));
    }

    private Struct away(Value away) {
        return struct(
                "AWAY",
                "salt away lock machine",
                consumer.get("salt"),
                away,
                consumer.get("whole"),
                consumer.get("machine"));
    }

    private void payAheadAndWait() {
        MoneyScripts.answer(harness.provider(), "omerta.money", "ahead_asked", new Value.Int(30_000));
        MoneyScripts.lose(harness, "RECEIPT", "MACHINE_STATE");
        harness.runSeconds(5);
    }

    @Test
    void whatIsPaidAheadIsAtRisk() {
        payAheadAndWait();
        assertEquals(
                RATE / 120,
                harness.consumer().money.belief().riskOf(lock()).orElseThrow().knownMicros());
    }

    private long receiptsAfterTheFirstState(boolean isRunning) {
        payAheadAndWait();
        long sent = harness.messages;
        assertTrue(consumer.takes(PROVIDER, forge.machineState(lock(), 0, isRunning, NONE)));
        return harness.messages - sent;
    }

    @Test
    void aMachineThatWaitsFromTheStartGetsItsReceiptAgain() {
        assertEquals(1, receiptsAfterTheFirstState(false));
    }

    @Test
    void aMachineThatRunsFromTheStartIsLookedAtBeforeMoreIsSigned() {
        assertEquals(0, receiptsAfterTheFirstState(true));
    }

    @Test
    void aCountAboveTheTimeThatHasPassedIsRefusedLaterOnAsWell() {
        harness.runSeconds(30);
        for (boolean isRunning : new boolean[] {true, false}) {
            assertFalse(consumer.takes(PROVIDER, forge.machineState(lock(), 36, isRunning, NONE)));
            assertTrue(consumer.takes(PROVIDER, forge.machineState(lock(), 30, isRunning, NONE)));
        }
    }

    @Test
    void aStateIsRefusedWithTotalsThatTheConsumerHasNotAllowed() {
        harness.runSeconds(30);
        for (boolean isRunning : new boolean[] {true, false}) {
            assertFalse(consumer.takes(
                    PROVIDER, forge.machineState(lock(), 30, isRunning, forge.metered(STRANGER, lock(), 100))));
            assertTrue(consumer.takes(
                    PROVIDER, forge.machineState(lock(), 30, isRunning, forge.metered(CONSUMER, lock(), 100))));
        }
    }

    @Test
    void aConsumerThatHasSleptLooksForItselfBeforeItHearsOfTotals() {
        harness.runSeconds(30);
        Struct state = forge.machineState(lock(), 30, true, forge.metered(CONSUMER, lock(), 100));
        harness.consumer().isAsleep = true;
        harness.runSeconds(70);
        harness.consumer().isAsleep = false;
        assertFalse(consumer.takes(PROVIDER, state));
        harness.consumer().wake();
        assertTrue(consumer.takes(PROVIDER, state));
    }

    @Test
    void aConsumerLeavesWhenMoreIsUnseenThanItForgives() {
        MoneyScripts.lose(harness, "MACHINE_STATE");
        harness.runSeconds(70);
        Struct state = forge.machineState(lock(), 0, true, NONE);
        long forgivenMillis = 60_000 * 60 / 59;
        consumer.takes(PROVIDER, Forge.changed(state, "count", new Value.Int(forgivenMillis)));
        assertEquals("METERED", consumer.state());
        consumer.takes(PROVIDER, Forge.changed(state, "count", new Value.Int(forgivenMillis + 1)));
        assertEquals(new Value.EnumMember("UNSERVED"), consumer.get("reason"));
    }

    @Test
    void aProviderEndsWithTheLockAlsoIfMoreIsPaid() {
        provider.await("RUNNING");
        harness.consumer().isAsleep = true;
        provider.takes(CONSUMER, receipt(3 * CREDIT));
        harness.runSeconds(HOUR + 60);
        assertEquals(new Value.EnumMember("TIME_IS_OVER"), provider.get("reason"));
    }

    @Test
    void aLockThatIsUsedUpIsNotCalledUnpaid() {
        provider.await("RUNNING");
        MoneyMachine small = forge.machine(PROVIDER, "01", harness.lock(RATE / 60, 1, false), "Provider");
        small.await("ENDED");
        assertEquals(new Value.EnumMember("MONEY_IS_OVER"), small.get("reason"));
    }

    @Test
    void aMachineThatGoesOnAfterAPauseIsAtRiskAgain() {
        harness.steward().isAsleep = true;
        MoneyScripts.lose(harness, "RECEIPT");
        provider.await("PAUSED");
        assertEquals(RATE / 60, harness.riskMicros());

        assertTrue(provider.takes(CONSUMER, receipt(CREDIT)));

        assertEquals(CREDIT + RATE / 60, harness.riskMicros());
    }

    @Test
    void aProviderDoesNotAnswerForAMachineThatIsSilent() {
        Struct nonce = struct("MACHINE_NONCE", "nonce", harness.salt(METER));
        for (String state : List.of("RUNNING_OUT", "RUNNING")) {
            provider.await(state);
            harness.provider().compute.running = false;
            assertFalse(provider.takes(METER, nonce), state);
            harness.provider().compute.running = true;
            assertTrue(provider.takes(METER, nonce), state);
        }
    }

    @Test
    void anOldReceiptLowersNothingWhenTimeRunsOutAndOnlyItsConsumerIsToldThatItIsBehind() {
        harness.runSeconds(180);
        MoneyScripts.lose(harness, "RECEIPT");
        provider.await("RUNNING_OUT");
        long total = provider.number("total");
        assertFalse(provider.takes(STRANGER, receipt(1)));
        assertTrue(provider.takes(CONSUMER, receipt(1)));
        assertEquals(total, provider.number("total"));
    }

    /** It may have got the news of a pause after the news of its end. */
    @Test
    void aConsumerThatRepeatsItsTotalIsToldThatItsVmRuns() {
        harness.runSeconds(60);
        MoneyScripts.lose(harness, "RECEIPT");
        for (String state : List.of("RUNNING", "RUNNING_OUT")) {
            provider.await(state);
            harness.runSeconds(1);
            long total = provider.number("total");
            Value told = provider.get("told_at");
            assertFalse(provider.takes(STRANGER, receipt(total)));
            assertFalse(provider.takes(CONSUMER, receipt(total - 1)));
            assertTrue(provider.takes(CONSUMER, receipt(total)));
            assertNotEquals(told, provider.get("told_at"));
            harness.runSeconds(15);
        }
    }

    /** A consumer answers the totals of its meters with a receipt, so each answer would cause the next. */
    @Test
    void aRepeatedTotalIsNotAnsweredWithTheTotalsOfMeters() {
        harness.runSeconds(60);
        MoneyScripts.lose(harness, "RECEIPT");
        long total = provider.number("total") + 1;
        Struct away = forge.away(CONSUMER, lock(), CREDIT);
        for (int each = METER; each < METER + 3; each++) {
            provider.takes(each, struct("METER_TOTAL", "away total", away, forge.total(each, lock(), total)));
        }
        assertEquals(total, provider.number("total"));

        for (String state : List.of("RUNNING", "RUNNING_OUT")) {
            provider.await(state);
            assertFalse(provider.takes(CONSUMER, receipt(total)), state);
        }
    }

    @Test
    void onlyAHigherLimitReplacesWhatProviderAndMeterWereTold() {
        provider.await("RUNNING");
        Struct first = forge.away(CONSUMER, lock(), CREDIT);
        harness.runSeconds(1);
        Struct asHigh = forge.away(CONSUMER, lock(), CREDIT);
        Struct higher = forge.away(CONSUMER, lock(), CREDIT + 1);
        for (Struct away : List.of(first, asHigh, higher)) {
            provider.takes(METER, struct("METER_TOTAL", "away total", away, forge.total(METER, lock(), 1)));
            meter.takes(CONSUMER, away(away));
            Struct kept = away.equals(asHigh) ? first : away;
            assertEquals(List.of(kept, kept), List.of(provider.get("away"), meter.get("away")));
        }
    }

    @Test
    void onlyAMeterOfTheLockTakesOverAndSaysSoAgainOnlyAtItsConsumersWord() {
        provider.await("RUNNING");
        Struct away = away(forge.away(CONSUMER, lock(), CREDIT));
        assertFalse(consumer.beside(STRANGER, "01", "Meter").takes(CONSUMER, away));
        assertTrue(meter.takes(CONSUMER, away));
        assertFalse(meter.takes(STRANGER, away));
        assertTrue(meter.takes(CONSUMER, away));
    }

    @Test
    void aMeterDoesNotWorkForALockThatItsLedgerRefuses() {
        provider.await("RUNNING");
        Struct other = Forge.changed((Struct) consumer.get("lock"), "amount", new Value.Int(CREDIT));
        Struct unsigned = Forge.changed((Struct) consumer.get("whole"), "lock", other);
        assertFalse(meter.takes(
                CONSUMER, Forge.changed(away(forge.away(CONSUMER, forge.hash(other), CREDIT)), "lock", unsigned)));
    }

    @Test
    void aMeterEndsWhenTheConsumerWantedToBeBack() {
        provider.await("RUNNING");
        consumer.trigger("leave", new Value.Int(CREDIT), new Value.Timestamp(harness.nowMillis() + 100_000));
        harness.runSeconds(99);
        assertEquals("METERING", meter.state());
        harness.runSeconds(56);
        assertEquals(new Value.EnumMember("TIME_IS_OVER"), meter.get("reason"));
    }

    @Test
    void aMeterEndsInTimeAlsoIfTheMachinePausesForEver() {
        provider.await("RUNNING");
        MoneyScripts.lose(harness, "RECEIPT", "METER_TOTAL", "CREDIT_REQUEST");
        consumer.trigger("leave", new Value.Int(CREDIT), new Value.Timestamp(harness.nowMillis() + 200_000));

        harness.runSeconds(260);

        assertEquals("PAUSED", provider.state());
        assertEquals(new Value.EnumMember("TIME_IS_OVER"), meter.get("reason"));
    }

    @Test
    void metersThatDoNotAnswerAreNotAskedBeyondTheirTime() {
        provider.await("RUNNING");
        MoneyScripts.lose(harness, "AWAY");
        consumer.trigger("leave", new Value.Int(CREDIT), new Value.Timestamp(harness.nowMillis() + 100_000));
        harness.runSeconds(101);
        Value tries = consumer.get("tries");

        harness.runSeconds(60);

        assertEquals(tries, consumer.get("tries"));
    }

    @Test
    void aMeterStopsForItsConsumerAlone() {
        provider.await("RUNNING");
        consumer.trigger("leave", new Value.Int(CREDIT), new Value.Timestamp(harness.nowMillis() + 100_000));
        meter.await("METERING");
        Struct stop = struct("STOP", "reason", new Value.EnumMember("DONE"));

        assertFalse(meter.takes(STRANGER, stop));
        assertTrue(meter.takes(CONSUMER, stop));
    }

    /** Anybody can name anybody as a meter. */
    @ParameterizedTest
    @CsvSource({"3600, 60, 60", "60, 60, 0", "60, 60, -3600", "60, 4000000000000000, 0"})
    void neitherPartyCanMakeAMeterSignWhatConvictsIt(long aheadSeconds, long firstSeconds, long secondSeconds) {
        provider.await("RUNNING");
        MoneyScripts.lose(harness, "MACHINE_NONCE");
        meter.takes(CONSUMER, away(forge.away(CONSUMER, lock(), 3 * CREDIT, aheadSeconds)));

        for (long seconds : new long[] {firstSeconds, secondSeconds}) {
            Struct count = forge.count(lock(), seconds);
            assertTrue(meter.takes(
                    PROVIDER, struct("MACHINE_ANSWER", "nonce answer answered", meter.get("nonce"), NONE, count)));
            harness.runSeconds(56);
        }

        assertTrue(meter.number("total") > 0);
        assertEquals(List.of(), harness.provider().money.belief().excluded());
    }

    @Test
    void aMeterGivesUpAfterTenMoreQuestionsWithoutAnAnswer() {
        provider.await("RUNNING");
        MoneyScripts.lose(harness, "MACHINE_ANSWER");
        meter.takes(CONSUMER, away(forge.away(CONSUMER, lock(), CREDIT)));
        harness.runSeconds(11 * 55 - 1);
        assertEquals("METERING", meter.state());
        harness.runSeconds(2);
        assertEquals(new Value.EnumMember("MACHINE_DIED"), meter.get("reason"));
    }
}
