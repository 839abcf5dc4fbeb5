package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.LedgerNatives.MONEY;
import static io.omerta.protocol.money.LedgerNatives.optional;
import static io.omerta.protocol.money.LedgerNatives.truth;

import io.omerta.protocol.money.KeeperAndAuditCalls;
import io.omerta.protocol.money.LedgerNatives;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.NextGrace;
import io.omerta.protocol.money.catchup.Balance;
import io.omerta.protocol.money.catchup.JurorAnswer;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.Ledger;
import io.omerta.protocol.money.ledger.LockSessions;
import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.money.ledger.OwnClaims;
import io.omerta.protocol.money.ledger.OwnSignatures;
import io.omerta.protocol.money.risk.Evidence;
import io.omerta.protocol.money.risk.Risk;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.SignedLock;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The native functions of {@code shared/money.omt}, as the ledger of protocol v2 answers them. */
public final class MoneyNatives implements KeeperAndAuditCalls {
    /** Own locks that are shown with the next one, for those who have not heard them. */
    private static final int LINE_MAX = 8;

    /** Who keep receipts for a provider. */
    private static final int KEEPERS = 3;

    /** Locks of an account that are looked through for lies. */
    private static final int CONTRADICTIONS_MAX = 256;

    private final MoneyNode node;
    private final Ledger ledger;
    private final OwnSignatures signatures;
    private final OwnClaims claims;
    private final LockSessions sessions;
    private final Risk risk;
    private final Evidence evidence;

    MoneyNatives(MoneyNode node) {
        this.node = node;
        this.ledger = node.ledger();
        this.signatures = node.signatures();
        this.claims = signatures.claims();
        this.sessions = signatures.sessions();
        this.risk = node.risk();
        this.evidence = risk.evidence();
    }

    @Override
    public NativeLibrary added(NativeLibrary library) {
        return LedgerNatives.withKeepersAndAudits(library, this, node.provider(), ledger.reader()::lock)
                .with(
                        MONEY,
                        "witness_lock",
                        (at, in) -> optional(
                                signatures.witness().sign(ledger.reader().lock((Struct) in.get(0)))))
                .with(MONEY, "lacks_witnesses", (at, in) -> truth(lacksWitnesses()))
                .with(MONEY, "locks_at_once", (at, in) -> truth(false))
                .with(MONEY, "own_words", (at, in) -> ownWords((ValueList) in.get(0)))
                .with(MONEY, "own_balances", (at, in) -> ownBalances((ValueList) in.get(0)))
                .with(
                        MONEY,
                        "hear_word",
                        (at, in) -> truth(hearWords((PeerId) in.get(0), (ValueList) in.get(1), (ValueList) in.get(2))));
    }

    private boolean lacksWitnesses() {
        return signatures.pending().current() == null
                && MissingWitnesses.of(node).isPresent();
    }

    @Override
    public long graceSeconds(PeerId provider, long amountMicros, long startSeconds) {
        return NextGrace.seconds(
                node.books(),
                node.belief(),
                risk.known()::isVouchedFor,
                node.self(),
                provider,
                amountMicros,
                startSeconds);
    }

    @Override
    public boolean recallLock(Struct signed) {
        return node.routed(signatures.recallLock(signed));
    }

    @Override
    public boolean keepReceipt(Struct receipt) {
        return claims.keep(receipt);
    }

    @Override
    public Optional<Struct> knownClosing(Hash lock) {
        return Optional.ofNullable(ledger.held(lock)).flatMap(claims::receivedClosing);
    }

    @Override
    public boolean hearLock(Struct signed, Hash session) {
        MoneyLock lock = ledger.reader().lock((Struct) signed.get(0));
        PeerId self = node.self();
        if (!lock.account().equals(self) && !lock.provider().equals(self)) {
            return isTaken(signed);
        }
        boolean isOfSession = hearLock(signed) && sessions.fit(lock.id(), session);
        if (isOfSession) {
            sessions.bind(lock.id(), session);
        }
        return isOfSession;
    }

    @Override
    public boolean hearClosing(Struct closing, Hash session) {
        return isTaken(closing) && sessions.fit(StatementReader.lockOf(closing), session);
    }

    private List<PeerId> convict(MoneyLock lock, List<Struct> totals) {
        return node.routed(risk.convictions().convictMeters(lock, totals));
    }

    private boolean hearLock(Struct signed) {
        PeerId account = (PeerId) ((Struct) signed.get(0)).get(0);
        if (account.equals(node.self())) {
            Optional<SignedLock> own = ledger.reader().signedLock(signed);
            if (own.isPresent()
                    && !node.books().isSignedBy(own.get().lock(), own.get().signers())) {
                return own.get().lock().isWellFormed(node.setup().terms())
                        && signatures.pending().begin(own.get());
            }
        }
        // The offer has counted money that others vouch for, so the lock must be judged the same way.
        return (account.equals(node.self()) ? node.hear(signed) : node.hearRequested(signed)).isHeld();
    }

