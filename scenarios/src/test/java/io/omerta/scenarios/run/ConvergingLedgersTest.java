package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hard histories of honest members, and double spends, end with equal ledgers. */
class ConvergingLedgersTest {
    private static final String OFFICE = """
            schema_version: 3
            replications: 1
            duration: 40 h
            network: {preset: omerta, nodes: 4, loss: off, overlay: {type: complete}}
            workload:
              type: sessions
              session_duration: 10 min
              locks: [{at: 10 h, consumer: node_3, provider: node_0, amount: 3 cr}]
              metered: {lock_duration: 1 h}
            """;

    private static RunOutcome run(String name, String... overrides) {
        return EndOfRunVerdictsIT.run(name, overrides);
    }

    private static Map<String, Double> converged(RunOutcome run) {
        Map<String, Double> metrics = agreed(run);
        assertEquals(100, metrics.get("books.confirmed"));
        return metrics;
    }

    private static Map<String, Double> agreed(RunOutcome run) {
        Map<String, Double> metrics = Runs.metrics(run);
        run.result().verdicts().forEach(verdict -> assertEquals(Outcome.HELD, verdict.outcome(), verdict::toString));
        for (String property : List.of("books-converge", "plain-sums", "money-conserved", "bounded-losses")) {
            assertEquals(Outcome.HELD, Runs.verdict(run, property).outcome());
        }
        assertEquals(0, metrics.get("books.differing"));
        return metrics;
    }

    @ParameterizedTest
    @CsvSource({"evening-member, 3", "founder-clock, 4", "long-rental, 5", "office-closed, 2", "three-week-holiday, 46"
    })
    void honestMembersAreServedAndPaid(String name, int rentals) {
        assertServedAndPaid(rentals, run(name, "variants=[]"));
    }

    /** Two witnesses get the closing of the rental that runs into the split, and the other two its release. No timer decides that. */
    @Test
    void aLongSplitOfTheWitnessesLeavesOneOutcomeToAForcedTerm() {
        RunOutcome run = run("long-split", "variants=[]");
        Map<String, Double> metrics = converged(run);

        assertEquals(
                List.of(8.0, 0.0, 0.0, 100.0, 1.0),
                Stream.of("sessions.served", "sessions.failed", "books.unpaid", "books.confirmed", "books.waiting")
                        .map(metrics::get)
                        .toList());
        assertTrue(
                run.result().warnings().toString().contains("the witnesses are split between rivals"),
                run.result().warnings()::toString);
    }

    @Test
    void twoMembersThatAreCutOffForDaysAreServedAndPaid() {
        assertServedAndPaid(6, run("two-cut-off"));
    }

    private static void assertServedAndPaid(int rentals, RunOutcome run) {
        Map<String, Double> metrics = converged(run);

        assertEquals(rentals, metrics.get("sessions.served"));
        assertEquals(0, metrics.get("sessions.failed"));
        assertEquals(0, metrics.get("books.unpaid"));
        assertEquals(100, metrics.get("books.firm"));
    }

    @Test
    void afterTheStewardHasLeftPaymentsCountButAreNotFirm() {
        Map<String, Double> metrics = converged(run("founder-leaves"));

        assertEquals(8, metrics.get("sessions.served"));
        assertEquals(20, metrics.get("books.not_firm"), 0.01);
    }

    @Test
    void laptopsAreServedByEveryProviderThatIsOn() {
        RunOutcome run = run("three-founder-laptops");

        assertTrue(converged(run).get("sessions.served") >= 25);
        assertEquals(Set.of("", "the provider is offline"), Set.copyOf(SessionReasonsTest.reasons(run)));
    }

