package io.omerta.protocol.money.node;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.SeededSampling;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.InvariantViolation;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyEffects;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.money.ProviderView;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.catchup.Answers;
import io.omerta.protocol.money.catchup.CatchUp;
import io.omerta.protocol.money.catchup.Question;
import io.omerta.protocol.money.gossip.Gossip;
import io.omerta.protocol.money.journal.EntryCodec;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.JournalEntry;
import io.omerta.protocol.money.journal.RiskEntry;
import io.omerta.protocol.money.journal.SignatureEntry;
import io.omerta.protocol.money.ledger.JuryAnswers;
import io.omerta.protocol.money.ledger.Ledger;
import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.money.ledger.OwnSignatures;
import io.omerta.protocol.money.ledger.SignatureSnapshot;
import io.omerta.protocol.money.ledger.SignedByPeer;
import io.omerta.protocol.money.risk.Audit;
import io.omerta.protocol.money.risk.Presence;
import io.omerta.protocol.money.risk.Risk;
import io.omerta.protocol.money.risk.Trust;
import io.omerta.protocol.money.statement.StatementWriter;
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
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ledger of protocol v2 at one node. What it offers beyond {@link PeerLedger} is for v2's adapters only. The rules are in
 * {@link Ledger}, {@link OwnSignatures}, {@link Risk}, {@link Gossip} and {@link CatchUp};
 * {@link Router} connects them. {@code docs/money-v2.md} names the class of each rule.
 */
public final class MoneyNode implements PeerLedger {
    /** The time between two ticks. */
    public static final long TICK_MILLIS = MoneyClock.TICK_MILLIS;

    private static final HashDomain DRAWS = HashDomain.of("omerta.money.draws");

    private final MoneySetup setup;
    private final MoneyObserver observer;
    private final Journal journal = new Journal();
    private final Ledger ledger;
    private final Answers answers;
    private final OwnSignatures signatures;
    private final Risk risk;
    private final Gossip gossip;
    private final CatchUp catchUp;
    private final Router router;
    private @Nullable MoneyEffects effects;
    private long nowSeconds;
    private long tickDueMillis = NO_TICK;

    public MoneyNode(NodeIdentity identity, MoneySetup setup, MoneyObserver observer) {
        MoneyClock clock = this::clockSeconds;
        Trust trust = new Trust(identity.peerId(), setup.terms(), setup.riskSettings(), journal, clock);
        StatementWriter writer = new StatementWriter(identity.signer(), identity.hasher());
        SeededSampling draws = new SeededSampling(identity.hasher().hash(DRAWS, ValueList.of(identity.secret())));
        this.setup = setup;
        this.observer = observer;
        this.ledger = new Ledger(identity, setup.terms(), setup.storage(), setup.carried(), journal, clock);
        this.answers = new Answers(ledger.books(), trust);
        this.signatures = new OwnSignatures(ledger, writer, answers, journal, clock);
        this.risk = new Risk(ledger, trust, answers, journal, clock);
        this.gossip = new Gossip(ledger, trust, draws, clock, this::send);
        this.catchUp = new CatchUp(ledger, signatures.restore(), risk, answers, journal, clock);
        this.router = new Router(journal, ledger, signatures, risk, gossip, catchUp, observer, clock);
    }

    /** Empty for the ledger of another protocol version. */
    public static Optional<MoneyNode> of(PeerLedger ledger) {
        return ledger instanceof MoneyNode node ? Optional.of(node) : Optional.empty();
    }

    // ---- Inputs from the host

    @Override
    public void writeTo(MoneyEffects next) {
        effects = next;
        journal.writeTo(next);
    }

    /** Replays the journal and starts offline. With an empty journal, the node trusts its introducers. */
    @Override
    public void start(List<byte[]> entries, long nowMillis) {
        replay(entries);
        router.restarted();
        advance(nowMillis);
        tickDueMillis = nowMillis + TICK_MILLIS;
        ledger.carryOver();
        if (entries.isEmpty()) {
            setup.introducedMicros().forEach(risk.trust()::set);
        }
    }

    @Override
    public void resume(List<byte[]> laterEntries, long nowMillis) {
        replay(laterEntries);
        advance(nowMillis);
        tickDueMillis = nowMillis + TICK_MILLIS;
    }

    /** Applies journal entries without effects. An unreadable one is reported to the observer and skipped. */
    public void replay(List<byte[]> entries) {
        journal.replay(entries, this::replay, () -> observer.refused(StatementRefusal.MALFORMED));
    }

    private void replay(JournalEntry entry) {
        nowSeconds = Math.max(nowSeconds, entry.seconds());
        router.replay(entry);
    }

