package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.view.ReplicationView;
import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.sim.network.session.check.UnpaidTime;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The audit of sessions on protocol v3 finds real losses, also around restores, and a run names the keys that it ignores. */
class HistoryAuditTest {
    /** Both sides of a partition serve a lock of the same money. Only the odd side has witnesses. */
    private static final String SPLIT = """
            schema_version: 3
            replications: 1
            duration: 5 h
            network: {preset: omerta, nodes: 5, loss: off, overlay: {type: complete}}
            faults: [{type: partition, at: 10 min, duration: 3 h, groups: [[node_1, node_3], [node_2, node_4]]}]
            workload:
              type: sessions
              trace: values
              hourly_rate: 6 cr
              session_duration: 20 min
              faulty: [{nodes: [node_0], behaviour: two-headed-consumer}]
              locks:
                - {at: 20 min, consumer: node_0, provider: node_4, amount: 80 cr}
                - {at: 20 min, consumer: node_0, provider: node_3, amount: 80 cr}
              metered: {lock_duration: 3 h}
              ledger: {steward: node_1, witnesses: {fraction: 0}}
            """;

    /** A consumer pays, loses its disk, and pays another provider who has not heard of that. */
    private static final String RESTORE = """
            schema_version: 3
            replications: 1
            duration: 4 h
            network: {preset: omerta, nodes: 4, loss: off, overlay: {type: complete}}
            faults:
              - {type: partition, at: 5 min, duration: 45 min, groups: [[node_3], others]}
              - {type: partition, at: 50 min, duration: 1 h, groups: [[node_2, node_3], others]}
              - {type: crash, at: 45 min, duration: 10 min, nodes: [node_2], lose_durable_state: true}
            workload:
              type: sessions
              trace: values
              hourly_rate: 6 cr
              locks:
                - {at: 10 min, consumer: node_2, provider: node_1, amount: 3 cr}
                - {at: 1 h, consumer: node_2, provider: node_3, amount: 3 cr}
            """;

    private static final String[] RESTORED_PAYEES = {
        "workload.ledger.backups=[{nodes: all, at: 2 h}]",
        "faults+={type: crash, at: 4 h, duration: 1 min, nodes: [node_3, node_4], lose_durable_state: true}"
    };

    private static RunOutcome run(String text, String... changes) {
        return Runs.run(Runs.scenario(text, changes));
    }

    private static String[] with(String[] changes, String... more) {
        return Stream.concat(Stream.of(changes), Stream.of(more)).toArray(String[]::new);
    }

    private static Map<String, Double> held(RunOutcome run) {
        run.result().verdicts().forEach(verdict -> assertEquals(Outcome.HELD, verdict.outcome(), verdict::toString));
        return Runs.metrics(run);
    }

    private static void assertVerdict(RunOutcome run, String id, Outcome outcome, String words) {
        Verdict verdict = Runs.verdict(run, id);
        assertEquals(outcome, verdict.outcome(), verdict::toString);
        assertTrue(verdict.measured().contains(words), verdict::toString);
    }

    @Test
    void aLostFirmPaymentIsFoundAlsoIfItsPayeeWasRestoredSince() {
        String control = "workload.ledger.without=[testimony]";

        assertVerdict(run(SPLIT, control), "firm-payments-stay", Outcome.VIOLATED, "node_4 has lost");
        assertVerdict(
                run(SPLIT, with(RESTORED_PAYEES, control)), "firm-payments-stay", Outcome.VIOLATED, "node_4 has lost");
    }

    @Test
    void thePlaybackShowsTheTestimoniesBehindALossAndChangesNothing() throws Exception {
        Scenario scenario = Runs.scenario(SPLIT, "workload.ledger.without=[testimony]");

        ReplicationView.Seen seen = ReplicationView.record(scenario, scenario.seed(), "", events -> {});

        assertEquals(Runs.run(scenario).traces().getFirst().trace().sha256(), seen.trace());
        assertEquals(190, seen.causeNanos().orElseThrow() / 60e9, 1, "the minute in which the sides meet");
        String all = PlanPlaybackTest.exported(seen);
        for (String step : List.of("signs testimony for lock", "which was firm")) {
            assertTrue(all.contains(step), step);
        }
    }

    @Test
    void aLossBeyondTheLimitsIsFoundAlsoIfItsProviderWasRestoredSince() {
        String[] stranger = {"workload.metered.dealt=0 cr", "workload.session_duration=90 min"};
        String[] control = with(stranger, "workload.metered.without=[allowance]");

        assertEquals(6, held(run(SPLIT, with(stranger, RESTORED_PAYEES))).get("books.unpaid"), 0.2);
        assertVerdict(run(SPLIT, control), "bounded-losses", Outcome.VIOLATED, "node_4 has lost");
        assertVerdict(
                run(SPLIT, with(control, RESTORED_PAYEES)), "bounded-losses", Outcome.VIOLATED, "node_4 has lost");
    }

