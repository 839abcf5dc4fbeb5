package io.omerta.protocol.peer.v3;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.PeerId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Whom a node sees, and for how long. Its owner's witnesses are proposed from that. */
final class Sightings {
    private final Predicate<PeerId> isListed;
    private final InputTime clock;
    private final long silentMillis;

    /** For how long each member was a neighbour before its present link. */
    private final Map<PeerId, Long> seenMillis;

    /** When each member's last link ended, or this node as the steward first listed it. */
    private final Map<PeerId, Long> lastMillis;

    private final Map<PeerId, Long> linkedSinceMillis = new LinkedHashMap<>();

    Sightings(RuleSet rules, Store store, Predicate<PeerId> isListed, InputTime clock) {
        this.silentMillis = rules.get(ProtocolRule.WITNESS_SILENCE);
        this.isListed = isListed;
        this.clock = clock;
        this.seenMillis = store.summary("host.seen", Codec.PEER, Codec.LONG);
        this.lastMillis = store.summary("host.last_seen", Codec.PEER, Codec.LONG);
    }

    void join(PeerId neighbour) {
        linkedSinceMillis.putIfAbsent(neighbour, clock.millis());
    }

    void leave(PeerId neighbour) {
        if (isNeighbour(neighbour) && isListed.test(neighbour)) {
            seenMillis.put(neighbour, seenMillis(neighbour));
            lastMillis.put(neighbour, clock.millis());
        }
        linkedSinceMillis.remove(neighbour);
    }

    /** A link ends without notice when the node stops, so its time is stored now and then. */
    void save() {
        for (PeerId neighbour : List.copyOf(linkedSinceMillis.keySet())) {
            leave(neighbour);
            join(neighbour);
        }
    }

    boolean isNeighbour(PeerId peer) {
        return linkedSinceMillis.containsKey(peer);
    }

    /** Starts the silence of members that are new to this node, and of those whose time is ahead because the clock was set back. */
    void note(List<PeerId> members) {
        members.stream()
                .filter(member -> lastMillis.getOrDefault(member, Long.MAX_VALUE) > clock.millis())
                .forEach(member -> lastMillis.put(member, clock.millis()));
    }

    /** Whether a member was a neighbour, or new, within {@link ProtocolRule#WITNESS_SILENCE}. */
    boolean isRecent(PeerId member) {
        return isNeighbour(member) || clock.millis() - lastMillis.getOrDefault(member, clock.millis()) < silentMillis;
    }

    private long seenMillis(PeerId peer) {
        long sinceMillis = linkedSinceMillis.getOrDefault(peer, clock.millis());
        return seenMillis.getOrDefault(peer, 0L) + Math.max(0, clock.millis() - sinceMillis);
    }

    /** The listed neighbours, those seen most first. */
    List<PeerId> neighbours() {
        return seenMostFirst(linkedSinceMillis.keySet().stream().filter(isListed));
    }

    List<PeerId> seenMostFirst(Stream<PeerId> peers) {
        return peers.sorted(Comparator.comparingLong(peer -> -seenMillis(peer))).toList();
    }
}
