package io.omerta.protocol.v3.statement;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Addition;
import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.Payment;
import io.omerta.protocol.v3.ledger.Fact.Repeat;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.ledger.Fact.TopUp;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A well-formed statement. Its id, fact and signatures are worked out once and never change, so simulated nodes that pass one object
 * around share that work. Belongs to one thread.
 */
public final class Statement {
    private final Reader reader;
    private final Kind kind;
    private final Struct struct;
    private final @Nullable MoneyLock lock;
    private final Hash id;
    private final @Nullable Hash previous;
    private final List<Hash> names;

    private @Nullable Fact fact;
    private @Nullable Boolean isGenuine;
    private @Nullable ByteString bytes;

    Statement(Reader reader, Kind kind, Struct struct) {
        this.reader = reader;
        this.kind = kind;
        this.struct = struct;
        this.lock = kind == Kind.LOCK ? reader.sessions().lock((Struct) struct.get(0)) : null;
        this.id = switch (kind) {
            case LOCK -> lock().id();
            case CLOSING, RELEASE -> reader.outcomeId(hash("lock"), number("total"));
            default -> signedHash();
        };
        Value before = (kind == Kind.LOCK ? (Struct) struct.get(0) : struct).get("before");
        // What comes before an open lock of the base is in the base's sums, and nobody holds it.
        this.previous = openLock() == null && before instanceof Hash hash && !hash.equals(reader.beginning(signer()))
                ? hash
                : null;
        List<Hash> others =
                switch (kind) {
                    case REPEAT -> List.of(hash("entry"));
                    case TOP_UP, CLOSING, RELEASE -> List.of(hash("lock"));
                    case SEAL -> ids();
                    case PAYMENT, LOCK, ADMISSION, ADDITION, TESTIMONY -> List.of();
                };
        this.names = Stream.concat(Stream.ofNullable(previous), others.stream()).toList();
    }

    public Hash id() {
        return id;
    }

    public Kind kind() {
        return kind;
    }

    /** Whether it was read for this network. */
    public boolean belongsTo(Network network) {
        return reader.network().id().equals(network.id());
    }

    /** What a node must hold before it takes this statement. Testimony needs nothing. */
    public List<Hash> names() {
        return names;
    }

    /** When a payment or lock says that it was made; 0 for other kinds. No balance depends on it. */
    public long claimedMillis() {
        Value time = kind == Kind.LOCK ? ((Struct) struct.get(0)).get("start") : struct.get("time");
        return time instanceof Value.Timestamp timestamp ? timestamp.millis() : 0;
    }

    public Struct struct() {
        return struct;
    }

    public ByteString bytes() {
        if (bytes == null) {
            bytes = ByteString.ofOwned(CanonicalEncoder.encode(struct));
        }
        return bytes;
    }

    /** The fields of a lock. Its {@code before} is the sessions' reading; the ledger's is in the fact. */
    public MoneyLock lock() {
        if (lock == null) {
            throw new IllegalStateException("statement " + id + " is a " + kind + ", not a lock");
        }
        return lock;
    }

    /**
     * What the statement says, whoever has signed it; null if it breaks a rule.
     *
     * @param held gives the fact of each id in {@link #names}. Ids are hashes, so all nodes give the same.
     */
    public @Nullable Fact fact(Function<Hash, @Nullable Fact> held) {
        if (fact == null) {
            Fact said = said(held);
            fact = said != null && said.isValid() && followsOwnChain(said, held) ? said : null;
        }
        return fact;
    }

    /**
     * Whether all signatures are true.
     *
     * @param held gives each statement in {@link #names}, of which {@link #fact} has found nothing wrong
     */
    public boolean isGenuine(Function<Hash, Statement> held) {
        if (isGenuine == null) {
            isGenuine = switch (kind) {
                case LOCK -> reader.sessions().signedLock(struct).isPresent();
                case CLOSING -> reader.sessions()
                        .signedClaim(struct, held.apply(hash("lock")).lock())
                        .isPresent();
                default -> reader.verifier().verify(signer(), signedHash(), (Signature) field("signature"));
            };
        }
        return isGenuine;
    }

