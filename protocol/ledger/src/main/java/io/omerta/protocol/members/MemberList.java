package io.omerta.protocol.members;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.BYTES;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;

import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.ValueList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The members with which a network begins, signed by its steward. Later changes are statements of their own, but release 0.5 signed a
 * new list for each. Reading a list verifies nothing but its form.
 */
public final class MemberList {
    public static final int MEMBERS_MAX = 8_192;

    /** Of a journal entry or notice with the longest list. */
    public static final int ENCODED_BYTES_MAX = 512 << 10;

    /** Handovers and key changes in one list. */
    private static final int CHANGES_MAX = 100;

    static final int EXTENSION_BYTES_MAX = 128 << 10;

    private static final HashDomain DOMAIN = HashDomain.of("omerta.members.content");
    private static final StructShape SHAPE = StructShape.of("MemberList", "header", "members", "extensions");

    public static final RecordCodec<MemberList> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    SHAPE, List.of(ListHeader.CODEC.type(), new TypeDescriptor.ListOf(PEER_ID), BYTES)),
            ENCODED_BYTES_MAX,
            list -> Struct.of(
                    SHAPE, ListHeader.CODEC.toStruct(list.header), ValueList.of(list.members), list.extensions),
            values -> new MemberList(
                    ListHeader.CODEC.fromStruct(values.get(0)),
                    ((ValueList) values.get(1)).elements(PeerId.class),
                    (ByteString) values.get(2)));

    private final ListHeader header;
    private final List<PeerId> members;
    private final ByteString extensions;
    private final ListDetails details;

    /**
     * @param members in ascending order
     * @param extensions the encoded {@link ListDetails}
     */
    private MemberList(ListHeader header, List<PeerId> members, ByteString extensions) {
        if (members.size() > MEMBERS_MAX || extensions.length() > EXTENSION_BYTES_MAX) {
            throw new IllegalArgumentException("a list has at most " + MEMBERS_MAX + " members and "
                    + EXTENSION_BYTES_MAX + " bytes of extensions");
        }
        this.header = header;
        this.members = List.copyOf(members);
        this.extensions = extensions;
        this.details = ListDetails.of(extensions);
        for (int i = 1; i < members.size(); i++) {
            if (members.get(i - 1).compareTo(members.get(i)) >= 0) {
                throw new IllegalArgumentException("members must be distinct and in ascending order");
            }
        }
    }

    static Hash contentHash(List<PeerId> members, ByteString extensions, Hasher hasher) {
        return hasher.hash(DOMAIN, ValueList.of(ValueList.of(members), extensions));
    }

    /**
     * The first list of an appointment. It follows from its arguments, so a steward that has lost its disk signs the same again.
     *
     * @param extension the ledger's part
     * @throws IllegalArgumentException if no list can hold the members
     */
    public static MemberList first(
            Signer steward,
            Hasher hasher,
            String keyId,
            Collection<PeerId> others,
            List<PeerId> withoutGrant,
            long grantMicros,
            ByteString extension) {
        Appointment origin = new Appointment(steward.peerId(), keyId);
        List<PeerId> members = Stream.concat(Stream.of(steward.peerId()), others.stream())
                .distinct()
                .sorted()
                .toList();
        return sign(
                steward,
                hasher,
                origin,
                1,
                origin,
                members,
                new ListDetails(grantMicros, withoutGrant, List.of(), List.of(), extension));
    }

    /** The next list, which its steward signs to name a base. */
    public MemberList with(ByteString extension, Signer steward, Hasher hasher) {
        ListDetails next = new ListDetails(
                grantMicros(), withoutGrant(), expelled(), history().changes(), extension);
        return sign(steward, hasher, header.origin(), number() + 1, header.next(), members, next);
    }

    private static MemberList sign(
            Signer steward,
            Hasher hasher,
            Appointment origin,
            long number,
            Appointment next,
            List<PeerId> members,
            ListDetails details) {
        ByteString encoded = details.encode();
        return new MemberList(
                ListHeader.sign(origin, number, next, contentHash(members, encoded, hasher), steward, hasher),
                members,
                encoded);
    }

    /** Whether signed handovers lead from its appointment to its signer. */
    public boolean isGenuine(Hasher hasher, Verifier verifier) {
        ListHistory history = new ListHistory(header.origin(), List.of());
        if (history().changes().size() > CHANGES_MAX || details.changes().size() > CHANGES_MAX) {
            return false;
        }
        for (ListHeader change : details.changes()) {
            if (change.number() <= history.number()
                    || change.next().equals(history.present())
                    || !history.verifies(change, hasher, verifier)) {
                return false;
            }
            history = history.with(change);
        }
        return header.number() > history.number()
                && history.verifies(header, hasher, verifier)
                && header.content().equals(contentHash(members, extensions, hasher));
    }

    public Hash id(Hasher hasher) {
        return header.hash(hasher);
    }

    public Appointment appointment() {
        return header.origin();
    }

    /** From 1; the highest holds. */
    public long number() {
        return header.number();
    }

    public PeerId signer() {
        return history().after(number() - 1).steward();
    }

    public PeerId steward() {
        return header.next().steward();
    }

    /** In ascending order. */
    public List<PeerId> members() {
        return members;
    }

    public long grantMicros() {
        return details.grantMicros();
    }

    public List<PeerId> withoutGrant() {
        return details.withoutGrant();
    }

    public List<PeerId> expelled() {
        return details.expelled();
    }

    /** The ledger's part. */
    public ByteString extension() {
        return details.extensions();
    }

    /** The ids of the lists that have named another steward, the oldest first. */
    public List<Hash> handovers(Hasher hasher) {
        return history().handovers().stream()
                .map(handover -> handover.hash(hasher))
                .toList();
    }

    /** The oldest first. */
    public List<PeerId> stewards() {
        return since(history().handovers()).map(Appointment::steward).toList();
    }

    /** Of the network's keys, the oldest first. */
    public List<String> keyIds() {
        return since(history().keyChanges()).map(Appointment::keyId).toList();
    }

    private Stream<Appointment> since(List<ListHeader> changes) {
        return Stream.concat(Stream.of(header.origin()), changes.stream().map(ListHeader::next));
    }

    ListHistory history() {
        return new ListHistory(header.origin(), details.changes()).with(header);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MemberList that
                && header.equals(that.header)
                && members.equals(that.members)
                && extensions.equals(that.extensions);
    }

    @Override
    public int hashCode() {
        return header.hashCode();
    }
}
