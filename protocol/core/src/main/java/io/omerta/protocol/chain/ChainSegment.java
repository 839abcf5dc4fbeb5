package io.omerta.protocol.chain;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Limits;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Blocks that claim to follow one another in one chain, as one message carries them. Nothing about them is verified, see
 * {@link SegmentVerifier}.
 *
 * @param blocks 1 to {@link #BLOCKS_MAX}, which encode to at most {@link #ENCODED_BYTES_MAX} bytes
 */
@API(status = API.Status.STABLE)
public record ChainSegment(List<Block> blocks) {
    /** Most blocks in one segment. */
    public static final int BLOCKS_MAX = 1024;

    /** Longest encoding of a segment. Leaves room in a message for what comes with it. */
    public static final int ENCODED_BYTES_MAX = Limits.ENCODED_BYTES_MAX / 2;

    /** Bytes of a segment besides its blocks: tags, names and lengths. */
    public static final int FRAME_BYTES_MAX = 64;

    public static final RecordCodec<ChainSegment> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    StructShape.of("ChainSegment", "blocks"), List.of(new TypeDescriptor.ListOf(Block.CODEC.type()))),
            ENCODED_BYTES_MAX,
            ChainSegment::toStruct,
            ChainSegment::read);

    public ChainSegment {
        blocks = List.copyOf(blocks);
        requireCount(blocks.size());
    }

    /** The longest beginning of a list of blocks that is short enough for a segment. */
    static ChainSegment beginningOf(List<Block> blocks) {
        return beginningOf(blocks, ENCODED_BYTES_MAX);
    }

    /**
     * The longest beginning of a list of blocks that encodes to at most so many bytes.
     *
     * @throws IllegalArgumentException if not even the first block does
     */
    public static ChainSegment beginningOf(List<Block> blocks, int bytesMax) {
        int bytes = FRAME_BYTES_MAX;
        int count = 0;
        for (Block block : blocks) {
            bytes += block.encodedBytes();
            if (bytes > bytesMax || count == BLOCKS_MAX) {
                break;
            }
            count++;
        }
        return new ChainSegment(blocks.subList(0, count));
    }

    /**
     * The encoding of a segment, from that of its first blocks.
     *
     * @param earlier the encoding of the segment of so many of them
     */
    public static ByteString encodeLonger(ByteString earlier, int earlierBlocks, List<Block> blocks) {
        List<Block> more = blocks.subList(earlierBlocks, blocks.size());
        int bytes = 0;
        for (Block block : more) {
            bytes += block.encodedBytes();
        }
        CanonicalEncoder encoder = new CanonicalEncoder(bytes);
        for (Block block : more) {
            block.appendTo(encoder);
        }
        return earlier.spliced(beginning(earlierBlocks).length, beginning(blocks.size()), encoder.buffer());
    }

    /** What stands before so many blocks in the encoding. */
    static byte[] beginning(int blocks) {
        CanonicalEncoder encoder = new CanonicalEncoder(FRAME_BYTES_MAX);
        int listAt =
                encoder.append(Struct.of(CODEC.type().shape(), ValueList.EMPTY)).length()
                        - ValueList.EMPTY.encodedBytes();
        return encoder.seek(listAt).beginList(blocks).toByteArray();
    }

    private static void requireCount(int blocks) {
        if (blocks < 1 || blocks > BLOCKS_MAX) {
            throw new IllegalArgumentException(
                    "a segment has 1 to " + BLOCKS_MAX + " blocks, but " + blocks + " were given");
        }
    }

    private Struct toStruct() {
        return Struct.of(CODEC.type().shape(), ValueList.of(blocks, Block.CODEC::toStruct));
    }

    private static ChainSegment read(List<Value> values) {
        ValueList list = (ValueList) values.get(0);
        requireCount(list.size());
        return new ChainSegment(Block.CODEC.fromStructs(list));
    }
}