    /** Who has signed it. Needs its {@link #fact}, since a closing does not name its provider. */
    public PeerId signer(Fact said) {
        return kind == Kind.CLOSING ? ((Outcome) said).lock().payee() : signer();
    }

    private @Nullable Fact said(Function<Hash, @Nullable Fact> held) {
        Base.OpenLock open = openLock();
        if (open != null) {
            return isWellFormedLock() ? open.lock() : null;
        }
        return switch (kind) {
            case PAYMENT -> new Payment(id, signer(), previous, peer("payee"), number("amount"));
            case LOCK -> isWellFormedLock()
                    ? new Lock(
                            id,
                            signer(),
                            previous,
                            lock().provider(),
                            lock().amountMicros(),
                            lock().serveUntilSeconds())
                    : null;
            case REPEAT -> held.apply(hash("entry")) instanceof Entry entry
                    ? new Repeat(id, signer(), previous, entry)
                    : null;
            case TOP_UP -> ownLock(held) == null
                    ? null
                    : new TopUp(id, signer(), previous, hash("lock"), number("total"));
            case CLOSING -> held.apply(hash("lock")) instanceof Lock of ? outcome(of) : null;
            case RELEASE -> {
                Lock own = ownLock(held);
                yield own == null ? null : outcome(own);
            }
            case TESTIMONY -> hasDistinctIds() ? new Testimony(id, signer(), ids()) : null;
            case ADMISSION -> new Admission(id, signer(), previous, peer("member"), number("grant"));
            case ADDITION -> terms().base() == null
                    ? null
                    : new Addition(id, signer(), previous, peer("member"), number("total"));
            case SEAL -> hasDistinctIds() && ids().stream().allMatch(named -> held.apply(named) instanceof Candidate)
                    ? new Seal(id, signer(), previous, ids())
                    : null;
        };
    }

    /** Protocol v2 may have returned a part of an open lock of the base, which then pays no more than the rest. */
    private Outcome outcome(Lock of) {
        long total = number("total");
        return new Outcome(id, of, terms().openLock(of.id()) == null ? total : Math.min(total, of.amountMicros()));
    }

    private Base.@Nullable OpenLock openLock() {
        return kind == Kind.LOCK ? terms().openLock(id) : null;
    }

    private LedgerTerms terms() {
        return reader.network().ledger();
    }

    /** Nothing follows an open lock of the base: that would be a lock which the base has paid already, and its payer would repeat it. */
    private boolean followsOwnChain(Fact said, Function<Hash, @Nullable Fact> held) {
        if (previous == null) {
            return true;
        }
        Fact before = held.apply(previous);
        return said instanceof Entry
                ? before instanceof Entry entry
                        && entry.account().equals(signer())
                        && terms().openLock(previous) == null
                : before instanceof StewardAct act && act.steward().equals(signer());
    }

    /** The member list names the witnesses, so a lock has none of its own. Those that a lock of protocol v2 names mean nothing. */
    private boolean isWellFormedLock() {
        return lock().isWellFormed(reader.network().locks())
                && (lock().witnesses().isEmpty() || terms().base() != null)
                && StatementReader.signers(struct).isEmpty();
    }

    private @Nullable Lock ownLock(Function<Hash, @Nullable Fact> held) {
        return held.apply(hash("lock")) instanceof Lock named && named.account().equals(signer()) ? named : null;
    }

    private boolean hasDistinctIds() {
        List<Hash> ids = ids();
        return !ids.isEmpty() && new LinkedHashSet<>(ids).size() == ids.size();
    }

    private Hash signedHash() {
        return reader.signedHash(kind, struct.values().subList(0, struct.size() - 1));
    }

    private PeerId signer() {
        return lock == null ? peer("signer") : lock.account();
    }

    private List<Hash> ids() {
        return ((ValueList) field("ids")).elements(Hash.class);
    }

    private Hash hash(String name) {
        return (Hash) field(name);
    }

    private PeerId peer(String name) {
        return (PeerId) field(name);
    }

    private long number(String name) {
        return ((Value.Int) field(name)).value();
    }

    private Value field(String name) {
        return requireNonNull(struct.get(name), name);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof Statement that && id.equals(that.id) && struct.equals(that.struct));
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    @Override
    public String toString() {
        return kind + " " + id;
    }
}
