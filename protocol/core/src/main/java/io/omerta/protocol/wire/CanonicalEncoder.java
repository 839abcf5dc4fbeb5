package io.omerta.protocol.wire;

import java.util.Arrays;

/**
 * Writes canonical encodings into one buffer that it keeps. Encoding allocates nothing once the buffer is large enough.
 * Not for use by several threads.
 */
public final class CanonicalEncoder {
    private static final int INITIAL_BYTES = 512;

    private byte[] buffer;
    private int length;

    public CanonicalEncoder() {
        this(INITIAL_BYTES);
    }

    /** @param bytes for which there is room at first */
    public CanonicalEncoder(int bytes) {
        this.buffer = new byte[bytes];
    }

    /** Empties the buffer. */
    public CanonicalEncoder clear() {
        length = 0;
        return this;
    }

    /** Appends the encoding of a value. */
    public CanonicalEncoder append(Value value) {
        reserve(value.encodedBytes());
        write(value);
        return this;
    }

    /** Appends the encoding of an integer. */
    public CanonicalEncoder appendInt(long number) {
        reserve(1 + Tag.MAGNITUDE_BYTES_MAX);
        writeNumber(Tag.INT_ZERO, number);
        return this;
    }

    /** Appends what is encoded already. */
    public CanonicalEncoder appendEncoded(byte[] encoded) {
        reserve(encoded.length);
        writeOctets(encoded);
        return this;
    }

    /** Appends the beginning of a list; so many elements are to follow. */
    public CanonicalEncoder beginList(int elements) {
        return begin(Tag.LIST, elements);
    }

    /** Appends the beginning of a byte string; so many bytes are to follow. */
    public CanonicalEncoder beginBytes(int bytes) {
        return begin(Tag.BYTES, bytes);
    }

    /** What a struct begins with; for each field {@link #beginField} and its value have to follow. */
    public CanonicalEncoder beginStruct(StructShape shape) {
        return appendEncoded(shape.encodedHeader);
    }

    public CanonicalEncoder beginField(StructShape shape, int place) {
        return appendEncoded(shape.encodedFields[place]);
    }

    private CanonicalEncoder begin(int tag, int count) {
        reserve(1 + Tag.lengthBytes(count));
        put(tag);
        writeLength(count);
        return this;
    }

    /** Appends from now on at a place, over what stands there; the rest of the buffer stays as it is. */
    public CanonicalEncoder seek(int place) {
        length = place;
        reserve(0);
        return this;
    }

    /** The buffer itself: its first {@link #length} bytes are the encodings appended since {@link #clear}. */
    public byte[] buffer() {
        return buffer;
    }

    /** Bytes in the buffer. */
    public int length() {
        return length;
    }

    /** A copy of what has been appended. */
    public byte[] toByteArray() {
        return Arrays.copyOf(buffer, length);
    }

    /** The encoding of one value. */
    public static byte[] encode(Value value) {
        CanonicalEncoder encoder = new CanonicalEncoder(value.encodedBytes());
        encoder.write(value);
        return encoder.buffer;
    }

    /** The encoding of one value, as a value. */
    public static ByteString encodeToBytes(Value value) {
        return new ByteString(encode(value));
    }

    /** Tag, name and number of fields: what stands before the first field of a struct. */
    static byte[] encodeStructHeader(String name, int fields) {
        CanonicalEncoder encoder =
                new CanonicalEncoder(1 + Tag.lengthBytes(name.length()) + name.length() + Tag.lengthBytes(fields));
        encoder.put(Tag.STRUCT);
        encoder.writeName(name);
        encoder.writeLength(fields);
        return encoder.buffer;
    }

    /** A name as it stands before the value of a field. */
    static byte[] encodeName(String name) {
        CanonicalEncoder encoder = new CanonicalEncoder(Tag.lengthBytes(name.length()) + name.length());
        encoder.writeName(name);
        return encoder.buffer;
    }

