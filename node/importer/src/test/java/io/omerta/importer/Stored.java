package io.omerta.importer;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** Writes terms, statements, blocks and journal entries as protocol v2 stored them. */
final class Stored {
    private static final HashDomain STATEMENT = HashDomain.of("omerta.statement");
    private static final StructShape PAIR = StructShape.of("PAIR", "key", "value");
    private static final StructShape ENTRY =
            StructShape.of("MoneyEntry", "kind", "seconds", "statement", "micros", "names");

    private Stored() {}

    /** @param carriedMicros count from a time that no journal reaches */
    static byte[] terms(Map<PeerId, Long> accountsMicros, int graceDays, Map<PeerId, Long> carriedMicros) {
        Struct grace = Struct.of(
                PAIR,
                new Text("for a grace period; upgrade omerta to use this network"),
                Struct.of(StructShape.of("GRACE", "days", "from"), new Value.Int(graceDays), new Value.Int(0)));
        return CanonicalEncoder.encode(Struct.of(
                StructShape.of("NETWORK_TERMS", "parameters", "grants", "start", "metered", "carried_from", "carried"),
                ValueList.EMPTY,
                ValueList.EMPTY,
                Value.Absent.INSTANCE,
                Struct.of(
                        StructShape.of("METERED", "parameters", "accounts"),
                        ValueList.of(grace),
                        amounts(accountsMicros)),
                new Value.Int(1L << 37),
                amounts(carriedMicros)));
    }

    private static ValueList amounts(Map<PeerId, Long> micros) {
        return ValueList.of(micros.entrySet().stream()
                .map(each -> Struct.of(PAIR, each.getKey(), new Value.Int(each.getValue())))
                .toList());
    }

    static Value time(long seconds) {
        return new Value.Timestamp(1_000 * seconds);
    }

    static Struct signed(Struct lock, NodeIdentity account, List<NodeIdentity> witnesses) {
        Hash id = new StatementReader(account.hasher(), account.verifier()).id(lock);
        StructShape witnessed = StructShape.of("WitnessSignature", "witness", "signature");
        return Struct.of(
                MoneyForms.SIGNED_LOCK.shape(),
                lock,
                sign(account, "lock", id),
                ValueList.of(
                        witnesses,
                        witness -> Struct.of(witnessed, witness.peerId(), sign(witness, "witnessed lock", id))));
    }

    private static Signature sign(NodeIdentity signer, String what, Hash lock) {
        return signer.signer().sign(signer.hasher().hash(STATEMENT, ValueList.of(new Text(what), lock)));
    }

    static Struct reserve(long micros) {
        return Struct.of(
                StructShape.of("SUPPLY_RESERVE", "amount", "target", "portion"),
                new Value.Int(micros),
                new Value.Int(1),
                new Value.Int(1));
    }

    static byte[] entry(LedgerEntry.Kind kind, long seconds, Struct statement) {
        return entry(kind, seconds, CanonicalEncoder.encodeToBytes(statement), 0, List.of());
    }

    static byte[] entry(LedgerEntry.Kind kind, long seconds, long number, PeerId... peers) {
        return entry(kind, seconds, ByteString.EMPTY, number, List.of(peers));
    }

    private static byte[] entry(
            LedgerEntry.Kind kind, long seconds, ByteString bytes, long number, List<PeerId> peers) {
        byte[] content = CanonicalEncoder.encode(Struct.of(
                ENTRY,
                new Value.EnumMember(kind.name()),
                new Value.Int(seconds),
                bytes,
                new Value.Int(number),
                ValueList.of(peers)));
        return ByteBuffer.allocate(1 + content.length)
                .put((byte) 5)
                .put(content)
                .array();
    }
}
