package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Statements that name something which the node lacks, and releases that are not due. They are not verified yet, so each sender has a
 * room of its own: a forgery cannot stand in for the real statement, and a flood pushes out only its own sender's.
 */
final class WaitingRoom {
    record Guest(Statement statement, PeerId from) {}

    /** @param missing null for a release that waits for its time */
    private record Reason(@Nullable Hash missing, long dueMillis) {}

    private static final class Room {
        final Map<Guest, Reason> guests = new LinkedHashMap<>();
        int bytes;
    }

    private final Map<PeerId, Room> rooms = new LinkedHashMap<>();
    private final Map<Hash, Set<Guest>> byMissing = new LinkedHashMap<>();
    private final TreeMap<Long, Set<Guest>> byTime = new TreeMap<>();

    int size() {
        return rooms.values().stream().mapToInt(room -> room.guests.size()).sum();
    }

    /** When the first release is due. */
    long nextMillis() {
        return byTime.isEmpty() ? Millis.NEVER : byTime.firstKey();
    }

    void waitFor(Guest guest, Hash missing) {
        enter(guest, new Reason(missing, 0));
        byMissing.computeIfAbsent(missing, unused -> new LinkedHashSet<>()).add(guest);
    }

    void waitUntil(Guest guest, long dueMillis) {
        enter(guest, new Reason(null, dueMillis));
        byTime.computeIfAbsent(dueMillis, unused -> new LinkedHashSet<>()).add(guest);
    }

    /** Takes out those that waited for a statement. */
    List<Guest> arrived(Hash id) {
        return takeOut(byMissing.getOrDefault(id, Collections.emptySet()));
    }

    /** Takes out the releases that are due. */
    List<Guest> due(long nowMillis) {
        return takeOut(byTime.headMap(nowMillis, true).values().stream()
                .flatMap(Set::stream)
                .toList());
    }

    /** Drops a sender's oldest statements until the rest fit, and returns how many it has dropped. */
    int trim(PeerId from, int bytesMax) {
        int dropped = 0;
        for (Room room = rooms.get(from); room != null && room.bytes > bytesMax; dropped++) {
            leave(room.guests.keySet().iterator().next());
        }
        return dropped;
    }

    private List<Guest> takeOut(Collection<Guest> guests) {
        List<Guest> out = List.copyOf(guests);
        out.forEach(this::leave);
        return out;
    }

    private void enter(Guest guest, Reason reason) {
        leave(guest);
        Room room = rooms.computeIfAbsent(guest.from(), unused -> new Room());
        room.guests.put(guest, reason);
        room.bytes += guest.statement().struct().encodedBytes();
    }

    private void leave(Guest guest) {
        Room room = rooms.get(guest.from());
        Reason reason = room == null ? null : room.guests.remove(guest);
        if (room == null || reason == null) {
            return;
        }
        room.bytes -= guest.statement().struct().encodedBytes();
        if (room.guests.isEmpty()) {
            rooms.remove(guest.from());
        }
        if (reason.missing() == null) {
            unlist(byTime, reason.dueMillis(), guest);
        } else {
            unlist(byMissing, reason.missing(), guest);
        }
    }

    private static <K> void unlist(Map<K, Set<Guest>> index, K key, Guest guest) {
        Set<Guest> guests = requireNonNull(index.get(key));
        guests.remove(guest);
        if (guests.isEmpty()) {
            index.remove(key);
        }
    }
}
