package io.omerta.protocol.host;

import io.omerta.protocol.wire.StructuralHash;
import org.apiguardian.api.API;

/**
 * Bytes that need not be made until somebody looks at them. A host that carries a parcel from one machine to another in the same
 * thread hands over the object, and a receiver that knows its class takes from it what it would have read. Every other host asks
 * for the bytes at once. A parcel belongs to the thread that made it.
 */
@API(status = API.Status.STABLE)
public interface Parcel {
    /** How many bytes it stands for. */
    int length();

    /** The bytes, equal each time; nobody changes them. */
    byte[] bytes();

    /** Adds the bytes to a hash, as {@link StructuralHash#add(byte[])} does. */
    default void addTo(StructuralHash hash) {
        hash.add(bytes());
    }

    /** The same with one more byte before them. */
    default void addTo(StructuralHash hash, byte tag) {
        hash.add(new Tagged(tag, this).bytes());
    }

    /** Adds what tells it from other parcels, if possible without making its bytes; equal for parcels that were made alike. */
    default void addValueTo(StructuralHash hash) {
        addTo(hash);
    }

    /** Bytes that are there already. */
    record Bytes(byte[] bytes) implements Parcel {
        @Override
        public int length() {
            return bytes.length;
        }
    }

    /** One byte that says what follows it. */
    record Tagged(byte tag, Parcel content) implements Parcel {
        @Override
        public int length() {
            return 1 + content.length();
        }

        @Override
        public byte[] bytes() {
            byte[] bytes = new byte[length()];
            bytes[0] = tag;
            System.arraycopy(content.bytes(), 0, bytes, 1, bytes.length - 1);
            return bytes;
        }

        @Override
        public void addTo(StructuralHash hash) {
            content.addTo(hash, tag);
        }

        @Override
        public void addValueTo(StructuralHash hash) {
            content.addValueTo(hash.add(tag));
        }
    }
}
