package io.omerta.protocol.members;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.BYTES;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;

/**
 * What a member list says besides its members. It is encoded in the list's extensions.
 *
 * @param withoutGrant identities that get no grant when they are listed, the oldest entry first
 * @param expelled and not admitted since, the oldest entry first
 * @param changes the earlier lists that named another steward or key
 * @param extensions the ledger's part; see {@link MemberList#extension}
 */
record ListDetails(
        long grantMicros,
        List<PeerId> withoutGrant,
        List<PeerId> expelled,
        List<ListHeader> changes,
        ByteString extensions) {

    private static final ByteString EMPTY = ByteString.of(new byte[0]);
    static final ListDetails NONE = new ListDetails(0, List.of(), List.of(), List.of(), EMPTY);

    private static final StructShape SHAPE =
            StructShape.of("ListDetails", "grant", "without_grant", "expelled", "changes", "extensions");
    private static final RecordCodec<ListDetails> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    SHAPE,
                    List.of(
                            UINT,
                            new TypeDescriptor.ListOf(PEER_ID),
                            new TypeDescriptor.ListOf(PEER_ID),
                            new TypeDescriptor.ListOf(ListHeader.CODEC.type()),
                            BYTES)),
            MemberList.EXTENSION_BYTES_MAX,
            details -> Struct.of(
                    SHAPE,
                    new Value.Int(details.grantMicros),
                    ValueList.of(details.withoutGrant),
                    ValueList.of(details.expelled),
                    ValueList.of(details.changes, ListHeader.CODEC::toStruct),
                    details.extensions),
            values -> new ListDetails(
                    ((Value.Int) values.get(0)).value(),
                    ((ValueList) values.get(1)).elements(PeerId.class),
                    ((ValueList) values.get(2)).elements(PeerId.class),
                    ListHeader.CODEC.fromStructs(values.get(3)),
                    (ByteString) values.get(4)));

    ListDetails {
        withoutGrant = List.copyOf(withoutGrant);
        expelled = List.copyOf(expelled);
        changes = List.copyOf(changes);
    }

    /** Extensions of any other form say nothing. */
    static ListDetails of(ByteString encoded) {
        return CODEC.parse(encoded) instanceof Parsed.Read<ListDetails> read ? read.record() : NONE;
    }

    ByteString encode() {
        return equals(NONE) ? EMPTY : ByteString.of(CODEC.encode(this));
    }
}
