package io.omerta.scenarios.run;

import static io.omerta.scenarios.run.Runs.verdict;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Properties and metrics of sessions say what they promise, also in runs that are cut short or whose nodes are away. */
class SessionFindingsTest {
    private static final String LOCK = "workload.locks=[{at: 10 s, consumer: node_0, provider: node_1, amount: 5 cr}]";
    private static final String JOB = "workload.metered={job: {consumer: node_0, tasks: 2, work: 5 min}}";

    private static RunOutcome run(String... settings) {
        String text =
                "schema_version: 3\nreplications: 1\nduration: 3 h\nnetwork: {preset: omerta, nodes: 8, loss: off, overlay: {type: complete}}\nworkload: {type: sessions}\n";
        return Runs.run(Runs.scenario(text, settings));
    }

    private static void assertOutcome(Outcome expected, RunOutcome run, String id) {
        assertEquals(expected, verdict(run, id).outcome(), verdict(run, id)::toString);
    }

    private static double metric(RunOutcome run, String name) {
        return Runs.metrics(run).getOrDefault(name, -1.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fast", "reference"})
    void aFirstStepThatIsUndoneViolatesStepsHold(String engine) {
        String rest = " > 0 and within_rate";
        RunOutcome run = run(
                LOCK,
                "workload.engine=" + engine,
                "workload.changes=[{transaction: '00@2', replace: 'message.amount" + rest
                        + "', with: 'message.amount * message.amount * message.amount" + rest + "'}]");
        assertOutcome(Outcome.VIOLATED, run, "steps-hold");
    }

    @Test
    void aProviderThatStillServesUnpaidAtTheEndViolatesFairPay() {
        RunOutcome run = run(
                LOCK,
                "duration=10 min",
                "workload.session_duration=1 h",
                "faults=[{type: loss, at: 2 min, nodes: [node_0], probability: 1}]",
                "workload.changes=[{transaction: '01@2', with: 'ELSE START_LATE', replace: 'ELSE MOST_SERVED(total,"
                        + " lock.rate, lock.amount, ahead) - SERVED(count, looked_at, running, NOW(), left)'}]");
        assertOutcome(Outcome.VIOLATED, run, "fair-pay");
        assertTrue(metric(run, "metering.unpaid") > 300);
    }

    @Test
    void aTaskGoesOnElsewhereAlsoIfTheClosingIsTheFirstNewsOfItsMachinesEnd() {
        RunOutcome run = run(
                "duration=6 h",
                "workload.balance=1000 cr",
                "workload.metered={machines: {boot: 1 s, boot_failures: 0, breaks_after: 4 min},"
                        + " job: {consumer: node_0, tasks: 8, work: 3 min}}",
                "workload.changes=[{transaction: '01@2', replace: 'METERED -> SETTLING on STOPPED when',"
                        + " with: 'METERED -> SETTLING on STOPPED when false and'}]");
        assertEquals(8, metric(run, "job.done"));
        assertTrue(metric(run, "job.machines_lost") > 0);
        assertEquals(metric(run, "money.paid"), metric(run, "job.cost"), 1e-9);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "type: partition, groups: [[node_0], others]",
                "type: crash, nodes: [node_1]",
                "type: pause, nodes: [node_1]",
                "type: clog, nodes: [node_1]",
                "type: loss, nodes: [node_0], probability: 1",
                "type: corrupt, nodes: [node_1], probability: 1"
            })
    void aConsumerDoesNotSignForAMachineThatItCannotReach(String fault) {
        RunOutcome run = run(
                LOCK,
                "duration=2 h",
                "workload.session_duration=1 h",
                "faults=[{at: 4 min, duration: 20 min, " + fault + "}]");
        assertEquals(1, metric(run, "metering.ended"));
        assertTrue(metric(run, "metering.ahead") < 100, () -> metric(run, "metering.ahead") + " s");
        assertTrue(metric(run, "money.hours") < 0.1);
    }

    @ParameterizedTest
    @CsvSource({"30 s, 4, true", "3 min, 7, true", "3 min, 4, false"})
    void aSessionOutlastsOutagesOnlyWithinTheForgivenShare(String outage, int everyMinutes, boolean lasts) {
        String faults = IntStream.of(4, 4 + everyMinutes, 4 + 2 * everyMinutes)
                .mapToObj(minute -> "{type: partition, at: " + minute + " min, duration: " + outage
                        + ", groups: [[node_0], others]}")
                .toList()
                .toString();
        RunOutcome run = run(LOCK, "duration=2 h", "workload.session_duration=1 h", "faults=" + faults);
        assertEquals(lasts, metric(run, "money.hours") > 0.5);
    }

    @Test
    void pausesOfASessionThatGoesOnAreCounted() {
        RunOutcome run = run(
                LOCK,
                "workload.metered.required_properties=[bounded-losses]",
                "duration=10 min",
                "workload.session_duration=1 h",
                "faults=[{type: loss, at: 2 min, duration: 3 min, nodes: [node_0], probability: 1}]");
        assertEquals(1, metric(run, "metering.pauses"));
        assertOutcome(Outcome.HELD, run, "fair-pay");
        assertOutcome(Outcome.INCONCLUSIVE, run, "bounded-losses");
        assertTrue(verdict(run, "bounded-losses").toString().contains("no case to check"));
    }

    @Test
    void invariantsThatWereCheckedInNoSessionAreInconclusive() {
        assertOutcome(Outcome.INCONCLUSIVE, run(LOCK, "workload.check_one_in=1000000"), "declared-invariants");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"workload.balance=1 cr|duration=3 h", "workload.until=attestation|duration=50 min"})
    void progressIsInconclusiveIfNoSessionBeganOrCouldEnd(String setting, String duration) {
        RunOutcome run = run(
                LOCK,
                setting,
                duration,
                "workload.session_duration=1 h",
                "faults=[{type: loss, at: 0 s, duration: 1 s, nodes: all, probability: 0.1}]",
                "then={after: 1 min, sessions: 2}");
        assertOutcome(Outcome.INCONCLUSIVE, run, "progress");
    }

