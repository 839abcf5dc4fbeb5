package io.omerta.protocol.wire;

/** The kinds of value, in the order of their tags and therefore of their encodings. */
public enum Kind {
    ABSENT("absent", Value.Absent.class),
    BOOL("bool", Value.Bool.class),
    INT("int", Value.Int.class),
    FIXED("fixed", Value.Fixed.class),
    TIMESTAMP("timestamp", Value.Timestamp.class),
    BYTES("bytes", ByteString.class),
    TEXT("string", Text.class),
    ENUM_MEMBER("enum member", Value.EnumMember.class),
    HASH("hash", Hash.class),
    PEER_ID("peer_id", PeerId.class),
    SIGNATURE("signature", Signature.class),
    LIST("list", ValueList.class),
    MAP("map", ValueMap.class),
    STRUCT("struct", Struct.class);

    private final String label;

    private final Class<? extends Value> type;

    Kind(String label, Class<? extends Value> type) {
        this.type = type;
        this.label = label;
    }

    /** Name for people. */
    public String label() {
        return label;
    }

    boolean includes(Value value) {
        return value.getClass() == type;
    }
}
