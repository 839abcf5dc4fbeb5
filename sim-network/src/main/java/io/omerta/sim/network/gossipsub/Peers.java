package io.omerta.sim.network.gossipsub;

import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The peers of one node, by their place among its neighbours: who is in its mesh, and what it thinks of them. Of the parameters
 * of scores there are two: first deliveries (P2), and the deficit of deliveries in the mesh (P3), squared.
 */
final class Peers {
    private static final double DECAY = 0.9;
    private static final double MOST_DELIVERIES = 20;
    private static final double DELIVERIES_EXPECTED = 0.1;
    private static final int HEARTBEATS_OF_GRACE = 10;
    private static final int HEARTBEATS_OF_BACKOFF = 60;

    private final int[] nodes;
    private final BitSet mesh = new BitSet();

    /** Those that are down, to which there is no connection. */
    private final BitSet gone = new BitSet();

    private final double[] first;
    private final double[] delivered;
    private final int[] sinceGraft;
    private final int[] backoff;

    /** What is kept of a deficit after a peer has left the mesh, so that it does not come back at once. */
    private final double[] penalty;

    Peers(Overlay overlay, int node) {
        nodes = new int[overlay.degree(node)];
        Arrays.setAll(nodes, i -> overlay.neighbour(node, i));
        first = new double[nodes.length];
        delivered = new double[nodes.length];
        sinceGraft = new int[nodes.length];
        backoff = new int[nodes.length];
        penalty = new double[nodes.length];
    }

    int place(int node) {
        for (int i = 0; i < nodes.length; i++) {
            if (nodes[i] == node) {
                return i;
            }
        }
        return -1;
    }

    int[] all() {
        return nodes;
    }

    int[] connected() {
        return IntStream.range(0, nodes.length)
                .filter(this::isConnected)
                .map(place -> nodes[place])
                .toArray();
    }

    boolean isConnected(int place) {
        return !gone.get(place);
    }

    /** A connection breaks, and the place in the mesh is lost with it, or is made again. */
    void connection(int place, boolean holds) {
        gone.set(place, !holds);
        mesh.clear(place);
    }

    int meshSize() {
        return mesh.cardinality();
    }

    int[] mesh() {
        return mesh.stream().map(place -> nodes[place]).toArray();
    }

    boolean inMesh(int place) {
        return mesh.get(place);
    }

    void graft(int place) {
        mesh.set(place);
        sinceGraft[place] = 0;
        delivered[place] = 0;
    }

    void prune(int place) {
        if (mesh.get(place)) {
            penalty[place] += deficit(place);
            mesh.clear(place);
        }
        backoff[place] = HEARTBEATS_OF_BACKOFF;
    }

    boolean mayGraft(int place) {
        return backoff[place] == 0 && score(place) >= 0;
    }

    void delivers(int place, boolean isFirst) {
        first[place] += isFirst ? 1 : 0;
        delivered[place]++;
    }

    double score(int place) {
        return Math.min(first[place], MOST_DELIVERIES) - penalty[place] - deficit(place);
    }

    private double deficit(int place) {
        boolean judged = mesh.get(place) && sinceGraft[place] > HEARTBEATS_OF_GRACE;
        double missing = judged ? Math.max(0, DELIVERIES_EXPECTED - delivered[place]) : 0;
        return missing * missing * 1000;
    }

    /** A heartbeat passes: old merits and faults count less. Deliveries fade only while there are messages to deliver. */
    void fade(boolean messagesFlow) {
        for (int i = 0; i < nodes.length; i++) {
            first[i] *= DECAY;
            penalty[i] *= DECAY;
            backoff[i] = Math.max(0, backoff[i] - 1);
            if (messagesFlow) {
                delivered[i] *= DECAY;
                sinceGraft[i]++;
            }
        }
    }

    /** Places of random connected peers that are in the mesh or not, at most so many. */
    List<Integer> some(boolean inMesh, int count, RandomStream stream) {
        int[] places = new int[nodes.length];
        Arrays.setAll(places, i -> i);
        stream.shuffle(places);
        List<Integer> chosen = new ArrayList<>();
        for (int place : places) {
            if (chosen.size() < count && mesh.get(place) == inMesh && isConnected(place)) {
                chosen.add(place);
            }
        }
        return chosen;
    }
}
