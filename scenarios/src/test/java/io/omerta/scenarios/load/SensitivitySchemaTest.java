package io.omerta.scenarios.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.Sensitivity;
import io.omerta.scenarios.model.Sweep;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class SensitivitySchemaTest {
    @Test
    void everyPointChangesAllFactorsWithinTheirRanges() {
        Sweep sweep = Objects.requireNonNull(Examples.load(Examples.SENSITIVITY).sweep());

        assertEquals(2 * 4, sweep.points().size());
        sweep.points().forEach(point -> {
            double k = Double.parseDouble(Objects.requireNonNull(point.changes().get("economy.levers.payment_k")));
            assertTrue(k >= 0.01 && k <= 1, "k is " + k);
            String days = Objects.requireNonNull(point.changes().get("economy.days"));
            assertTrue(days.matches("[1-3][0-9]"), days);
            assertTrue(Objects.requireNonNull(point.changes().get("warm_up")).contains(" ms"));
        });
    }

    @Test
    void aLogarithmicRangeIsHalvedByItsGeometricMean() {
        assertEquals("0.1", new Sensitivity.Factor("k", 0.01, 1, true, false, "").at(0.5));
        assertEquals("0.505", new Sensitivity.Factor("k", 0.01, 1, false, false, "").at(0.5));
        assertEquals("3", new Sensitivity.Factor("k", 1, 6, false, true, "").at(0.44));
    }

    @Test
    void anUnknownFactorIsShownWhereItStands() {
        assertProblem("economy.levers.paymentk", "sweep.factors[0].key=economy.levers.paymentk");
        String message = Examples.messageOf(Examples.SENSITIVITY.replace("levers.payment_k", "levers.payment"));
        assertTrue(message.startsWith("test.yaml:8:13: error: unknown key \"payment\""), message);
    }

    @Test
    void aValueThatASettingCannotHaveIsShownAtItsFactor() {
        String message = Examples.messageOf(
                Examples.SENSITIVITY.replace("from: 0.01, to: 1, spacing: logarithmic", "from: -1, to: 0"));
        assertTrue(message.startsWith("test.yaml:8:13: error: economy.levers.payment_k must be"), message);
    }

    @Test
    void aRangeThatEndsBeforeItBeginsIsRefused() {
        assertProblem("must end above where it begins", "sweep.factors[1].to=5");
    }

    @Test
    void aLogarithmicRangeFromZeroIsRefused() {
        assertProblem("needs from and to above 0", "sweep.factors[0].from=0");
    }

    @Test
    void aMethodNeedsMetrics() {
        assertProblem("needs a list of metrics", "sweep.metrics=[]");
    }

    @Test
    void whatTheMethodDoesNotReadIsRefused() {
        assertProblem("\"rows\" does not apply to the method morris", "sweep.rows=8");
        assertProblem("\"trajectories\" does not apply to the method sobol", "sweep.method=sobol");
    }

    @Test
    void anOddNumberOfLevelsIsRefused() {
        assertProblem("must be even", "sweep.levels=3");
    }

    @Test
    void aFactorIsGivenOnce() {
        assertProblem("varies twice", "sweep.factors[1].key=economy.levers.payment_k");
    }

    @Test
    void axesDoNotGoWithAMethod() {
        assertProblem("cannot be combined with", "sweep.axes=[{key: economy.days, values: [10]}]");
    }

    private static void assertProblem(String expected, String override) {
        String message = Examples.messageOf(Examples.SENSITIVITY, override);
        assertTrue(message.contains(expected), message);
    }
}
