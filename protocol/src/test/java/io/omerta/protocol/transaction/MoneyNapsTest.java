package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.HOUR;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static io.omerta.protocol.transaction.MoneyHarness.RATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lids that are closed, and programs that stop, in the middle of a session: the machine goes on, and nobody pays for the gap. */
class MoneyNapsTest {
    private static final long MINUTE = 60;

    private MoneyHarness harness = MoneyHarness.ofAcquaintances(7);

    /** As long as the machine really ran: its provider was awake. */
    private long servedSeconds;

    private void run(Hash session, long seconds) {
        for (long i = 0; i < seconds; i++) {
            harness.runSeconds(1);
            boolean runs = harness.state(PROVIDER, "01", session, "Provider").startsWith("RUNNING");
            servedSeconds += runs && !harness.provider().isAsleep ? 1 : 0;
        }
    }

    private Hash begun(boolean isMetered) {
        Hash session = harness.lock(20 * CREDIT, 8, isMetered);
        run(session, 5 * MINUTE);
        return session;
    }

    private void sleep(Hash session, long seconds, int... peers) {
        for (int peer : peers) {
            harness.peers.get(peer).isAsleep = true;
        }
        run(session, seconds);
        for (int peer : peers) {
            harness.peers.get(peer).wake();
        }
    }

    /** What the provider has signed as its last claim, in seconds of service. */
    private long paidSeconds(Hash session) {
        harness.trigger(CONSUMER, MoneyScripts.key("01@2", session, "Consumer"), "fetched");
        harness.trigger(CONSUMER, MoneyScripts.key("01@2", session, "Consumer"), "stop", new Value.EnumMember("DONE"));
        run(session, MINUTE);
        Value total = Forge.field(harness.blocks(PROVIDER, "MONEY_CLOSED").get(0), "closing", "total");
        return ((Value.Int) total).value() * HOUR / RATE;
    }

    private void assertGoesOn(Hash session) {
        assertEquals("METERED RUNNING", harness.states("01", session), () -> {
            StringBuilder reasons = new StringBuilder();
            for (String role : List.of("Consumer", "Provider")) {
                int peer = role.equals("Consumer") ? CONSUMER : PROVIDER;
                for (String name : List.of("reason", "count", "total")) {
                    reasons.append(harness.variable(peer, "01", session, role, name))
                            .append(' ');
                }
            }
            return reasons + "of " + servedSeconds + " s";
        });
    }

    private void goesOn(Consumer<Hash> events, long unpaidSeconds, long unservedSeconds) {
        Hash session = begun(false);
        events.accept(session);
        run(session, 10 * MINUTE);
        assertGoesOn(session);
        long paid = paidSeconds(session);
        assertTrue(
                paid >= servedSeconds - unpaidSeconds && paid <= servedSeconds + unservedSeconds,
                paid + " s paid, " + servedSeconds + " s served");
        harness.assertSound();
    }

    @Test
    void aConsumerThatSleepsForAFewMinutesPaysForWhatItWasServed() {
        goesOn(session -> sleep(session, 5 * MINUTE, CONSUMER), 5, 5);
    }

    @Test
    void aConsumerMaySleepAgainAndAgain() {
        goesOn(
                session -> {
                    for (int i = 0; i < 8; i++) {
                        sleep(session, 3 * MINUTE, CONSUMER);
                        run(session, MINUTE);
                    }
                },
                5,
                5);
    }

    @Test
    void aProviderThatSleepsIsPaidForWhatItServed() {
        goesOn(session -> sleep(session, 9 * MINUTE, PROVIDER), 70, 70);
    }

    @Test
    void aProviderMaySleepAgainAndAgain() {
        goesOn(this::napsOfTheProvider, 70, 70);
    }

    @Test
    void aConsumerThatMissesTheEndOfItsProvidersNapIsToldAgain() {
        goesOn(
                session -> {
                    for (int i = 0; i < 6; i++) {
                        MoneyScripts.lose(harness, "MACHINE_STATE");
                        sleep(session, 3 * MINUTE, PROVIDER);
                        harness.network.heal();
                        run(session, 3 * MINUTE);
                    }
                },
                70,
                70);
    }

    private void napsOfTheProvider(Hash session) {
        for (int i = 0; i < 6; i++) {
            sleep(session, 3 * MINUTE, PROVIDER);
            run(session, 3 * MINUTE);
        }
    }

    @Test
    void whenBothSleepTheMachineGoesOnInTheMorning() {
        goesOn(session -> sleep(session, 3 * HOUR, CONSUMER, PROVIDER), 70, 70);
    }

