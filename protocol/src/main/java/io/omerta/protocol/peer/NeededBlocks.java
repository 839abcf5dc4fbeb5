package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.PeerHead;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Which blocks of its own chain a node decides by. The others are history, which only the archive keeps. An unknown type is needed. */
final class NeededBlocks implements Predicate<Block> {
    private final V2Reserve reserve;
    private final Map<PeerId, Long> lastHeadHeights = new TreeMap<>();

    NeededBlocks(NodeIdentity identity, Chain chain) {
        this.reserve = new V2Reserve(identity, () -> chain);
        for (Block block : chain.heldFrom(0)) {
            PeerHead.in(block).ifPresent(seen -> lastHeadHeights.put(seen.head().owner(), block.height()));
        }
    }

    @Override
    public boolean test(Block block) {
        return switch (block.type()) {
            case "LOCK_WITNESSED", "SESSION_ATTESTED", "MONEY_CLOSED", "AUDIT_RECORD", "CABAL_SILENCE" -> false;
            case V2Reserve.LOCK_BLOCK -> reserve.locksPayout(block);
            case "MONEY_PAID" -> block.body().get("closing") instanceof Struct closing
                    && closing.get("lock") instanceof Hash lock
                    && reserve.isPayout(lock);
            case PeerHead.TYPE_NAME -> PeerHead.in(block)
                    .filter(seen -> lastHeadHeights.getOrDefault(seen.head().owner(), -1L) == block.height())
                    .isPresent();
            default -> true;
        };
    }
}
