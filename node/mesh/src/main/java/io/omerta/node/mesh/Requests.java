package io.omerta.node.mesh;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** Requests of this node that wait for an answer. */
final class Requests {
    private static final int WAITING_MAX = 4096;

    /** @param of whom the answer is expected */
    private record Waiting(Connection of, long until) {}

    private final Map<Long, Waiting> waiting = new LinkedHashMap<>();
    private long next;

    /** Numbers depend on the start time, so a late response to a request from before a restart matches no new one. */
    Requests(long epochMillis) {
        this.next = (epochMillis << 20) + 1;
    }

    /** Notes a request and gives its number, or 0 if too many are waiting. */
    long add(Connection of, long until) {
        if (waiting.size() >= WAITING_MAX) {
            return 0;
        }
        waiting.put(next, new Waiting(of, until));
        return next++;
    }

    /** Whether an answer belongs to a request to that peer; it does so once. */
    boolean settle(long request, Connection from) {
        Waiting waits = waiting.get(request);
        return waits != null && waits.of == from && waiting.remove(request) != null;
    }

    /** When the first one is out of time. */
    long wakeAt() {
        return waiting.values().stream().mapToLong(Waiting::until).min().orElse(Long.MAX_VALUE);
    }

    void expire(long now, MeshEffects effects) {
        for (Iterator<Map.Entry<Long, Waiting>> i = waiting.entrySet().iterator(); i.hasNext(); ) {
            Map.Entry<Long, Waiting> request = i.next();
            if (request.getValue().until <= now) {
                i.remove();
                effects.responded(request.getKey(), null);
            }
        }
    }
}
