package io.omerta.scenarios.hunt;

import java.util.ArrayList;
import java.util.List;

/** What one server has done so far in one event. The set of these steps is its <em>behaviour</em>. */
final class Handler {
    private static final int MARKS_MAX = 16;

    final int node;

    /** The server that it has last received a message from, in this event or before; the node itself if there is none. */
    final int peer;

    final long event;
    private final List<Mark> marks = new ArrayList<>(4);
    private long behaviour;

    Handler(int node, int peer, long event) {
        this.node = node;
        this.peer = peer;
        this.event = event;
    }

    /** Whether the step is new in this event. */
    boolean add(Mark mark) {
        long code = mark.code();
        for (Mark earlier : marks) {
            if (earlier.code() == code) {
                return false;
            }
        }
        if (marks.size() == MARKS_MAX) {
            return false;
        }
        marks.add(mark);
        behaviour += code;
        return true;
    }

    boolean has(Mark wanted) {
        for (Mark mark : marks) {
            if (wanted.covers(mark)) {
                return true;
            }
        }
        return false;
    }

    long behaviour() {
        return behaviour;
    }
}
