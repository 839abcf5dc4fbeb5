package io.omerta.sim.network.gossipsub;

import io.omerta.sim.kernel.VirtualTime;

/**
 * Settings of a GossipSub router beyond its mesh degrees.
 *
 * @param outboundDegree outbound connections to keep in the mesh: D_out
 * @param scoreDegree best-scoring peers that survive when a mesh is too large: D_score
 * @param gossipFactor share of the eligible peers that get gossip at a heartbeat
 * @param cacheHeartbeats for how long a message can be requested: mcache_len
 * @param gossipHeartbeats for how long a message is advertised: mcache_gossip
 * @param backoffNanos time after a PRUNE in which neither side grafts the other
 * @param validationNanos time between receiving a message and forwarding it
 * @param idontwant whether a node tells its mesh at once what it has received (v1.2)
 * @param validators messages that a node validates at once; 0 for any number
 */
public record RouterOptions(
        int outboundDegree,
        int scoreDegree,
        double gossipFactor,
        int cacheHeartbeats,
        int gossipHeartbeats,
        long backoffNanos,
        long validationNanos,
        boolean idontwant,
        int validators) {
    /** The specification's recommendations, scaled down for small meshes. */
    public static RouterOptions defaults(int degree, int lowDegree) {
        return new RouterOptions(
                Math.min(2, Math.min(degree / 2, lowDegree - 1)),
                2 * degree / 3,
                0.25,
                5,
                3,
                VirtualTime.MINUTE,
                0,
                false,
                0);
    }
}
