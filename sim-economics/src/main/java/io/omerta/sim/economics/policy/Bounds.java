package io.omerta.sim.economics.policy;

/** The smallest and the largest value to which a lever may be moved. */
record Bounds(double low, double high) {
    static final Bounds PAYMENT_K = new Bounds(0.01, 1);
    static final Bounds TRANSFER_K = new Bounds(0.001, 0.1);
    static final Bounds ISOLATION_THRESHOLD = new Bounds(0.7, 0.9);
    static final Bounds TRANSACTION_TAU = new Bounds(90, 730);

    /** Where a step from one value towards another ends. A lever that starts beyond a bound moves no further out, and does not jump. */
    double step(double from, double to) {
        return Math.max(Math.min(low, from), Math.min(Math.max(high, from), to));
    }
}
