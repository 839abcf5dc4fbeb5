package io.omerta.protocol.peer.v3;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.SignedClaim;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.RequestRates;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.transaction.ComputePort;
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

/** The native functions that transactions ask of the ledger. Their contracts stand in {@code shared/money.omt}. */
final class LedgerNatives {
    static final String MONEY = "omerta.money";

    /** Own locks that are shown with the next one, for a provider that another rental's lock has not reached yet. */
    private static final int LINE_MAX = 8;

    /** A lock that starts earlier was signed before the consumer reconciled with the provider. Locks are backdated by a minute. */
    private static final int LINE_SECONDS = 120;

    /** Entries at the end of a chain among which locks are looked for. */
    private static final int ENTRIES_MAX = 256;

    private final LedgerSetup setup;
    private final PeerId self;
    private final LedgerNode node;
    private final Deals deals;
    private final StoredTrust trust;
    private final Sales sales;
    private final InputTime clock;
    private final StatementReader claims;
    private final StatementWriter writer;

    /** Health checks in a row that each peer of the last one has missed. */
    private Map<PeerId, Long> misses = Collections.emptyMap();

    LedgerNatives(NodeIdentity identity, Sales sales) {
        this.setup = sales.setup();
        this.self = identity.peerId();
        this.node = sales.node();
        this.deals = sales.deals();
        this.trust = sales.trust();
        this.sales = sales;
        this.clock = sales.clock();
        this.claims = new StatementReader(
                identity.hasher(), identity.verifier(), sales.setup().rules());
        this.writer = new StatementWriter(identity.signer(), identity.hasher());
    }

    NativeLibrary library(ComputePort machines) {
        NativeLibrary others = RequestRates.added(ComputeNatives.added(NativeLibrary.empty(), machines));
        return new QueryNatives(setup.reader(), node, clock)
                .added(others)
                .with(MONEY, "next_lock", (at, in) -> nextLock())
                .with(
                        MONEY,
                        "lock_grace",
                        (at, in) -> new Value.Int(1000 * setup.terms().graceSeconds()))
                .with(MONEY, "hear_lock", (at, in) -> truth(hearLock(struct(in, 0), at.session())))
                .with(MONEY, "hear_line", (at, in) -> truth(hearLine(list(in, 0))))
                .with(MONEY, "recall_lock", (at, in) -> truth(recallLock(struct(in, 0))))
                .with(
                        MONEY,
                        "known_lock",
                        (at, in) -> optional(statementOfLock(hash(in, 0)).map(Statement::struct)))
                .with(MONEY, "last_lock", (at, in) -> lastLock(peer(in, 0)))
                .with(MONEY, "keep_receipt", (at, in) -> truth(keepReceipt(struct(in, 0))))
                .with(MONEY, "keep_metered", (at, in) -> truth(keepReceipt(struct(in, 0))))
                .with(MONEY, "own_closing", (at, in) -> optional(close(hash(in, 0), number(in, 1))))
                .with(MONEY, "hear_closing", (at, in) -> truth(hearClosing(struct(in, 0), at.session())))
                .with(MONEY, "known_closing", (at, in) -> optional(knownClosing(hash(in, 0))))
                .with(MONEY, "convicted_meters", (at, in) -> convictMeters(hash(in, 0), list(in, 1)))
                .with(MONEY, "note_health", (at, in) -> noteHealth(list(in, 1), number(in, 2)))
                .with(
                        MONEY,
                        "forgiven_percent",
                        (at, in) -> new Value.Int(setup.rules().shareOf(ProtocolRule.FORGIVEN_SHARE, 100)))
                .with(
                        MONEY,
                        "pays_ahead",
                        (at, in) -> truth(
                                trust.mayPayAhead(peer(in, 0), number(in, 1), number(in, 2) / 1000, clock.seconds())))
                .with(MONEY, "advance_limit", (at, in) -> new Value.Int(advanceLimit(hash(in, 0))))
                .with(MONEY, "risk_ahead", (at, in) -> truth(payAhead(hash(in, 0), number(in, 1))))
                .with(MONEY, "settle_ahead", (at, in) -> new Value.Int(trust.settleAhead(hash(in, 0), number(in, 1))))
                .with(
                        MONEY,
                        "hourly_rate",
                        (at, in) -> new Value.Int(
                                machines.hourlyMicros(at.session(), peer(in, 0)).orElse(setup.rateMicros())))
                .with(MONEY, "would_begin", (at, in) -> member(sales.wouldBegin(claims.lock(struct(in, 0)))))
                .with(MONEY, "begins", (at, in) -> member(sales.begins(hash(in, 0))))
                .with(MONEY, "lend", (at, in) -> new Value.Int(sales.lend(hash(in, 0), number(in, 1))))
                .with(MONEY, "end_credit", (at, in) -> new Value.Int(sales.endCredit(hash(in, 0), number(in, 1))))
                .with(MONEY, "book_risk", (at, in) -> truth(sales.bookRisk(hash(in, 0))))
                .with(
                        MONEY,
                        "ahead_asked",
                        (at, in) -> new Value.Int(1000 * sales.aheadSeconds(peer(in, 0), number(in, 1))));
    }

