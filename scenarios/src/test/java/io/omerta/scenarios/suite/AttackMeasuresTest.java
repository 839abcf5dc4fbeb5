package io.omerta.scenarios.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.suite.AttackResult.Measure;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class AttackMeasuresTest {
    private static AttackResult provedOnce(String id, double seconds) {
        Estimate mean = Estimate.point(seconds, Double.isNaN(seconds) ? 0 : 1);
        Metric metric = new Metric("proved", "time until proof", "s", List.of(seconds, Double.NaN), mean);
        return new AttackResult(
                id,
                "economy",
                id,
                "An attack",
                Outcome.HELD,
                true,
                0.95,
                List.of(),
                List.of(Measure.of(Measure.DETECTION, "", metric)));
    }

    @Test
    void anAttackThatIsSeldomOrNeverProvedIsShownAsSuch() {
        Chart.Boxes chart =
                (Chart.Boxes) AttackMeasures.charts(List.of(provedOnce("A1", 5), provedOnce("A2", Double.NaN)))
                        .get(0);

        assertEquals(Chart.Partial.of(0, 0, 1, 2, 0), chart.partial());
        assertTrue(Double.isNaN(chart.quantiles()[1][2]));
    }
}
