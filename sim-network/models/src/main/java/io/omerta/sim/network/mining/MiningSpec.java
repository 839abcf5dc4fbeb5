package io.omerta.sim.network.mining;

import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.study.ReplicationModel;
import java.util.List;

/**
 * Miners who extend the longest chain that they know.
 *
 * @param blocks height at which the run ends
 * @param intervalNanos mean time between two blocks of all miners together
 * @param blockBytes size of a block
 * @param pools miners that differ; all other nodes are honest and share the rest of the power equally
 * @param gamma share of honest miners who choose the block of a selfish miner in a tie; NaN for whichever arrives first
 */
public record MiningSpec(int blocks, long intervalNanos, int blockBytes, List<Pool> pools, double gamma)
        implements ModelledWorkload {
    public MiningSpec {
        pools = List.copyOf(pools);
    }

    /** What a miner does with the blocks that it finds. */
    public enum Strategy {
        /** Publishes them at once. */
        HONEST,
        /** Keeps them back, and publishes them when that wastes the work of others. */
        SELFISH
    }

    /**
     * A miner, or a pool that mines as one.
     *
     * @param node id of its node
     * @param power share of all power
     */
    public record Pool(String node, double power, Strategy strategy) {}

    @Override
    public String type() {
        return "mining";
    }

    @Override
    public boolean isEndless() {
        return false;
    }

    @Override
    public ReplicationModel model(WorkloadContext context) {
        return new MiningModel(this, context.network(), context.overlay(), context.streams());
    }
}
