package io.omerta.protocol.members;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The journal's copy of a node's member list. It outlives the history, and a node without a base has no other.
 *
 * @param appointment null if the node follows nobody
 */
public record KeptList(
        @Nullable Appointment appointment, @Nullable MemberList list) {
    public static final KeptList NONE = new KeptList(null, null);

    private static final StructShape SHAPE = StructShape.of("Membership", "appointment", "newest", "conflict");

    /** The last field had the headers of conflicting lists. */
    private static final RecordCodec<KeptList> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    SHAPE,
                    List.of(
                            OptionalField.type(Appointment.CODEC),
                            OptionalField.type(MemberList.CODEC),
                            new TypeDescriptor.ListOf(ListHeader.CODEC.type()))),
            MemberList.ENCODED_BYTES_MAX,
            kept -> Struct.of(
                    SHAPE,
                    OptionalField.write(Appointment.CODEC, kept.appointment),
                    OptionalField.write(MemberList.CODEC, kept.list),
                    ValueList.EMPTY),
            values -> new KeptList(
                    OptionalField.read(Appointment.CODEC, values.get(0)),
                    OptionalField.read(MemberList.CODEC, values.get(1))));

    /**
     * @param journal each entry replaces the one before
     * @throws IllegalArgumentException if the last entry is not of this release
     */
    public static KeptList read(List<byte[]> journal) {
        if (journal.isEmpty()) {
            return NONE;
        } else if (CODEC.parse(journal.getLast()) instanceof Parsed.Read<KeptList> read) {
            return read.record();
        }
        throw new IllegalArgumentException("the journal's member list was written by a later version of the program");
    }

    public byte[] encode() {
        return CODEC.encode(this);
    }

    /** As it stands without any other statement. */
    public Membership membership() {
        if (list == null) {
            return Membership.under(appointment == null ? null : Choice.of(appointment));
        }
        return new Membership(
                Choice.of(list.appointment()),
                list,
                list.number(),
                list.stewards(),
                list.members(),
                list.withoutGrant(),
                list.expelled(),
                list.grantMicros(),
                Membership.Keys.of(list.keyIds()));
    }
}
