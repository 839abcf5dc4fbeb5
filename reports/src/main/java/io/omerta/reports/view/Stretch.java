package io.omerta.reports.view;

/**
 * Which part of a run a {@link Recording} keeps, since that of a long one has no room for all.
 *
 * @param fromNanos what happens earlier is left out
 * @param focusNanos until then, what messages say displaces what earlier ones said
 */
public record Stretch(long fromNanos, long focusNanos) {
    /** As much as there is room for, from a time on. */
    public static Stretch from(long nanos) {
        return new Stretch(nanos, -1);
    }
}
