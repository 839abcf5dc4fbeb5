package io.omerta.protocol.chain;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.HASH;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stands in a message for a chain up to a block, where the blocks themselves are too many. Whoever reads it needs the chain
 * from elsewhere; the hash holds it to the same blocks.
 */
public record ChainReference(Checkpoint head) {
    /** Of the struct, and so part of every encoding of a reference. */
    public static final String NAME = "ChainReference";

    private static final int BYTES_MAX = 160;

    public static final RecordCodec<ChainReference> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(StructShape.of(NAME, "owner", "height", "hash"), List.of(PEER_ID, UINT, HASH)),
            BYTES_MAX,
            reference -> Struct.of(
                    ChainReference.CODEC.type().shape(),
                    reference.head().owner(),
                    new Value.Int(reference.head().height()),
                    reference.head().hash()),
            values -> new ChainReference(
                    new Checkpoint((PeerId) values.get(0), ((Value.Int) values.get(1)).value(), (Hash) values.get(2))));

    /** The reference that bytes are, or null if they are something else, such as the blocks themselves. */
    public static @Nullable ChainReference of(ByteString bytes) {
        return bytes.length() > 2 * Hash.BYTES
                        && bytes.length() <= BYTES_MAX
                        && CODEC.parse(bytes) instanceof Parsed.Read<ChainReference> read
                ? read.record()
                : null;
    }
}