    private void reserve(int bytes) {
        int needed = length + bytes;
        if (needed > buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.max(needed, 2 * buffer.length));
        }
    }

    /** Tells classes apart by comparing, the most frequent first, which is quicker than asking for the kind. */
    private void write(Value value) {
        if (value instanceof Signature signature) {
            put(Tag.SIGNATURE);
            signature.copyTo(buffer, length);
            length += Signature.BYTES;
        } else if (value instanceof Words words) {
            put(words instanceof Hash ? Tag.HASH : Tag.PEER_ID);
            words.copyTo(buffer, length);
            length += Hash.BYTES;
        } else if (value instanceof Value.Int number) {
            writeNumber(Tag.INT_ZERO, number.value());
        } else if (value instanceof Value.Timestamp time) {
            writeNumber(Tag.TIMESTAMP_ZERO, time.millis());
        } else if (value instanceof Struct struct) {
            writeStruct(struct);
        } else if (value instanceof ByteString bytes) {
            writeBytes(bytes);
        } else if (value instanceof Value.Bool bool) {
            put(bool.value() ? Tag.TRUE : Tag.FALSE);
        } else if (value instanceof ValueList list) {
            writeList(list);
        } else if (value instanceof Value.EnumMember member) {
            put(Tag.ENUM_MEMBER);
            writeName(member.name());
        } else if (value instanceof Text text) {
            writeText(text);
        } else if (value instanceof Value.Fixed fraction) {
            writeNumber(Tag.FIXED_ZERO, fraction.micros());
        } else if (value instanceof ValueMap map) {
            writeMap(map);
        } else {
            put(Tag.ABSENT);
        }
    }

    private void put(int octet) {
        buffer[length++] = (byte) octet;
    }

    private void writeNumber(int zero, long number) {
        int bytes = Tag.magnitudeBytes(number);
        byte[] to = buffer;
        int at = length;
        to[at] = (byte) (number >= 0 ? zero + bytes : zero - 1 - bytes);
        long left = number;
        for (int place = at + bytes; place > at; place--) {
            to[place] = (byte) left;
            left >>= Byte.SIZE;
        }
        length = at + 1 + bytes;
    }

    private void writeLength(int count) {
        if (count >= Tag.LONG_LENGTH) {
            int bytes = Tag.lengthBytes(count) - 1;
            put(Tag.LONG_LENGTH + bytes);
            for (int shift = 8 * (bytes - 1); shift > 0; shift -= 8) {
                put(count >> shift);
            }
        }
        put(count);
    }

    private void writeName(String name) {
        writeLength(name.length());
        for (int i = 0; i < name.length(); i++) {
            put(name.charAt(i));
        }
    }

    private void writeText(Text text) {
        put(Tag.TEXT);
        writeLength(text.utf8Bytes());
        length = Utf8.write(text.text(), buffer, length);
    }

    private void writeBytes(ByteString bytes) {
        put(Tag.BYTES);
        writeLength(bytes.length());
        bytes.copyTo(buffer, length);
        length += bytes.length();
    }

    private void writeOctets(byte[] octets) {
        System.arraycopy(octets, 0, buffer, length, octets.length);
        length += octets.length;
    }

    /** Most names are one or two words, for which a copy of arrays takes longer to begin than to do. */
    private void writeShort(byte[] octets) {
        int rest = octets.length - Long.BYTES;
        if (rest < 0 || rest > Long.BYTES) {
            writeOctets(octets);
        } else {
            Words.write(buffer, length, Words.read(octets, 0));
            Words.write(buffer, length + rest, Words.read(octets, rest));
            length += octets.length;
        }
    }

    private void writeList(ValueList list) {
        put(Tag.LIST);
        writeLength(list.elements.length);
        for (Value element : list.elements) {
            write(element);
        }
    }

    private void writeMap(ValueMap map) {
        put(Tag.MAP);
        writeLength(map.keys.length);
        for (int i = 0; i < map.keys.length; i++) {
            write(map.keys[i]);
            write(map.values[i]);
        }
    }

    private void writeStruct(Struct struct) {
        StructShape shape = struct.shape();
        writeOctets(shape.encodedHeader);
        for (int i = 0; i < struct.values.length; i++) {
            writeShort(shape.encodedFields[i]);
            write(struct.values[i]);
        }
    }
}
