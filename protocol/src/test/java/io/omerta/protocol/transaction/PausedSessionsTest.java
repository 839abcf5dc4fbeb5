package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How long a session waits for an outage to end, and who pays for it. */
class PausedSessionsTest {
    private static final String RUNS = "METERED RUNNING";
    private static final String ENDED = "ENDED ENDED";

    private MoneyHarness harness = MoneyHarness.ofAcquaintances(1, 2, MoneyHarness.SHIPPED);

    private Hash runFor(long minutes) {
        Hash session = harness.lock(20 * CREDIT, 8, harness.peers.size() > 2);
        harness.runSeconds(60 * minutes + 2);
        return session;
    }

    private void cut(long minutes) {
        MoneyScripts.silence(harness, PROVIDER);
        harness.consumer().compute.connected = false;
        harness.runSeconds(60 * minutes);
        harness.network.heal();
        harness.provider().meetAll();
        harness.consumer().compute.connected = true;
        harness.runSeconds(125);
    }

    private long signedSeconds(Hash session) {
        return ((Value.Int) harness.variable(CONSUMER, "01", session, "Consumer", "total")).value()
                * HOUR
                / MoneyHarness.RATE;
    }

    @ParameterizedTest
    @CsvSource({"39, " + RUNS, "44, " + ENDED})
    void aPauseMayLastTenMinutesPlusTheRunningTimeAndCostsAMinute(long minutes, String states) {
        Hash session = runFor(30);
        cut(minutes);
        assertEquals(states, harness.states("01", session));
        assertTrue(signedSeconds(session) <= 30 * 60 + 60 + 127, signedSeconds(session) + " s");
        harness.assertSound();
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "10, 6", "20, 12"})
    void theOwnersShareLimitsWhatFakedOutagesEarn(int percent, int outagesMax) {
        harness = new MoneyHarness(1, 2, true, percent, MoneyHarness.SHIPPED);
        Hash session = runFor(30);
        int outages = 0;
        for (; outages < 30 && harness.states("01", session).equals(RUNS); outages++) {
            cut(2);
        }
        long reached = 30 * 60 + 125L * outages;
        assertTrue(outages >= outagesMax - 1 && outages <= outagesMax, outages + " outages");
        assertTrue(signedSeconds(session) <= reached + 60 + Math.max(reached / 60, reached * percent / 100));
        harness.assertSound();
    }

    @Test
    void bothSidesMayRestartDuringALongPause() {
        Hash session = runFor(30);
        harness.network.after(20 * 60_000_000_000L, () -> harness.peers.forEach(MoneyPeer::restart));
        cut(30);
        assertEquals(RUNS, harness.states("01", session));
    }

    @Test
    void metersWaitAsLongAsTheConsumerWould() {
        harness = MoneyHarness.ofAcquaintances(1);
        Hash session = runFor(30);
        MoneyScripts.leave(harness, session, 20 * CREDIT);
        harness.runSeconds(60);
        harness.consumer().isAsleep = true;
        cut(25);
        harness.runSeconds(600);
        assertTrue(harness.state(PROVIDER, "01", session, "Provider").startsWith("RUNNING"));
        harness.assertSound();
    }

    /** The VM is moved during the outage, before or after the usual time for a start. */
    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void aRenewalOutlastsAnOutageAtItsStart(long moveMinutes) {
        harness.machineMillis = 60_000 * moveMinutes;
        Hash session = runFor(0);
        Value earlier = new Value.Int(1000 * HOUR);
        harness.trigger(CONSUMER, MoneyScripts.key("01@2", session, "Consumer"), "renews", earlier, new Value.Int(0));
        harness.trigger(PROVIDER, MoneyScripts.key("01@2", session, "Provider"), "renews", earlier);
        cut(40);
        cut(40);
        assertEquals(RUNS, harness.states("01", session));
        harness.assertSound();
    }
}
