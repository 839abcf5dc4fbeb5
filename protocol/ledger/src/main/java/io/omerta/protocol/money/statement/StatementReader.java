package io.omerta.protocol.money.statement;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.TypedCodec;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads statements, and tells true ones from others. Never throws, whatever strangers send. */
public final class StatementReader {
    /** Longest encoding of a statement: five witnesses and five meters with their signatures fit. */
    public static final int ENCODED_BYTES_MAX = 1 << 12;

    /** By how much a total may be ahead of what the machine has run: what is paid ahead, and as much until the next question. */
    private final long meteredAheadSeconds;

    private static final CanonicalDecoder DECODER = TypedCodec.decoderOf(MoneyForms.STATEMENTS);
    private static final List<TypedCodec> CODECS = MoneyForms.STATEMENTS.stream()
            .map(form -> new TypedCodec(form.notation(), form))
            .toList();

    private final StatementHashes hashes;
    private final Verifier verifier;

    /** For locks and receipts, which no rule concerns, and for what meters have signed under the standard rules. */
    public StatementReader(Hasher hasher, Verifier verifier) {
        this(hasher, verifier, RuleSet.STANDARD);
    }

    public StatementReader(Hasher hasher, Verifier verifier, RuleSet rules) {
        this.meteredAheadSeconds = 2 * rules.seconds(ProtocolRule.AHEAD_MAX);
        this.hashes = new StatementHashes(hasher);
        this.verifier = verifier;
    }

    /** The struct that bytes are the encoding of, if it is a statement. Nothing in it is verified. */
    public Optional<Struct> parse(byte[] encoded) {
        if (encoded.length <= ENCODED_BYTES_MAX
                && DECODER.decode(encoded) instanceof Decoded.Accepted accepted
                && accepted.value() instanceof Struct struct) {
            for (TypedCodec codec : CODECS) {
                if (codec.check(struct) == null) {
                    return Optional.of(struct);
                }
            }
        }
        return Optional.empty();
    }

    /** Whether a statement is a lock; otherwise it is a claim on one. */
    public static boolean isLock(Struct statement) {
        return statement.shape().equals(MoneyForms.SIGNED_LOCK.shape());
    }

    /** The lock that a claim is on. */
    public static Hash lockOf(Struct claim) {
        return (Hash) (claim.get(0) instanceof Struct away ? away.get(0) : claim.get(0));
    }

    /** What a receipt by the consumer or a closing claims; nothing if meters have signed, whose totals must be read first. */
    public static Optional<Claim> claim(Struct claim) {
        return claim.get(0) instanceof Hash lock
                ? Optional.of(
                        new Claim(lock, number(claim.get(1)), claim.shape().equals(MoneyForms.CLOSING.shape())))
                : Optional.empty();
    }

    /** What the first lock of an account names as the one before it. */
    public Hash beginning(PeerId account) {
        return hashes.beginning(account);
    }

    /** By which a lock is known. */
    public Hash id(Struct lock) {
        return hashes.id(lock);
    }

    /** What a lock says, whoever has signed it. Its times are cut to whole seconds. */
    public MoneyLock lock(Struct lock) {
        PeerId account = (PeerId) lock.get(0);
        Hash before = (Hash) lock.get(1);
        return new MoneyLock(
                hashes.id(lock),
                account,
                before.equals(hashes.beginning(account)) ? null : before,
                (PeerId) lock.get(2),
                number(lock.get(3)),
                number(lock.get(4)),
                seconds(lock.get(5)),
                seconds(lock.get(6)),
                peers(lock.get(7)),
                seconds(lock.get(8)),
                peers(lock.get(9)));
    }

    /** When the service of a lock ends: its {@code serve_until} without the grace period, as {@code END} of protocol files. */
    public static long endMillis(Struct lock) {
        long until = ((Value.Timestamp) lock.get(6)).millis();
        long seconds = (until - ((Value.Timestamp) lock.get(5)).millis()) / 1000;
        return until - 1000 * MoneyLock.graceSeconds(seconds);
    }

    /** A signed lock, if all signatures under it are true and of different peers. */
    public Optional<SignedLock> signedLock(Struct signed) {
        MoneyLock lock = lock((Struct) signed.get(0));
        if (!verifier.verify(lock.account(), hashes.lock(lock.id()), (Signature) signed.get(1))) {
            return Optional.empty();
        }
        List<Value> witnessed = ((ValueList) signed.get(2)).elements();
        if (witnessed.size() > MoneyLock.CABAL) {
            return Optional.empty();
        }
        Set<PeerId> signers = new LinkedHashSet<>();
        for (Value element : witnessed) {
            PeerId witness = (PeerId) ((Struct) element).get(0);
            Signature signature = (Signature) ((Struct) element).get(1);
            if (!signers.add(witness) || !verifier.verify(witness, hashes.witnessedLock(lock.id()), signature)) {
                return Optional.empty();
            }
        }
        return Optional.of(new SignedLock(lock, new ArrayList<>(signers), signed));
    }

    /** Who has signed a lock beside its account, as it says itself. */
    public static List<PeerId> signers(Struct signed) {
        return ((ValueList) signed.get(2))
                .elements().stream()
                        .map(witness -> (PeerId) ((Struct) witness).get(0))
                        .toList();
    }

