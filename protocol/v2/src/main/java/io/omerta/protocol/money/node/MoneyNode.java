package io.omerta.protocol.money.node;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.SeededSampling;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.Hearsay;
import io.omerta.protocol.money.Jury;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.catchup.Question;
import io.omerta.protocol.money.ledger.StatementRefusal;
import io.omerta.protocol.money.node.MoneyEntry.Kind;
import io.omerta.protocol.money.risk.Audit;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementTable;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The money of one peer: all of its behaviour is a function of the inputs that it was given, in order. Statements come from
 * neighbours and from the peer's own sessions; each is verified once, heard by the books and passed on.
 *
 * <p>Mutable; owned by one peer. The state after a restart follows from the journal alone.
 */
public final class MoneyNode {
    /** How often a host lets it say that it is there, compare with a neighbour, and look at what has become of its money. */
    public static final long TICK_MILLIS = 60_000;

    /** How long news waits for more, so that one message carries all of it. */
    public static final long NEWS_MILLIS = 300;

    private static final HashDomain DRAWS = HashDomain.of("omerta.money.draws");

    private final NodeIdentity identity;
    private final MoneySetup setup;
    private final MoneyObserver observer;
    private final Books books;
    private final Belief belief;
    private final StatementReader reader;
    private final HeldStatements held;
    private final StatementTable table;
    private final Hearing hearing;
    private final NewStatements news;
    private final Expiry expiry;
    private final Spreading spreading;
    private final HeardWords words = new HeardWords();
    private final CatchingUp catchingUp;
    private final Carrying carrying = new Carrying(this);
    private final Corrections corrections = new Corrections(this);
    private final LockSessions lockSessions = new LockSessions(this);
    private final Presence presence;
    private final Anchors anchors = new Anchors(this);
    private final KnownPeers known = new KnownPeers(this);
    private final Disputes disputes = new Disputes(this);
    private final Exchange exchange;
    private final Wakefulness wakefulness;
    private final MoneyJournal journal;
    private final Promises promises;
    private final Dealings dealings;
    private final Evidence evidence;
    private @Nullable MoneyEffects effects;

    private long nowSeconds;
    private long foldedSeconds;
    private boolean isRestoring;

    public MoneyNode(NodeIdentity identity, MoneySetup setup, MoneyObserver observer) {
        this.identity = identity;
        this.setup = setup;
        this.observer = observer;
        this.presence = new Presence(setup.provenSeconds());
        this.books = setup.storage().isShared() ? Books.ofSharedLocks(setup.terms()) : new Books(setup.terms());
        this.belief = new Belief(setup.terms(), setup.rateMicros());
        this.reader = new StatementReader(identity.hasher(), identity.verifier());
        this.table = setup.storage().table();
        this.held = new HeldStatements(identity.hasher(), setup.storage().newStore());
        SeededSampling draws = new SeededSampling(identity.hasher().hash(DRAWS, ValueList.of(identity.secret())));
        this.spreading = new Spreading(held, draws, this::weightMicros, this::send);
        this.exchange = new Exchange(this, spreading, observer);
        this.news = new NewStatements(this, spreading, exchange, observer);
        OldLocks old =
                new OldLocks(identity.peerId(), books, held, () -> catchingUp().hasGap());
        this.hearing = new Hearing(books, this::parse, held, old, news);
        this.expiry = new Expiry(books, held, hearing.ancestors());
        this.promises = new Promises(this);
        this.dealings = new Dealings(this);
        this.evidence = new Evidence(this);
        this.catchingUp = new CatchingUp(this, hearing);

        this.wakefulness = new Wakefulness(this, observer);
        this.journal = new MoneyJournal(this, hearing, wakefulness, promises, carrying, lockSessions);
    }

    // ---- What the host tells it

    /** Sets where effects go during the next input. */
    public void writeTo(MoneyEffects next) {
        effects = next;
    }

    /** Takes its past again, as the journal has it. What cannot be read is counted and passed over. */
    public void start(List<byte[]> entries, long nowMillis) {
        isRestoring = true;
        for (byte[] entry : entries) {
            if (MoneyEntry.CODEC.parse(entry) instanceof Parsed.Read<MoneyEntry> read) {
                // What is at risk has the time until when it is.
                if (read.record().kind() != Kind.AT_RISK) {
                    nowSeconds = Math.max(nowSeconds, read.record().seconds());
                }
                journal.restore(read.record());
            } else {
                observer.refused(StatementRefusal.MALFORMED);
            }
        }
        isRestoring = false;
        // Whoever was away has not heard everything until then.
        if (wakefulness.isAwake()) {
            wakefulness.sleep();
        }
        at(nowMillis);
        carrying.look();
        if (entries.isEmpty()) {
            setup.introducedMicros().forEach(this::believe);
        }
    }

