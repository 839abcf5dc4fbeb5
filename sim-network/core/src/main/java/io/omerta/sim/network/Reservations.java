package io.omerta.sim.network;

import java.util.Arrays;

/**
 * The turns on each downlink that were reserved when their datagrams were sent. Those of one link never overlap. Each stands for an
 * arrival that is scheduled already, so a datagram that meets no other costs one event.
 */
final class Reservations {
    /** Per link. A link that expects more is searched no further: its other datagrams queue when they get there. */
    static final int MOST = 32;

    // The words of a turn. Word 0 of a link is the index behind its last turn.
    private static final int START = 0;
    private static final int END = 1;
    private static final int EVENT = 2;
    private static final int KIND = 3;
    private static final int WORDS = 4;

    private static final long[] UNUSED = {1};

    /** Receives a turn that has been given up. */
    @FunctionalInterface
    interface Displaced {
        void accept(long startNanos, long event, int kind);
    }

    private final long[][] links;

    Reservations(int nodes) {
        links = new long[nodes][];
        Arrays.fill(links, UNUSED);
    }

    /** Whether a turn can be reserved. Forgets those that are over. */
    boolean isFree(int link, long startNanos, long endNanos, long now) {
        long[] turns = links[link];
        for (int at = (int) turns[0] - WORDS; at > 0; at -= WORDS) {
            if (turns[at + END] <= now) {
                remove(turns, at);
            } else if (turns[at + START] < endNanos && startNanos < turns[at + END]) {
                return false;
            }
        }
        return turns[0] < 1 + MOST * WORDS;
    }

    /** Reserves a turn that {@link #isFree}. */
    void add(int link, long startNanos, long endNanos, long event, int kind) {
        long[] turns = links[link];
        int at = (int) turns[0];
        if (at == turns.length) {
            turns = Arrays.copyOf(turns, Math.max(1 + WORDS, 2 * at - 1));
            links[link] = turns;
        }
        turns[at + START] = startNanos;
        turns[at + END] = endNanos;
        turns[at + EVENT] = event;
        turns[at + KIND] = kind;
        turns[0] = (long) at + WORDS;
    }

    /** When the turn ends that is being served; now if there is none. */
    long servedUntil(int link, long now) {
        long[] turns = links[link];
        long until = now;
        for (int at = 1; at < turns[0]; at += WORDS) {
            if (turns[at + START] <= now) {
                until = Math.max(until, turns[at + END]);
            }
        }
        return until;
    }

    /** Gives up the turns that would begin after now, while the link is busy. */
    void displace(int link, long now, long busyUntil, Displaced displaced) {
        long[] turns = links[link];
        for (int at = (int) turns[0] - WORDS; at > 0; at -= WORDS) {
            if (turns[at + START] > now && turns[at + START] < busyUntil) {
                displaced.accept(turns[at + START], turns[at + EVENT], (int) turns[at + KIND]);
                remove(turns, at);
            }
        }
    }

    private static void remove(long[] turns, int at) {
        int last = (int) turns[0] - WORDS;
        for (int word = 0; word < WORDS; word++) {
            turns[at + word] = turns[last + word];
        }
        turns[0] = last;
    }
}
