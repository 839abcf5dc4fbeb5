package io.omerta.node.swarm;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The latest lines that a job has for its owner. Guarded by its {@link Job}. */
final class JobLines {
    private static final int LINES_MAX = 500;

    private final Deque<String> lines = new ArrayDeque<>();
    private long ever;

    void add(String line) {
        lines.addLast(line);
        ever++;
        if (lines.size() > LINES_MAX) {
            lines.removeFirst();
        }
    }

    long ever() {
        return ever;
    }

    List<String> from(long first) {
        return lines.stream().skip(Math.max(0, first - (ever - lines.size()))).toList();
    }
}
