package io.omerta.protocol.money.node;

import io.omerta.protocol.money.node.MoneyEntry.Kind;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The peers that a node trusts on its owner's word, by an invite or by name. One anchor's yes meets the jury's head count. */
final class Anchors {
    private final MoneyNode node;
    private final Set<PeerId> named = new LinkedHashSet<>();

    /** The result of {@link #all} at a revision of the trust limits; null after the owner has named a peer. */
    private @Nullable List<PeerId> trusted;

    private long revision;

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
        long current = node.belief().revision(node.nowSeconds());
        if (trusted == null || revision != current) {
            revision = current;
            trusted = Stream.concat(node.setup().introducedMicros().keySet().stream(), named.stream())
                    .distinct()
                    .filter(peer -> !peer.equals(node.identity().peerId()) && node.weightMicros(peer) > 0)
                    .toList();
        }
        return trusted;
    }

    void restore(MoneyEntry entry) {
        trusted = null;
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
