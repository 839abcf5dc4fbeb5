package io.omerta.sim.economics.society;

import io.omerta.sim.economics.society.SocietyHistory.Series;
import java.util.Arrays;

/**
 * How a society recovers from attacks, beside the same one without any: honest parties are as well off again once the trust
 * in honest providers, what these earn in a month and what consumers pay in vain in a month all differ by less than a
 * twentieth.
 */
record Recovery(SocietyHistory attack, SocietyHistory honest) {
    private static final double BAND = 0.05;

    /** Attacks with less time between them are one. */
    private static final int CALM_DAYS = 30;

    private static final int MONTH_DAYS = 30;

    /** Days from the last hostile act to the last day out of the band, the most after any attack; NaN without an attack. */
    double days() {
        double[] acts = Arrays.copyOf(attack.of(Series.HOSTILE_ACTS), attack.recorded());
        double longest = Double.NaN;
        int lastAct = -1;
        int lastAway = -1;
        for (int day = 0; day < acts.length; day++) {
            if (acts[day] > 0) {
                longest = longer(longest, lastAct, lastAway, day);
                lastAct = day;
                lastAway = day;
            } else if (isAway(day)) {
                lastAway = day;
            }
        }
        return longer(longest, lastAct, lastAway, acts.length);
    }

    private static double longer(double longest, int lastAct, int lastAway, int end) {
        if (lastAct < 0 || end - lastAct < CALM_DAYS) {
            return longest;
        }
        double days = lastAway - lastAct;
        return Double.isNaN(longest) ? days : Math.max(longest, days);
    }

    private boolean isAway(int day) {
        return differ(attack.trust(Role.PROVIDER)[day], honest.trust(Role.PROVIDER)[day])
                || differ(inMonth(attack, Series.EARNED, day), inMonth(honest, Series.EARNED, day))
                || differ(inMonth(attack, Series.PAID_IN_VAIN, day), inMonth(honest, Series.PAID_IN_VAIN, day));
    }

    private static boolean differ(double value, double without) {
        return Math.abs(value - without) > BAND * Math.abs(without);
    }

    private static double inMonth(SocietyHistory history, Series total, int day) {
        double[] values = history.of(total);
        return values[day] - (day < MONTH_DAYS ? 0 : values[day - MONTH_DAYS]);
    }
}