    /** Confirms what is due. Time never goes back here, whatever the host's clock does. */
    @Override
    public void advance(long nowMillis) {
        nowSeconds = Math.max(nowSeconds, Math.floorDiv(nowMillis, 1000));
        router.advance();
    }

    @Override
    public void tick(long nowMillis) {
        advance(nowMillis);
        tickDueMillis = nowMillis + TICK_MILLIS;
        router.tick(nowMillis, effects != null);
    }

    @Override
    public long tickDueMillis() {
        return tickDueMillis;
    }

    @Override
    public void forgetOld(Supplier<Set<Hash>> rememberedSessions) {
        signatures.forgetOld(rememberedSessions);
    }

    /** What to ask the jury now; to be called after each tick. */
    public Optional<Question> question() {
        return catchUp.question();
    }

    /** Whose statements to gather from others next. Trusted peers take turns. */
    public Optional<Audit> nextAudit() {
        return risk.evidence().nextAudit();
    }

    @Override
    public void join(PeerId neighbour, long nowMillis) {
        advance(nowMillis);
        gossip.join(risk.presence().joined(neighbour, nowSeconds), nowMillis);
    }

    /** A neighbour has agreed that most marks wait for the next greeting. That holds until it leaves or joins again. */
    public void announceLazilyTo(PeerId peer) {
        gossip.announceLazilyTo(peer);
    }

    @Override
    public void leave(PeerId neighbour) {
        gossip.leave(neighbour);
        risk.presence().left(neighbour);
    }

    public void receive(PeerId from, byte[] payload, long nowMillis) {
        receive(from, new Parcel.Bytes(payload), nowMillis);
    }

    @Override
    public void receive(PeerId from, Parcel payload, long nowMillis) {
        advance(nowMillis);
        router.receive(from, payload, nowMillis);
    }

    @Override
    public boolean hasNews() {
        return gossip.hasAnnouncements();
    }

    @Override
    public void announce(long nowMillis) {
        advance(nowMillis);
        gossip.announce(nowMillis);
    }

    @Override
    public void follow(Membership members) {
        listMembers(new TreeSet<>(members.listed()));
        listExpelled(new TreeSet<>(members.expelled()));
    }

    @Override
    public void listMembers(Set<PeerId> members) {
        risk.known().list(members);
    }

    /** Sets the expelled identities, like {@link #listMembers}. They are not trusted until they are admitted again. */
    public void listExpelled(Set<PeerId> expelled) {
        belief().suspend(expelled);
    }

    /** Sets which locks add no trust in the other party: a steward's payouts are no trade. */
    public void exemptFromTrust(Predicate<Hash> locks) {
        risk.trades().exempt(locks);
    }

    @Override
    public void trust(PeerId peer, long micros) {
        risk.trust().name(peer, micros);
        signatures.restore().juryChanged();
    }

    /** The owner allows the income that is {@link DisputedIncome disputed} now to be spent. */
    public void releaseDisputed() {
        catchUp.disputes().release();
    }

    @Override
    public MoneyNatives natives() {
        return new MoneyNatives(this);
    }

    @Override
    public ProviderView provider() {
        return new NodeAsProvider(this);
    }

    // ---- Queries

    @Override
    public MoneyTerms terms() {
        return setup.terms();
    }

    @Override
    public long nowSeconds() {
        return books().nowSeconds();
    }

    @Override
    public Settled counted() {
        return books().own();
    }

    @Override
    public Settled firm() {
        return books().firm();
    }

    @Override
    public Stream<PeerId> accounts() {
        return books().accounts();
    }

    @Override
    public Optional<MoneyLock> lock(Hash id) {
        return books().lock(id);
    }

    @Override
    public List<InvariantViolation> checkInvariants() {
        return books().checkInvariants();
    }

    @Override
    public List<PeerId> neededPeers() {
        return jurors();
    }

    @Override
    public Wallet wallet() {
        return WalletReading.wallet(this);
    }

    @Override
    public Wallet.Charges charges(List<Struct> locks) {
        return WalletReading.charges(this, locks);
    }

    public Books books() {
        return ledger.books();
    }

    @Override
    public Belief belief() {
        return risk.trust().limits();
    }

    /** See {@link JuryAnswers#balances}. */
    public Settled mine(long stakeMicros) {
        return answers.balances(stakeMicros);
    }

    /** Whether the node is online. */
    @Override
    public boolean isAwake() {
        return risk.online().isOnline();
    }

    /** Whether contact with these neighbours keeps this node online, if the clocks agree. */
    public boolean isOnlineWith(Collection<PeerId> neighbours) {
        return risk.known().areEnough(neighbours);
    }

