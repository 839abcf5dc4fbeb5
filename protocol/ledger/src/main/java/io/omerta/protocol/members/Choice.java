package io.omerta.protocol.members;

import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whom a node follows, as its folder and its invites say. Only an owner chooses that, by founding a network or by taking an invite.
 *
 * @param term the last change of steward since the appointment's first member list; null if there was none
 * @param chosenMillis when the owner chose; 0 for the choice with which the node began
 */
public record Choice(Appointment appointment, @Nullable Hash term, long chosenMillis) {
    private static final StructShape SHAPE = StructShape.of("Choice", "appointment", "term", "chosen");

    public static final RecordCodec<Choice> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    SHAPE,
                    List.of(
                            Appointment.CODEC.type(),
                            new TypeDescriptor.OptionalOf(TypeDescriptor.Primitive.HASH),
                            TypeDescriptor.Primitive.UINT)),
            512,
            choice -> Struct.of(
                    SHAPE,
                    Appointment.CODEC.toStruct(choice.appointment),
                    choice.term == null ? Value.Absent.INSTANCE : choice.term,
                    new Value.Int(choice.chosenMillis)),
            values -> new Choice(
                    Appointment.CODEC.fromStruct(values.get(0)),
                    values.get(1) instanceof Hash term ? term : null,
                    ((Value.Int) values.get(2)).value()));

    public static Choice of(Appointment appointment) {
        return new Choice(appointment, null, 0);
    }

    public Choice at(long millis) {
        return new Choice(appointment, term, millis);
    }
}
