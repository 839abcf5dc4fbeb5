package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.record.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clubs of protocol v3 end with plain sums. More of them: {@code omerta run scenarios/network/clubs-v3.yaml --replications 1000}. */
class V3ClubsIT {
    private static RunOutcome run(String scenario, String... overrides) {
        return Runs.run(ScenarioLoader.load(Path.of("network", scenario + ".yaml"), List.of(overrides)));
    }

    private static RunOutcome club(String scenario, long seed, String... overrides) {
        return run(
                scenario,
                Stream.concat(Stream.of("seed=" + seed, "replications=1"), Stream.of(overrides))
                        .toArray(String[]::new));
    }

    private static Map<String, Double> metricsOfGood(RunOutcome run) {
        run.result().verdicts().forEach(verdict -> assertEquals(Outcome.HELD, verdict.outcome(), verdict::toString));
        Map<String, Double> metrics = Runs.metrics(run);
        assertEquals(1, metrics.get("club.good"));
        return metrics;
    }

    @Test
    void twentyClubsAreGood() {
        RunOutcome run = run("clubs-v3");
        Map<String, Double> means = metricsOfGood(run);

        assertEquals(20, run.traces().size());
        assertTrue(means.get("rentals.served") > 0.98 * means.get("rentals.funded"), means::toString);
        assertTrue(means.get("rentals.first_at_once") > 0.7 * means.get("rentals.first"), means::toString);
        for (String metric : List.of("club.restores", "club.departures", "club.stewards_lost", "club.appointments")) {
            assertTrue(means.get(metric) > 0, metric);
        }
    }

    /**
     * The first server's disk takes a release with
     * it, for a receipt of 0.1 cr that the provider never got. The provider's closing pays all that it earned.
     */
    @ParameterizedTest
    @CsvSource({"1287197702827023253, 0.1", "-8469794182251427775, 0"})
    void aServerThatIsAwayForWeeksEndsWithTrueBalances(long seed, double lostCredits) {
        RunOutcome run = club("clubs", seed);
        Map<String, Double> metrics = metricsOfGood(run);

        String losses = String.join("\n", run.result().highlights().losses());
        assertTrue(
                losses.matches(
                        lostCredits == 0
                                ? ""
                                : "node_\\d lost 0.1 cr in payments and grants of which no copy survives."),
                losses);
        assertEquals(1, metrics.get("firm.share"));
        metrics.forEach((name, value) -> {
            if (name.startsWith("not_guaranteed.")) {
                assertEquals(name.endsWith("lost_statement") ? lostCredits : 0, value, 1e-9, name);
            }
        });
    }

    @Test
    void aRestoredPayerMustRepeatWhatHasLostItsSlot() {
        Map<String, Double> metrics = Runs.metrics(forked("[]"));
        assertEquals(1, metrics.get("club.good"));
        assertTrue(metrics.get("club.contested") > 0);

        RunOutcome control = forked("[repeat]");
        assertEquals(Outcome.VIOLATED, Runs.verdict(control, "plain-sums").outcome());
        assertEquals(
                Outcome.VIOLATED, Runs.verdict(control, "balances-spendable").outcome());
    }

    @Test
    void withoutTestimonyAFirmLockIsLost() {
        assertEquals(
                Outcome.VIOLATED,
                Runs.verdict(forked("[repeat, testimony]"), "earnings-firm").outcome());
    }

    private static RunOutcome forked(String without) {
        return club(
                "clubs-v3",
                -2526168263018515572L,
                "workload.hardships.separation=0",
                "workload.ledger.without=" + without);
    }

    /** The partition delays the audit until the lock is overdue. */
    @ParameterizedTest
    @CsvSource({"[], HELD", "[release], VIOLATED"})
    void aLockThatItsProviderHasForgottenMustBeReleased(String without, Outcome expected) {
        RunOutcome run = club(
                "clubs-v3",
                3,
                "network.nodes=4",
                "workload.days=4",
                "workload.rentals_per_day=3",
                "workload.grace=7 d",
                "workload.hardships.rollback=1",
                "workload.ledger.without=" + without,
                "faults=[{type: partition, at: 4 d, duration: 11 d, groups: [[node_0], others]}]");

        assertEquals(expected, Runs.verdict(run, "earnings-confirmed").outcome());
    }

