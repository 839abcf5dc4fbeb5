package io.omerta.sim.network.session.history;

import io.omerta.sim.record.Chart;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.SeriesPoints;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The two payments of a double spend. They bear their payees' names if those tell them apart in all replications alike. */
record RivalsPanel(CurvePanel named) implements Panel {
    @Override
    public String id() {
        return named.id();
    }

    @Override
    public void points(SeriesPoints to) {
        (names().size() == 2 ? named : byOrder()).points(to);
    }

    @Override
    public Chart chart(List<Panel> all, double level) {
        List<RivalsPanel> panels = Panel.cast(all, RivalsPanel.class);
        boolean areAlike = names().size() == 2
                && panels.stream().allMatch(panel -> panel.names().equals(names()));
        return named.chart(
                panels.stream()
                        .<Panel>map(panel -> areAlike ? panel.named : panel.byOrder())
                        .toList(),
                level);
    }

    private Set<String> names() {
        return named.curves().stream().map(CurvePanel.Curve::name).collect(Collectors.toCollection(TreeSet::new));
    }

    private CurvePanel byOrder() {
        List<CurvePanel.Curve> curves = List.of(
                new CurvePanel.Curve("payment seen first", named.curves().get(0).y(), false),
                new CurvePanel.Curve(
                        "payment seen second", named.curves().get(1).y(), false));
        return new CurvePanel(
                id(),
                named.title(),
                named.caption(),
                named.x(),
                named.y(),
                named.at(),
                curves,
                named.low(),
                named.high(),
                named.steps());
    }
}
