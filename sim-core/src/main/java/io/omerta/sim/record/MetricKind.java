package io.omerta.sim.record;

/** What the values of a metric are. It decides the confidence interval, and how a report writes the metric. */
public enum MetricKind {
    /** Any measured quantity, such as a delay or a price. Gets Student's t interval. */
    AMOUNT,
    /** A number of things or events. Gets Student's t interval, also when every value happens to be 0 or 1. */
    COUNT,
    /** A part of a whole: 0 to 1, or 0 to 100 with the unit "%". Gets Student's t interval, or the Clopper-Pearson interval when some replications have all and the others nothing. */
    SHARE,
    /** Whether something happened in a replication: 1 or 0. Always gets the Clopper-Pearson interval. */
    YES_NO,
    /** A number from 0 to 1 that is no part of a whole, such as a Gini coefficient. Gets Student's t interval. */
    COEFFICIENT;

    /** The kind of a metric that declares only its unit. */
    public static MetricKind ofUnit(String unit) {
        return unit.equals("%") ? SHARE : AMOUNT;
    }

    /** Whether the mean is a part of a whole. */
    public boolean isShare() {
        return this == SHARE || this == YES_NO;
    }
}
