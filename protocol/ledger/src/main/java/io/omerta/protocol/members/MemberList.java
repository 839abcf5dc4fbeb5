package io.omerta.protocol.members;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.BYTES;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;

import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.ValueList;
import java.util.List;

/**
 * The identities that a steward has admitted. Reading a list verifies nothing but its form.
 *
 * @param members in ascending order
 * @param extensions the encoded {@link ListDetails}
 */
record MemberList(ListHeader header, List<PeerId> members, ByteString extensions) {
    static final int EXTENSION_BYTES_MAX = 128 << 10;

    private static final HashDomain DOMAIN = HashDomain.of("omerta.members.content");
    private static final StructShape SHAPE = StructShape.of("MemberList", "header", "members", "extensions");

    static final RecordCodec<MemberList> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    SHAPE, List.of(ListHeader.CODEC.type(), new TypeDescriptor.ListOf(PEER_ID), BYTES)),
            Membership.ENCODED_BYTES_MAX,
            list -> Struct.of(
                    SHAPE, ListHeader.CODEC.toStruct(list.header), ValueList.of(list.members), list.extensions),
            values -> new MemberList(
                    ListHeader.CODEC.fromStruct(values.get(0)),
                    ((ValueList) values.get(1)).elements(PeerId.class),
                    (ByteString) values.get(2)));

    MemberList {
        if (members.size() > Membership.MEMBERS_MAX || extensions.length() > EXTENSION_BYTES_MAX) {
            throw new IllegalArgumentException("a list has at most " + Membership.MEMBERS_MAX + " members and "
                    + EXTENSION_BYTES_MAX + " bytes of extensions");
        }
        members = List.copyOf(members);
        for (int i = 1; i < members.size(); i++) {
            if (members.get(i - 1).compareTo(members.get(i)) >= 0) {
                throw new IllegalArgumentException("members must be distinct and in ascending order");
            }
        }
    }

    static Hash contentHash(List<PeerId> members, ByteString extensions, Hasher hasher) {
        return hasher.hash(DOMAIN, ValueList.of(ValueList.of(members), extensions));
    }

    /** Whether signed handovers lead from an appointment to this list's signer. */
    boolean isSignedUnder(Appointment appointment, NodeIdentity checker) {
        ListHistory history = new ListHistory(appointment, List.of());
        for (ListHeader change : ListDetails.of(extensions).changes()) {
            if (change.number() <= history.number()
                    || change.next().equals(history.present())
                    || !history.verifies(change, checker)) {
                return false;
            }
            history = history.with(change);
        }
        return header.number() > history.number()
                && history.with(header).changes().size() <= Membership.CHANGES_MAX
                && history.verifies(header, checker)
                && header.content().equals(contentHash(members, extensions, checker.hasher()));
    }
}
