package io.omerta.sim.network.session.history;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.record.Chart;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.Panel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Earnings and differences between ledgers, on a grid of times that widens as a run grows. A point without a change repeats the last. */
final class HistoryCharts {
    /** Ledgers that are read for a point, so that its cost does not grow with the square of the nodes. */
    static final int LEDGERS_MAX = 32;

    private static final int POINTS_MAX = 480;

    /** @param counting how many ledgers count each of the two entries of the first double spend; empty before it */
    record Point(Earnings.Totals earnings, double differing, List<Long> counting) {}

    private List<Point> points = new ArrayList<>(List.of(new Point(Earnings.Totals.NONE, 0, List.of())));
    private long stepNanos = 10 * VirtualTime.MINUTE;

    /** The first time of the grid that is later than now. */
    long nextNanos(long nowNanos) {
        fillUntil(nowNanos);
        return points.size() * stepNanos;
    }

    /** @param nowNanos as {@link #nextNanos} has given it */
    void add(Point point, long nowNanos) {
        fillUntil(nowNanos - 1);
        points.add(point);
    }

    private void fillUntil(long nowNanos) {
        while (nowNanos / stepNanos >= POINTS_MAX) {
            List<Point> all = points;
            points = new ArrayList<>(IntStream.rangeClosed(0, all.size() / 2)
                    .mapToObj(i -> all.get(Math.min(2 * i, all.size() - 1)))
                    .toList());
            stepNanos *= 2;
        }
        while (points.size() <= nowNanos / stepNanos) {
            points.add(points.get(points.size() - 1));
        }
    }

    /**
     * None for a run of under an hour.
     *
     * @param rivals names of the two entries of the first double spend
     */
    List<Panel> panels(long endNanos, boolean hasAttackers, List<String> rivals) {
        if (endNanos < VirtualTime.HOUR) {
            return List.of();
        }
        fillUntil(endNanos);
        double[] hours = IntStream.rangeClosed(0, (int) (endNanos / stepNanos))
                .mapToDouble(i -> (double) i * stepNanos / VirtualTime.HOUR)
                .toArray();
        List<CurvePanel.Curve> money = new ArrayList<>(List.of(
                curve("earned", hours, point -> point.earnings.earned() / 1e6),
                curve("counts at every running node", hours, point -> point.earnings.counted() / 1e6),
                curve("firm at every running node", hours, point -> point.earnings.firm() / 1e6)));
        if (hasAttackers) {
            money.add(curve("unpaid by attackers", hours, point -> point.earnings.unpaidByAttackers() / 1e6));
        }
        String whose = "Read from the honest nodes that are running, up to " + LEDGERS_MAX + " of them.";
        List<Panel> panels = new ArrayList<>(List.of(
                panel(
                        "earnings",
                        "Earnings of honest members",
                        "A payment counts at a node as soon as it arrives there. It is firm once more than two thirds"
                                + " of the witnesses have testified for it. " + whose,
                        Chart.Axis.linear("total", "cr"),
                        hours,
                        money),
                panel(
                        "ledger-differences",
                        "Accounts on which ledgers differ",
                        "Nodes with the same statements have the same balances. " + whose,
                        Chart.Axis.linear("accounts", ""),
                        hours,
                        List.of(curve("accounts that differ", hours, Point::differing)))));
        if (!points.get(hours.length - 1).counting.isEmpty()) {
            int before = (int)
                    points.stream().takeWhile(point -> point.counting.isEmpty()).count();
            List<CurvePanel.Curve> counts = IntStream.range(0, 2)
                    .mapToObj(rival -> new CurvePanel.Curve(
                            rivals.get(rival),
                            points.subList(before, hours.length).stream()
                                    .mapToDouble(point -> point.counting.get(rival))
                                    .toArray(),
                            false))
                    .toList();
            panels.add(new RivalsPanel(panel(
                    "double-spend",
                    "Ledgers that count each payment of a double spend",
                    "One account has signed two entries for the same place in its chain; this is the run's first such pair."
                            + " Both count in the end only if the account repeats the loser and has the money. "
                            + whose,
                    Chart.Axis.linear("ledgers", ""),
                    Arrays.copyOfRange(hours, before, hours.length),
                    counts)));
        }
        return panels;
    }

    private CurvePanel.Curve curve(String name, double[] hours, ToDoubleFunction<Point> value) {
        return new CurvePanel.Curve(
                name, points.stream().limit(hours.length).mapToDouble(value).toArray(), false);
    }

    private static CurvePanel panel(
            String id, String title, String caption, Chart.Axis y, double[] hours, List<CurvePanel.Curve> curves) {
        Chart.Axis x = Chart.Axis.linear(Chart.VIRTUAL_TIME, "h");
        return new CurvePanel(id, title, caption, x, y, hours, curves, 0, Double.POSITIVE_INFINITY, false);
    }
}
