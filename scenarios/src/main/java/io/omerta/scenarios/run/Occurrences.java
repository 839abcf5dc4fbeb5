package io.omerta.scenarios.run;

import io.omerta.reports.text.NumberText;
import io.omerta.sim.stats.ProportionInterval;
import io.omerta.sim.stats.ProportionInterval.Bound;
import org.apiguardian.api.API;

/**
 * In how many replications something was so, and what that says of how probable it is. Bounds are those of Clopper and
 * Pearson, one-sided: after none of n replications the upper one is 1 - 0.05^(1/n) at 95 %.
 *
 * @param times replications in which it was so
 * @param of replications that could tell
 */
@API(status = API.Status.STABLE)
public record Occurrences(long times, long of) {
    /** The probability is at most this, at a confidence level; 1 after no replication. */
    public double atMost(double level) {
        return of == 0
                ? 1
                : ProportionInterval.clopperPearson(times, of, level, Bound.UPPER)
                        .high();
    }

    /** The probability is at least this, at a confidence level; 0 after no replication. */
    public double atLeast(double level) {
        return of == 0
                ? 0
                : ProportionInterval.clopperPearson(times, of, level, Bound.LOWER)
                        .low();
    }

    /**
     * Such as "0 of 100 seeds: probability below 2.95 %, with 95 % confidence"; once it was so, the bound from below is given. A bound on
     * what luck has hidden is no measurement, and says so.
     */
    public String words(double level) {
        return count() + ": probability " + bound(level) + confidence(level);
    }

    /** Such as "below 2.95 %", or "above 92.4 %" once it was so. */
    public String bound(double level) {
        return times == 0 ? "below " + percent(atMost(level)) : "above " + percent(atLeast(level));
    }

    /** Such as "0 of 100 seeds: probability below 2.95 %, with 95 % confidence", whatever the count. */
    @API(status = API.Status.INTERNAL)
    public String wordsFromAbove(double level) {
        return count() + ": probability below " + percent(atMost(level)) + confidence(level);
    }

    private static String confidence(double level) {
        return ", with " + percent(level) + " confidence";
    }

    private String count() {
        return NumberText.count(times) + " of " + NumberText.count(of) + (of == 1 ? " seed" : " seeds");
    }

    private static String percent(double share) {
        return NumberText.significant(100 * share, 3) + " %";
    }
}