    @Test
    void aProgramThatStopsForAWhileGoesOnFromItsJournal() {
        goesOn(
                session -> {
                    for (int peer : new int[] {CONSUMER, PROVIDER}) {
                        sleep(session, 4 * MINUTE, peer);
                        harness.peers.get(peer).restart();
                        run(session, 2 * MINUTE);
                    }
                },
                70,
                70);
    }

    @Test
    void whoeverSleepsTooLongFindsItsSessionEndedAndPaysForNoNight() {
        Hash session = begun(false);
        sleep(session, 9 * HOUR, CONSUMER);
        run(session, 20 * MINUTE);
        assertEquals("ENDED ENDED", harness.states("01", session));
        long paid = harness.blocks(PROVIDER, "MONEY_CLOSED").stream()
                .mapToLong(block -> ((Value.Int) Forge.field(block, "closing", "total")).value())
                .max()
                .orElseThrow();
        assertTrue(paid <= RATE / HOUR * servedSeconds, paid + " for " + servedSeconds + " s");
        harness.assertSound();
    }

    @Test
    void aMachineWhoseProviderComesBackWithoutItIsOver() {
        Hash session = begun(false);
        harness.provider().compute.running = false;
        sleep(session, 4 * MINUTE, PROVIDER);
        run(session, MINUTE);
        assertEquals("ENDED ENDED", harness.states("01", session));
        assertEquals(
                new Value.EnumMember("MACHINE_DIED"), harness.variable(PROVIDER, "01", session, "Provider", "reason"));
    }

    /** So that a VM depends on its meters. */
    private void giveNoCredit() {
        harness.provider().money.trust(harness.peer(CONSUMER), 0);
    }

    private void leave(Hash session, long limitMicros) {
        harness.trigger(
                CONSUMER,
                MoneyScripts.key("01@2", session, "Consumer"),
                "leave",
                new Value.Int(limitMicros),
                new Value.Timestamp(harness.nowMillis() + 7 * HOUR * 1_000));
        run(session, 20);
    }

    @Test
    void metersSignThroughTheNightAndTheConsumerGoesOnFromThere() {
        harness.transcript = new Transcript();
        Hash session = begun(true);
        giveNoCredit();
        leave(session, 20 * CREDIT);
        assertEquals(5, ((ValueList) harness.variable(CONSUMER, "01", session, "Consumer", "taken")).size());
        harness.network.lossRate = 0.05;
        sleep(session, 6 * HOUR, CONSUMER);
        run(session, 30 * MINUTE);
        harness.network.lossRate = 0;
        assertGoesOn(session);
        assertTrue(!harness.transcript.text().contains("Provider to PAUSED"), harness.transcript.text());
        long paid = paidSeconds(session);
        assertTrue(Math.abs(paid - servedSeconds) <= 125, paid + " s paid, " + servedSeconds + " s served");
        harness.assertSound();
    }

    /** The consumer is awake, and nothing gets to it or from it. */
    private void cutOff(Hash session, long seconds) {
        harness.network.lose(packet -> packet.from() == CONSUMER || packet.to() == CONSUMER);
        harness.consumer().compute.connected = false;
        run(session, seconds);
        harness.network.heal();
        harness.consumer().compute.connected = true;
    }

    @ParameterizedTest
    @CsvSource({"1, 3600", "6, 180", "12, 70"})
    void aConsumerThatHasLeftMayBeAwakeWithoutANetwork(int times, long seconds) {
        Hash session = begun(true);
        leave(session, 20 * CREDIT);
        for (int i = 0; i < times; i++) {
            cutOff(session, seconds);
            run(session, 2 * MINUTE);
        }
        assertGoesOn(session);
        long paid = paidSeconds(session);
        assertTrue(Math.abs(paid - servedSeconds) <= 125, paid + " s paid, " + servedSeconds + " s served");
        harness.assertSound();
    }

    @Test
    void aConsumerThatHasLeftSignsNothingForAMachineThatItDoesNotReach() {
        Hash session = begun(true);
        leave(session, 20 * CREDIT);
        Value signed = harness.variable(CONSUMER, "01", session, "Consumer", "total");
        cutOff(session, HOUR);
        assertEquals(signed, harness.variable(CONSUMER, "01", session, "Consumer", "total"));
    }

    @Test
    void aConsumerWhoseMetersMaySignNoMoreLeavesAMachineThatItDoesNotReach() {
        Hash spent = begun(true);
        leave(spent, RATE / 60);
        Hash expired = begun(true);
        leave(expired, 20 * CREDIT);
        cutOff(expired, 22 * MINUTE);
        assertEquals(new Value.EnumMember("UNSERVED"), harness.variable(CONSUMER, "01", spent, "Consumer", "reason"));
        cutOff(expired, 7 * HOUR - 23 * MINUTE);
        assertEquals("METERED", harness.state(CONSUMER, "01", expired, "Consumer"));
        cutOff(expired, 2 * MINUTE);
        assertEquals(new Value.EnumMember("UNSERVED"), harness.variable(CONSUMER, "01", expired, "Consumer", "reason"));
    }

