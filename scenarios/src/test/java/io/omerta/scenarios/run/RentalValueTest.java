package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code sessions} says that a rental was worth, and whether it was completed. */
class RentalValueTest {
    private static final String RENTAL =
            """
            schema_version: 3
            replications: 1
            duration: 80 min
            network: {preset: omerta, nodes: 3, loss: off}
            workload:
              type: sessions
              trace: values
              hourly_rate: 6 cr
              session_duration: 1 h
              locks: [{at: 1 min, consumer: node_2, provider: node_1, amount: 12 cr}]
              ledger: {admitted: [node_2]}
            """;

    private static final String OWN_PRICE = "workload.faulty=[{nodes: [node_2], changes:"
            + " [{transaction: '00@2', replace: 'rate offer.rate, start', with: 'rate 1000, start'}]}]";
    private static final String UNCHECKED =
            "workload.changes=[{transaction: '00@2', replace: 'and lock.rate == offer.rate', with: ''}]";

    private static RunOutcome run(String... changes) {
        return Runs.run(Runs.scenario(RENTAL, changes));
    }

    /** The second lock holds less than the service is worth. */
    @ParameterizedTest
    @CsvSource({"12 cr", "1 cr"})
    void serviceIsValuedAtTheOfferedPriceWhateverTheLockSays(String amount) {
        RunOutcome outcome = run(OWN_PRICE, UNCHECKED, "workload.locks[0].amount=" + amount);

        assertEquals(Outcome.VIOLATED, Runs.verdict(outcome, "fair-pay").outcome());
        assertEquals(6, Runs.metrics(outcome).get("books.attacker_gain"), 0.05);
        assertEquals(3600, Runs.metrics(outcome).get("metering.unpaid"), 30);
    }

    @Test
    void aRentalThatGoesOnIsValuedAtTheOfferedPriceToo() {
        RunOutcome outcome = run(OWN_PRICE, UNCHECKED, "duration=10 min");

        assertEquals(Outcome.VIOLATED, Runs.verdict(outcome, "fair-pay").outcome());
    }

    @Test
    void aProviderThatChecksThePriceLosesNothing() {
        RunOutcome outcome = run(OWN_PRICE);

        assertEquals(Outcome.HELD, outcome.result().outcome());
        assertEquals(0, Runs.metrics(outcome).get("books.attacker_gain"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            workload.session_duration=10 min                                    | 1 | 0.99 | 1.01
            workload.locks[0].amount=0.5 cr                                     | 1 | 0.5  | 0.5
            workload.metered.lock_duration=10 min                               | 1 | 0.95 | 1
            workload.parameters.RECEIPT_EVERY=90 s                              | 0 | 0    | 0
            faults=[{type: crash, at: 6 min, nodes: [node_1], duration: 1 min}] | 0 | 0.48 | 0.6
            faults=[{type: crash, at: 59 min, nodes: [node_1], duration: 5 min}] | 0 | 5.75 | 5.95
            """)
    void aRunLeadsWithRentalsCompletedAndMoneyPaid(String change, double completed, double leastPaid, double mostPaid) {
        RunOutcome outcome = run(change, "workload.metered.machines={boot: 1 s, boot_failures: 0}");

        List<String> first = List.of("sessions.completed", "money.paid");
        assertEquals(first, outcome.result().highlights().lead().subList(0, 2));
        assertEquals(
                first,
                outcome.result().metrics().stream().limit(2).map(Metric::name).toList());
        Map<String, Double> metrics = Runs.metrics(outcome);
        assertEquals(completed, metrics.get("sessions.completed"));
        double paid = metrics.get("money.paid");
        assertTrue(paid >= leastPaid && paid <= mostPaid, "paid " + paid);
    }
}
