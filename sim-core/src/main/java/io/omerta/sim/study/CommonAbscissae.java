package io.omerta.sim.study;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Where the curves of all replications are compared: at the points of the first, and at those of others that lie beyond. */
final class CommonAbscissae {
    private final double[] at;

    /** @param own the abscissae of each replication; never empty */
    CommonAbscissae(List<double[]> own) {
        at = own.stream().allMatch(each -> Arrays.equals(each, own.get(0))) ? own.get(0) : covering(own);
    }

    private static double[] covering(List<double[]> own) {
        NavigableSet<Double> points = new TreeSet<>();
        for (double[] each : own) {
            double least = points.isEmpty() ? Double.POSITIVE_INFINITY : points.first();
            double most = points.isEmpty() ? Double.NEGATIVE_INFINITY : points.last();
            Arrays.stream(each).filter(x -> x < least || x > most).forEach(points::add);
        }
        return points.stream().mapToDouble(Double::doubleValue).toArray();
    }

    double[] at() {
        return at;
    }

    /**
     * A replication's curve at the common points, as it would be drawn; NaN before its first point and after its last.
     *
     * @param steps whether a value lasts until the next; otherwise they are joined by straight lines
     */
    double[] ordinates(double[] x, double[] y, boolean steps) {
        if (Arrays.equals(x, at)) {
            return y;
        }
        NavigableMap<Double, Double> curve = new TreeMap<>();
        for (int i = 0; i < x.length; i++) {
            curve.put(x[i], y[i]);
        }
        return Arrays.stream(at).map(point -> ordinate(curve, point, steps)).toArray();
    }

    private static double ordinate(NavigableMap<Double, Double> curve, double x, boolean steps) {
        Map.Entry<Double, Double> before = curve.floorEntry(x);
        Map.Entry<Double, Double> after = curve.ceilingEntry(x);
        if (before == null || after == null) {
            return Double.NaN;
        }
        double span = after.getKey() - before.getKey();
        return steps || span == 0
                ? before.getValue()
                : before.getValue() + (after.getValue() - before.getValue()) * (x - before.getKey()) / span;
    }
}