    private boolean isTaken(Struct statement) {
        return node.hear(statement).isHeld();
    }

    /** Locks that everybody else may know already: those that are no longer passed on may be forgotten here, and need not be taken. */
    @Override
    public boolean hearLine(ValueList locks) {
        for (Value signed : locks.elements()) {
            Outcome result = node.hearRequested((Struct) signed);
            if (!result.isHeld() && !isOld((Struct) signed)) {
                return false;
            }
        }
        return true;
    }

    private boolean isOld(Struct signed) {
        return ledger.reader().lock((Struct) signed.get(0)).keptUntilSeconds() < node.clockSeconds();
    }

    @Override
    public List<PeerId> convictMeters(Hash lock, List<Struct> totals) {
        Held on = ledger.held(lock);
        return on == null ? List.of() : convict(on.lock, totals);
    }

    @Override
    public List<Struct> heldLocks(PeerId account, long most) {
        return evidence.locks(account, most);
    }

    @Override
    public List<Struct> heldClosings(PeerId account, long most) {
        return evidence.closings(account, most);
    }

    @Override
    public List<Struct> heldTotals(PeerId account, long most) {
        return evidence.totals(account, most);
    }

    @Override
    public List<Struct> contradictions(PeerId account) {
        return evidence.contradictions(account, CONTRADICTIONS_MAX);
    }

    @Override
    public List<PeerId> noteHealth(List<PeerId> answered, List<PeerId> silent, long misses) {
        return risk.presence().checked(answered, silent, misses, node.clockSeconds());
    }

    @Override
    public boolean hearHeld(ValueList locks, ValueList closings, ValueList totals) {
        boolean isAny = locks.size() + closings.size() + totals.size() == 0;
        for (ValueList list : List.of(locks, closings)) {
            for (Value statement : list.elements()) {
                isAny |= node.hearRequested((Struct) statement) != Outcome.REFUSED
                        || StatementReader.isLock((Struct) statement) && isOld((Struct) statement);
            }
        }
        for (Struct total : totals.elements(Struct.class)) {
            Held on = ledger.held(StatementReader.lockOf(total));
            isAny |= on != null && !convict(on.lock, List.of(total)).isEmpty();
        }
        return isAny;
    }

    @Override
    public boolean keepClaim(Struct proven) {
        Value receipt = proven.get(1);
        Value metered = proven.get(2);
        if (!isTaken((Struct) proven.get(0)) || receipt instanceof Struct && metered instanceof Struct) {
            return false;
        }
        return receipt instanceof Struct one
                ? claims.keep(one)
                : !(metered instanceof Struct totals) || claims.keep(totals);
    }

    @Override
    public boolean showClaim(Hash lock) {
        return claims.publishableReceipt(lock).map(this::isTaken).orElse(false);
    }

    @Override
    public Optional<Struct> knownLock(Hash lock) {
        Held on = ledger.held(lock);
        SignedLock open = signatures.pending().current();
        if (on == null) {
            return open != null && open.lock().id().equals(lock) ? Optional.of(open.struct()) : Optional.empty();
        }
        return ledger.reader().parse(on.statement());
    }

    @Override
    public Optional<Struct> newestClaim(Hash lock) {
        return knownLock(lock).map(signed -> {
            Value newest = optional(claims.publishableReceipt(lock));
            boolean isReceipt = newest instanceof Struct claim && claim.shape().equals(MoneyForms.RECEIPT.shape());
            return Struct.of(
                    MoneyForms.PROVEN_CLAIM.shape(),
                    signed,
                    isReceipt ? newest : Value.Absent.INSTANCE,
                    isReceipt ? Value.Absent.INSTANCE : newest);
        });
    }

    @Override
    public Hash lastLock(PeerId account) {
        return node.books().lastLock(account).map(MoneyLock::id).orElseGet(() -> ledger.reader()
                .beginning(account));
    }

    /** The first so many locks of an account after one of its own that are known. */
    @Override
    public List<Struct> line(PeerId account, Hash after, long most) {
        List<Held> line = newest(account, after, Integer.MAX_VALUE);
        return signed(line.subList(0, (int) Math.min(most, line.size())));
    }

    /** The last so many of them, the oldest first. */
    private List<Held> newest(PeerId account, Hash after, int most) {
        List<Held> line = new ArrayList<>();
        Hash next = node.books().lastLock(account).map(MoneyLock::id).orElse(null);
        while (next != null && !next.equals(after) && line.size() < most) {
            Held on = ledger.held(next);
            if (on == null || !node.books().isKnown(next)) {
                break;
            }
            line.add(on);
            next = on.lock.before();
        }
        Collections.reverse(line);
        return line;
    }

