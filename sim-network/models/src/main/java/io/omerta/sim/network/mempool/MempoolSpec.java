package io.omerta.sim.network.mempool;

import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.study.ReplicationModel;

/**
 * Transactions with fees, and miners who take those that pay most.
 *
 * @param load transactions that arrive, over those that blocks can hold
 * @param capacity transactions in a block
 * @param intervalNanos mean time between two blocks
 * @param transactionBytes size of a transaction
 */
public record MempoolSpec(double load, int capacity, long intervalNanos, int transactionBytes)
        implements ModelledWorkload {
    @Override
    public String type() {
        return "mempool";
    }

    @Override
    public ReplicationModel model(WorkloadContext context) {
        return new MempoolModel(this, context.network(), context.overlay(), context.streams());
    }
}
