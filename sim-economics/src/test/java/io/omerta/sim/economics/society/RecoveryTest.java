package io.omerta.sim.economics.society;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.economics.society.SocietyHistory.Series;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class RecoveryTest {
    private static final int DAYS = 200;

    private final SocietyHistory attack = new SocietyHistory(DAYS);
    private final SocietyHistory honest = new SocietyHistory(DAYS);

    RecoveryTest() {
        for (SocietyHistory history : new SocietyHistory[] {attack, honest}) {
            Arrays.fill(history.trust(Role.PROVIDER), 10);
            Arrays.setAll(history.of(Series.EARNED), day -> day);
            Arrays.fill(history.of(Series.PAID_IN_VAIN), 0);
            Arrays.fill(history.of(Series.HOSTILE_ACTS), 0);
        }
    }

    private double days() {
        return new Recovery(attack, honest).observation().value();
    }

    @Test
    void withoutAnAttackThereIsNothingToRecoverFrom() {
        assertEquals(Double.NaN, days());
    }

    @Test
    void anAttackThatChangesNothingIsOverAtOnce() {
        attack.of(Series.HOSTILE_ACTS)[50] = 1;
        assertEquals(0, days());
    }

    @Test
    void recoveryLastsUntilTrustIsWithinATwentieth() {
        attack.of(Series.HOSTILE_ACTS)[50] = 1;
        Arrays.fill(attack.trust(Role.PROVIDER), 50, 71, 9.4);
        Arrays.fill(attack.trust(Role.PROVIDER), 71, 120, 9.6);
        assertEquals(20, days());
    }

    @Test
    void theLongestRecoveryCounts() {
        attack.of(Series.HOSTILE_ACTS)[50] = 1;
        attack.of(Series.HOSTILE_ACTS)[150] = 1;
        Arrays.fill(attack.trust(Role.PROVIDER), 50, 60, 5);
        Arrays.fill(attack.trust(Role.PROVIDER), 150, 185, 5);
        assertEquals(34, days());
    }

    @Test
    void anAttackThatIsStillFeltWhenTheNextComesOrTheRunEndsIsUnfinished() {
        attack.of(Series.HOSTILE_ACTS)[50] = 1;
        attack.of(Series.HOSTILE_ACTS)[150] = 1;
        Arrays.fill(attack.trust(Role.PROVIDER), 50, 149, 5);
        assertEquals(0, new Recovery(attack, honest).observation().unfinished());
        attack.trust(Role.PROVIDER)[149] = 5;
        assertEquals(0.5, new Recovery(attack, honest).observation().unfinished());
        attack.trust(Role.PROVIDER)[DAYS - 1] = 5;
        assertEquals(1, new Recovery(attack, honest).observation().unfinished());
    }

    @Test
    void whatWasPaidInVainCountsForAMonth() {
        attack.of(Series.HOSTILE_ACTS)[50] = 1;
        Arrays.fill(attack.of(Series.PAID_IN_VAIN), 50, DAYS, 7);
        assertEquals(29, days());
    }

    @Test
    void daysThatHaveNotBeenAreNoRecovery() {
        attack.of(Series.HOSTILE_ACTS)[50] = 1;
        Arrays.fill(attack.of(Series.HOSTILE_ACTS), 51, DAYS, Double.NaN);
        assertEquals(Double.NaN, days());
    }
}
