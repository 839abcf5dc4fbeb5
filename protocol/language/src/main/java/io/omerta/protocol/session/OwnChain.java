package io.omerta.protocol.session;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Objects;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The chain of a node, with what must be found in it quickly. Mutable; owned by one machine. */
@API(status = API.Status.STABLE)
public final class OwnChain {
    private final Signer signer;
    private final Hasher hasher;

    /** The chain up to each block, by the hash of that, which no other peer chooses. */
    private Slots<Chain> beginnings = new Slots<>();

    private Chain chain;

    /** Height of the first block that is not among the beginnings: they are entered as far as a search needs. */
    private long entered;

    /** @param chain of the signer */
    OwnChain(Chain chain, Signer signer, Hasher hasher) {
        this.chain = chain;
        this.signer = signer;
        this.hasher = hasher;
        this.entered = chain.firstHeight();
    }

    /** The chain as it is now. */
    public Chain chain() {
        return chain;
    }

    void append(Struct body, long nowMillis) {
        chain = chain.append(body, nowMillis, signer, hasher);
        entered = Math.max(entered, chain.firstHeight());
    }

    void skipTo(Block block) {
        chain = chain.skipTo(block, hasher);
    }

    /** A transaction that searches the whole chain must find the same after a compaction as before. */
    private void loadArchived() {
        if (chain.linkedHeight() > chain.firstHeight()) {
            chain = chain.loaded(hasher);
        }
        entered = Math.max(entered, chain.linkedHeight());
    }

    void keepOnlyHead() {
        chain = chain.from(chain.height());
        entered = chain.height();
        if (beginnings.size() > 0) {
            beginnings = new Slots<>();
        }
    }

    /** The chain as it was when it ended in the block of a hash, or null if no such block is kept. */
    @Nullable
    Chain endingIn(Hash hash) {
        loadArchived();
        if (chain.headHash().equals(hash)) {
            return chain;
        }
        for (int slot = beginnings.first(hash.hashCode()); slot != Slots.NONE; slot = beginnings.next(slot)) {
            if (beginnings.get(slot).headHash().equals(hash)) {
                return beginnings.get(slot);
            }
        }
        while (entered < chain.height()) {
            Chain upTo = Objects.requireNonNull(chain.linkAt(entered++));
            beginnings.add(upTo.headHash().hashCode(), upTo);
            if (upTo.headHash().equals(hash)) {
                return upTo;
            }
        }
        return null;
    }

    /** Whether a block of that hash is kept. */
    public boolean contains(Hash hash) {
        return endingIn(hash) != null;
    }

    /** The blocks up to that of a hash, or null if there is none. */
    @Nullable
    List<Block> allUpTo(Hash hash) {
        Chain found = endingIn(hash);
        return found == null ? null : found.blocks(found.height());
    }
}
