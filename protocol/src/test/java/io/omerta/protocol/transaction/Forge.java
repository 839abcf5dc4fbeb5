package io.omerta.protocol.transaction;

import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Reads and changes the fields of structs. */
final class Forge {
    private Forge() {}

    /** Another struct with one field changed. */
    static Struct changed(Struct struct, String field, Value value) {
        List<Value> values = new ArrayList<>(struct.values());
        values.set(struct.shape().indexOf(field), value);
        return Struct.of(struct.shape(), values);
    }

    static Value field(Value struct, String... path) {
        Value value = struct;
        for (String name : path) {
            value = Objects.requireNonNull(((Struct) value).get(name));
        }
        return value;
    }
}
