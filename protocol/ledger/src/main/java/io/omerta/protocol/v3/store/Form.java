package io.omerta.protocol.v3.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** How the items of one type are written. The first byte of each is 0 for null. An item has exactly one encoding. */
interface Form {
    void write(@Nullable Object item, Output out);

    /** @throws RuntimeException if the bytes are no such item */
    @Nullable
    Object read(ByteBuffer in);

    /** Bytes that grow as they are written. */
    final class Output {
        private ByteBuffer bytes = ByteBuffer.allocate(128);

        /** The buffer, with room for so many more. */
        ByteBuffer room(int length) {
            if (bytes.remaining() < length) {
                bytes = ByteBuffer.allocate(2 * bytes.capacity() + length).put(bytes.flip());
            }
            return bytes;
        }

        byte[] toByteArray() {
            return Arrays.copyOf(bytes.array(), bytes.position());
        }
    }
}