    @Test
    void theAllowanceIsFreeAgainWhenARiskHasCountedFor14Days() {
        Map<String, Double> metrics = held(run(
                SPLIT,
                "duration=15.5 d",
                "faults[0].duration=15 d",
                "workload.session_duration=7 h",
                "workload.metered={dealt: 0 cr, lock_duration: 8 h}",
                "workload.locks[0].amount=8 cr",
                "workload.locks+={at: 14.5 d, consumer: node_0, provider: node_4, amount: 25 cr}"));

        assertTrue(
                metrics.get("books.unpaid") > 23,
                "more than one allowance, which is 22.3 cr: " + metrics.get("books.unpaid"));
    }

    @Test
    void aRestoredPayeeThatHasMetNobodyHasLostNothing() {
        Map<String, Double> metrics = held(run(
                SPLIT,
                "faults+={type: partition, at: 4 h, groups: [[node_3], others]}",
                "faults+={type: crash, at: 4.1 h, duration: 1 min, nodes: [node_3], lose_durable_state: true}"));

        assertEquals(0, metrics.get("books.not_guaranteed"));
    }

    @Test
    void aRestoredConsumerIsHonestAndMustPayBothProviders() {
        Map<String, Double> mended = held(run(RESTORE));
        RunOutcome control = run(RESTORE, "workload.ledger.without=[repeat]");

        assertEquals(1, mended.get("books.contested_slots"));
        assertEquals(100, mended.get("books.confirmed"));
        assertVerdict(control, "plain-sums", Outcome.VIOLATED, "instead of");
        assertEquals(50, Runs.metrics(control).get("books.confirmed"), 1);
        assertEquals(0, Runs.metrics(control).get("books.attacker_gain"));
    }

    @Test
    void aLossOutsideTheAssumptionsIsCountedOnce() {
        RunOutcome run = run(
                RESTORE,
                "faults=[{type: crash, at: 40 min, duration: 1 min, nodes: all, lose_durable_state: true}]",
                "workload.locks=[{at: 10 min, consumer: node_2, provider: node_1, amount: 3 cr}]",
                "workload.ledger.backups=[{nodes: all, at: 15 min}]");
        Map<String, Double> metrics = held(run);

        assertEquals(
                List.of("node_1 lost " + UnpaidTime.credits(Math.round(1e6 * metrics.get("books.unpaid")))
                        + " of earnings outside the assumptions of the guarantees."),
                run.result().highlights().losses());
        assertTrue(metrics.get("books.unpaid") > 0.1, metrics::toString);
        assertEquals(metrics.get("books.unpaid"), metrics.get("books.not_guaranteed"));
    }

    @Test
    void aRestoredProvidersEarningsAreStillMeasured() {
        assertEquals(
                100,
                held(run(
                                RESTORE,
                                "faults=[{type: crash, at: 2 h, duration: 1 min, nodes: [node_1, node_3], lose_durable_state: true}]"))
                        .get("books.confirmed"));
    }

    /** Node_3 has one link, which loses every message for a while without breaking. */
    @Test
    void ledgersThatStillDifferAfterALostMessageAreNotReportedAsEqual() {
        RunOutcome run = run(
                RESTORE,
                "faults=[{type: loss, at: 30 min, duration: 1 h, probability: 0.999, nodes: [node_3]}]",
                "workload.delivery=once",
                "workload.locks=[{at: 40 min, consumer: node_2, provider: node_1, amount: 3 cr}]",
                "workload.metered.required_properties=[books-converge]");

        assertTrue(Runs.metrics(run).get("books.differing") > 0);
        assertVerdict(run, "books-converge", Outcome.INCONCLUSIVE, "still lack statements");
    }

    @Test
    void ledgersThatDifferForOverADayViolateConvergence() {
        RunOutcome run = run(
                RESTORE,
                "duration=30 h",
                "faults=[{type: loss, at: 30 min, probability: 0.999, nodes: [node_3]}]",
                "workload.delivery=once",
                "workload.locks=[{at: 40 min, consumer: node_2, provider: node_1, amount: 3 cr}]");

        assertVerdict(run, "books-converge", Outcome.VIOLATED, "node_3 lacks statement");
    }

    @Test
    void aRequiredPropertyOfFirmnessIsInconclusiveIfNothingBecameFirm() {
        RunOutcome run = run(
                RESTORE,
                "faults=[{type: crash, at: 1 min, nodes: [node_0]}]",
                "workload.ledger.witnesses={fraction: 0}",
                "workload.metered.required_properties=[firm-payments-stay]");

        assertEquals(
                Outcome.INCONCLUSIVE, Runs.verdict(run, "firm-payments-stay").outcome());
    }

    @Test
    void forgedStatementsThatMultiplyAreWarnedOf() {
        Scenario forged = Runs.scenario(RESTORE, "workload.signer=unverified", "workload.wire={ways: [alter]}");

        assertTrue(UnusedSettings.warnings(forged).toString().contains("may never end"));
    }

    @Test
    void aBackupAfterTheEndIsNamed() {
        String warnings = UnusedSettings.warnings(
                        Runs.scenario(RESTORE, "workload.ledger.backups=[{nodes: all, at: 9 h}]"))
                .toString();
        assertTrue(warnings.contains("ledger.backups[0] has no effect: the run ends before it"), warnings);
        assertEquals(List.of(), UnusedSettings.warnings(Runs.scenario(RESTORE)));
    }
}
