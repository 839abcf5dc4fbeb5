package io.omerta.sim.network.gossipsub;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What one node remembers of recent messages. */
final class MessageCache {
    private final GossipSubSpec spec;
    private final Map<Integer, Entry> entries = new LinkedHashMap<>();
    private long heartbeats;

    /** One message; peers are given by their place. */
    static final class Entry {
        /** Peers that have sent it. */
        final BitSet senders = new BitSet();

        /** Peers that have sent IDONTWANT for it. */
        final BitSet unwanted = new BitSet();

        int hops;

        /** Until when a duplicate counts as a near-first delivery. */
        long nearFirstEndNanos = -1;

        private boolean stored;
        private long heartbeat;
    }

    MessageCache(GossipSubSpec spec) {
        this.spec = spec;
    }

    Entry entry(int message) {
        Entry entry = entries.computeIfAbsent(message, any -> new Entry());
        if (!entry.stored) {
            entry.heartbeat = heartbeats;
        }
        return entry;
    }

    /** Makes a validated message available to gossip. */
    Entry store(int message) {
        Entry entry = entry(message);
        entry.stored = true;
        return entry;
    }

    /** Null if the message can no longer be requested. */
    @Nullable
    Entry stored(int message) {
        Entry entry = entries.get(message);
        return entry != null && entry.stored && isYounger(entry, spec.router().cacheHeartbeats()) ? entry : null;
    }

    int[] advertised() {
        return entries.isEmpty()
                ? new int[0]
                : entries.entrySet().stream()
                        .filter(each -> each.getValue().stored
                                && isYounger(each.getValue(), spec.router().gossipHeartbeats()))
                        .mapToInt(Map.Entry::getKey)
                        .toArray();
    }

    /** Ends a heartbeat. */
    void shift(long nowNanos) {
        heartbeats++;
        entries.values()
                .removeIf(entry ->
                        !isYounger(entry, spec.router().cacheHeartbeats()) && nowNanos > entry.nearFirstEndNanos);
    }

    private boolean isYounger(Entry entry, int age) {
        return heartbeats - entry.heartbeat < age;
    }
}
