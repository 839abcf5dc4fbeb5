package io.omerta.sim.network.observe;

import io.omerta.sim.record.Chart;
import io.omerta.sim.study.Panel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The spread of delays between regions, as boxes of the pooled delays of all replications. */
record RegionDelayPanel(String id, List<String> regionNames, DelayDistribution.@Nullable Packed[] pairs)
        implements Panel {
    private static final double[] DRAWN = {0.01, 0.25, 0.5, 0.75, 0.99};

    @Override
    public Chart chart(List<Panel> all, double level) {
        List<String> names = new ArrayList<>();
        List<double[]> boxes = new ArrayList<>();
        // A swarm may draw networks with other regions.
        Panel.cast(all, RegionDelayPanel.class).stream()
                .collect(Collectors.groupingBy(RegionDelayPanel::regionNames, LinkedHashMap::new, Collectors.toList()))
                .forEach((regions, panels) -> addBoxes(regions, panels, names, boxes));
        return new Chart.Boxes(
                id,
                "Delay by pair of regions",
                "From sending to arrival, all kinds of messages, pooled over replications. Box: quartiles and median;"
                        + " whiskers: 1st and 99th percentile.",
                "from → to",
                Chart.Axis.logarithmic("delay", "ms"),
                names,
                boxes.toArray(double[][]::new));
    }

    private static void addBoxes(
            List<String> regionNames, List<RegionDelayPanel> panels, List<String> names, List<double[]> boxes) {
        for (int from = 0; from < regionNames.size(); from++) {
            for (int to = 0; to < regionNames.size(); to++) {
                DelayDistribution pooled = new DelayDistribution();
                for (RegionDelayPanel panel : panels) {
                    DelayDistribution.Packed delays = panel.pairs[from * regionNames.size() + to];
                    if (delays != null) {
                        pooled.add(delays.unpacked());
                    }
                }
                if (pooled.count() > 0) {
                    names.add(regionNames.get(from) + " → " + regionNames.get(to));
                    double[] box = new double[DRAWN.length];
                    for (int q = 0; q < box.length; q++) {
                        box[q] = pooled.quantileNanos(DRAWN[q]) / 1e6;
                    }
                    boxes.add(box);
                }
            }
        }
    }

    @Override
    public boolean isEmpty() {
        return Arrays.stream(pairs).allMatch(Objects::isNull);
    }
}
