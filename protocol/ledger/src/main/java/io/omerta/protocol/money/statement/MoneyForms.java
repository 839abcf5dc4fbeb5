package io.omerta.protocol.money.statement;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.HASH;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.INT;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.SIGNATURE;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.TIMESTAMP;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.TypeDescriptor.ListOf;
import io.omerta.protocol.wire.TypeDescriptor.OptionalOf;
import io.omerta.protocol.wire.TypeDescriptor.StructOf;
import java.util.ArrayList;
import java.util.List;

/** The structs of {@code shared/money.omt} as Java sees them; a test holds the two together. */
public final class MoneyForms {
    public static final StructOf LOCK = form(
            "MoneyLock",
            "account",
            PEER_ID,
            "before",
            HASH,
            "provider",
            PEER_ID,
            "amount",
            UINT,
            "rate",
            UINT,
            "start",
            TIMESTAMP,
            "serve_until",
            TIMESTAMP,
            "witnesses",
            new ListOf(PEER_ID),
            "alone_from",
            TIMESTAMP,
            "meters",
            new ListOf(PEER_ID),
            "offer",
            HASH);
    public static final StructOf WITNESS_SIGNATURE =
            form("WitnessSignature", "witness", PEER_ID, "signature", SIGNATURE);
    public static final StructOf SIGNED_LOCK =
            form("SignedLock", "lock", LOCK, "signature", SIGNATURE, "witnessed", new ListOf(WITNESS_SIGNATURE));
    public static final StructOf RECEIPT = form("Receipt", "lock", HASH, "total", UINT, "signature", SIGNATURE);
    public static final StructOf AWAY = form(
            "Away",
            "lock",
            HASH,
            "limit",
            UINT,
            "until",
            TIMESTAMP,
            "served",
            INT,
            "ahead",
            INT,
            "signature",
            SIGNATURE);
    public static final StructOf MACHINE_COUNT =
            form("MachineCount", "lock", HASH, "count", INT, "signature", SIGNATURE);
    public static final StructOf METER_TOTAL = form(
            "MeterTotal",
            "lock",
            HASH,
            "meter",
            PEER_ID,
            "total",
            UINT,
            "answered",
            MACHINE_COUNT,
            "signature",
            SIGNATURE);
    public static final StructOf METERED_RECEIPT =
            form("MeteredReceipt", "away", AWAY, "totals", new ListOf(METER_TOTAL));
    public static final StructOf CLOSING = form(
            "Closing",
            "lock",
            HASH,
            "total",
            UINT,
            "receipt",
            new OptionalOf(RECEIPT),
            "metered",
            new OptionalOf(METERED_RECEIPT),
            "signature",
            SIGNATURE);
    public static final StructOf NEXT_LOCK =
            form("NextLock", "before", HASH, "free", UINT, "line", new ListOf(SIGNED_LOCK));

    /** What can be verified by itself. */
    static final List<StructOf> STATEMENTS = List.of(SIGNED_LOCK, RECEIPT, METERED_RECEIPT, CLOSING);

    private MoneyForms() {}

    private static StructOf form(String name, Object... fields) {
        List<String> names = new ArrayList<>();
        List<TypeDescriptor> types = new ArrayList<>();
        for (int i = 0; i < fields.length; i += 2) {
            names.add((String) fields[i]);
            types.add((TypeDescriptor) fields[i + 1]);
        }
        return new StructOf(StructShape.of(name, names), types);
    }
}
