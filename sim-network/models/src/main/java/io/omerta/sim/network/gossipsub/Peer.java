package io.omerta.sim.network.gossipsub;

import io.omerta.sim.network.gossipsub.ScoreParameters.Counter;

/** What a node knows of one neighbour: its place in the mesh and the counters of its score. */
final class Peer {
    final int node;

    /** Position among the neighbours. */
    final int place;

    final boolean outbound;
    boolean connected = true;
    long backoffEndNanos = Long.MIN_VALUE;

    private final ScoreParameters parameters;
    private boolean inMesh;
    private long meshNanos;
    private double firstDeliveries;
    private double meshDeliveries;
    private double meshFailures;
    private double misbehaviour;

    Peer(int node, int place, boolean outbound, ScoreParameters parameters) {
        this.node = node;
        this.place = place;
        this.outbound = outbound;
        this.parameters = parameters;
    }

    boolean inMesh() {
        return inMesh;
    }

    void joinMesh() {
        inMesh = true;
    }

    void leaveMesh() {
        meshFailures = add(meshFailures, squaredDeficit(), parameters.meshFailures());
        inMesh = false;
        meshNanos = 0;
    }

    /** A first or near-first delivery. */
    void onDelivery(boolean first) {
        if (first) {
            firstDeliveries = add(firstDeliveries, 1, parameters.firstDeliveries());
        }
        if (inMesh) {
            meshDeliveries = add(meshDeliveries, 1, parameters.meshDeliveries().counter());
        }
    }

    void penalise() {
        misbehaviour = add(misbehaviour, 1, parameters.behaviour());
    }

    private static double add(double value, double more, Counter counter) {
        return Math.min(value + more, counter.cap());
    }

    double score() {
        ScoreParameters.TimeInMesh time = parameters.timeInMesh();
        long quanta = meshNanos / time.quantumNanos();
        return time.weight() * Math.min((double) quanta, time.cap())
                + parameters.firstDeliveries().weight() * firstDeliveries
                + parameters.meshDeliveries().counter().weight() * squaredDeficit()
                + parameters.meshFailures().weight() * meshFailures
                + parameters.behaviour().weight() * misbehaviour * misbehaviour;
    }

    private double squaredDeficit() {
        ScoreParameters.MeshDeliveries expected = parameters.meshDeliveries();
        double deficit =
                meshNanos > expected.activationNanos() ? Math.max(0, expected.threshold() - meshDeliveries) : 0;
        return deficit * deficit;
    }

    /** Lets decay intervals pass. The silence before and after the publishing phase belongs to the experiment, so it causes no deficit. */
    void decay(long intervals, boolean publishing) {
        meshFailures = decayed(meshFailures, parameters.meshFailures(), intervals);
        misbehaviour = decayed(misbehaviour, parameters.behaviour(), intervals);
        if (publishing) {
            firstDeliveries = decayed(firstDeliveries, parameters.firstDeliveries(), intervals);
            meshDeliveries = decayed(meshDeliveries, parameters.meshDeliveries().counter(), intervals);
            meshNanos += inMesh ? intervals * parameters.decayIntervalNanos() : 0;
        }
    }

    private double decayed(double value, Counter counter, long intervals) {
        double left = value * (intervals == 1 ? counter.decay() : StrictMath.pow(counter.decay(), (double) intervals));
        return left < parameters.decayToZero() ? 0 : left;
    }
}