    @ParameterizedTest
    @CsvSource({"crash, 100 d", "pause, 100 d", "pause, 8 h"})
    void machinesOfANodeThatNeverComesBackAreNotOverdue(String fault, String duration) {
        RunOutcome run =
                run(LOCK, "duration=" + duration, "faults=[{type: " + fault + ", at: 1 min, nodes: [node_0]}]");
        assertEquals(Outcome.HELD, run.result().outcome(), run.result().verdicts()::toString);
    }

    @Test
    void aMessageThatIsSentAgainMayBeTakenAgain() {
        RunOutcome run = run(
                "duration=30 min",
                "workload.sessions=10",
                "workload.wire={ways: [replay]}",
                "faults=[{type: loss, at: 0 s, nodes: all, probability: 0.1}]");
        assertOutcome(Outcome.HELD, run, "taken-once");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{type: crash, at: 0 s, duration: 20 s, nodes: [node_0]}",
                "{type: pause, at: 0 s, duration: 20 s, nodes: [node_0]}, {type: crash, at: 15 s, duration: 9 s, nodes: [node_0]}"
            })
    void locksThatANodeNeverTookBindNoFunds(String faults) {
        RunOutcome run = run(
                "workload.sessions=10",
                "workload.arrivals=periodic",
                "workload.roles={consumers: [node_0]}",
                "faults=[" + faults + "]",
                "then={after: 1 min, sessions: 3}");
        assertEquals(0, metric(run, "sessions.unaffordable"));
        assertEquals(3, metric(run, "recovery.completed"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[{type: crash, at: 0 s, duration: 30 s, nodes: [node_0]}]",
                "faults=[{type: pause, at: 1 ms, duration: 2 min, nodes: [node_0]}, {type: crash, at: 90 s, duration: 1 min, nodes: [node_0]}]"
            })
    void aJobIsDoneThoughItCannotBeginAtOnce(String setting) {
        assertEquals(2, metric(run(JOB, "duration=1 h", setting), "job.done"));
    }

    /** The machine has worked long enough some seconds after the fault begins. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "type: partition, groups: [[node_0], others]",
                "type: crash, nodes: [node_0]",
                "type: pause, nodes: [node_0]",
                "type: pause, nodes: [node_1]"
            })
    void aTaskIsDoneWhenItsResultCanBeFetched(String fault) {
        RunOutcome run = run(
                "duration=1 h",
                "workload.roles={providers: [node_1]}",
                "workload.metered={job: {consumer: node_0, tasks: 1, work: 5 min}}",
                "faults=[{at: 290 s, duration: 50 s, " + fault + "}]");
        assertEquals(1, metric(run, "job.done"));
        assertTrue(metric(run, "job.time") * 3_600 >= 340, () -> metric(run, "job.time") * 3_600 + " s");
    }

    @Test
    void aTaskThatIsSavedAllTheTimeIsNeverDone() {
        RunOutcome run = run(JOB, "duration=20 min", "workload.metered.job.checkpoint=1 ns");
        assertEquals(0, metric(run, "job.done"));
    }

    @Test
    void aJobNeedsADuration() {
        RuntimeException refusal = assertThrows(
                RuntimeException.class,
                () -> Runs.scenario(
                        "schema_version: 3\nnetwork: {preset: omerta, nodes: 8}\nworkload: {type: sessions}", JOB));
        assertTrue(refusal.toString().contains("the scenario has no duration"), refusal::toString);
    }

    @Test
    void peersMayBeginWithoutMoney() {
        assertEquals(
                3,
                metric(run("duration=5 min", "workload.sessions=3", "workload.balance=0 cr"), "sessions.unaffordable"));
    }

    @Test
    void tasksAndDaysThatAreLeftAreTold() {
        List<String> warnings =
                new ArrayList<>(Runs.unmet(run(JOB, "duration=2 min").result()));
        warnings.addAll(Runs.unmet(run("workload.per_day=0.3", "duration=36 h").result()));
        assertTrue(warnings.toString().contains("without 2 of 2 tasks"), warnings::toString);
        assertTrue(warnings.toString().contains("without 28 of 30 days"), warnings::toString);
    }

    @Test
    void dailySessionsMayLastADay() {
        RunOutcome run = run(
                "workload.per_day=0.3",
                "workload.days=1",
                "workload.session_duration=24 h",
                "workload.amount=24 cr",
                "workload.metered.lock_duration=24 h",
                "duration=1 d");
        assertTrue(metric(run, "sessions.locked") > 0);
    }

    @Test
    void machinesMayLiveLongerThanVirtualTime() {
        RunOutcome run = run(
                "duration=5 min",
                "workload.sessions=10",
                "workload.metered={machines: {boot_failures: 0, breaks_after: 36500 d}}");
        assertEquals(10, metric(run, "sessions.served"));
    }

    @Test
    void aLockIsServedAlsoWhereSessionsEndWithIt() {
        assertEquals(
                3,
                metric(run("workload={type: sessions, until: lock, sessions: 3, interval: 5 s}"), "sessions.served"));
    }

    @Test
    void aMachineThatNeverCameUpWasNotMetered() {
        RunOutcome run = run(LOCK, "duration=10 min", "workload.metered={machines: {boot_failures: 1}}");
        assertEquals(0, metric(run, "metering.ended"));
    }

    @Test
    void aSecondLockInTheFirstSecondsIsShownToAllNeighbours() {
        RunOutcome run =
                run(LOCK, "duration=5 min", "workload.faulty=[{nodes: [node_0], behaviour: twice-locking-consumer}]");
        assertEquals(1, metric(run, "books.contested_slots"));
        assertEquals(1, metric(run, "sessions.faulty.locks"));
        assertEquals(Double.NaN, metric(run, "locks.made"), "no honest consumer has asked");
    }

    @Test
    void aSessionWhoseProviderNeverClosesItIsNotUnderWayForEver() {
        RunOutcome run = run(
                LOCK,
                "duration=8 d",
                "network.nodes=4",
                "workload.metered.grace=7 d",
                "faults=[{type: crash, at: 2 min, nodes: [node_1]}]");
        double[] underWay = run.result().charts().stream()
                .filter(chart -> chart.id().equals("sessions-under-way"))
                .map(chart -> ((Chart.Lines) chart).series().get(0).y())
                .findFirst()
                .orElseThrow();
        assertEquals(0, underWay[underWay.length - 1]);
    }

    @Test
    void aWayOfTamperingMayBeNamedTwice() {
        RunOutcome run = run(LOCK, "workload.wire={ways: [replay, replay, noise], share: 1}");
        assertEquals(2.0 / 3, metric(run, "wire.replay") / metric(run, "wire.messages"), 0.1);
    }
}
