package io.omerta.protocol.money.gossip;

import io.omerta.protocol.crypto.SeededSampling;
import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;

/** Random choices of neighbours. Any number of them may be Sybil identities, so part of each choice is weighted by trust. */
final class NeighbourDraws {
    private static final int EAGER = 6;
    private static final int EAGER_BY_TRUST = 3;

    private final SeededSampling draws;
    private final ToLongFunction<Neighbour> weightMicros;

    NeighbourDraws(SeededSampling draws, ToLongFunction<PeerId> weightMicros) {
        this.draws = draws;
        this.weightMicros = neighbour -> weightMicros.applyAsLong(neighbour.peer);
    }

    /** Who is told of a lock at once. */
    List<Neighbour> eager(List<Neighbour> all) {
        if (all.size() <= EAGER) {
            return all;
        }
        List<Neighbour> drawn = byTrust(all, EAGER_BY_TRUST);
        List<Neighbour> others = new ArrayList<>(all);
        others.removeAll(drawn);
        drawn.addAll(draws.sample(others, EAGER - drawn.size()));
        return drawn;
    }

    /** With whom to compare sets: any one and, unless that one is trusted most, one by trust. */
    List<Neighbour> partners(List<Neighbour> all) {
        Neighbour any = all.get((int) draws.nextBelow(all.size()));
        long weight = weightMicros.applyAsLong(any);
        if (weight >= Anchors.INTRODUCED_MICROS
                || all.stream().mapToLong(weightMicros).noneMatch(other -> other > weight)) {
            return List.of(any);
        }
        return List.of(any, byTrust(all, 1).get(0));
    }

    /** Without replacement; fewer if fewer are trusted. */
    private List<Neighbour> byTrust(List<Neighbour> all, int count) {
        long[] weights = all.stream().mapToLong(weightMicros).toArray();
        long sum = Arrays.stream(weights).sum();
        List<Neighbour> drawn = new ArrayList<>();
        while (drawn.size() < count && sum > 0) {
            int place = 0;
            for (long left = draws.nextBelow(sum); left >= weights[place]; place++) {
                left -= weights[place];
            }
            drawn.add(all.get(place));
            sum -= weights[place];
            weights[place] = 0;
        }
        return drawn;
    }
}
