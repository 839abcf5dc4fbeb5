package io.omerta.protocol.members;

import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.Value;
import org.jspecify.annotations.Nullable;

/** Writes and reads a record in a field that may be absent. */
final class OptionalField {
    private OptionalField() {}

    static TypeDescriptor type(RecordCodec<?> codec) {
        return new TypeDescriptor.OptionalOf(codec.type());
    }

    static <T> Value write(RecordCodec<T> codec, @Nullable T record) {
        return record == null ? Value.Absent.INSTANCE : codec.toStruct(record);
    }

    static <T> @Nullable T read(RecordCodec<T> codec, Value field) {
        return field instanceof Value.Absent ? null : codec.fromStruct(field);
    }
}
