package io.omerta.sim.network.gossipsub;

import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.study.ReplicationModel;

/**
 * Messages on one topic to which every node subscribes.
 *
 * @param messages how many are published
 * @param intervalNanos mean time between two
 * @param messageBytes size of one
 * @param degree peers that a node wants in its mesh: D
 * @param lowDegree fewest before it looks for more: D_low
 * @param highDegree most before it lets some go: D_high
 * @param lazyDegree fewest peers outside the mesh that hear what it has, at each heartbeat: D_lazy
 * @param heartbeatNanos time between two heartbeats
 * @param flood whether who publishes sends to all peers, and not to its mesh only
 * @param scoring whether peers are scored
 * @param withholding share of nodes that join meshes and pass nothing on
 * @param router further settings of each node
 * @param score the score function, if peers are scored
 */
public record GossipSubSpec(
        int messages,
        long intervalNanos,
        int messageBytes,
        int degree,
        int lowDegree,
        int highDegree,
        int lazyDegree,
        long heartbeatNanos,
        boolean flood,
        boolean scoring,
        double withholding,
        RouterOptions router,
        ScoreParameters score)
        implements ModelledWorkload {
    /** Heartbeats before the first message, in which meshes settle. */
    static final int SETTLING = 10;

    @Override
    public String type() {
        return "gossipsub";
    }

    @Override
    public boolean isEndless() {
        return false;
    }

    @Override
    public ReplicationModel model(WorkloadContext context) {
        return new GossipSubModel(this, context.network(), context.overlay(), context.streams());
    }
}