    /** Every pair of laptops with a common hour trades in it, although the three founders are never on together. */
    @Test
    void everyRentalBetweenLaptopsThatAreOnIsServed() {
        List<String> hours = new ArrayList<>();
        List<String> locks = new ArrayList<>();
        int[] fromHour = {0, 8, 16, 4, 12, 20};
        for (int node = 0; node < fromHour.length; node++) {
            hours.add("{nodes: [node_%d], from: %d h, until: %d h, days: 7}"
                    .formatted(node, fromHour[node], (fromHour[node] + 12) % 24));
        }
        for (int hour = 24; hour < 92; hour += 2) {
            int now = hour;
            int[] on = IntStream.range(0, fromHour.length)
                    .filter(node -> (now - fromHour[node]) % 24 < 12)
                    .toArray();
            // The first of them is a founder. The others spend from the third day on, when they have earned.
            int consumer = hour < 72 ? 0 : on.length - 1;
            int provider = hour < 72 ? on.length - 1 - hour / 2 % 2 : 0;
            locks.add("{at: %d.5 h, consumer: node_%d, provider: node_%d, amount: 2 cr}"
                    .formatted(hour, on[consumer], on[provider]));
        }
        RunOutcome run = run(
                "three-founder-laptops",
                "duration=5 d",
                "workload.per_day=0",
                "workload.metered.office_hours=" + hours,
                "workload.locks=" + locks);
        Map<String, Double> metrics = converged(run);

        assertEquals(Set.of(""), Set.copyOf(SessionReasonsTest.reasons(run)));
        assertEquals(locks.size(), metrics.get("sessions.served"));
        assertEquals(locks.size() / 3.0, metrics.get("money.hours"), 0.05);
    }

    @ParameterizedTest
    @ValueSource(strings = {"split-for-good", "split-covered"})
    void ofADoubleSpendAcrossAPartitionOnePayeeHasTheMoney(String name) {
        Map<String, Double> metrics = agreed(run(name));

        // The consumer loses its disk, and leaves before it hears of its fork. All but the other payee's earnings
        // count.
        assertEquals(
                100 * (1 - metrics.get("books.unpaid") / metrics.get("money.paid")),
                metrics.get("books.confirmed"),
                0.01);
        assertEquals(1, metrics.get("books.contested_slots"));
        assertEquals(80, metrics.get("books.unpaid"), 0.2);
        assertEquals(0, metrics.get("books.not_guaranteed"));
    }

    /** The rental runs into the split, so that one side has the provider's closing and the other the consumer's release. */
    @Test
    void rivalOutcomesOfALockCreateNoMoney() {
        assertEquals(1, converged(run("long-split")).get("books.contested_slots"));
    }

    @Test
    void aClockThatIsTooFarAheadIsNamed() {
        RunOutcome run = run("founder-clock", "duration=4 h", "faults[0].offset=2 d");

        assertEquals(Set.of("the clock of node_0 is 172800 s fast"), Set.copyOf(SessionReasonsTest.reasons(run)));
        assertTrue(run.result().warnings().toString().contains("within a rental's length"));
    }

    @Test
    void aNewcomersFirstRentalBeginsWithinASecond() {
        Map<String, Double> metrics = converged(Runs.run(Runs.scenario(
                OFFICE,
                "workload.metered.joins=[{nodes: [node_3], at: 9 h, inviter: node_1}]",
                "workload.locks+={at: 9.5 h, consumer: node_1, provider: node_3, amount: 3 cr}",
                "workload.locks[0].amount=0.1 cr",
                "workload.locks[0].provider=node_2")));

        assertEquals(2, metrics.get("sessions.served"));
        assertTrue(metrics.get("locks.p99") < 1 && metrics.get("metering.first_second") < 1, metrics::toString);
    }

    @Test
    void aLockOfASuspendedConsumerLastsFromWhenItResumes() {
        Map<String, Double> metrics = converged(Runs.run(
                Runs.scenario(OFFICE, "workload.metered.office_hours=[{nodes: [node_3], from: 14 h, until: 20 h}]")));

        assertEquals(1.0 / 6, metrics.get("money.hours"), 0.01);
    }

    @Test
    void theFeeOfALockIsBurnt() {
        Map<String, Double> metrics = converged(Runs.run(Runs.scenario(OFFICE, "workload.balance=10 cr")));

        assertEquals(0.001, metrics.get("money.burnt"), 1e-9);
        assertEquals(39.999, metrics.get("money.supply"), 1e-9);
    }

    @Test
    void anIdleNetworkAndItsAuditHaveNoEvents() {
        assertEquals(
                Runs.metrics(Runs.run(Runs.scenario(OFFICE, "duration=20 d"))).get("run.events"),
                Runs.metrics(Runs.run(Runs.scenario(OFFICE, "duration=60 d"))).get("run.events"));
    }
}
