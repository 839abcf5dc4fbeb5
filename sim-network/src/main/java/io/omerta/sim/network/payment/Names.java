package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Who is who. Nobody signs here: peers are told who has, so that a name costs nothing, as everywhere. */
final class Names {
    private final List<PeerId> peers = new ArrayList<>();
    private final Map<String, PeerId> names = new LinkedHashMap<>();
    private final Map<PeerId, Integer> numbers = new LinkedHashMap<>();
    private final RandomStream stream;

    /** @param ids of the honest peers, by which others refer to them */
    Names(List<String> ids, RandomStream stream) {
        this.stream = stream;
        for (String id : ids) {
            numbers.putIfAbsent(of(id), peers.size());
            peers.add(of(id));
        }
    }

    PeerId ofPeer(int peer) {
        return peers.get(peer);
    }

    /** The peer of a name, who exists from now on if nobody had it. */
    PeerId of(String name) {
        return names.computeIfAbsent(name, any -> anonymous());
    }

    /** A new identity that nothing refers to by name. */
    PeerId anonymous() {
        return PeerId.of(hash().toByteArray());
    }

    /** What a scenario calls somebody. */
    String name(PeerId id) {
        return names.entrySet().stream()
                .filter(entry -> entry.getValue().equals(id))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    /** The honest peer of a name, or -1. */
    int peer(PeerId id) {
        return numbers.getOrDefault(id, -1);
    }

    Hash hash() {
        return Hash.ofWords(stream.nextLong(), stream.nextLong(), stream.nextLong(), stream.nextLong());
    }

    /** A provider of a lock, or -1 if it is none of the honest peers. */
    int provider(MoneyLock lock) {
        return peer(lock.provider());
    }
}