    /** A signed lock that was verified before. */
    public SignedLock verifiedLock(Struct signed) {
        return new SignedLock(lock((Struct) signed.get(0)), signers(signed), signed);
    }

    /** A claim on a lock that was verified before. */
    public Claim verifiedClaim(Struct claim, MoneyLock lock) {
        return claim(claim).orElseGet(() -> new Claim(lock.id(), worth(claim, lock), false));
    }

    /** What totals by meters are worth: nothing those for which the machine has never run. */
    private long worth(Struct metered, MoneyLock lock) {
        List<Long> totals = new ArrayList<>();
        for (Value total : ((ValueList) metered.get(1)).elements()) {
            totals.add(isOverstated((Struct) total, lock) ? 0 : number(((Struct) total).get(2)));
        }
        return Price.metered(totals, number(((Struct) metered.get(0)).get(1)));
    }

    private boolean isOverstated(Struct total, MoneyLock lock) {
        long ranSeconds = Math.max(0, Math.floorDiv(number(((Struct) total.get(3)).get(1)), 1000L));
        return number(total.get(2))
                > Price.ofSeconds(ranSeconds + meteredAheadSeconds, lock.rateMicros(), lock.amountMicros());
    }

    /** Whether a total convicts its meter: it is genuine, and the machine has never run for it. */
    public boolean isConvicting(Struct total, MoneyLock lock) {
        return isOverstated(total, lock) && isTotal(total, lock);
    }

    /** A claim, if it is on this lock and signed by whom it must be. */
    public Optional<SignedClaim> signedClaim(Struct claim, MoneyLock lock) {
        long total;
        boolean isLast = claim.shape().equals(MoneyForms.CLOSING.shape());
        if (isLast) {
            total = isClosing(claim, lock) ? number(claim.get(1)) : -1;
        } else {
            total = claim.shape().equals(MoneyForms.RECEIPT.shape()) ? receipt(claim, lock) : metered(claim, lock);
        }
        return total < 0 ? Optional.empty() : Optional.of(new SignedClaim(new Claim(lock.id(), total, isLast), claim));
    }

    /** The total of a receipt, or -1 if it is not true. */
    private long receipt(Struct receipt, MoneyLock lock) {
        Hash signed = hashes.receipt(lock.id(), receipt.get(1));
        return receipt.get(0).equals(lock.id()) && verifier.verify(lock.account(), signed, (Signature) receipt.get(2))
                ? number(receipt.get(1))
                : -1;
    }

    /** What totals by meters are worth, or -1 if one of them is not true. */
    private long metered(Struct metered, MoneyLock lock) {
        Struct away = (Struct) metered.get(0);
        List<Value> totals = ((ValueList) metered.get(1)).elements();
        Hash signed = hashes.away(lock.id(), away.get(1), away.get(2), away.get(3), away.get(4));
        if (!away.get(0).equals(lock.id())
                || totals.size() > MoneyLock.CABAL
                || !verifier.verify(lock.account(), signed, (Signature) away.get(5))) {
            return -1;
        }
        Set<PeerId> meters = new LinkedHashSet<>();
        for (Value element : totals) {
            Struct total = (Struct) element;
            if (!meters.add((PeerId) total.get(1)) || !isTotal(total, lock)) {
                return -1;
            }
        }
        return worth(metered, lock);
    }

    /** Whether one of a lock's meters has signed a total. */
    private boolean isTotal(Struct total, MoneyLock lock) {
        PeerId meter = (PeerId) total.get(1);
        Struct answered = (Struct) total.get(3);
        return total.get(0).equals(lock.id())
                && lock.meters().contains(meter)
                && isAnswered(answered, lock)
                && verifier.verify(meter, hashes.meter(lock.id(), total.get(2), answered), (Signature) total.get(4));
    }

    /** Whether the provider of a lock has signed how long its machine has run. */
    private boolean isAnswered(Struct answered, MoneyLock lock) {
        return answered.get(0).equals(lock.id())
                && verifier.verify(
                        lock.provider(), hashes.count(lock.id(), answered.get(1)), (Signature) answered.get(2));
    }

    /** Whether a provider has signed a closing for what it can prove; without proof it is for nothing. */
    private boolean isClosing(Struct closing, MoneyLock lock) {
        Hash signed = hashes.closing(lock.id(), closing.get(1));
        if (!closing.get(0).equals(lock.id())
                || !verifier.verify(lock.provider(), signed, (Signature) closing.get(4))) {
            return false;
        }
        boolean isReceipted = closing.get(2) instanceof Struct;
        boolean isMetered = closing.get(3) instanceof Struct;
        long proved = isReceipted && isMetered
                ? -1
                : isReceipted
                        ? receipt((Struct) closing.get(2), lock)
                        : isMetered ? metered((Struct) closing.get(3), lock) : 0;
        return proved == number(closing.get(1));
    }

    private static long number(Value value) {
        return ((Value.Int) value).value();
    }

    private static long seconds(Value value) {
        return ((Value.Timestamp) value).millis() / 1000;
    }

    private static List<PeerId> peers(Value value) {
        return ((ValueList) value).elements(PeerId.class);
    }
}