    /** The owner believes a peer for an amount, in place of what was dealt with it. */
    public void trust(PeerId peer, long micros) {
        believe(peer, micros);
        anchors.name(peer, micros);
    }

    /**
     * Sets the identities on the network's member list. They are not journalled: the host sets them after each start.
     *
     * @param members must not change afterwards, so that simulated nodes can share one set
     */
    public void listMembers(Set<PeerId> members) {
        known.list(members);
    }

    /** The owner allows the income that is {@link DisputedIncome disputed} now to be spent. */
    public void releaseDisputed() {
        disputes.release();
    }

    /** Sets which locks add nothing to this peer's trust in the other side: a steward's portions are no trade. */
    public void exemptFromTrust(Predicate<Hash> locks) {
        dealings.exempt(locks);
    }

    private void believe(PeerId peer, long micros) {
        belief.believe(peer, micros, nowSeconds);
        write(new MoneyEntry(Kind.BELIEVED, nowSeconds, MoneyEntry.NOTHING, micros, List.of(peer)));
    }

    public void join(PeerId neighbour, long nowMillis) {
        at(nowMillis);
        exchange.join(neighbour, nowMillis);
        presence.joined(neighbour, nowSeconds);
    }

    /** A neighbour has agreed that most marks wait for the next greeting. That holds until it leaves or joins again. */
    public void announceLazilyTo(PeerId peer) {
        Neighbour neighbour = spreading.neighbour(peer);
        if (neighbour != null) {
            neighbour.isLazy = true;
        }
    }

    public void leave(PeerId neighbour) {
        spreading.leave(neighbour);
        presence.left(neighbour);
    }

    /** A neighbour has sent a message. */
    public void receive(PeerId from, byte[] payload, long nowMillis) {
        receive(from, new Parcel.Bytes(payload), nowMillis);
    }

    /** Like the other one. */
    public void receive(PeerId from, Parcel payload, long nowMillis) {
        at(nowMillis);
        exchange.receive(from, payload, nowMillis);
    }

    /** Whether something waits to be announced or requested: then {@link #announce} is due {@link #NEWS_MILLIS} later. */
    public boolean hasNews() {
        return spreading.hasNews();
    }

    public void announce(long nowMillis) {
        at(nowMillis);
        spreading.announce(nowMillis);
    }

    /** Every {@link #TICK_MILLIS}. */
    public void tick(long nowMillis) {
        at(nowMillis);
        spreading.greet(nowMillis, !isAwake() || waiting() > 0);
        wakefulness.tick();
        books.advance(nowSeconds);
        boolean folds = nowSeconds - foldedSeconds >= MoneyTerms.HOUR;
        if (folds) {
            foldedSeconds = nowSeconds;
            belief.allow(Allowance.ofServingMicros(books.awakeSpans(), setup.rateMicros(), nowSeconds));
            int locks = books.lockCount();
            books.fold();
            if (books.lockCount() < locks) {
                write(new MoneyEntry(Kind.RESUMED, nowSeconds, MoneyEntry.NOTHING, 1, List.of()));
            }
            corrections.forget();
            promises.forget();
            words.forget(lock -> !books.isKnown(lock)
                    || books.own().counts(lock)
                            && books.own().paidMicros(lock) == books.own().capMicros(lock));
        }
        carrying.look();
        catchingUp.tick();
        promises.completeAlone();
        hearing.retry(nowSeconds);
        dealings.look(folds);
        expiry.tick(nowSeconds, folds);
        want(hearing.ancestors().takeRequests());
    }

    /** Repeats a fold during a restart, which would otherwise need memory for every lock since the last checkpoint. */
    void foldAgain(long seconds) {
        books.fold();
        expiry.tick(seconds, true);
    }

    /** Settles what is due. Time never goes back here, whatever the clock does. */
    public void advance(long nowMillis) {
        at(nowMillis);
    }

    private void at(long nowMillis) {
        nowSeconds = Math.max(nowSeconds, Math.floorDiv(nowMillis, 1000));
        wakefulness.noticeGap();
        books.advance(nowSeconds);
    }

    // ---- What the peer's own sessions ask of it, and those who look at it

