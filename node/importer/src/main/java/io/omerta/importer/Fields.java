package io.omerta.importer;

import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Objects;

/** Reads the fields of stored structs. A value of another type, or out of range, is a {@link RuntimeException}. */
final class Fields {
    private Fields() {}

    static Value of(Struct struct, String field) {
        return Objects.requireNonNull(struct.get(field), field);
    }

    static long number(Value value) {
        return ((Value.Int) value).value();
    }

    static long number(Struct struct, String field) {
        return number(of(struct, field));
    }

    static List<PeerId> peers(Value list) {
        return List.copyOf(((ValueList) list).elements(PeerId.class));
    }

    /** An amount of either sign that all the money of a network can have. */
    static long micros(long micros) {
        return within(micros, -Base.MICROS_MAX, Base.MICROS_MAX);
    }

    static long within(long number, long least, long most) {
        if (number < least || number > most) {
            throw new IllegalArgumentException("it has " + number + " where " + least + " to " + most + " is allowed");
        }
        return number;
    }
}
