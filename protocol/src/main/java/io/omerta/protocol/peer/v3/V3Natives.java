package io.omerta.protocol.peer.v3;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.money.LedgerNatives;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.ProviderView;
import io.omerta.protocol.money.SessionCalls;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.SignedClaim;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Item;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The native functions of {@code shared/money.omt}, as the ledger of protocol v3 answers them. */
final class V3Natives implements SessionCalls {
    /** Own locks that are shown with the next one, for a provider that another rental's lock has not reached yet. */
    private static final int LINE_MAX = 8;

    /** A lock that starts earlier was signed before the consumer reconciled with the provider. Locks are backdated by a minute. */
    private static final int LINE_SECONDS = 120;

    /** Entries at the end of a chain among which locks are looked for. */
    private static final int ENTRIES_MAX = 256;

    private final V3Setup setup;
    private final PeerId self;
    private final LedgerNode node;
    private final Deals deals;
    private final StoredTrust trust;
    private final ProviderView provider;
    private final InputTime clock;
    private final StatementReader claims;
    private final StatementWriter writer;

    /** Health checks in a row that each peer of the last one has missed. */
    private Map<PeerId, Long> misses = Collections.emptyMap();

    V3Natives(NodeIdentity identity, Sales sales) {
        this.setup = sales.setup();
        this.self = identity.peerId();
        this.node = sales.node();
        this.deals = sales.deals();
        this.trust = sales.trust();
        this.provider = sales;
        this.clock = sales.clock();
        this.claims = new StatementReader(identity.hasher(), identity.verifier());
        this.writer = new StatementWriter(identity.signer(), identity.hasher());
    }

    /** The member list names the witnesses, so a lock has none that could sign it or be missing. */
    @Override
    public NativeLibrary added(NativeLibrary library) {
        return LedgerNatives.added(
                        new QueryNatives(setup.reader(), node, clock).added(library), this, provider, claims::lock)
                .with(LedgerNatives.MONEY, "witness_lock", (at, in) -> Value.Absent.INSTANCE)
                .with(LedgerNatives.MONEY, "lacks_witnesses", (at, in) -> Value.Bool.FALSE)
                .with(LedgerNatives.MONEY, "locks_at_once", (at, in) -> Value.Bool.TRUE);
    }

    // ---- Locks

    @Override
    public Optional<Struct> nextLock() {
        List<Struct> line = locks(self, LINE_MAX).stream()
                .filter(lock -> lock.lock().startSeconds() >= clock.seconds() - LINE_SECONDS)
                .map(Statement::struct)
                .toList();
        return Optional.of(Struct.of(
                MoneyForms.NEXT_LOCK.shape(),
                node.before(),
                ValueList.EMPTY,
                new Value.Timestamp(0),
                new Value.Int(Math.min(node.spendableMicros(), MoneyTerms.AMOUNT_MAX)),
                ValueList.EMPTY,
                ValueList.of(line)));
    }

    /** A provider refuses less than the network's period. */
    @Override
    public long graceSeconds(PeerId payee, long amountMicros, long startSeconds) {
        return setup.terms().graceSeconds();
    }

    @Override
    public boolean hearLock(Struct signedLock, Hash session) {
        MoneyLock lock =
                node.hear(signedLock, clock.millis()).map(Statement::lock).orElse(null);
        if (lock == null || (!lock.account().equals(self) && !lock.provider().equals(self))) {
            return lock != null;
        }
        boolean fits = deals.fit(lock.id(), session);
        if (fits) {
            deals.bind(lock, session);
        }
        return fits;
    }

    /** The exchange brings what the node cannot take yet, so the request that carries a line goes on. */
    @Override
    public boolean hearLine(ValueList signedLocks) {
        if (signedLocks.size() > LINE_MAX) {
            return false;
        }
        for (Struct lock : signedLocks.elements(Struct.class)) {
            if (node.hear(lock, clock.millis()).isEmpty()) {
                // An honest line goes on from this lock, and a forged one costs no further signature check.
                break;
            }
        }
        return true;
    }

    @Override
    public boolean recallLock(Struct signedLock) {
        boolean isOwn = claims.signedLock(signedLock)
                .filter(signed -> signed.lock().account().equals(self))
                .isPresent();
        if (isOwn) {
            node.hear(signedLock, clock.millis());
        }
        return isOwn;
    }

    @Override
    public Optional<Struct> knownLock(Hash lock) {
        return statementOfLock(lock).map(Statement::struct);
    }

    Optional<Statement> statementOfLock(Hash id) {
        return node.history().fact(id) instanceof Fact.Lock
                ? Optional.of(node.archive().statement(id))
                : Optional.empty();
    }

    @Override
    public Hash lastLock(PeerId account) {
        List<Statement> locks = locks(account, ENTRIES_MAX);
        return locks.isEmpty()
                ? setup.reader().beginning(account)
                : locks.get(locks.size() - 1).id();
    }

