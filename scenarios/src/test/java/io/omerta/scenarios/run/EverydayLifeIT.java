package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Honest members are paid through nights, weekends and outages; and the properties notice when they are not. */
class EverydayLifeIT {
    private static final String ONE_RENTAL =
            """
            schema_version: 3
            replications: 1
            duration: 5 h
            network: {preset: omerta, nodes: 4, loss: off, overlay: {type: complete}}
            workload:
              type: sessions
              balance: 6 cr
              hourly_rate: 6 cr
              session_duration: 20 min
              trace: values
              locks: [{at: 30 min, consumer: node_0, provider: node_1, amount: 3 cr}]
            """;

    private static RunOutcome run(String... settings) {
        return Runs.run(Runs.scenario(ONE_RENTAL, settings));
    }

    private static double metric(RunOutcome run, String name) {
        return Runs.metrics(run).getOrDefault(name, Double.NaN);
    }

    private static void assertOutcome(Outcome expected, RunOutcome run, String id) {
        assertEquals(expected, Runs.verdict(run, id).outcome(), Runs.verdict(run, id)::toString);
    }

    private static void assertAllPaid(int sessions, RunOutcome run) {
        assertEquals(List.of(), HonestHistoriesIT.failures(run));
        assertOutcome(Outcome.HELD, run, "bounded-losses");
        assertEquals(sessions, metric(run, "sessions.served"));
        assertEquals(100, metric(run, "books.confirmed"));
    }

