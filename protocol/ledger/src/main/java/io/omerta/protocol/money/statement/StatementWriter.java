package io.omerta.protocol.money.statement;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes and signs statements as one peer. What is true or wise in them is for others to say. */
public final class StatementWriter {
    private final Signer signer;
    private final StatementHashes hashes;

    public StatementWriter(Signer signer, Hasher hasher) {
        this.signer = signer;
        this.hashes = new StatementHashes(hasher);
    }

    /**
     * A lock of this peer's account as it is signed; its id follows from all that it says.
     *
     * @param before the account's last lock, or null for its first
     * @param offer hash of what the provider has offered
     */
    public Struct lock(
            @Nullable Hash before,
            PeerId provider,
            long amountMicros,
            long rateMicros,
            long startSeconds,
            long serveUntilSeconds,
            List<PeerId> witnesses,
            long aloneFromSeconds,
            List<PeerId> meters,
            Hash offer) {
        PeerId account = signer.peerId();
        return Struct.of(
                MoneyForms.LOCK.shape(),
                account,
                before == null ? hashes.beginning(account) : before,
                provider,
                new Value.Int(amountMicros),
                new Value.Int(rateMicros),
                timestamp(startSeconds),
                timestamp(serveUntilSeconds),
                ValueList.of(witnesses),
                timestamp(aloneFromSeconds),
                ValueList.of(meters),
                offer);
    }

    /**
     * A lock of this peer's account with its signature.
     *
     * @param witnessed signatures of witnesses, which only imported locks have
     */
    public Struct signed(Struct lock, List<Struct> witnessed) {
        return Struct.of(
                MoneyForms.SIGNED_LOCK.shape(),
                lock,
                signer.sign(hashes.lock(hashes.id(lock))),
                ValueList.of(witnessed));
    }

    /** What this peer owes for a lock of its own. */
    public Struct receipt(Hash lock, long totalMicros) {
        Value total = new Value.Int(totalMicros);
        return Struct.of(MoneyForms.RECEIPT.shape(), lock, total, signer.sign(hashes.receipt(lock, total)));
    }

    /** How long the machine of a lock that this peer provides for has run. */
    public Struct count(Hash lock, long ranSeconds) {
        Value count = new Value.Int(1000 * ranSeconds);
        return Struct.of(MoneyForms.MACHINE_COUNT.shape(), lock, count, signer.sign(hashes.count(lock, count)));
    }

    /**
     * The total of this peer as a meter.
     *
     * @param answered what the provider has said last of its machine, by {@link #count}
     */
    public Struct meterTotal(Hash lock, long totalMicros, Struct answered) {
        Value total = new Value.Int(totalMicros);
        return Struct.of(
                MoneyForms.METER_TOTAL.shape(),
                lock,
                signer.peerId(),
                total,
                answered,
                signer.sign(hashes.meter(lock, total, answered)));
    }

    /** What meters have signed, with what lets them. */
    public static Struct metered(Struct away, List<Struct> totals) {
        return Struct.of(MoneyForms.METERED_RECEIPT.shape(), away, ValueList.of(totals));
    }

    /**
     * The closing of a lock that this peer provides for.
     *
     * @param proof a receipt, or a metered one; null if the total is 0
     */
    public Struct closing(Hash lock, long totalMicros, @Nullable Struct proof) {
        Value total = new Value.Int(totalMicros);
        Value proven = proof == null ? Value.Absent.INSTANCE : proof;
        boolean isReceipt = proof != null && proof.shape().equals(MoneyForms.RECEIPT.shape());
        return Struct.of(
                MoneyForms.CLOSING.shape(),
                lock,
                total,
                isReceipt ? proven : Value.Absent.INSTANCE,
                isReceipt ? Value.Absent.INSTANCE : proven,
                signer.sign(hashes.closing(lock, total)));
    }

    private static Value timestamp(long seconds) {
        return new Value.Timestamp(1000 * seconds);
    }
}
