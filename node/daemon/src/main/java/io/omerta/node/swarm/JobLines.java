package io.omerta.node.swarm;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.file.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The latest lines that a job has had for its owner since the node started. For use by several threads. */
final class JobLines {
    private static final int LINES_MAX = 500;
    private static final JsonMapper JSON = new JsonMapper();

    private final Path file;
    private Deque<String> lines = new ArrayDeque<>();
    private boolean isStored;
    private long ever;

    JobLines(Path folder) {
        this.file = folder.resolve("lines.json");
    }

    synchronized void add(String line) {
        lines = read();
        isStored = false;
        lines.addLast(line);
        ever++;
        if (lines.size() > LINES_MAX) {
            lines.removeFirst();
        }
    }

    /** Moves the lines out of memory, unless the disk refuses them. */
    synchronized void store() {
        try {
            if (!lines.isEmpty()) {
                DurableFile.writePrivate(file, JSON.writeValueAsBytes(lines));
                lines = new ArrayDeque<>();
                isStored = true;
            }
        } catch (IOException full) {
            // They stay in memory.
        }
    }

    private Deque<String> read() {
        try {
            return isStored ? new ArrayDeque<>(List.of(JSON.readValue(file.toFile(), String[].class))) : lines;
        } catch (IOException lost) {
            return new ArrayDeque<>();
        }
    }

    synchronized long ever() {
        return ever;
    }

    synchronized List<String> from(long first) {
        if (first >= ever) {
            return List.of();
        }
        Deque<String> kept = read();
        return kept.stream().skip(Math.max(0, first - (ever - kept.size()))).toList();
    }
}
