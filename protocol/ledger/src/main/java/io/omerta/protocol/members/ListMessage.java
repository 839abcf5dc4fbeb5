package io.omerta.protocol.members;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of comparing member lists. See {@code docs/encoding.md}.
 *
 * @param step unknown ones are ignored
 * @param serial counts the changes at the sender of an offer; the answer repeats it
 * @param appointment that the sender follows
 * @param number of the sender's list
 * @param headers of the handovers, of the sender's list, and of a conflict that it knows
 */
record ListMessage(
        long step,
        long serial,
        @Nullable Appointment appointment,
        long number,
        List<ListHeader> headers,
        @Nullable MemberList list) {
    static final long OFFER = 0;
    static final long ANSWER = 1;
    static final long REQUEST = 2;
    static final long LIST = 3;

    private static final int HEADERS_MAX = Membership.CHANGES_MAX + 3;
    private static final StructShape SHAPE =
            StructShape.of("MEMBERS", "step", "serial", "appointment", "number", "headers", "newest");

    static final RecordCodec<ListMessage> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    SHAPE,
                    List.of(
                            UINT,
                            UINT,
                            OptionalField.type(Appointment.CODEC),
                            UINT,
                            new TypeDescriptor.ListOf(ListHeader.CODEC.type()),
                            OptionalField.type(MemberList.CODEC))),
            Membership.ENCODED_BYTES_MAX,
            message -> Struct.of(
                    SHAPE,
                    new Value.Int(message.step),
                    new Value.Int(message.serial),
                    OptionalField.write(Appointment.CODEC, message.appointment),
                    new Value.Int(message.number),
                    ValueList.of(message.headers, ListHeader.CODEC::toStruct),
                    OptionalField.write(MemberList.CODEC, message.list)),
            values -> new ListMessage(
                    ((Value.Int) values.get(0)).value(),
                    ((Value.Int) values.get(1)).value(),
                    OptionalField.read(Appointment.CODEC, values.get(2)),
                    ((Value.Int) values.get(3)).value(),
                    ListHeader.CODEC.fromStructs(values.get(4)),
                    OptionalField.read(MemberList.CODEC, values.get(5))));

    ListMessage {
        if (headers.size() > HEADERS_MAX) {
            throw new IllegalArgumentException("a message has at most " + HEADERS_MAX + " headers");
        }
        headers = List.copyOf(headers);
    }

    static ListMessage of(long step, long serial, Membership state) {
        return new ListMessage(
                step, serial, state.appointment, state.number(), state.headers(), step == LIST ? state.list : null);
    }
}