    /** As the meters of a job with a hundred machines are: they take thirty requests of one peer in a minute. */
    @Test
    void metersAreAskedUntilThreeHaveTakenOver() {
        Hash session = begun(true);
        MoneyScripts.lose(harness, "AWAY");
        leave(session, 20 * CREDIT);
        run(session, 5 * MINUTE);
        harness.network.heal();
        run(session, 20);
        assertEquals(5, ((ValueList) harness.variable(CONSUMER, "01", session, "Consumer", "taken")).size());
    }

    /** One after the other, or all at once, while the consumer sleeps. The provider gives no credit. */
    private void napsOfTheMeters(Hash session, boolean atOnce) {
        giveNoCredit();
        leave(session, 20 * CREDIT);
        harness.consumer().isAsleep = true;
        for (int meter = 2; meter <= 6; meter++) {
            sleep(session, 8 * MINUTE, atOnce ? new int[] {2, 3, 4, 5, 6} : new int[] {meter});
            run(session, 15 * MINUTE);
        }
        harness.consumer().wake();
        run(session, 2 * MINUTE);
    }

    @Test
    void metersMaySleepOneAfterTheOther() {
        harness.transcript = new Transcript();
        metersSignAgainForAllThatWasServed(false);
        assertTrue(!harness.transcript.text().contains("Provider to PAUSED"), harness.transcript.text());
    }

    @Test
    void metersMaySleepAllAtOnceForSomeMinutes() {
        metersSignAgainForAllThatWasServed(true);
    }

    private void metersSignAgainForAllThatWasServed(boolean atOnce) {
        Hash session = begun(true);
        napsOfTheMeters(session, atOnce);
        assertGoesOn(session);
        long paid = paidSeconds(session);
        assertTrue(Math.abs(paid - servedSeconds) <= 125, paid + " s paid, " + servedSeconds + " s served");
        harness.assertSound();
    }

    @Test
    void aJournalOfARevisionGivesTheSameAgain() {
        Hash session = begun(true);
        leave(session, 20 * CREDIT);
        cutOff(session, 20 * MINUTE);

        harness.consumer().restart();

        run(session, MINUTE);
        assertGoesOn(session);
    }

    @Test
    void aLimitAboveTheLockIsNotRaisedBySayingItAgain() {
        Hash session = begun(true);
        leave(session, 30 * CREDIT);
        leave(session, 30 * CREDIT);
        assertEquals(5, ((ValueList) harness.variable(CONSUMER, "01", session, "Consumer", "taken")).size());
    }

    @Test
    void whatNoMeterHasSeenIsNotBelievedInTheMorning() {
        Hash session = begun(true);
        // A provider that neither pauses nor ends, and says that it has served.
        harness.provider()
                .turnBad(Variant.of(ShippedTransactions.METERING)
                        .with("left = IF begins(lock_hash) == NEVER", "left = IF total < 0")
                        .with("ELSE MOST_SERVED(total, lock.rate, lock.amount, ahead)", "ELSE 24 * HOUR")
                        .compile());
        leave(session, 20 * CREDIT);
        List.of(2, 3, 4).forEach(meter -> harness.peers.get(meter).isAsleep = true);
        sleep(session, 5 * HOUR, CONSUMER);
        run(session, 20 * MINUTE);
        long total = ((Value.Int) harness.variable(CONSUMER, "01", session, "Consumer", "total")).value();
        assertTrue(total <= RATE / 60 * 27, total + " for 26 minutes in which it was seen to run");
    }

    @Test
    void whatIsHeardFirstAfterANapIsNotJudgedByWhatWasMissed() {
        Hash session = begun(false);
        harness.consumer().isAsleep = true;
        run(session, 610);
        harness.consumer().isAsleep = false;
        run(session, 11);
        harness.consumer().wake();
        run(session, MINUTE);
        assertGoesOn(session);
    }

    @Test
    void aMachineThatPausesNeedNotAnswerWhileItsProviderSleeps() {
        Hash session = begun(false);
        harness.consumer().isAsleep = true;
        run(session, 2 * MINUTE);
        assertEquals("PAUSED", harness.state(PROVIDER, "01", session, "Provider"));
        harness.provider().compute.running = false;
        sleep(session, 2 * MINUTE, PROVIDER);
        run(session, MINUTE);
        harness.provider().compute.running = true;
        harness.consumer().wake();
        run(session, MINUTE);
        assertGoesOn(session);
    }
}
