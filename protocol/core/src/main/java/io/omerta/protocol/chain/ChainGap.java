package io.omerta.protocol.chain;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import org.jspecify.annotations.Nullable;

/**
 * The block with which a restored node continues a chain whose last blocks are lost.
 *
 * <p>An offline peer may know later blocks than the highest one that the node has learnt of. The gap skips their heights, so that
 * the node signs no height twice.
 *
 * @param knownHeight of the highest block that the node is known to have signed
 * @param known the hash of that block
 */
public record ChainGap(long knownHeight, Hash known) {
    /** The block's type.  */
    public static final String TYPE = "CHAIN_GAP";

    /** More than a node signs in years. */
    public static final long SKIPPED = 1_000_000;

    private static final StructShape SHAPE = StructShape.of(TYPE, "known_height", "known");

    /** The gap that a block's body records, or null. */
    public static @Nullable ChainGap in(Struct body) {
        return body.shape().name().equals(TYPE)
                        && body.get("known_height") instanceof Value.Int height
                        && body.get("known") instanceof Hash known
                ? new ChainGap(height.value(), known)
                : null;
    }

    /** What to {@linkplain Chain#append append}. */
    public Struct toBody() {
        return Struct.of(SHAPE, new Value.Int(knownHeight), known);
    }
}
