package io.omerta.protocol.v3.exchange;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;

/** The ids of the statements that a node has taken last, numbered in that order. Each link knows up to which it has announced. */
final class Recent {
    private record Taken(Hash id, PeerId from, long millis) {}

    private final List<Taken> ring = new ArrayList<>();
    private long end;

    /** The number of the next statement. */
    long end() {
        return end;
    }

    /** The number of the oldest that is remembered. */
    long start() {
        return end - ring.size();
    }

    void add(Hash id, PeerId from, long nowMillis) {
        Taken taken = new Taken(id, from, nowMillis);
        if (ring.size() < Message.IDS_MAX) {
            ring.add(taken);
        } else {
            ring.set((int) (end % Message.IDS_MAX), taken);
        }
        end++;
    }

    /** Treats what was taken after a time as taken then. */
    void backdate(long millis) {
        ring.replaceAll(taken -> new Taken(taken.id(), taken.from(), Math.min(taken.millis(), millis)));
    }

    /** The number after the last one that was taken up to a time. */
    long endAt(long millis) {
        long number = end;
        while (number > start() && at(number - 1).millis() > millis) {
            number--;
        }
        return number;
    }

    /** The ids between two numbers that did not come from a peer. */
    List<Hash> between(long first, long after, PeerId except) {
        List<Hash> ids = new ArrayList<>();
        for (long number = Math.max(first, start()); number < after; number++) {
            if (!at(number).from().equals(except)) {
                ids.add(at(number).id());
            }
        }
        return ids;
    }

    private Taken at(long number) {
        return ring.get((int) (number % Message.IDS_MAX));
    }
}
