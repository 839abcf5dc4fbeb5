package io.omerta.sim.economics.measure;

import java.util.Arrays;

/** How unequally something is distributed. */
public final class Inequality {
    private Inequality() {}

    /**
     * The Gini coefficient: 0 if all have the same, (n - 1) / n if one of n has everything.
     *
     * @param values at least 0; those that are 0 count
     * @return NaN if there are none or all are 0
     */
    public static double gini(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        double weighted = 0;
        double sum = 0;
        int n = sorted.length;
        for (int i = 0; i < n; i++) {
            weighted += (2.0 * i + 1 - n) * sorted[i];
            sum += sorted[i];
        }
        return Math.max(0, weighted / (n * sum)); // rounding leaves less where all have the same
    }

    /**
     * The Theil index T: 0 if all have the same, ln n if one of n has everything.
     *
     * @param values at least 0
     * @return NaN if there are none or all are 0
     */
    public static double theil(double[] values) {
        double mean = Arrays.stream(values).sum() / values.length;
        double sum = 0;
        for (double value : values) {
            if (value > 0) {
                sum += value / mean * StrictMath.log(value / mean);
            }
        }
        return mean > 0 ? Math.max(0, sum / values.length) : Double.NaN;
    }

    /**
     * The Lorenz curve: the part of everything that the poorest have together.
     *
     * @param values at least 0
     * @param parts of all that are counted, from the poorest on, each from 0 to 1
     * @return one for each part; NaN if there are no values or all are 0
     */
    public static double[] lorenz(double[] values, double[] parts) {
        double[] sums = values.clone();
        Arrays.sort(sums);
        for (int i = 1; i < sums.length; i++) {
            sums[i] += sums[i - 1];
        }
        return Arrays.stream(parts)
                .map(part -> {
                    double count = part * sums.length;
                    int whole = (int) count;
                    double below = whole == 0 ? 0 : sums[whole - 1];
                    double next = whole < sums.length ? sums[whole] : below;
                    return (below + (count - whole) * (next - below)) / (sums.length == 0 ? 0 : sums[sums.length - 1]);
                })
                .toArray();
    }
}
