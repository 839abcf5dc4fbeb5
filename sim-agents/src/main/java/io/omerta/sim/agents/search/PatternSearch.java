package io.omerta.sim.agents.search;

import io.omerta.sim.agents.search.SearchSpace.Point;
import java.util.Arrays;
import java.util.stream.IntStream;

/** One ascent of {@link SearchMethod#PATTERN}, to a point that no neighbour beats. */
final class PatternSearch {
    private final SearchSpace space;
    private final Experiment experiment;
    private Point best;
    private double most = Double.NEGATIVE_INFINITY;
    private boolean isSpent;

    PatternSearch(SearchSpace space, Experiment experiment, Point from) {
        this.space = space;
        this.experiment = experiment;
        this.best = from;
    }

    /** False if the budget is spent. */
    boolean ascend() {
        int[] steps =
                space.sizes().stream().mapToInt(size -> Math.max(1, size / 2)).toArray();
        moveTo(best);
        while (!isSpent) {
            Point before = best;
            explore(steps);
            if (!best.equals(before)) {
                moveTo(beyond(before));
            } else if (Arrays.stream(steps).allMatch(step -> step == 1)) {
                break;
            } else {
                Arrays.setAll(steps, setting -> (steps[setting] + 1) / 2);
            }
        }
        return !isSpent;
    }

    private void explore(int[] steps) {
        for (int setting = 0; setting < steps.length; setting++) {
            int now = best.choices().get(setting);
            if (!moveTo(best.with(setting, within(setting, now + steps[setting])))) {
                moveTo(best.with(setting, within(setting, now - steps[setting])));
            }
        }
    }

    /** As far from the best point again as that is from another. */
    private Point beyond(Point before) {
        return new Point(IntStream.range(0, space.sizes().size())
                .mapToObj(setting -> within(
                        setting,
                        2 * best.choices().get(setting) - before.choices().get(setting)))
                .toList());
    }

    private int within(int setting, int choice) {
        return Math.clamp(choice, 0, space.sizes().get(setting) - 1);
    }

    /** Whether the point is better, and so the best now. */
    private boolean moveTo(Point point) {
        Double value = isSpent ? null : experiment.value(point, 0);
        isSpent = value == null;
        if (value == null || value <= most) {
            return false;
        }
        best = point;
        most = value;
        return true;
    }
}
