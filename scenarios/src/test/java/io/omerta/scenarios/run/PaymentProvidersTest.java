package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Providers in `payments` learn what a node would, and put it to the same policy. */
class PaymentProvidersTest {
    private static final String YAML =
            """
            schema_version: 2
            name: providers
            replications: 1
            network: {preset: omerta, nodes: 4}
            workload:
              type: payments
              hourly_rate: 3 cr
              allowance: 3 cr
              attack:
                accounts: [{name: stranger, money: 50 cr}, {name: friend, money: 50 cr, dealt: 9 cr}]
            """;

    private static final String FIRST = "{type: lock, at: 1 h, lock: first, by: stranger, to: [friend], amount: 4 cr}";
    private static final String WITNESSED = FIRST.replace("}", ", witnesses: [friend, a, b, c, d]}");
    private static final String SECOND =
            "{type: lock, at: 4 h, lock: second, after: first, by: stranger, to: [a], amount: 1 cr}";
    private static final String CONFLICT = SECOND.replace("second", "conflict");
    private static final String STRANGER_RENTS =
            "{type: lock, at: 9 h, lock: sale, after: second, by: stranger, to: [node_1], amount: 3 cr}";
    private static final String FRIEND_RENTS =
            "{type: lock, at: 1 h, lock: sale, by: friend, to: [node_1], amount: 18 cr, for: 9 h}";

    private static double served(String... moves) {
        return metric("payments.served", "workload.attack.moves=[" + String.join(", ", moves) + "]");
    }

    private static double metric(String name, String... settings) {
        return Runs.metrics(Runs.run(Runs.scenario(YAML, settings))).get(name);
    }

    @Test
    void aProvenDoubleSpenderIsRefused() {
        assertEquals(3, served(FIRST, SECOND, STRANGER_RENTS));
        assertEquals(0, served(FIRST, SECOND, CONFLICT, STRANGER_RENTS));
    }

    @Test
    void anAttackThatStatesNoGraceOffersWhatProvidersRequire() {
        String rents = "workload.attack.moves=[" + FRIEND_RENTS + "]";

        assertEquals(18, metric("payments.served", rents, "workload.grace=7 d"));
        assertEquals(0, metric("payments.served", rents, "workload.grace=7 d", "workload.attack.graces=[]"));
    }

    /** Each length is nine hours of service, and whole days of grace. */
    @ParameterizedTest
    @CsvSource({"7 d, 33 h", "7 d, 177 h", "14 d, 177 h", "14 d, 345 h"})
    void aGracePeriodInTheLengthOfALockIsNotOfferedTwice(String grace, String length) {
        String rents = "workload.attack.moves=[" + FRIEND_RENTS.replace("9 h", length) + "]";

        assertEquals(18, metric("payments.served", rents, "workload.grace=" + grace));
    }

    @ParameterizedTest
    @CsvSource({"7 d, 1 d, too short", "7 d, 14 d, too long", "0 d, 7 d, too long", "7 d, 7 d,"})
    void anAttackWhoseGraceIsRefusedNeverActed(String grace, String offered, String fault) {
        List<String> warnings = Runs.unmet(Runs.run(Runs.scenario(
                        YAML,
                        "workload.attack.moves=[" + FRIEND_RENTS + "]",
                        "workload.grace=" + grace,
                        "workload.attack.graces=[" + offered + "]"))
                .result());

        String expected = "workload.attack never acted: providers refused its locks, because their grace period is "
                + fault + "; set workload.attack.graces: [" + grace + "]";
        assertEquals(fault == null ? List.of() : List.of(expected), warnings);
    }

    @Test
    void aLockWithoutItsSignaturesProvesNothing() {
        String unsigned = CONFLICT.replace("}", ", countersigned: false, told: [node_1]}");
        assertEquals(3, served(WITNESSED, SECOND, unsigned, STRANGER_RENTS));
    }

    @Test
    void aWitnessThatSignsTwiceLosesItsRunningVm() {
        assertEquals(18, served(FRIEND_RENTS, WITNESSED, SECOND));
        assertEquals(9, served(FRIEND_RENTS, WITNESSED, SECOND, CONFLICT), 0.1);
    }

    @Test
    void soDoesAProviderThatClosesTwice() {
        String closing = "{type: claim, at: 4 h, lock: first, total: 1 cr, last: true}";
        assertEquals(18, served(FRIEND_RENTS, FIRST, closing, closing));
        assertEquals(9, served(FRIEND_RENTS, FIRST, closing, closing.replace("1 cr", "2 cr")), 0.1);
    }

    @Test
    void aWaitingStrangerBeginsWhenAnotherLockFreesTheAllowance() {
        String moves = "workload.attack.moves=["
                + "{type: lock, at: 1 h, lock: one, by: stranger, to: [node_1], amount: 3 cr},"
                + "{type: lock, at: 150 min, lock: two, after: one, by: stranger, to: [node_1], amount: 3 cr}]";
        assertEquals((2 + 31) * 60 / 2.0, metric("payments.wait", moves), 120);
    }

    /** The two victims have no other money, so every honest lock spends disputed income. */
    @Test
    void incomeFromADoubleSpendInAPartitionIsNotSpent() {
        assertEquals(2, locksAfterPartition("[]"));
        assertTrue(locksAfterPartition("[disputed-income]") > 2);
    }

    private static double locksAfterPartition(String without) {
        return metric(
                "payments.locks",
                "workload.without=" + without,
                "workload.days=20",
                "workload.balance=0 cr",
                "workload.purchases={per_day: 0.5, hours: 3}",
                "workload.news={split_at: 30 min, split_for: 4 h}",
                "workload.attack.moves=[{type: lock, at: 1 h, lock: both, by: stranger, to: [node_0, node_3], amount: 15 cr, for: 9 h}]");
    }
}
