package io.omerta.protocol.v3.statement;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.HASH;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Limits;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor.ListOf;
import io.omerta.protocol.wire.TypeDescriptor.StructOf;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;

/**
 * A {@link Base} as members pass it on. It needs no signature of its own: a signed member list names its {@link #id}. That is also the
 * id of the network, so the statements of two bases are foreign to each other.
 *
 * @param steward who has taken it
 * @param takenSeconds when; no balance depends on that
 */
public record BaseDocument(PeerId steward, long takenSeconds, int graceDays, List<Row> accounts, List<Open> locks) {
    public static final int BYTES_MAX = Limits.ENCODED_BYTES_MAX;

    /**
     * One account.
     *
     * @param last its last confirmed lock, or the beginning of its chain in protocol v2
     * @param balanceMicros after that lock, with its deposits and without its reserve
     * @param reserveMicros what was left out
     * @param grantHadMicros what it has had of its grant
     * @param grantRestMicros what a reserve still owed it. It gets that with the base.
     */
    public record Row(
            PeerId account,
            Hash last,
            long balanceMicros,
            long reserveMicros,
            long grantHadMicros,
            long grantRestMicros) {}

    /**
     * A confirmed lock that still holds money.
     *
     * @param signed without the signatures of its witnesses
     * @param capMicros the most that it can pay: its amount, unless v2 has returned a part of that
     */
    public record Open(Struct signed, long paidMicros, long capMicros) {}

    private static final HashDomain DOMAIN = HashDomain.of("omerta.v3.base");
    private static final StructShape ROW =
            StructShape.of("BaseAccount", "account", "last", "balance", "reserve", "grant_had", "grant_rest");
    private static final StructShape OPEN = StructShape.of("BaseLock", "lock", "paid", "cap");
    private static final StructShape SHAPE = StructShape.of("Base", "steward", "taken", "grace", "accounts", "locks");

    private static final RecordCodec<BaseDocument> CODEC = new RecordCodec<>(
            new StructOf(
                    SHAPE,
                    List.of(
                            PEER_ID,
                            UINT,
                            UINT,
                            new ListOf(new StructOf(ROW, List.of(PEER_ID, HASH, UINT, UINT, UINT, UINT))),
                            new ListOf(new StructOf(OPEN, List.of(MoneyForms.SIGNED_LOCK, UINT, UINT))))),
            BYTES_MAX,
            BaseDocument::toStruct,
            BaseDocument::of);

    public BaseDocument {
        accounts = List.copyOf(accounts);
        locks = List.copyOf(locks);
    }

    /** Checks only the form. Never throws. */
    public static Parsed<BaseDocument> read(ByteString bytes) {
        return CODEC.parse(bytes);
    }

    public ByteString bytes() {
        return ByteString.ofOwned(CODEC.encode(this));
    }

    public Hash id(Hasher hasher) {
        return hasher.hash(DOMAIN, bytes());
    }

    /** @throws IllegalArgumentException if a number is out of range, or an account or lock is named twice */
    public Network network(Hasher hasher) {
        // Only the fields of locks are read.
        StatementReader reader = new StatementReader(hasher, (signer, hash, signature) -> false);
        Base base = new Base(
                accounts.stream()
                        .map(row -> new Base.Opening(
                                row.account(),
                                row.last(),
                                row.balanceMicros() + row.grantRestMicros(),
                                row.grantHadMicros() + row.grantRestMicros()))
                        .toList(),
                locks.stream().map(open -> openLock(open, reader)).toList());
        return new Network(
                id(hasher), MoneyTerms.ofGrace((long) graceDays * MoneyTerms.DAY), LedgerTerms.STANDARD.on(base));
    }

    /** In v3 the lock's amount is its cap. Otherwise a late closing could cost more than the lock holds, and undo later payments. */
    private static Base.OpenLock openLock(Open open, StatementReader reader) {
        Struct fields = (Struct) open.signed().get(0);
        MoneyLock lock = reader.lock(fields);
        return new Base.OpenLock(
                new Fact.Lock(
                        lock.id(),
                        lock.account(),
                        (Hash) fields.get("before"),
                        lock.provider(),
                        Math.min(open.capMicros(), lock.amountMicros()),
                        lock.serveUntilSeconds()),
                open.paidMicros());
    }

    private Struct toStruct() {
        return Struct.of(
                SHAPE,
                steward,
                new Value.Int(takenSeconds),
                new Value.Int(graceDays),
                ValueList.of(
                        accounts,
                        row -> Struct.of(
                                ROW,
                                row.account(),
                                row.last(),
                                new Value.Int(row.balanceMicros()),
                                new Value.Int(row.reserveMicros()),
                                new Value.Int(row.grantHadMicros()),
                                new Value.Int(row.grantRestMicros()))),
                ValueList.of(
                        locks,
                        open -> Struct.of(
                                OPEN,
                                open.signed(),
                                new Value.Int(open.paidMicros()),
                                new Value.Int(open.capMicros()))));
    }

    private static BaseDocument of(List<Value> fields) {
        return new BaseDocument(
                (PeerId) fields.get(0),
                number(fields.get(1)),
                (int) Math.min(number(fields.get(2)), Integer.MAX_VALUE),
                ((ValueList) fields.get(3))
                        .elements(Struct.class).stream()
                                .map(row -> new Row(
                                        (PeerId) row.get(0),
                                        (Hash) row.get(1),
                                        number(row.get(2)),
                                        number(row.get(3)),
                                        number(row.get(4)),
                                        number(row.get(5))))
                                .toList(),
                ((ValueList) fields.get(4))
                        .elements(Struct.class).stream()
                                .map(open -> new Open((Struct) open.get(0), number(open.get(1)), number(open.get(2))))
                                .toList());
    }

    private static long number(Value value) {
        return ((Value.Int) value).value();
    }
}