    private List<Struct> signed(List<Held> locks) {
        return locks.stream()
                .flatMap(on -> ledger.reader().parse(on.statement()).stream())
                .toList();
    }

    ValueList ownWords(ValueList locks) {
        return node.catchUp().answer(locks.elements(Hash.class));
    }

    ValueList ownBalances(ValueList accounts) {
        List<Struct> balances = new ArrayList<>();
        for (PeerId account : peers(accounts)) {
            node.catchUp()
                    .report(account)
                    .ifPresent(balance -> balances.add(Struct.of(
                            MoneyForms.BALANCE.shape(), account, balance.last(), new Value.Int(balance.freeMicros()))));
        }
        return ValueList.of(balances);
    }

    /** False if it is malformed; what somebody says who is not believed is passed over. */
    boolean hearWords(PeerId witness, ValueList words, ValueList balances) {
        JurorAnswer answer = JurorAnswer.read(words).orElse(null);
        if (answer == null) {
            return false;
        }

        Map<PeerId, Balance> told = new LinkedHashMap<>();
        for (Struct balance : balances.elements(Struct.class)) {
            told.put((PeerId) balance.get(0), new Balance((Hash) balance.get(1), number(balance.get(2))));
        }
        node.catchUp().receive(witness, answer, told);
        return true;
    }

    /** What was served stays at risk until the lock can be relied on: a rival can still void it. */
    @Override
    public Optional<Struct> close(Hash lock, long owedMicros) {
        Optional<Struct> closing = node.routed(claims.close(lock));
        closing.ifPresent(signed -> risk.provider().served(lock, Math.max(owedMicros, number(signed.get(1)))));
        return closing;
    }

    /** Nothing until the last lock is whole, or nobody's signature is needed for the next one any more. */
    @Override
    public Optional<Struct> nextLock() {
        PeerId self = node.self();
        Optional<MoneyLock> last = node.books().lastLock(self);
        SignedLock open = signatures.pending().current();
        if (open != null
                || !signatures.restore().maySign()
                || MissingWitnesses.of(node).isPresent()) {
            return Optional.empty();
        }
        List<PeerId> signers = last.map(MoneyLock::witnesses).orElse(List.of());
        long aloneFrom = last.map(MoneyLock::aloneFromSeconds).orElse(0L);
        // Else witnesses who never sign would be in office for as long as the owner tries.
        List<PeerId> witnesses =
                last.filter(signatures.pending()::isCompletedAlone).isPresent() ? List.of() : node.candidates();
        long free = node.catchUp().disputes().spendableMicros();
        MoneyTerms terms = node.setup().terms();
        long cost = terms.stampMicros() + terms.feeMicros() * witnesses.size();
        // Who makes many locks in a row shows the newest: the others have been heard by now.
        List<Struct> line = signed(newest(self, lastFirm(self), LINE_MAX));
        return Optional.of(Struct.of(
                MoneyForms.NEXT_LOCK.shape(),
                lastLock(self),
                ValueList.of(signers),
                new Value.Timestamp(1000 * aloneFrom),
                new Value.Int(Math.max(0, free - cost)),
                ValueList.of(witnesses),
                ValueList.of(line)));
    }

    /** The last own lock that everybody who was awake knows. */
    private Hash lastFirm(PeerId self) {
        return node.books().lastFirm(self).map(MoneyLock::id).orElseGet(() -> ledger.reader()
                .beginning(self));
    }

    @Override
    public int forgivenPercent() {
        return node.setup().choices().forgivenPercent();
    }

    @Override
    public boolean mayPayAhead(PeerId provider, long rateMicros, long aheadSeconds) {
        return risk.consumer().mayPayAhead(provider, rateMicros, aheadSeconds);
    }

    @Override
    public boolean payAhead(Hash lock, long micros) {
        return risk.consumer().payAhead(lock, micros);
    }

    @Override
    public long settleAhead(Hash lock, long lostMicros) {
        return risk.consumer().settle(lock, lostMicros);
    }

    /** Those first that are there: a receipt that is sent to a closed lid is kept by nobody. */
    @Override
    public List<PeerId> keepers(PeerId consumer) {
        return node.provider().trustedBesides(consumer).stream()
                .sorted(Comparator.comparing(name -> !risk.presence().mayAnswer(name, node.clockSeconds())))
                .limit(KEEPERS)
                .toList();
    }

    private static List<PeerId> peers(Value value) {
        return ((ValueList) value).elements(PeerId.class);
    }

    private static long number(Value value) {
        return ((Value.Int) value).value();
    }
}
