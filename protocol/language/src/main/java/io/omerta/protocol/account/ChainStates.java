package io.omerta.protocol.account;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.PeerHeads;
import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.protocol.wire.ValueMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The {@code ChainState} of {@code shared/cabal.omt}: what a chain says of its owner up to a block. */
public final class ChainStates {
    private static final String SESSION_OPENED = "SESSION_OPENED";

    /**
     * Sessions of the owner that count, the last ones. Did all count, a provider would run out of witnesses after some years.
     * Sessions and not days, because the owner's clock is its own.
     */
    static final int SESSIONS_COUNTED = 20;

    private static final StructShape SHAPE = StructShape.of(
            "ChainState", "owner", "height", "head", "trust_milli", "known_peers", "peer_trust_milli", "interactions");

    private final ChainTrust trust;

    /** By the hash of the last block, which covers all before it. */
    private final Map<Hash, Struct> known;

    /** @param rememberedMax at least 1 */
    public ChainStates(ChainTrust trust, int rememberedMax) {
        this.trust = trust;
        this.known = new RecentlyUsed<>(rememberedMax);
    }

    public ChainTrust trust() {
        return trust;
    }

    /**
     * @param blocks verified, from the first one on, at least one
     * @param head hash of the last
     */
    public Struct of(List<Block> blocks, Hash head) {
        Struct state = known.get(head);
        if (state == null) {
            state = read(blocks, head);
            known.put(head, state);
        }
        return state;
    }

    private Struct read(List<Block> blocks, Hash head) {
        Block last = blocks.get(blocks.size() - 1);
        List<PeerId> peers = List.copyOf(PeerHeads.in(blocks, Long.MAX_VALUE).peers());
        TreeMap<PeerId, Value> trusts = new TreeMap<>();
        for (PeerId peer : peers) {
            trusts.put(peer, new Value.Int(trust.peerMilli(blocks, peer)));
        }
        return Struct.of(
                SHAPE,
                last.owner(),
                new Value.Int(last.height()),
                head,
                new Value.Int(trust.ownerMilli(blocks)),
                ValueList.of(peers),
                ValueMap.of(trusts),
                ValueMap.of(interactions(blocks)));
    }

    /** In how many of the owner's last sessions each peer was a witness. */
    private static TreeMap<Value, Value> interactions(List<Block> blocks) {
        TreeMap<Value, Long> counts = new TreeMap<>();
        int sessions = 0;
        for (int i = blocks.size() - 1; i >= 0 && sessions < SESSIONS_COUNTED; i--) {
            Block block = blocks.get(i);
            if (block.type().equals(SESSION_OPENED) && block.body().get("witnesses") instanceof ValueList witnesses) {
                sessions++;
                witnesses.elements().stream()
                        .filter(PeerId.class::isInstance)
                        .forEach(witness -> counts.merge(witness, 1L, Long::sum));
            }
        }
        TreeMap<Value, Value> interactions = new TreeMap<>();
        counts.forEach((peer, count) -> interactions.put(peer, new Value.Int(count)));
        return interactions;
    }
}
