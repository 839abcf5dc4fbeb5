package io.omerta.sim.network.session.check;

import java.util.Locale;
import java.util.function.Supplier;

/** What a check has found so far. */
public final class Findings {
    private long checked;
    private long violations;
    private String first = "";

    /**
     * Looks at one case.
     *
     * @param what says what was seen, asked for only in a violation
     */
    public void expect(boolean holds, long timeNanos, Supplier<String> what) {
        checked++;
        if (!holds) {
            if (violations == 0) {
                first = String.format(Locale.ROOT, "at %.3f s: %s", timeNanos / 1e9, what.get());
            }
            violations++;
        }
    }

    /** So many more cases were found to be right. */
    public void held(long cases) {
        checked += cases;
    }

    /** Cases that were looked at. */
    public long checked() {
        return checked;
    }

    public long violations() {
        return violations;
    }

    /** The first violation in words, empty if there was none. */
    public String first() {
        return first;
    }

    @Override
    public String toString() {
        return text(violations, checked, first);
    }

    /**
     * Findings in words.
     *
     * @param first the first violation, or ""
     */
    public static String text(long violations, long checked, String first) {
        return violations
                + (violations == 1 ? " violation in " : " violations in ")
                + checked
                + (checked == 1 ? " check" : " checks")
                + (first.isEmpty() ? "" : "; first " + first);
    }
}
