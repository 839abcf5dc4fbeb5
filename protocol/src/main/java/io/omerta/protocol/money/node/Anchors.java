package io.omerta.protocol.money.node;

import io.omerta.protocol.money.node.MoneyEntry.Kind;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Those whom a peer believes on somebody's word: to whom it was introduced, and whom its owner has named. Where the network may be
 * small, it is awake while it hears all of them, and their common word is enough after a nap. Else each of its first dealings would add
 * one whom it cannot do without, and a consumer that closes its lid would take its last payment with it.
 */
final class Anchors {
    private final MoneyNode node;
    private final Set<PeerId> named = new LinkedHashSet<>();

    Anchors(MoneyNode node) {
        this.node = node;
    }

    /** The owner has set for how much a peer is believed. */
    void name(PeerId peer, long micros) {
        MoneyEntry entry = entry(peer, micros > 0);
        restore(entry);
        node.write(entry);
    }

    /** Those of them that are still believed; none where the network is known to be large. */
    List<PeerId> all() {
        if (!node.setup().isSmall()) {
            return List.of();
        }
        return Stream.concat(node.setup().introducedMicros().keySet().stream(), named.stream())
                .distinct()
                .filter(peer -> !peer.equals(node.identity().peerId()) && node.weightMicros(peer) > 0)
                .toList();
    }

    /** Whether all are there. A sole founder has none until it names one, and makes do with any member. */
    boolean areThere() {
        long now = node.nowSeconds();
        List<PeerId> all = all();
        return all.isEmpty()
                ? node.setup().isSmall()
                        && node.setup().introducedMicros().isEmpty()
                        && node.presence().hearsWhoeverThereIs(now)
                : all.stream().allMatch(peer -> node.presence().isThere(peer, now));
    }

    void restore(MoneyEntry entry) {
        if (entry.micros() > 0) {
            named.addAll(entry.names());
        } else {
            entry.names().forEach(named::remove);
        }
    }

    /** Entries from which all this is restored. */
    List<MoneyEntry> checkpoint() {
        return named.stream().map(peer -> entry(peer, true)).toList();
    }

    private MoneyEntry entry(PeerId peer, boolean isNamed) {
        return new MoneyEntry(Kind.NAMED, node.nowSeconds(), MoneyEntry.NOTHING, isNamed ? 1 : 0, List.of(peer));
    }
}