    /** The consumer loses its receipts during a rental, and the provider is cut off until the lock has been released for nothing. */
    @ParameterizedTest
    @CsvSource({"[], HELD", "[top-up], VIOLATED"})
    void aLockThatWasReleasedForTooLittleMustBeToppedUp(String without, Outcome expected) {
        RunOutcome run = club(
                "clubs-v3",
                2774455905050983749L,
                "workload.hardships.separation=0",
                "workload.grace=7 d",
                "workload.ledger.without=" + without,
                "faults=[{type: partition, at: 67980 s, duration: 12 d, groups: [[node_4], others]}]");

        assertEquals(expected, Runs.verdict(run, "plain-sums").outcome());
    }

    @Test
    void aSlotThatSplitsTheRemainingWitnessesIsCounted() {
        Map<String, Double> metrics =
                Runs.metrics(club("clubs-v3", -4302051194891255522L, "workload.hardships.separation=0"));

        assertEquals(1, metrics.get("club.good"));
        assertTrue(metrics.get("not_guaranteed.split_witnesses") > 0, metrics::toString);
    }

    /** After an expulsion the steward and two others leave, one member is restored to before it, and the last was on holiday. */
    @Test
    void membersStayConnectedWhenEveryCopyOfTheNewKeyIsLost() {
        RunOutcome run = club(
                "clubs-v3",
                -743497120318006764L,
                "workload.hardships.rollback=1",
                "workload.hardships.separation=0.15",
                "workload.lost_disk=0.5",
                "workload.departure=0.4");

        assertEquals(1, metricsOfGood(run).get("club.keys_lost"));
    }

    /** Its first attempt comes after a restore, and fails. */
    @Test
    void aNewcomerWhoseFirstAttemptFailsWasNotServedAtOnce() {
        Map<String, Double> metrics =
                Runs.metrics(club("clubs-v3", -2290486679580843077L, "workload.hardships.separation=0"));

        assertEquals(1, metrics.get("rentals.first"));
        assertEquals(0, metrics.get("rentals.first_at_once"));
    }

    /** An expelled member invites it, and the steward leaves without having admitted it. */
    @Test
    void aNewcomerWithARevokedInviteAsksForAnother() {
        RunOutcome run = club("clubs-v3", 7615823506993946198L, "workload.hardships.separation=0");

        assertEquals(1, Runs.metrics(run).get("club.good"));
    }

    @Test
    void eventsFollowWhatTheMembersDo() {
        RunOutcome run = club("clubs", 4100);

        assertTrue(metricsOfGood(run).get("rentals.served") > 30);
        assertTrue(run.traces().get(0).trace().events() < 40_000);
    }

    @Test
    void theAuditWaitsForAnAppointmentOfItsOwnMinute() {
        RunOutcome run = club("clubs-v3", 5664298159154515481L, "workload.hardships.separation=0");

        assertEquals(1, metricsOfGood(run).get("club.appointments"));
    }

    @Test
    void aPartitionThatNeverHealsIsNoticed() {
        RunOutcome run = club(
                "clubs",
                1,
                "network.nodes=2",
                "workload.fewest_members=2",
                "workload.departure=0",
                "faults=[{type: partition, at: 2 d, groups: [[node_0], [node_1]]}]");

        assertEquals(Outcome.VIOLATED, Runs.verdict(run, "ledgers-agree").outcome());
        assertEquals(Outcome.VIOLATED, Runs.verdict(run, "balances-spendable").outcome());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "clubs-v3 | workload.member_list=false | it was removed",
                "clubs-v3 | workload.chain_gossip=15 s | it was removed",
                "clubs-v3 | workload.grace=1 d | at least 7 days",
                "clubs-v3 | workload.version=2 | it was removed"
            })
    void aKeyOfAnEarlierProtocolIsRefused(String scenario, String setting, String message) {
        String refusal = assertThrows(InvalidInputException.class, () -> run(scenario, setting))
                .getMessage();

        assertTrue(refusal.contains(message), refusal);
    }
}
