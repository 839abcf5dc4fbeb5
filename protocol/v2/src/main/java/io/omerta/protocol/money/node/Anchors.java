package io.omerta.protocol.money.node;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.node.MoneyEntry.Kind;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Those whom a peer believes on somebody's word: to whom it was introduced, and whom its owner has named. Where the network may be
 * small, it is awake while it hears all of them, and their common word is enough after a nap. Else each of its first dealings would add
 * one whom it cannot do without, and a consumer that closes its lid would take its last payment with it.
 */
final class Anchors {
    /** An anchor that is silent for so much listening time has departed. */
    private static final long DEPARTED_SECONDS = MoneyTerms.DAY;

    /** Silence is journalled in these steps; a restart loses less than one. */
    private static final long STEP_SECONDS = 600;

    private final MoneyNode node;
    private final Set<PeerId> named = new LinkedHashSet<>();
    private final Map<PeerId, Long> silentSeconds = new LinkedHashMap<>();
    private long listenedSeconds;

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

    /** Those that have not departed. */
    List<PeerId> required() {
        return all().stream().filter(peer -> !hasDeparted(peer)).toList();
    }

    boolean hasDeparted(PeerId anchor) {
        return silentSeconds.getOrDefault(anchor, 0L) >= DEPARTED_SECONDS;
    }

    /** Adds the listening time since the last tick to the silence of each absent anchor. */
    void tick() {
        long passed = node.presence().listeningSeconds() - listenedSeconds;
        listenedSeconds += passed;
        for (PeerId anchor : all()) {
            long before = silentSeconds.getOrDefault(anchor, 0L);
            long silent = node.presence().isThere(anchor, node.nowSeconds())
                    ? 0
                    : Math.min(DEPARTED_SECONDS, before + passed);
            if (silent != before) {
                silentSeconds.put(anchor, silent);
            }
            if (silent / STEP_SECONDS != before / STEP_SECONDS) {
                node.write(silence(anchor, silent));
            }
        }
    }

    /** Whether all required ones are there, or any trusted peer if all have departed. A sole founder has none until it names one, and makes do with any member. */
    boolean areThere() {
        long now = node.nowSeconds();
        List<PeerId> all = all();
        if (all.isEmpty()) {
            return node.setup().isSmall()
                    && node.setup().introducedMicros().isEmpty()
                    && node.presence().hearsWhoeverThereIs(now);
        }
        return all.stream().allMatch(peer -> node.presence().isThere(peer, now) || hasDeparted(peer))
                && node.presence().isAwake(now, 1, node::weightMicros);
    }

    void restore(MoneyEntry entry) {
        trusted = null;
        if (entry.kind() == Kind.SILENT) {
            entry.names().forEach(anchor -> silentSeconds.put(anchor, entry.micros()));
        } else if (entry.micros() > 0) {
            named.addAll(entry.names());
        } else {
            entry.names().forEach(named::remove);
            entry.names().forEach(silentSeconds::remove);
        }
    }

    /** Entries from which all this is restored. */
    List<MoneyEntry> checkpoint() {
        List<MoneyEntry> entries = new ArrayList<>();
        named.forEach(peer -> entries.add(entry(peer, true)));
        new TreeMap<>(silentSeconds).forEach((anchor, seconds) -> {
            if (seconds >= STEP_SECONDS) {
                entries.add(silence(anchor, seconds));
            }
        });
        return entries;
    }

    private MoneyEntry silence(PeerId anchor, long seconds) {
        return new MoneyEntry(Kind.SILENT, node.nowSeconds(), MoneyEntry.NOTHING, seconds, List.of(anchor));
    }

    private MoneyEntry entry(PeerId peer, boolean isNamed) {
        return new MoneyEntry(Kind.NAMED, node.nowSeconds(), MoneyEntry.NOTHING, isNamed ? 1 : 0, List.of(peer));
    }
}
