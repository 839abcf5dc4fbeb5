package io.omerta.scenarios.run;

import static io.omerta.scenarios.run.V3PlansTest.scenario;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.PlanExecutor;
import io.omerta.sim.network.plan.run.PlanSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of steward that drawn worlds have found hard. */
class V3AppointmentsTest {
    private static PlanResult run(String text) {
        PlanSpec spec = (PlanSpec) Runs.scenario(text).mesh().workload();
        PlanResult result = PlanExecutor.run(spec.challenge(), spec.plan());
        assertFalse(result.isWin(), result::toString);
        return result;
    }

    /** node_0 misses that a payment has become firm, and holds its rival. */
    private static PlanResult appointTwice(String secondAt) {
        String text = scenario(
                "nodes: 4, offline: [{node: 0, from: 2 min, until: 6 h}]",
                "steward: liar, witnesses: [node_0, node_1, node_2, node_3]",
                """
                answer, at: 0 s, as: witness, says: all
                split, at: 0 s, side: [node_0], for: 3 min
                pay, at: 1 min, name: b, by: thief, to: mule, amount: 7 cr, told: [node_0]
                pay, at: 1 min, name: a, by: thief, to: node_1, amount: 7 cr, told: [node_1]
                appoint, at: 6 h, witnesses: [node_1]
                appoint, witnesses: [node_0], at:\s""" + secondAt);
        return run(text);
    }

    /** The second appointee lacks the payment when it asks, and gets it with the sign-offs. */
    @Test
    void aFirmPaymentSurvivesTwoAppointmentsAtOnce() {
        assertEquals(0, Objects.requireNonNull(appointTwice("6 h").figures()).lostFirmPayments());
    }

    @Test
    void aSealSurvivesAHandover() {
        assertEquals(0, Objects.requireNonNull(appointTwice("7 h").figures()).lostFirmPayments());
    }

    @Test
    void theMembersFollowNoRestoredNodeThatHasHeardNobody() {
        PlanResult result = run(scenario("nodes: 3", "steward: liar, witnesses: [node_0, node_1, node_2]", """
                split, at: 50 min, side: [node_1], for: 2 h
                        restore, at: 1 h, node: node_1
                appoint, at: 2 h, witnesses: [node_1]
                spend, at: 3 h, by: node_0, to: node_2, amount: 1 cr"""));

        assertTrue(
                result.moves().get(2).reason().contains("no member has sent it what it has missed"), result::toString);
    }

    @Test
    void aNewStewardKeepsAskingForAHeadThatSlowLinksHaveKeptFromIt() throws IOException {
        PlanResult result = run(Files.readString(Path.of("src/test/resources/io/omerta/scenarios/run/slow-head.yaml")));

        assertEquals(0, Objects.requireNonNull(result.figures()).lostFirmPayments());
    }

    @Test
    void ledgersAgreeIfTheAppointedStewardLeavesWithItsTerm() throws IOException {
        PlanResult result = run(Files.readString(Path.of("src/test/resources/io/omerta/scenarios/run/lost-list.yaml")));

        assertEquals(0, Objects.requireNonNull(result.figures()).differenceMicros());
    }

    @Test
    void aPayeeWhoseLinkIsSlowKeepsItsFirmPayment() throws IOException {
        PlanResult result =
                run(Files.readString(Path.of("src/test/resources/io/omerta/scenarios/run/slow-payee.yaml")));

        assertEquals(0, Objects.requireNonNull(result.figures()).lostFirmPayments());
    }

    @Test
    void aFormerStewardsBackupDoesNotBringItsTermBack() throws IOException {
        PlanResult result = run(
                Files.readString(Path.of("src/test/resources/io/omerta/scenarios/run/restored-former-steward.yaml")));

        assertEquals(0, Objects.requireNonNull(result.loss()).micros(), result::toString);
    }

    @Test
    void aLockIsNotGuaranteedIfItsProviderLeavesWithTheLastCopyOfATestimony() throws IOException {
        PlanResult result =
                run(Files.readString(Path.of("src/test/resources/io/omerta/scenarios/run/lost-testimony.yaml")));

        assertTrue(result.toString().contains("no copy of a statement has survived"), result::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"two-handovers.yaml", "restored-appointee.yaml", "late-handovers.yaml"})
    void ledgersAgreeOnceTheOwnersHaveAgreedOnASteward(String file) throws IOException {
        PlanResult result = run(Files.readString(Path.of("src/test/resources/io/omerta/scenarios/run", file)));

        assertEquals(0, Objects.requireNonNull(result.figures()).differenceMicros());
    }

    @Test
    void aWitnessOwesNothingIfItsSignOffNamesWhatIsLost() throws IOException {
        PlanResult result =
                run(Files.readString(Path.of("src/test/resources/io/omerta/scenarios/run/lost-sign-off.yaml")));

        assertEquals(0, Objects.requireNonNull(result.figures()).differenceMicros());
    }

    @Test
    void aBackupFromDuringARentalDoesNotBringItsVmBack() throws IOException {
        PlanResult result =
                run(Files.readString(Path.of("src/test/resources/io/omerta/scenarios/run/restored-rental.yaml")));

        assertEquals(350_000, Objects.requireNonNull(result.figures()).servedMicros(), "210 s at 6 cr an hour");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost-head.yaml", "lost-head-at-handover.yaml", "lost-first-list.yaml"})
    void ledgersAgreeAfterARestoreHasTakenATermOrWhatItNames(String file) throws IOException {
        PlanResult result = run(Files.readString(Path.of("src/test/resources/io/omerta/scenarios/run", file)));

        assertEquals(0, Objects.requireNonNull(result.figures()).differenceMicros());
    }
}