    @Override
    public List<Struct> line(PeerId account, Hash after, long most) {
        List<Statement> locks = locks(account, ENTRIES_MAX);
        return locks.stream()
                .skip(1L + locks.stream().map(Statement::id).toList().indexOf(after))
                .limit(most)
                .map(Statement::struct)
                .toList();
    }

    /** The locks among the last entries of an account's winning chain, the oldest first. */
    private List<Statement> locks(PeerId account, int entriesMax) {
        List<Statement> locks = new ArrayList<>();
        for (Item item : node.history().ledger().chain(account, entriesMax)) {
            if (item.entry() instanceof Fact.Lock lock) {
                locks.add(node.archive().statement(lock.id()));
            }
        }
        Collections.reverse(locks);
        return locks;
    }

    // ---- Receipts and closings

    /** A provider keeps it for its closing, and a consumer for its release. */
    @Override
    public boolean keepReceipt(Struct receipt) {
        Deals.Deal deal = deals.of(StatementReader.lockOf(receipt));
        SignedClaim signed =
                deal == null ? null : claims.signedClaim(receipt, deal.lock()).orElse(null);
        if (deal == null
                || signed == null
                || signed.claim().totalMicros() > deal.lock().amountMicros()) {
            return false;
        }
        deals.keep(deal, receipt, signed.claim().totalMicros());
        if (deal.lock().account().equals(self)) {
            node.receiptSigned(deal.lock().id(), signed.claim().totalMicros());
        }
        return true;
    }

    /** A second closing convicts nobody, but it is signed only for a higher total. */
    @Override
    public Optional<Struct> close(Hash lock, long owedMicros) {
        Deals.Deal deal = deals.of(lock);
        if (deal == null || !deal.lock().provider().equals(self)) {
            return Optional.empty();
        }
        node.serving().served(lock, Math.max(owedMicros, deal.totalMicros()), clock.millis());
        return knownClosing(lock)
                .filter(closing -> total(closing) >= deal.totalMicros())
                .or(() -> Optional.of(writer.closing(lock, deal.totalMicros(), deal.receipt())));
    }

    /** A lock that belongs to no session any more is refused too, or its closing could begin any number of them. */
    @Override
    public boolean hearClosing(Struct closing, Hash session) {
        Deals.Deal deal = deals.of(StatementReader.lockOf(closing));
        return node.hear(closing, clock.millis()).isPresent()
                && deal != null
                && deal.session().equals(session);
    }

    /** The highest. */
    @Override
    public Optional<Struct> knownClosing(Hash id) {
        if (!(node.history().fact(id) instanceof Fact.Lock lock)) {
            return Optional.empty();
        }
        return node.history().slots().candidates(Slot.outcomeOf(lock)).stream()
                .map(outcome -> node.archive().statement(outcome.id()))
                .filter(outcome -> outcome.kind() == Kind.CLOSING)
                .map(Statement::struct)
                .max(Comparator.comparingLong(V3Natives::total));
    }

    private static long total(Struct closing) {
        return StatementReader.claim(closing).orElseThrow().totalMicros();
    }

    // ---- What a consumer risks

    @Override
    public int forgivenPercent() {
        return setup.forgivenPercent();
    }

    @Override
    public boolean mayPayAhead(PeerId payee, long rateMicros, long aheadSeconds) {
        return trust.mayPayAhead(payee, rateMicros, aheadSeconds, clock.seconds());
    }

    @Override
    public boolean payAhead(Hash lock, long micros) {
        Deals.Deal deal = deals.of(lock);
        if (deal != null) {
            trust.payAhead(deal.lock(), micros, clock.seconds());
        }
        return deal != null;
    }

    @Override
    public long settleAhead(Hash lock, long lostMicros) {
        return trust.settleAhead(lock, lostMicros);
    }

    // ---- Evidence about others

    @Override
    public List<PeerId> convictMeters(Hash lock, List<Struct> totals) {
        Deals.Deal deal = deals.of(lock);
        List<PeerId> liars = totals.stream()
                .filter(total -> deal != null && claims.isConvicting(total, deal.lock()))
                .map(total -> (PeerId) requireNonNull(total.get("meter")))
                .toList();
        liars.forEach(meter -> trust.account().convict(meter, clock.seconds()));
        return liars;
    }

    /** Only the steward's owner replaces a witness, so this changes nothing in the ledger. */
    @Override
    public List<PeerId> noteHealth(List<PeerId> answered, List<PeerId> silent, long missesMax) {
        Map<PeerId, Long> now = new TreeMap<>();
        silent.forEach(peer -> now.put(peer, misses.getOrDefault(peer, 0L) + 1));
        misses = now;
        return silent.stream()
                .filter(peer -> now.getOrDefault(peer, 0L) == missesMax)
                .toList();
    }
}
