package io.omerta.protocol.session;

import org.jspecify.annotations.Nullable;

/**
 * A short way to the machines that took an input lately, for the nodes of one thread together: one place in memory, where the
 * table of a node has six. What is found here is a guess, which the machine itself confirms or not.
 */
final class RecentSessions {
    private static final int PLACES_MAX = 1 << 18;
    private static final int PLACES_PER_MACHINE = 4;

    private @Nullable Session[] places = new Session[16];
    private int machines;

    /**
     * @param node tells the node from others, mostly
     * @param key under which that node looks for the machine
     */
    @Nullable
    Session guess(int node, int key) {
        return places[place(node, key)];
    }

    void remember(int node, int key, Session session) {
        places[place(node, key)] = session;
    }

    /** So that a machine which is gone does not stay in memory. */
    void forget(int node, int key, Session session) {
        if (guess(node, key) == session) {
            places[place(node, key)] = null;
        }
    }

    /** @param change 1 for a machine that comes, -1 for one that goes */
    void count(int change) {
        machines += change;
        if (places.length < PLACES_MAX && PLACES_PER_MACHINE * machines > places.length) {
            places = new Session[4 * places.length];
        }
    }

    private int place(int node, int key) {
        return ((node + key) * 0x9e3779b9) >>> Integer.numberOfLeadingZeros(places.length - 1);
    }
}
