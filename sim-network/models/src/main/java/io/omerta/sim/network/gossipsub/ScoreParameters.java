package io.omerta.sim.network.gossipsub;

/**
 * The score function of GossipSub v1.1 for one topic of weight 1.
 *
 * @param decayIntervalNanos time between two decays of the counters
 * @param decayToZero value below which a counter becomes 0
 * @param firstDeliveries P2
 * @param meshFailures P3b
 * @param behaviour P7
 * @param promiseNanos time in which a requested message must arrive, or its advertiser gets a behaviour penalty
 */
public record ScoreParameters(
        long decayIntervalNanos,
        double decayToZero,
        TimeInMesh timeInMesh,
        Counter firstDeliveries,
        MeshDeliveries meshDeliveries,
        Counter meshFailures,
        Counter behaviour,
        long promiseNanos,
        Thresholds thresholds,
        OpportunisticGraft opportunisticGraft) {
    /** A decaying counter and its weight in the score. */
    public record Counter(double weight, double decay, double cap) {}

    /** P1: whole quanta of time in the mesh, up to a cap. */
    public record TimeInMesh(double weight, long quantumNanos, double cap) {}

    /** P3: the squared deficit below the threshold, once a peer has been in the mesh for the activation time. A duplicate counts within the window. */
    public record MeshDeliveries(Counter counter, double threshold, long windowNanos, long activationNanos) {}

    /** Scores below which a peer gets no gossip, gets no flood-published messages, and is ignored. */
    public record Thresholds(double gossip, double publish, double graylist) {}

    /** At each interval, a mesh whose median score is below the threshold grafts peers that score above the median. */
    public record OpportunisticGraft(double threshold, long intervalNanos, int peers) {}

    /** What a scenario without {@code score} uses for this mean time between messages. */
    public static ScoreParameters defaults(long messageIntervalNanos) {
        return ScoreSchema.Given.NOTHING.parameters(messageIntervalNanos);
    }
}
