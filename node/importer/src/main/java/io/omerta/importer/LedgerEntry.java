package io.omerta.importer;

import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.TypedCodec;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** An entry of the ledger of protocol v2, in the fields in which all kinds are stored. A reader throws if its value is not there. */
record LedgerEntry(Kind kind, long seconds, ByteString bytes, long number, List<PeerId> peers) {
    /** As they are stored. {@link OldLedger#replay} says what those mean that still matter. */
    enum Kind {
        HEARD,
        KEPT,
        BEGUN,
        WITNESSED,
        CLOSED,
        AWAKE,
        ALIVE,
        DEALT,
        RISKED,
        SETTLED,
        EXCLUDED,
        RECALLED,
        OPENED,
        BELIEVED,
        NOTED,
        AT_RISK,
        SPENT,
        ASLEEP,
        ADOPTED,
        CORRECTED,
        CARRIED,
        WAS_CARRIED,
        BOUND,
        UNCOVERED,
        RESUMED,
        NAMED,
        SILENT,
        ANCESTOR,
        LOST,
        DISPUTED,
        SPENDABLE,
        SIDED,
        UNANSWERED,
        STALE,
        RESTORED,
        GAP,
        ASKED,
        RELEASED,
        MISSING,
        AGREED,
        LAGGING,
        PRUNED,
        DEDUCTED,
        LATE,
        EXPECTED,
        NEWEST,
        RAISED
    }

    private static final TypeDescriptor NUMBER = TypeDescriptor.Primitive.INT;
    private static final TypeDescriptor FLAG = TypeDescriptor.Primitive.BOOL;

    private static final TypedCodec ENTRY = new TypedCodec(
            "MoneyEntry",
            new TypeDescriptor.StructOf(
                    StructShape.of("MoneyEntry", "kind", "seconds", "statement", "micros", "names"),
                    List.of(
                            new TypeDescriptor.EnumOf(
                                    "MoneyEntryKind",
                                    Stream.of(Kind.values()).map(Kind::name).toList()),
                            NUMBER,
                            TypeDescriptor.Primitive.BYTES,
                            NUMBER,
                            new TypeDescriptor.ListOf(TypeDescriptor.Primitive.PEER_ID))));

    private static final TypedCodec OPENING = new TypedCodec(
            "Opening",
            new TypeDescriptor.StructOf(
                    StructShape.of(
                            "Opening", "name", "last", "own", "firm", "ended", "firm_ended", "own_days", "firm_days"),
                    List.of(
                            TypeDescriptor.Primitive.PEER_ID,
                            new TypeDescriptor.OptionalOf(TypeDescriptor.Primitive.HASH),
                            NUMBER,
                            NUMBER,
                            FLAG,
                            FLAG,
                            new TypeDescriptor.ListOf(NUMBER),
                            new TypeDescriptor.ListOf(NUMBER))));

    static LedgerEntry read(byte[] stored) {
        Struct fields = struct(ENTRY.decode(stored));
        Kind kind = Kind.valueOf(((Value.EnumMember) fields.get(0)).name());
        // A risk has its end there, which lies in the future.
        long seconds = kind == Kind.AT_RISK ? 0 : Fields.number(fields.get(1));
        return new LedgerEntry(
                kind,
                Fields.within(seconds, Long.MIN_VALUE / 2, OldTerms.SECONDS_MAX),
                (ByteString) fields.get(2),
                Fields.number(fields.get(3)),
                Fields.peers(fields.get(4)));
    }

    private static Struct struct(Decoded decoded) {
        if (decoded instanceof Decoded.Refused refused) {
            throw new IllegalArgumentException(refused.message());
        }
        return (Struct) ((Decoded.Accepted) decoded).value();
    }

    long micros() {
        return Fields.micros(number);
    }

    boolean flag() {
        return number > 0;
    }

    PeerId peer() {
        if (peers.isEmpty()) {
            throw new IllegalArgumentException("it names no peer");
        }
        return peers.get(0);
    }

    Hash lock() {
        return Hash.of(slice(0, Hash.BYTES));
    }

    long numberAfterLock() {
        return ByteBuffer.wrap(slice(Hash.BYTES, Long.BYTES)).getLong();
    }

    private byte[] slice(int offset, int length) {
        if (bytes.length() < offset + length) {
            throw new IllegalArgumentException("it needs " + (offset + length) + " bytes, but has " + bytes.length());
        }
        return Arrays.copyOfRange(bytes.toByteArray(), offset, offset + length);
    }

    Struct statement(StatementReader reader) {
        return reader.parse(bytes.toByteArray())
                .orElseThrow(() -> new IllegalArgumentException("it holds no statement"));
    }

    Books.Opening opening() {
        Struct fields = struct(OPENING.decode(bytes));
        return new Books.Opening(
                (PeerId) fields.get(0),
                fields.get(1) instanceof Hash last ? last : null,
                Fields.micros(Fields.number(fields.get(2))),
                Fields.micros(Fields.number(fields.get(3))),
                fields.get(4).equals(Value.Bool.TRUE),
                fields.get(5).equals(Value.Bool.TRUE),
                days(fields.get(6)),
                days(fields.get(7)));
    }

    private static List<Long> days(Value list) {
        return ((ValueList) list)
                .elements().stream()
                        .map(day -> Fields.within(Fields.number(day), 0, OldTerms.SECONDS_MAX))
                        .toList();
    }
}
