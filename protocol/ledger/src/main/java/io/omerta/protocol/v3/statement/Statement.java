package io.omerta.protocol.v3.statement;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Addition;
import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Follow;
import io.omerta.protocol.v3.ledger.Fact.KeyChange;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Opening;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.Payment;
import io.omerta.protocol.v3.ledger.Fact.Removal;
import io.omerta.protocol.v3.ledger.Fact.Repeat;
import io.omerta.protocol.v3.ledger.Fact.Roster;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.SignOff;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.ledger.Fact.TopUp;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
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
    private final @Nullable MemberList list;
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
        this.list = kind == Kind.MEMBER_LIST ? MemberList.CODEC.fromStruct(struct) : null;
        this.id = switch (kind) {
            case MEMBER_LIST -> list().id(reader.hasher());
            case LOCK -> lock().id();
            case CLOSING, RELEASE -> reader.outcomeId(hash("lock"), number("total"));
            default -> signedHash();
        };
        Value before = (kind == Kind.LOCK ? (Struct) struct.get(0) : struct).get("before");
        // What comes before an open lock of the base is in the base's sums, and nobody holds it.
        this.previous = openLock() == null && before instanceof Hash hash && !hash.equals(reader.beginning(signer()))
                ? hash
                : null;
        List<Hash> others = switch (kind) {
            case REPEAT -> List.of(hash("entry"));
            case TOP_UP, CLOSING, RELEASE -> List.of(hash("lock"));
            case SEAL -> ids();
            case ADMISSION, ADDITION, REMOVAL, KEY_CHANGE, BATCH -> all("offices", Hash.class);
            case TERM, SIGN_OFF, OPENING ->
                Stream.concat(Stream.of(hash("term")), all("offices", Hash.class).stream())
                        .toList();
            case PAYMENT, LOCK, TESTIMONY, MEMBER_LIST, FOLLOW -> List.of();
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

    /** What a node must hold before it takes this statement. Testimony needs nothing, and a statement of office no money. */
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

    public MemberList list() {
        return requireNonNull(list, "not a member list");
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
                case CLOSING ->
                    reader.sessions()
                            .signedClaim(struct, held.apply(hash("lock")).lock())
                            .isPresent();
                case MEMBER_LIST -> list().isGenuine(reader.hasher(), reader.verifier());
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
            case PAYMENT ->
                new Payment(id, signer(), previous, peer("payee"), number("amount"), (Hash) struct.get("request"));
            case LOCK ->
                isWellFormedLock()
                        ? new Lock(
                                id,
                                signer(),
                                previous,
                                lock().provider(),
                                lock().amountMicros(),
                                lock().serveUntilSeconds())
                        : null;
            case REPEAT ->
                held.apply(hash("entry")) instanceof Entry entry ? new Repeat(id, signer(), previous, entry) : null;
            case TOP_UP ->
                ownLock(held) == null ? null : new TopUp(id, signer(), previous, hash("lock"), number("total"));
            case CLOSING -> held.apply(hash("lock")) instanceof Lock of ? outcome(of) : null;
            case RELEASE -> {
                Lock own = ownLock(held);
                yield own == null ? null : outcome(own);
            }
            case TESTIMONY -> hasDistinctIds() ? new Testimony(id, signer(), ids(), (Hash) struct.get("term")) : null;
            case ADMISSION -> admission();
            case REMOVAL -> new Removal(id, signer(), previous, peer("member"), flag("expels"));
            case KEY_CHANGE -> new KeyChange(id, signer(), previous, requireNonNull(newKey()), hash("seed"));
            case MEMBER_LIST -> LedgerList.roster(list(), reader.network(), reader.hasher());
            case TERM ->
                held.apply(hash("term")) instanceof Term || held.apply(hash("term")) instanceof Roster ? term() : null;
            case SIGN_OFF ->
                held.apply(hash("term")) instanceof Term
                        ? new SignOff(
                                id,
                                signer(),
                                hash("term"),
                                ids().stream().distinct().toList(),
                                flag("whole"),
                                needs())
                        : null;
            case OPENING -> new Opening(id, signer(), hash("term"), all("pinned", Hash.class), needs());
            case BATCH -> new Fact.Batch(id, signer(), all("pinned", Hash.class), needs());
            case FOLLOW -> new Follow(id, signer(), hash("term"), ((Value.Timestamp) field("chosen")).millis());
            case ADDITION ->
                terms().base() == null
                        ? null
                        : new Addition(id, signer(), previous, peer("member"), number("total"), isWitnessed());
            case SEAL ->
                hasDistinctIds() && ids().stream().map(held).allMatch(Statement::takesTestimony)
                        ? new Seal(id, signer(), previous, ids())
                        : null;
        };
    }

    private @Nullable Admission admission() {
        PolicyNote note = null;
        if (struct.get("cause") != null) {
            if (!PolicyNote.isWellFormed(number("day"), number("cause"), number("median"))) {
                return null;
            }
            note = new PolicyNote(
                    number("day"), flag("raises"), PolicyNote.Cause.values()[(int) number("cause")], number("median"));
        }
        return new Admission(
                id,
                signer(),
                previous,
                peer("member"),
                field("grant") instanceof Value.Int grant ? grant.value() : 0,
                isWitnessed(),
                field("grant") instanceof Value.Absent,
                all("offices", Hash.class),
                note);
    }

    private static boolean takesTestimony(@Nullable Fact fact) {
        return fact instanceof Candidate || (fact instanceof StewardAct act && act.isWitnessed());
    }

    private boolean isWitnessed() {
        return struct.get("offices") != null;
    }

    private @Nullable Term term() {
        List<PeerId> witnesses = all("witnesses", PeerId.class);
        return witnesses.isEmpty()
                        || witnesses.size() > Members.WITNESSES_MAX
                        || new LinkedHashSet<>(witnesses).size() < witnesses.size()
                ? null
                : new Term(
                        id,
                        signer(),
                        hash("term"),
                        witnesses.getFirst(),
                        witnesses,
                        flag("forced"),
                        newKey(),
                        all("expelled", PeerId.class),
                        needs());
    }

    private Fact.@Nullable NewKey newKey() {
        return field("key") instanceof Text key
                ? new Fact.NewKey(
                        key.text(),
                        all("replaced", Text.class).stream().map(Text::text).toList())
                : null;
    }

    private Fact.Needs needs() {
        return new Fact.Needs(names, all("money", Hash.class));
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
                : before instanceof StewardAct act
                        && act.steward().equals(signer())
                        && act.isWitnessed() == isWitnessed();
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
        return reader.signedHash(struct.shape(), struct.values().subList(0, struct.size() - 1));
    }

    private PeerId signer() {
        if (list != null) {
            return list.signer();
        }
        return lock == null ? peer("signer") : lock.account();
    }

    private List<Hash> ids() {
        return all("ids", Hash.class);
    }

    /** None if this form has no such field. */
    private <T extends Value> List<T> all(String name, Class<T> type) {
        return struct.get(name) instanceof ValueList values ? values.elements(type) : List.of();
    }

    private boolean flag(String name) {
        return ((Value.Bool) field(name)).value();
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
