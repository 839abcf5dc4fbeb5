package io.omerta.protocol.members;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.ValueList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a node has verified of its network's members. Immutable; one journal entry holds all of it. */
public final class Membership {
    public static final int MEMBERS_MAX = 8_192;

    /** Of a journal entry or message with the longest list. */
    public static final int ENCODED_BYTES_MAX = 384 << 10;

    /** Of a node that follows no steward: nobody is listed. */
    public static final Membership NONE = new Membership(null, null, List.of());

    private static final StructShape SHAPE = StructShape.of("Membership", "appointment", "newest", "conflict");

    static final RecordCodec<Membership> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    SHAPE,
                    List.of(
                            OptionalField.type(Appointment.CODEC),
                            OptionalField.type(MemberList.CODEC),
                            new TypeDescriptor.ListOf(ListHeader.CODEC.type()))),
            ENCODED_BYTES_MAX,
            state -> Struct.of(
                    SHAPE,
                    OptionalField.write(Appointment.CODEC, state.appointment),
                    OptionalField.write(MemberList.CODEC, state.list),
                    ValueList.of(state.conflict, ListHeader.CODEC::toStruct)),
            values -> new Membership(
                    OptionalField.read(Appointment.CODEC, values.get(0)),
                    OptionalField.read(MemberList.CODEC, values.get(1)),
                    ListHeader.CODEC.fromStructs(values.get(2))));

    final @Nullable Appointment appointment;
    final @Nullable MemberList list;

    /** Empty, or two headers with one number. */
    final List<ListHeader> conflict;

    Membership(@Nullable Appointment appointment, @Nullable MemberList list, List<ListHeader> conflict) {
        this.appointment = appointment;
        this.list = list;
        this.conflict = List.copyOf(conflict);
    }

    public Optional<Appointment> appointment() {
        return Optional.ofNullable(appointment);
    }

    /** Who signs the next list. */
    public Optional<PeerId> steward() {
        return (list == null ? appointment() : Optional.of(list.header().next())).map(Appointment::steward);
    }

    /** Of the list in force; 0 before the first. */
    public long number() {
        return list == null ? 0 : list.header().number();
    }

    /** In ascending order. Before its first list, a steward is listed alone. */
    public List<PeerId> listed() {
        return list == null ? steward().stream().toList() : list.members();
    }

    public boolean isListed(PeerId peer) {
        return Collections.binarySearch(listed(), peer) >= 0;
    }

    /** Whether the steward's key has signed two lists with one number. No later list is taken until the next appointment. */
    public boolean hasConflict() {
        return !conflict.isEmpty();
    }

    /** Whether the list names another steward or network key, which only a later release can follow. */
    public boolean needsUpgrade() {
        return list != null && !list.header().next().equals(appointment);
    }

    /** Whether the list in force is missing from its steward's chain, as after a restore. */
    public boolean isNewerThan(Chain chain) {
        return appointment != null && number() > ListBlocks.lastNumber(chain, appointment);
    }

    /** Whether a valid list of this number would replace the present one. */
    boolean wants(long number) {
        return number > number()
                && !needsUpgrade()
                && (!hasConflict() || number <= conflict.get(0).number());
    }

    /** What neighbours compare. */
    List<ListHeader> headers() {
        return Stream.concat(Stream.ofNullable(list).map(MemberList::header), conflict.stream())
                .toList();
    }
}
