package io.omerta.protocol.explore.search;

import io.omerta.protocol.explore.state.Moves;
import io.omerta.protocol.explore.state.Successors;
import io.omerta.protocol.explore.state.SystemState;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * States that wait to be expanded, first in, first out. Each is kept as the state before it and a move: siblings share
 * their parent, and those that a bounded search never gets to are never built.
 */
final class Frontier {
    private static final int BLOCK = 1024;

    private static final class Block {
        final SystemState[] states = new SystemState[BLOCK];
        final long[] moves = new long[BLOCK];
        final boolean[] unsettled = new boolean[BLOCK];
        int size;
    }

    private final Successors successors;
    private final VainLetters vain;
    private final Deque<Block> later = new ArrayDeque<>();
    private Block first = new Block();
    private Block last = first;
    private int taken;

    Frontier(Successors successors, VainLetters vain) {
        this.successors = successors;
        this.vain = vain;
    }

    /**
     * @param move {@link Moves#NONE} for the state itself
     * @param unsettled whether letters are delivered in vain after the move
     */
    void add(SystemState from, long move, boolean unsettled) {
        if (last.size == BLOCK) {
            last = new Block();
            later.add(last);
        }
        int at = last.size++;
        last.states[at] = from;
        last.moves[at] = move;
        last.unsettled[at] = unsettled;
    }

    SystemState remove() {
        if (taken == BLOCK) {
            first = later.remove();
            taken = 0;
        }
        int at = taken++;
        long move = first.moves[at];
        SystemState state = move == Moves.NONE ? first.states[at] : successors.after(first.states[at], move);
        return first.unsettled[at] ? vain.settled(state, VainLetters.UNCOUNTED) : state;
    }
}