    // ---- Locks

    private Struct nextLock() {
        List<Struct> line = locks(self, LINE_MAX).stream()
                .filter(lock -> lock.lock().startSeconds() >= clock.seconds() - LINE_SECONDS)
                .map(Statement::struct)
                .toList();
        return Struct.of(
                MoneyForms.NEXT_LOCK.shape(),
                node.before(),
                new Value.Int(Math.min(node.spendableMicros(), MoneyTerms.AMOUNT_MAX)),
                ValueList.of(line));
    }

    boolean hearLock(Struct signedLock, Hash session) {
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
    boolean hearLine(ValueList signedLocks) {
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

    private boolean recallLock(Struct signedLock) {
        boolean isOwn = claims.signedLock(signedLock)
                .filter(signed -> signed.lock().account().equals(self))
                .isPresent();
        if (isOwn) {
            node.hear(signedLock, clock.millis());
        }
        return isOwn;
    }

    Optional<Statement> statementOfLock(Hash id) {
        return node.history().fact(id) instanceof Fact.Lock
                ? Optional.of(node.archive().statement(id))
                : Optional.empty();
    }

    private Hash lastLock(PeerId account) {
        List<Statement> locks = locks(account, ENTRIES_MAX);
        return locks.isEmpty()
                ? setup.reader().beginning(account)
                : locks.get(locks.size() - 1).id();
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
    private boolean keepReceipt(Struct receipt) {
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
        } else {
            node.serving().signed(deal.lock().id(), signed.claim().totalMicros());
        }
        return true;
    }

    /** A second closing convicts nobody, but it is signed only for a higher total. */
    private Optional<Struct> close(Hash lock, long owedMicros) {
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
    private boolean hearClosing(Struct closing, Hash session) {
        Deals.Deal deal = deals.of(StatementReader.lockOf(closing));
        return node.hear(closing, clock.millis()).isPresent()
                && deal != null
                && deal.session().equals(session);
    }

    /** The highest. */
    private Optional<Struct> knownClosing(Hash id) {
        if (!(node.history().fact(id) instanceof Fact.Lock lock)) {
            return Optional.empty();
        }
        return node.history().slots().candidates(Slot.outcomeOf(lock)).stream()
                .map(outcome -> node.archive().statement(outcome.id()))
                .filter(outcome -> outcome.kind() == Kind.CLOSING)
                .map(Statement::struct)
                .max(Comparator.comparingLong(LedgerNatives::total));
    }

    private static long total(Struct closing) {
        return StatementReader.claim(closing).orElseThrow().totalMicros();
    }

    // ---- What a consumer risks

    private long advanceLimit(Hash lock) {
        Deals.Deal deal = deals.of(lock);
        return deal == null ? 0 : trust.advanceLimitMicros(deal.lock(), clock.seconds());
    }

    private boolean payAhead(Hash lock, long micros) {
        Deals.Deal deal = deals.of(lock);
        if (deal != null) {
            trust.payAhead(deal.lock(), micros, clock.seconds());
        }
        return deal != null;
    }

    // ---- Evidence about others

    private ValueList convictMeters(Hash lock, ValueList totals) {
        Deals.Deal deal = deals.of(lock);
        List<PeerId> liars = totals.elements(Struct.class).stream()
                .filter(total -> deal != null && claims.isConvicting(total, deal.lock()))
                .map(total -> (PeerId) requireNonNull(total.get("meter")))
                .toList();
        liars.forEach(meter -> trust.account().convict(meter, clock.seconds()));
        return ValueList.of(liars);
    }

    /** Only the steward's owner replaces a witness, so this changes nothing in the ledger. */
    private ValueList noteHealth(ValueList unanswered, long missesMax) {
        List<PeerId> silent = unanswered.elements(PeerId.class);
        Map<PeerId, Long> now = new TreeMap<>();
        silent.forEach(peer -> now.put(peer, misses.getOrDefault(peer, 0L) + 1));
        misses = now;
        return ValueList.of(silent.stream()
                .filter(peer -> now.getOrDefault(peer, 0L) == missesMax)
                .toList());
    }

    // ---- Arguments and results

    static Value truth(boolean is) {
        return is ? Value.Bool.TRUE : Value.Bool.FALSE;
    }

    private static Value optional(Optional<Struct> value) {
        return value.isPresent() ? value.get() : Value.Absent.INSTANCE;
    }

    private static Value member(Beginning beginning) {
        return new Value.EnumMember(beginning.name());
    }

    private static Struct struct(List<Value> arguments, int index) {
        return (Struct) arguments.get(index);
    }

    private static Hash hash(List<Value> arguments, int index) {
        return (Hash) arguments.get(index);
    }

    private static PeerId peer(List<Value> arguments, int index) {
        return (PeerId) arguments.get(index);
    }

    private static ValueList list(List<Value> arguments, int index) {
        return (ValueList) arguments.get(index);
    }

    private static long number(List<Value> arguments, int index) {
        return ((Value.Int) arguments.get(index)).value();
    }
}
