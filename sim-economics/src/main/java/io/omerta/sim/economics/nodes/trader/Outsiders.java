package io.omerta.sim.economics.nodes.trader;

import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.economics.nodes.api.Market;
import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Offer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What a group knows of the providers outside it. Each day a few members, in turn, tell the others which offers they see. */
public final class Outsiders {
    private static final int SCOUTS = 4;

    private final Set<PeerId> known = new LinkedHashSet<>();
    private long[] sortedMicros = {};
    private int turn;

    /** @param own the identities of the members */
    void look(List<Member> members, Set<PeerId> own) {
        Map<PeerId, Long> prices = new LinkedHashMap<>();
        for (int i = 0; i < Math.min(SCOUTS, members.size()); i++) {
            turn = (turn + 1) % members.size();
            for (Offer offer : members.get(turn).offers()) {
                if (!own.contains(offer.provider())) {
                    prices.put(offer.provider(), offer.priceMicros());
                }
            }
        }
        known.addAll(prices.keySet());
        sortedMicros =
                prices.values().stream().mapToLong(Long::longValue).sorted().toArray();
    }

    /** How many of them had a free VM today. */
    public int offers() {
        return sortedMicros.length;
    }

    /** 0 without offers. */
    public long lowestMicros() {
        return offers() == 0 ? 0 : sortedMicros[0];
    }

    /** 0 without offers. */
    public long medianMicros() {
        return offers() == 0 ? 0 : sortedMicros[(offers() - 1) / 2];
    }

    /** Those on the member list, in the order in which they were first seen. */
    List<PeerId> listed(Market market) {
        known.removeIf(provider -> !market.isListed(provider));
        return List.copyOf(known);
    }
}
