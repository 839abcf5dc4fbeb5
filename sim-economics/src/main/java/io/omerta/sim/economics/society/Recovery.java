package io.omerta.sim.economics.society;

import io.omerta.sim.economics.society.SocietyHistory.Series;
import io.omerta.sim.stats.Observation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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

    /**
     * What followed one attack, until the next or the end of the run.
     *
     * @param days from its last hostile act to the last day out of the band
     * @param isOver whether a day within the band came after that
     */
    private record Aftermath(int days, boolean isOver) {}

    /** The most days after any attack; NaN without one. Attacks that the society has not got over are unfinished. */
    Observation observation() {
        List<Aftermath> all = aftermaths();
        return new Observation(
                        "attack.recovery",
                        "days until honest parties recover from an attack",
                        "d",
                        all.stream().mapToDouble(Aftermath::days).max().orElse(Double.NaN))
                .ofFinished(all.stream().filter(Aftermath::isOver).count(), all.size());
    }

    private List<Aftermath> aftermaths() {
        double[] acts = Arrays.copyOf(attack.of(Series.HOSTILE_ACTS), attack.recorded());
        List<Aftermath> all = new ArrayList<>();
        int lastAct = -1;
        int lastAway = -1;
        for (int day = 0; day <= acts.length; day++) {
            if (day == acts.length || acts[day] > 0) {
                if (lastAct >= 0 && day - lastAct >= CALM_DAYS) {
                    all.add(new Aftermath(lastAway - lastAct, lastAway < day - 1));
                }
                lastAct = day;
                lastAway = day;
            } else if (isAway(day)) {
                lastAway = day;
            }
        }
        return all;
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