    public Books books() {
        return books;
    }

    public Belief belief() {
        return belief;
    }

    /** What counts here, with what others have told of what this peer has missed. */
    public Settled mine(long stakeMicros) {
        return words.isEmpty()
                ? books.own()
                : books.with(new Hearsay(words.words(), name -> belief.believedMicros(name, nowSeconds), stakeMicros));
    }

    /** A journal from which the same money is restored, without what nothing can follow from any more. */
    public List<byte[]> checkpoint() {
        return new ArrayList<>(lazyCheckpoint());
    }

    /** Like {@link #checkpoint}, but statements stay in their store until they are read. Valid until the next input. */
    public List<byte[]> lazyCheckpoint() {
        return journal.checkpoint();
    }

    /** Whether this peer hears all there is to hear. */
    public boolean isAwake() {
        return wakefulness.isAwake();
    }

    /** Whether contact with these neighbours keeps this node online, if the clocks agree. */
    public boolean isOnlineWith(Collection<PeerId> neighbours) {
        return known.areEnough(neighbours);
    }

    /** Empty if the node is online, or will be at its next tick. */
    public Optional<OfflineReason> whyOffline() {
        return isAwake() ? Optional.empty() : known.whyOffline();
    }

    /** How many statements of others wait until they may count. */
    public int waiting() {
        return hearing.waiting();
    }

    /** How many locks are held to be passed on. */
    public int heldLocks() {
        return held.size();
    }

    /** Answers what the machines of sessions ask. */
    public MoneyNatives natives() {
        return new MoneyNatives(this, promises, dealings, evidence, lockSessions);
    }

    /** Who witnesses the next lock of this peer's own account; if nobody does, whom it would appoint. */
    public List<PeerId> witnesses() {
        return books.lastLock(identity.peerId())
                .map(MoneyLock::witnesses)
                .filter(five -> !five.isEmpty())
                .orElseGet(this::candidates);
    }

    List<PeerId> candidates() {
        if (!setup.choices().appointsWitnesses(terms(), Math.max(0, nowSeconds - Presence.CLOCK_SECONDS))) {
            return List.of();
        }
        if (!terms().has(MoneyRule.PRESENCE) && presence.neighbours().size() >= MoneyLock.CABAL) {
            return presence.neighbours().stream()
                    .sorted()
                    .limit(MoneyLock.CABAL)
                    .toList();
        }
        return presence.candidates(identity.peerId(), belief.mostBelieved(nowSeconds), this::weightMicros, nowSeconds);
    }

    /** Those whom this peer believes, in the order in which they are fit to be its meters. */
    public List<PeerId> meters() {
        return presence.steadyFirst(belief.mostBelieved(nowSeconds), this::weightMicros, nowSeconds);
    }

    /** What this peer should ask now of those that it believes; to be called after each tick. Empty if it has missed nothing. */
    public Optional<Question> question() {
        return catchingUp.question();
    }

    /** Those whom this peer believes most, and asks about what it has missed. */
    public List<PeerId> jurors() {
        return List.copyOf(jury().beliefMicros().keySet());
    }

    Jury jury() {
        PeerId self = identity.peerId();
        int heads = setup.isSmall() ? belief.othersBelieved(self, setup.companions(), nowSeconds) : setup.companions();
        Jury jury = Jury.of(self, belief, heads, nowSeconds);
        return known.needed() > 1 ? jury : jury.anchoredBy(anchors.all());
    }

    /**
     * What a neighbour weighs among the others: what it is believed for, up to what an inviter is. So names that have paid next to
     * nothing do not matter, and one great partner does not decide alone.
     */
    public long weightMicros(PeerId neighbour) {
        return Math.min(belief.believedMicros(neighbour, nowSeconds), MoneySetup.INTRODUCED_MICROS);
    }

    /** False of a neighbour that is silent. */
    boolean mayAnswer(PeerId peer) {
        return spreading.neighbour(peer) == null || presence.isThere(peer, nowSeconds);
    }

    void want(List<Hash> locks) {
        if (!locks.isEmpty()) {
            spreading.want(locks, 1000 * nowSeconds);
        }
    }

    /** Of whom it is worth while to gather what others hold, each time another one that is believed. */
    public Optional<Audit> nextAudit() {
        return evidence.nextAudit();
    }

    /** What this peer holds that another one has signed, for one that has lost it; see {@link #recalled}. */
    public List<byte[]> signedBy(PeerId peer) {
        return promises.signedBy(peer);
    }