    /** The first rental, and one more. */
    private static String andLock(String fields) {
        return "workload.locks=[{at: 30 min, consumer: node_0, provider: node_1, amount: 3 cr}, {" + fields + "}]";
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void theSmallestNetworksConfirmPayments(int nodes) {
        assertAllPaid(1, run("network.nodes=" + nodes));
    }

    @Test
    void theLastEarningsOfADayCanBeSpentOnTheNext() {
        assertAllPaid(
                2,
                run(
                        "duration=20 h",
                        "faults=[{type: crash, at: 1 h, duration: 13 h, nodes: all}]",
                        andLock("at: 16 h, consumer: node_1, provider: node_2, amount: 7.5 cr")));
    }

    @Test
    void ledgersThatNobodyCanCompareAreInconclusive() {
        RunOutcome run = run(
                "faults=[{type: crash, at: 5 min, nodes: all}]",
                "workload.locks[0].at=1 min",
                "workload.metered.required_properties=[books-converge]");

        assertOutcome(Outcome.INCONCLUSIVE, run, "books-converge");
    }

    @Test
    void noPropertyHoldsWithoutACase() {
        List<Verdict> verdicts =
                run("duration=35 min", "workload.until=lock").result().verdicts();

        assertFalse(verdicts.isEmpty());
        assertEquals(
                List.of(),
                verdicts.stream()
                        .filter(verdict -> verdict.measured().contains(" in 0 checks")
                                || verdict.id().equals("bounded-losses"))
                        .toList());
    }

    @Test
    void bothSidesOfAPartitionTradeAndAgreeAfterwards() {
        String cut =
                "faults=[{type: partition, at: 40 min, duration: 5 h, groups: [[node_0, node_1, node_2, node_3], others]}]";
        String again = andLock(
                "at: 1 h, consumer: node_0, provider: node_2, amount: 2.5 cr}, {at: 1 h, consumer: node_6, provider: node_7, amount: 3 cr");
        RunOutcome run = run("network.nodes=8", "duration=9 h", cut, again);

        assertAllPaid(3, run);
    }

    @Test
    void aNewcomerEarnsOnFridayAndSpendsOnMonday() {
        RunOutcome run = run(
                "network.nodes=3",
                "duration=184 h",
                "workload.metered={founders: [node_0], joins: [{nodes: [node_2], at: 110 h, inviter: node_1}], office_hours: [{nodes: all}]}",
                "workload.locks=[{at: 112.5 h, consumer: node_0, provider: node_2, amount: 3 cr},"
                        + " {at: 180 h, consumer: node_2, provider: node_1, amount: 1 cr}]");

        assertAllPaid(2, run);
        assertEquals(5.998, metric(run, "money.supply"), 1e-9);
    }

    @Test
    void randomSessionsBeginOnlyInOfficeHours() {
        RunOutcome run = run("workload={type: sessions, sessions: 4, arrivals: periodic, interval: 1 h,"
                + " metered: {office_hours: [{nodes: all, from: 150 min, until: 210 min}]}}");

        assertEquals(3, metric(run, "sessions.out_of_hours"));
        assertEquals(1, metric(run, "sessions.ended.done"));
    }

    @Test
    void aConsumerThatPaysForNoVmViolatesFairPayWhateverItHasSeen() {
        String noVm = "workload.faulty=[{nodes: [node_1], behaviour: idle-provider}]";
        String blind =
                "workload.changes=[{transaction: 01@2, replace: 'and is_connected(SESSION(), provider)', with: ''}]";

        assertOutcome(Outcome.HELD, run("duration=1 h", noVm), "fair-pay");
        assertOutcome(Outcome.VIOLATED, run("duration=1 h", noVm, blind), "fair-pay");
    }

    @Test
    void aProviderThatServesUnpaidViolatesFairPayWhateverItHasCounted() {
        RunOutcome run = run(
                "duration=1 h",
                "faults=[{type: crash, at: 35 min, nodes: [node_0]}]",
                "workload.changes=[{transaction: 01@2, replace: 'RETURN IF running and not HAS_SLEPT', with: 'RETURN IF count < SLEPT and running and not HAS_SLEPT'}]");

        assertOutcome(Outcome.VIOLATED, run, "fair-pay");
    }

    /** 24 jobs: two kinds of outage, on either side, with six seeds that each shift the outages against the receipts. */
    @ParameterizedTest
    @CsvSource({"node_0, 2, 60", "node_1, 2, 60", "node_0, 15, 300", "node_1, 15, 300"})
    void tenHourJobsFinishOnABadUplink(String node, int outageMinutes, int everyMinutes) {
        for (int seed = 1; seed <= 6; seed++) {
            List<String> outages = IntStream.iterate(
                            35 * 60 + 7 * (seed - 1), at -> at < 36_000, at -> at + 60 * everyMinutes)
                    .mapToObj(at -> "{type: partition, at: " + at + " s, duration: " + outageMinutes
                            + " min, groups: [[" + node + "], others]}")
                    .toList();
            RunOutcome run = run(
                    "seed=" + seed,
                    "network.nodes=3",
                    "duration=610 min",
                    "faults=" + outages,
                    "workload={type: sessions, session_duration: 10 h, delivery: repeated, trace: values, metered: {lock_duration: 11 h},"
                            + " locks: [{at: 5 min, consumer: node_0, provider: node_1, amount: 12 cr}]}");

            assertEquals(Outcome.HELD, run.result().outcome(), run.result().verdicts()::toString);
            assertEquals(1, metric(run, "sessions.ended.done"));
            assertTrue(metric(run, "metering.pauses") >= outages.size());
            assertTrue(metric(run, "money.hours") > 9.45);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "grace: 180 h|write 7 d or 8 d",
                "grace: 31 d|30 d",
                "founders: {fraction: 0.1}|has no founder",
                "joins: [{nodes: all}]|none can invite",
                "founders: [node_0], joins: [{nodes: [node_0]}]|node_0 is a founder",
                "joins: [{nodes: [node_1], inviter: node_1}]|node_1 invites before",
                "joins: [{nodes: [node_1], inviter: node_2}, {nodes: [node_2], at: 1 h}]|node_2 invites before",
                "joins: [{nodes: [node_1], inviter: node_9}]|node_9",
                "office_hours: [{nodes: all, until: 25 h}]|until",
                "required_properties: [book-converge]|books-converge"
            })
    void impossibleNetworksAreRefused(String metered, String message) {
        RuntimeException refusal = assertThrows(
                RuntimeException.class, () -> Runs.scenario(ONE_RENTAL, "workload.metered={" + metered + "}"));

        assertTrue(refusal.toString().contains(message), refusal::toString);
    }
}
