package io.omerta.sim.economics.study;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/** Settings that one replication sweeps, so that all of them meet the same luck. */
public final class Settings {
    private Settings() {}

    /** A setting as part of the name of a metric: 0.5, 1, 0.05. */
    public static String text(double setting) {
        return BigDecimal.valueOf(setting).stripTrailingZeros().toPlainString();
    }

    /** A part of a number of things, rounded down as on paper: 0.29 of 100 are 29, where doubles give 28.999999999999996. */
    public static int partDown(double part, int all) {
        return part(part, all, RoundingMode.FLOOR);
    }

    /** The same rounded up: 0.28 of 25 are 7, where doubles give 7.000000000000001. */
    public static int partUp(double part, int all) {
        return part(part, all, RoundingMode.CEILING);
    }

    private static int part(double part, int all, RoundingMode rounding) {
        return BigDecimal.valueOf(part)
                .multiply(BigDecimal.valueOf(all))
                .setScale(0, rounding)
                .intValueExact();
    }

    /** Settings as categories of a chart. */
    public static List<String> texts(List<Double> settings) {
        return settings.stream().map(Settings::text).toList();
    }

    /** Settings as abscissae of a chart. */
    public static double[] array(List<Double> settings) {
        return settings.stream().mapToDouble(Double::doubleValue).toArray();
    }

    /**
     * @throws IllegalArgumentException unless there are some, in ascending order
     */
    public static List<Double> ascending(String what, List<Double> settings) {
        boolean ascending = !settings.isEmpty();
        for (int i = 1; i < settings.size(); i++) {
            ascending &= settings.get(i - 1) < settings.get(i);
        }
        if (!ascending) {
            throw new IllegalArgumentException(what + " must be given in ascending order, at least one: " + settings);
        }
        return List.copyOf(settings);
    }
}