    /** Whether what another peer holds proves that somebody else has locked this one's money since a time. */
    public boolean isOfAnotherSelf(byte[] statement, long sinceMillis) {
        return reader().parse(statement)
                .filter(read -> promises.isUnknownOwnLock(read, Math.floorDiv(sinceMillis, 1000)))
                .isPresent();
    }

    /**
     * The entry of a journal by which a peer learns in its next life what others hold that it has signed. What is not true is passed
     * over then.
     */
    public static byte[] recalled(byte[] statement, long nowMillis) {
        return MoneyEntry.CODEC.encode(
                MoneyEntry.of(Kind.RECALLED, Math.floorDiv(nowMillis, 1000), ByteString.of(statement)));
    }

    /** The entry of a journal by which a peer believes another for an amount, as if it had dealt so much with it. */
    public static byte[] believed(PeerId peer, long micros, long nowMillis) {
        return MoneyEntry.CODEC.encode(new MoneyEntry(
                Kind.BELIEVED, Math.floorDiv(nowMillis, 1000), MoneyEntry.NOTHING, micros, List.of(peer)));
    }

    Optional<Statement> parse(ByteString bytes) {
        return table.parse(bytes, reader);
    }

    Hearing.Result hear(Struct statement) {
        return hear(table.of(statement, reader));
    }

    Hearing.Result hear(Statement statement) {
        return hearing.hear(statement, nowSeconds);
    }

    /** Hears what this peer has asked for: however old, if it is of its own account or vouched for. */
    Hearing.Result hearAsked(Struct statement) {
        return hearing.hear(table.of(statement, reader), nowSeconds, new AskedStatements(this));
    }

    /** Whether a lock waits outside the books. */
    boolean isWaiting(Hash lock) {
        return hearing.isWaiting(lock);
    }

    /** The locks that wait outside the ledger. */
    List<Statement> waitingLocks() {
        return hearing.waitingLocks();
    }

    CatchingUp catchingUp() {
        return catchingUp;
    }

    Corrections corrections() {
        return corrections;
    }

    Promises promises() {
        return promises;
    }

    Dealings dealings() {
        return dealings;
    }

    /** The last lock of an account that counts here, or what its first one names as the one before it. */
    Hash lastCounted(PeerId account) {
        return books.lastCounted(account).orElseGet(() -> reader.beginning(account));
    }

    NodeIdentity identity() {
        return identity;
    }

    MoneyTerms terms() {
        return setup.terms();
    }

    MoneySetup setup() {
        return setup;
    }

    StatementReader reader() {
        return reader;
    }

    HeldStatements held() {
        return held;
    }

    HeardWords words() {
        return words;
    }

    Evidence evidence() {
        return evidence;
    }

    Optional<MoneyLock> refusedGrace() {
        return news.refusedGrace();
    }

    boolean isRestoring() {
        return isRestoring;
    }

    MoneyObserver observer() {
        return observer;
    }

    KnownPeers known() {
        return known;
    }

    Disputes disputes() {
        return disputes;
    }

    Anchors anchors() {
        return anchors;
    }

    Presence presence() {
        return presence;
    }

    long nowSeconds() {
        return nowSeconds;
    }

    void write(MoneyEntry entry) {
        if (!isRestoring && effects != null && effects.keepsEntries()) {
            effects.append(MoneyEntry.CODEC.encode(entry));
        }
    }

    void send(PeerId to, StatementMessage message) {
        send(to, StatementMessage.CODEC.parcel(message));
    }

    private void send(PeerId to, Parcel message) {
        if (effects != null) {
            effects.send(to, message);
        }
    }

    void exclude(PeerId liar) {
        if (!belief.isExcluded(liar)) {
            observer.lied(liar);
            if (belief.believedMicros(liar, nowSeconds) > 0) {
                belief.exclude(liar);
                write(new MoneyEntry(Kind.EXCLUDED, nowSeconds, MoneyEntry.NOTHING, 0, List.of(liar)));
            }
        }
    }

    /** The newest claim on a lock that this peer keeps or has heard, at most the lock's amount; 0 without one. */
    long claimedMicros(MoneyLock lock) {
        return promises.newest(lock.id())
                .map(claim -> Math.min(reader.verifiedClaim(claim, lock).totalMicros(), lock.amountMicros()))
                .orElse(0L);
    }

    /** A lock by its hash, or null. */
    @Nullable
    Held held(Hash lock) {
        return held.get(lock);
    }
}
