package io.omerta.sim.network.session.wire;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes a field in the header of an envelope and leaves the signature as it was. See {@code docs/encoding.md}. */
final class EnvelopeSplice {
    static final int SESSION = 2;
    static final int SEQUENCE = 8;

    private static final int HEADER = 0;
    private static final CanonicalDecoder DECODER = new CanonicalDecoder();

    private EnvelopeSplice() {}

    /** A field of an envelope's header, or null if the bytes are no envelope. */
    static @Nullable Value field(byte[] envelope, int place) {
        ValueList header = header(list(envelope));
        return header == null || header.size() <= place ? null : header.get(place);
    }

    /** The envelope with another value in a field that {@link #field} finds. */
    static byte[] with(byte[] envelope, int place, Value value) {
        ValueList parts = list(envelope);
        ValueList header = header(parts);
        if (parts == null || header == null) {
            throw new IllegalArgumentException("the bytes are not an envelope");
        }
        ByteString changed = CanonicalEncoder.encodeToBytes(replaced(header, place, value));
        return CanonicalEncoder.encode(replaced(parts, HEADER, changed));
    }

    private static @Nullable ValueList header(@Nullable ValueList parts) {
        return parts != null && parts.size() > 0 && parts.get(HEADER) instanceof ByteString encoded
                ? list(encoded.toByteArray())
                : null;
    }

    private static @Nullable ValueList list(byte[] bytes) {
        return DECODER.decode(bytes) instanceof Decoded.Accepted accepted && accepted.value() instanceof ValueList list
                ? list
                : null;
    }

    private static ValueList replaced(ValueList list, int place, Value value) {
        List<Value> values = new ArrayList<>(list.elements());
        values.set(place, value);
        return ValueList.of(values.toArray(Value[]::new));
    }
}
