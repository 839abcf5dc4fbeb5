package io.omerta.sim.network.world;

import java.util.OptionalLong;

/** A model whose moves and ledgers can be watched step by step. */
public interface WatchedLedgers {
    /** Is told in the order of time. */
    interface Listener {
        /**
         * @param node whose move it is
         * @param role heads its column
         * @param untilNanos as {@code nanos} unless the move lasts
         */
        void moved(int node, String role, long nanos, long untilNanos, String title, String move);

        void took(Step step);
    }

    /**
     * An honest node has signed a statement, is the first to take one of the attacker's, or has taken some that change its ledger.
     *
     * @param content a line for each statement
     * @param state what has last changed in the node's ledger
     * @param changes a line for each
     */
    record Step(long nanos, int node, String title, String content, String state, String changes) {}

    /** Before the run begins. */
    void listen(Listener listener);

    /** When a node first lost a firm payment for good. */
    OptionalLong lossNanos();
}