    /** Empty if the node is online, or will be at its next tick. */
    public Optional<OfflineReason> whyOffline() {
        if (isAwake() || risk.known().keepOnline()) {
            return Optional.empty();
        }
        List<PeerId> present = risk.presence().present(nowSeconds);
        if (present.isEmpty()) {
            return Optional.of(OfflineReason.NO_NEIGHBOUR);
        }
        return Optional.of(isOnlineWith(present) ? OfflineReason.CLOCK : OfflineReason.NO_KNOWN_NEIGHBOUR);
    }

    /** How many statements wait outside the ledger. */
    public int waiting() {
        return ledger.waiting().size();
    }

    @Override
    public int heldLocks() {
        return ledger.held().size();
    }

    /** The witnesses of this node's next lock; if it has none, whom it would appoint. */
    public List<PeerId> witnesses() {
        return books().lastLock(self())
                .map(MoneyLock::witnesses)
                .filter(five -> !five.isEmpty())
                .orElseGet(this::candidates);
    }

    @Override
    public List<PeerId> meters() {
        return risk.presence().steadyFirst(risk.trust().mostTrusted(), this::weightMicros, nowSeconds);
    }

    @Override
    public List<PeerId> anchors() {
        return risk.trust().anchors();
    }

    public List<PeerId> jurors() {
        return risk.trust().jurors();
    }

    @Override
    public long weightMicros(PeerId neighbour) {
        return risk.trust().weightMicros(neighbour);
    }

    /** What this node holds that a peer has signed, for a peer that has lost it; see {@link #recalled}. */
    public List<byte[]> signedBy(PeerId peer) {
        return SignedByPeer.statements(ledger, peer);
    }

    /** Whether a statement proves that another node has locked this one's money since a time. */
    public boolean isOfAnotherSelf(byte[] statement, long sinceMillis) {
        return ledger.reader()
                .parse(statement)
                .filter(read -> signatures.isUnknownOwnLock(read, Math.floorDiv(sinceMillis, 1000)))
                .isPresent();
    }

    // ---- Journal

    /** Prunes the ledger, and returns a short journal that replays to the same state. */
    public List<byte[]> checkpoint() {
        return new ArrayList<>(lazyCheckpoint());
    }

    /** Like {@link #checkpoint}, but statements stay in their store until they are read. Valid until the next input. */
    @Override
    public List<byte[]> lazyCheckpoint() {
        books().fold();
        return snapshot();
    }

    /** Like {@link #lazyCheckpoint}, without pruning: for a node that keeps running. */
    public List<byte[]> snapshot() {
        return router.checkpoint();
    }

    /** The signatures and receipts that a replay of {@link #snapshot} must restore. */
    public SignatureSnapshot signatureSnapshot() {
        return signatures.snapshot();
    }

    /** Names the first of them that this node lacks. */
    public Optional<String> firstLostOf(SignatureSnapshot expected) {
        return expected.firstLostIn(signatures);
    }

    /** The journal entry that tells a stopped node of a statement that it has signed. A false one is skipped on replay. */
    public static byte[] recalled(byte[] statement, long nowMillis) {
        return EntryCodec.encode(new SignatureEntry.Recalled(Math.floorDiv(nowMillis, 1000), ByteString.of(statement)));
    }

    /** The journal entry that sets a trust limit. */
    public static byte[] believed(PeerId peer, long micros, long nowMillis) {
        return EntryCodec.encode(new RiskEntry.Trusted(Math.floorDiv(nowMillis, 1000), peer, micros));
    }

    // ---- For the native functions and the owner's views

    Outcome hear(Struct statement) {
        return routed(ledger.receive(statement));
    }

    Outcome hearRequested(Struct statement) {
        return routed(ledger.receiveRequested(statement, answers));
    }

    /** Routes the events of the call that gave a result. */
    <T> T routed(T result) {
        router.routeEvents();
        return result;
    }

    List<PeerId> candidates() {
        boolean appoints =
                setup.choices().appointsWitnesses(setup.terms(), Math.max(0, nowSeconds - Presence.CLOCK_SECONDS));
        return appoints ? risk.known().witnessCandidates() : List.of();
    }

    PeerId self() {
        return ledger.self();
    }

    MoneySetup setup() {
        return setup;
    }

    Ledger ledger() {
        return ledger;
    }

    OwnSignatures signatures() {
        return signatures;
    }

    Risk risk() {
        return risk;
    }

    CatchUp catchUp() {
        return catchUp;
    }

    Answers answers() {
        return answers;
    }

    Router router() {
        return router;
    }

    long clockSeconds() {
        return nowSeconds;
    }

    private void send(PeerId to, Parcel message) {
        if (effects != null) {
            effects.send(to, message);
        }
    }
}
