package io.omerta.sim.network.kademlia;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One lookup as its beginner sees it: the nearest nodes that it has heard of, and which of them it has asked. */
final class Lookup {
    final int origin;
    final int target;
    final long begun;
    int asked;
    int underWay;
    boolean done;

    private final Contacts contacts;
    private final int most;
    private final List<Candidate> nearest = new ArrayList<>();

    /** A node that may be asked; its hops are those over which it was heard of. */
    static final class Candidate {
        final int node;
        final int hops;
        boolean asked;
        boolean answered;
        boolean silent;

        Candidate(int node, int hops) {
            this.node = node;
            this.hops = hops;
        }
    }

    Lookup(int origin, int target, long begun, Contacts contacts, int most) {
        this.origin = origin;
        this.target = target;
        this.begun = begun;
        this.contacts = contacts;
        this.most = most;
    }

    /** Hears of nodes, from one that is so many hops away. */
    void hear(int[] nodes, int hops) {
        for (int node : nodes) {
            if (node != origin && nearest.stream().noneMatch(known -> known.node == node)) {
                int at = nearest.size();
                while (at > 0 && distance(node) < distance(nearest.get(at - 1).node)) {
                    at--;
                }
                nearest.add(at, new Candidate(node, hops + 1));
            }
        }
    }

    /** Order-preserving: the shift makes an unsigned comparison of a signed one. */
    private long distance(int node) {
        return (contacts.id(node) ^ contacts.id(target)) + Long.MIN_VALUE;
    }

    /** The nearest node that has not been asked, among as many living ones as count; null if all have. */
    @Nullable
    Candidate next() {
        int living = 0;
        for (Candidate candidate : nearest) {
            if (!candidate.asked) {
                return candidate;
            }
            living += candidate.silent ? 0 : 1;
            if (living == most) {
                break;
            }
        }
        return null;
    }

    /** What is known of a node that was heard of. */
    Candidate of(int node) {
        return nearest.stream()
                .filter(candidate -> candidate.node == node)
                .findFirst()
                .orElseThrow();
    }
}
