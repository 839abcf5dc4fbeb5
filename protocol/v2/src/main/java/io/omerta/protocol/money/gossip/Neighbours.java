package io.omerta.protocol.money.gossip;

import io.omerta.protocol.wire.PeerId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The current neighbours, in the order of their ids. Every message needs a look-up, and a scan of id prefixes touches less memory than
 * a hash map, which matters when thousands of simulated nodes share one CPU cache.
 */
final class Neighbours {
    private Neighbour[] sorted = {};
    private long[] prefixes = {};

    List<Neighbour> all() {
        return Arrays.asList(sorted);
    }

    int size() {
        return sorted.length;
    }

    @Nullable
    Neighbour get(PeerId peer) {
        long prefix = peer.firstWord();
        for (int i = 0; i < prefixes.length; i++) {
            if (prefixes[i] == prefix && sorted[i].peer.equals(peer)) {
                return sorted[i];
            }
        }
        return null;
    }

    void add(Neighbour neighbour) {
        replace(Stream.concat(Stream.of(sorted), Stream.of(neighbour)).sorted(Comparator.comparing(one -> one.peer)));
    }

    void remove(PeerId peer) {
        replace(Stream.of(sorted).filter(one -> !one.peer.equals(peer)));
    }

    private void replace(Stream<Neighbour> neighbours) {
        sorted = neighbours.toArray(Neighbour[]::new);
        prefixes = Stream.of(sorted).mapToLong(one -> one.peer.firstWord()).toArray();
    }
}
