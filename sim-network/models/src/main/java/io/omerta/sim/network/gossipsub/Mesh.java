package io.omerta.sim.network.gossipsub;

import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** One node's peers, and the rules of GossipSub v1.1 for who is in its mesh and who gets its gossip. Without scoring, every score is 0. */
final class Mesh {
    private final GossipSubSpec spec;
    private final List<Peer> peers;
    private final RandomStream stream;
    private final Control control;
    private long decayedNanos;
    private long medianCheckedNanos;

    /** Sends control messages. */
    interface Control {
        void graft(Peer peer);

        void prune(Peer peer);
    }

    Mesh(GossipSubSpec spec, List<Peer> peers, RandomStream stream, Control control, long nowNanos) {
        this.spec = spec;
        this.peers = peers;
        this.stream = stream;
        this.control = control;
        this.decayedNanos = nowNanos;
        this.medianCheckedNanos = nowNanos;
    }

    List<Peer> peers() {
        return peers;
    }

    Peer peer(int node) {
        for (Peer peer : peers) {
            if (peer.node == node) {
                return peer;
            }
        }
        throw new IllegalArgumentException("node " + node + " is not a neighbour");
    }

    List<Peer> members() {
        return connected(Peer::inMesh);
    }

    private double score(Peer peer) {
        return spec.scoring() ? peer.score() : 0;
    }

    boolean isGraylisted(Peer peer) {
        return score(peer) < spec.score().thresholds().graylist();
    }

    boolean gossipsWith(Peer peer) {
        return score(peer) >= spec.score().thresholds().gossip();
    }

    List<Peer> publishTargets() {
        return spec.flood()
                ? connected(peer -> score(peer) >= spec.score().thresholds().publish())
                : members();
    }

    List<Peer> gossipTargets() {
        List<Peer> eligible = connected(peer -> !peer.inMesh() && gossipsWith(peer));
        return sample(eligible, Math.max(spec.lazyDegree(), (int) (spec.router().gossipFactor() * eligible.size())));
    }

    void onGraft(Peer peer, long nowNanos) {
        if (!peer.connected || peer.inMesh()) {
            return;
        }
        boolean early = nowNanos < peer.backoffEndNanos;
        if (early) {
            peer.penalise();
        }
        if (early || score(peer) < 0 || (members().size() >= spec.highDegree() && !peer.outbound)) {
            prune(peer, nowNanos);
        } else {
            peer.joinMesh();
        }
    }

    void onPrune(Peer peer, long nowNanos) {
        peer.leaveMesh();
        peer.backoffEndNanos = nowNanos + spec.router().backoffNanos();
    }

    void onHeartbeat(long nowNanos, boolean publishing) {
        long intervals = (nowNanos - decayedNanos) / spec.score().decayIntervalNanos();
        if (intervals > 0) {
            decayedNanos += intervals * spec.score().decayIntervalNanos();
            peers.forEach(peer -> peer.decay(intervals, publishing));
        }
        if (!isHealthy()) {
            repair(nowNanos);
        }
        if (nowNanos - medianCheckedNanos >= spec.score().opportunisticGraft().intervalNanos()) {
            medianCheckedNanos = nowNanos;
            graftOpportunistically(nowNanos);
        }
    }

    /** True at most heartbeats, so it allocates nothing. */
    private boolean isHealthy() {
        int size = 0;
        int outbound = 0;
        boolean moreOutbound = false;
        for (int i = 0; i < peers.size(); i++) {
            Peer peer = peers.get(i);
            if (!peer.inMesh()) {
                moreOutbound |= peer.outbound;
            } else if (score(peer) < 0) {
                return false;
            } else {
                size++;
                outbound += peer.outbound ? 1 : 0;
            }
        }
        return size >= spec.lowDegree()
                && size <= spec.highDegree()
                && (outbound >= spec.router().outboundDegree() || !moreOutbound);
    }

    private void repair(long nowNanos) {
        connected(peer -> peer.inMesh() && score(peer) < 0).forEach(peer -> prune(peer, nowNanos));
        int size = members().size();
        if (size < spec.lowDegree()) {
            graft(spec.degree() - size, peer -> true, nowNanos);
        } else if (size > spec.highDegree()) {
            pruneSurplus(nowNanos);
        }
        List<Peer> members = members();
        if (members.size() >= spec.lowDegree()) {
            graft(outboundMissing(members), peer -> peer.outbound, nowNanos);
        }
    }

    private int outboundMissing(List<Peer> members) {
        int missing = spec.router().outboundDegree();
        for (Peer peer : members) {
            missing -= peer.outbound ? 1 : 0;
        }
        return missing;
    }

    /** Keeps the D_score best and fills up to D at random; outbound peers then displace the last inbound ones until there are D_out. */
    private void pruneSurplus(long nowNanos) {
        List<Peer> ranked = members();
        sample(ranked, ranked.size()); // breaks ties
        ranked.sort(Comparator.comparingDouble(this::score).reversed());
        sample(ranked.subList(spec.router().scoreDegree(), ranked.size()), ranked.size());
        int missing = outboundMissing(ranked.subList(0, spec.degree()));
        int displaced = spec.degree() - 1;
        for (int i = spec.degree(); i < ranked.size(); i++) {
            if (missing > 0 && ranked.get(i).outbound) {
                while (ranked.get(displaced).outbound) {
                    displaced--;
                }
                Collections.swap(ranked, i, displaced);
                missing--;
            }
            prune(ranked.get(i), nowNanos);
        }
    }

    private void graftOpportunistically(long nowNanos) {
        ScoreParameters.OpportunisticGraft rule = spec.score().opportunisticGraft();
        double[] scores = members().stream().mapToDouble(this::score).sorted().toArray();
        if (scores.length > 0 && scores[scores.length / 2] < rule.threshold()) {
            graft(rule.peers(), peer -> score(peer) > scores[scores.length / 2], nowNanos);
        }
    }

    /** Waits a heartbeat beyond the backoff, because the peer's backoff may have begun later. */
    private void graft(int count, Predicate<Peer> wanted, long nowNanos) {
        if (count <= 0) {
            return;
        }
        List<Peer> candidates = connected(peer -> !peer.inMesh()
                && nowNanos - spec.heartbeatNanos() >= peer.backoffEndNanos
                && score(peer) >= 0
                && wanted.test(peer));
        for (Peer peer : sample(candidates, count)) {
            peer.joinMesh();
            control.graft(peer);
        }
    }

    private void prune(Peer peer, long nowNanos) {
        onPrune(peer, nowNanos);
        control.prune(peer);
    }

    private List<Peer> connected(Predicate<Peer> test) {
        List<Peer> found = new ArrayList<>();
        for (Peer peer : peers) {
            if (peer.connected && test.test(peer)) {
                found.add(peer);
            }
        }
        return found;
    }

    /** Moves a random selection to the front of the list, and returns it. */
    private List<Peer> sample(List<Peer> from, int count) {
        int size = Math.min(count, from.size());
        for (int i = 0; i < size; i++) {
            Collections.swap(from, i, i + stream.nextInt(from.size() - i));
        }
        return from.subList(0, size);
    }
}
