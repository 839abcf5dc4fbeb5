package io.omerta.sim.network.session.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.record.Chart;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.Panel;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RivalsPanelTest {
    private static Panel paying(String first, String second) {
        double[] at = {0, 1};
        Chart.Axis axis = Chart.Axis.linear("", "");
        List<CurvePanel.Curve> curves = Stream.of(first, second)
                .map(name -> new CurvePanel.Curve(name, at, false))
                .toList();
        return new RivalsPanel(new CurvePanel("c", "", "", axis, axis, at, curves, 0, 1, false));
    }

    private static List<String> names(Panel... all) {
        return ((Chart.Lines) all[0].chart(List.of(all), 0.95))
                .series().stream().map(Chart.Series::name).toList();
    }

    @Test
    void paymentsAreNamedOnlyIfAllReplicationsHaveTheSameTwoPayees() {
        List<String> unnamed = List.of("payment seen first", "payment seen second");

        assertEquals(List.of("a", "b"), names(paying("a", "b"), paying("b", "a")));
        assertEquals(unnamed, names(paying("a", "b"), paying("a", "c")));
        assertEquals(unnamed, names(paying("a", "a")));
    }
}
