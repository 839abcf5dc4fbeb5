package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.Spending;
import io.omerta.protocol.money.node.MoneyEntry.Kind;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What this peer has dealt with others, what it therefore believes of them, and what it risks. A payment is dealt once it counts;
 * a risk comes back once the lock can be relied on.
 */
final class Dealings {
    /** Books settle what is due at their next input. */
    private static final long SETTLED_SECONDS = 60;

    /** After so long a lock counts with others if it ever does, and there is time to ask them twice before it is two hours old. */
    private static final long ASKS_SECONDS = 95 * 60;

    /** Payments between this peer and another, in locks that still change. */
    private final Map<Hash, Long> notedMicros = new LinkedHashMap<>();

    /** Those of them that may still pay more. The others are kept for weeks, and looked at once an hour. */
    private final Set<Hash> open = new LinkedHashSet<>();

    /** Accounts of the ledger that have signed conflicting locks. */
    private final Set<PeerId> doubleSpenders = new LinkedHashSet<>();

    private final Spending spending = new Spending();
    private final MoneyNode node;
    private Predicate<Hash> isExempt = lock -> false;

    Dealings(MoneyNode node) {
        this.node = node;
    }

    void exempt(Predicate<Hash> locks) {
        isExempt = locks;
    }

    void restore(MoneyEntry entry) {
        long at = entry.seconds();
        switch (entry.kind()) {
            case DEALT -> {
                Hash lock = Hash.of(entry.statement().toByteArray());
                note(lock, entry.names().get(0), entry.micros(), at);
            }
            case RISKED -> {
                List<PeerId> names = entry.names();
                Hash lock = Hash.of(entry.statement().toByteArray());
                node.belief().risk(lock, entry.micros(), names.get(0), names.subList(1, names.size()), at);
                keepEarned(lock, at);
            }
            case NOTED -> notedMicros.put(Hash.of(entry.statement().toByteArray()), entry.micros());
            case SPENT -> spending.add(entry.micros(), at);
            default -> TrustEntries.restore(entry, node.belief());
        }
    }

    /** Entries from which all this is restored. */
    List<MoneyEntry> checkpoint() {
        long now = node.nowSeconds();
        List<MoneyEntry> entries = TrustEntries.checkpoint(node.belief(), now);
        notedMicros.forEach((lock, micros) ->
                entries.add(new MoneyEntry(Kind.NOTED, now, ByteString.of(lock.toByteArray()), micros, List.of())));
        spending.days()
                .forEach((day, micros) -> entries.add(
                        new MoneyEntry(Kind.SPENT, day * MoneyTerms.DAY, MoneyEntry.NOTHING, micros, List.of())));
        return entries;
    }

    /** A statement is new. */
    void heard(Struct statement, Held about, boolean contradicts) {
        PeerId self = node.identity().peerId();
        if (about.lock.account().equals(self) != about.lock.provider().equals(self)) {
            notedMicros.putIfAbsent(about.lock.id(), 0L);
            open.add(about.lock.id());
        }
        if (!node.terms().has(MoneyRule.OWN_TRADES) && !StatementReader.isLock(statement)) {
            node.belief().deal(about.lock.account(), about.lock.amountMicros(), node.nowSeconds());
        }
        node.evidence().convict(about.lock, StatementReader.totals(statement));
        if (contradicts && StatementReader.isLock(statement)) {
            node.exclude(about.lock.account());
            doubleSpenders.add(about.lock.account());
            List<PeerId> signers = StatementReader.signers(statement);
            for (MoneyLock rival : node.books().rivals(about.lock)) {
                Held other = node.held(rival.id());
                if (other != null) {
                    node.reader().parse(other.statement()).map(StatementReader::signers).stream()
                            .flatMap(List::stream)
                            .filter(signers::contains)
                            .forEach(node::exclude);
                }
            }
        } else if (contradicts) {
            node.exclude(about.lock.provider());
        }
    }

    /** All that proves a lie together with a new statement, which is among it. */
    List<byte[]> proof(Struct statement, Held about) {
        List<byte[]> proof = new ArrayList<>();
        proof.add(about.statement());
        if (StatementReader.isLock(statement)) {
            for (MoneyLock rival : node.books().rivals(about.lock)) {
                Held other = node.held(rival.id());
                if (other != null) {
                    proof.add(other.statement());
                }
            }
        } else {
            about.claims().stream().filter(Held.Shown::isLast).forEach(closing -> proof.add(closing.statement()));
        }
        return proof;
    }

    /** Looks at what has become of own payments and risks. */
    void look(boolean isHourly) {
        if (isHourly) {
            notedMicros.keySet().removeIf(lock -> !node.books().isKnown(lock));
            open.clear();
            open.addAll(notedMicros.keySet());
        }
        open.removeIf(id -> node.books().lock(id).map(this::notePayment).orElse(true));
        for (Hash risked : node.belief().risked()) {
            if (node.books().reliesAlone(risked) && !isPaidAhead(risked)) {
                settle(risked, 0);
            }
        }
    }

    /** Adds what a lock has paid since to the trust in the other side; true if it can pay no more. */
    private boolean notePayment(MoneyLock lock) {
        Settled own = node.books().own();
        Hash id = lock.id();
        if (!own.counts(id)) {
            return false;
        }
        long noted = notedMicros.getOrDefault(id, 0L);
        long more = own.paidMicros(id) - noted;
        if (more > 0 && !isExempt.test(id) && !mayBeVoidElsewhere(lock) && earnsBelief(lock)) {
            PeerId other = lock.account().equals(node.identity().peerId()) ? lock.provider() : lock.account();
            node.write(new MoneyEntry(
                    Kind.DEALT, node.nowSeconds(), ByteString.of(id.toByteArray()), more, List.of(other)));
            note(id, other, more, node.nowSeconds());
        }
        return more <= 0 && noted >= own.capMicros(id);
    }

    /** An incoming lock is confirmed after one hour, but a conflict that voids it at other nodes may take a second one to arrive. */
    private boolean mayBeVoidElsewhere(MoneyLock lock) {
        Held held = node.held(lock.id());
        return held != null
                && !lock.account().equals(node.identity().peerId())
                && ageSeconds(held) < 2L * MoneyTerms.HOUR;
    }

    private boolean earnsBelief(MoneyLock lock) {
        return lock.account().equals(node.identity().peerId())
                || node.books().earnsBelief(lock.id(), node.words().said(lock.id()), name -> node.belief()
                        .believedMicros(name, node.nowSeconds()));
    }

    /** Locks that have paid this peer, and are not dealt before others say that they count. */
    List<MoneyLock> unconfirmed() {
        Settled own = node.books().own();
        List<MoneyLock> locks = new ArrayList<>();
        notedMicros.forEach((id, micros) -> {
            if (own.paidMicros(id) > micros && own.counts(id)) {
                node.books().lock(id).filter(lock -> !earnsBelief(lock)).ifPresent(locks::add);
            }
        });
        return locks;
    }

    boolean hasSpentTwice(PeerId account) {
        return doubleSpenders.contains(account);
    }

    /** Confirmed payments to this node by accounts that have signed conflicting locks. */
    List<MoneyLock> contestedIncome() {
        if (doubleSpenders.isEmpty()) {
            return List.of();
        }
        Settled own = node.books().own();
        return notedMicros.keySet().stream()
                .flatMap(id -> node.books().lock(id).stream())
                .filter(lock -> doubleSpenders.contains(lock.account())
                        && lock.provider().equals(node.identity().peerId()))
                .filter(lock -> own.counts(lock.id()) && own.paidMicros(lock.id()) > 0)
                .toList();
    }

    private boolean isPaidAhead(Hash lock) {
        return node.belief().riskOf(lock).filter(Belief.Risk::isPaid).isPresent();
    }

    private void note(Hash lock, PeerId other, long more, long at) {
        notedMicros.merge(lock, more, Long::sum);
        node.belief().earned(lock, at);
        node.books().lock(lock).ifPresentOrElse(known -> deal(known, other, more, at), () -> node.belief()
                .deal(other, more, at));
    }

    private void deal(MoneyLock lock, PeerId other, long micros, long at) {
        node.belief().deal(other, micros, at);
        if (lock.account().equals(node.identity().peerId())) {
            spending.add(micros, at);
        }
    }

    boolean relies(Hash lock) {
        return relies(lock, mine(lock));
    }

    private boolean relies(Hash lock, Settled mine) {
        Map<PeerId, Boolean> said = node.words().said(lock);
        return node.books().relies(lock, mine, said, name -> node.belief()
                .answerMicros(lock, name, said.getOrDefault(name, false), node.nowSeconds()));
    }

    /** Open locks for this peer that only others can make it rely on: they are contested, or the money behind them is not firm. */
    List<MoneyLock> unrelied() {
        List<MoneyLock> locks = new ArrayList<>();
        long now = node.nowSeconds();
        for (Hash id : notedMicros.keySet()) {
            Held held = node.held(id);
            if (held != null
                    && held.lock.provider().equals(node.identity().peerId())
                    && now < held.lock.endSeconds()
                    && needsOthers(held)
                    && !held.isClosed()
                    && !relies(id)) {
                locks.add(held.lock);
            }
        }
        return locks;
    }

    /** Where the money is not firm, it asks so early that the answers are there when the lock has had its two hours. */
    private boolean needsOthers(Held held) {
        return node.nowSeconds() > held.heardSeconds + 2L * MoneyTerms.HOUR
                || ageSeconds(held) > ASKS_SECONDS && node.books().firm().freeAfterMicros(held.lock.id()) < 0;
    }

    private Settled mine(Hash lock) {
        return node.mine(node.books().lock(lock).map(MoneyLock::amountMicros).orElse(0L));
    }

    Beginning begins(Hash lock) {
        Settled mine = mine(lock);
        boolean relied = relies(lock, mine);
        Beginning beginning = Beginning.of(lock, node.books(), mine, relied, node.belief());
        Held held = node.held(lock);
        if (held == null) {
            return beginning;
        }
        if (beginning == Beginning.NEVER) {
            return decline(
                    held.lock,
                    Decline.of(held.lock, node.books(), mine, relied, node.belief())
                            .orElse(Decline.NOT_STARTED));
        }
        if (node.books().followsRivals(held.lock)) {
            return decline(held.lock, Decline.EARLIER_CONFLICT); // a liar is excluded only if it was believed
        }
        if (!relied) {
            return mayGoOn(held, mine) ? beginning : decline(held.lock, Decline.NO_TRUST_LEFT);
        }
        // Who has slept has little money that is firm, and depends on those whom it asks anyway.
        if (node.belief().risksLess(lock, held.lock.amountMicros())
                && !node.books().firm().counts(lock)
                && !node.catchingUp().hasSlept()) {
            riskWithVoices(held.lock);
        }
        return beginning;
    }

    /** A provider that cannot rely on a lock stops when neither belief nor its allowance covers what is at risk by now. */
    private boolean mayGoOn(Held held, Settled mine) {
        MoneyLock lock = held.lock;
        long micros = Beginning.riskMicros(lock, node.books(), mine, ageSeconds(held) - SETTLED_SECONDS);
        if (micros <= Beginning.riskMicros(lock) || !node.belief().risksLess(lock.id(), micros)) {
            return true;
        }
        if (!node.belief()
                .canRisk(lock.id(), micros, lock.account(), node.books().vouching(lock), node.nowSeconds())) {
            return false;
        }
        book(lock, micros);
        return true;
    }

    private long ageSeconds(Held held) {
        return node.nowSeconds() - Math.max(held.heardSeconds, held.lock.startSeconds());
    }

    Beginning wouldBegin(MoneyLock next) {
        Settled mine = node.mine(next.amountMicros());
        Optional<Decline> reason = Decline.ofNew(next, node.books(), mine, node.belief());
        if (reason.isPresent()) {
            node.catchingUp().doubt(next.account());
            return decline(next, reason.get());
        }
        return node.books().followsRivals(next)
                ? decline(next, Decline.EARLIER_CONFLICT)
                : Beginning.ofNew(next, node.books(), mine, node.belief());
    }

    private Beginning decline(MoneyLock lock, Decline reason) {
        node.observer().declined(lock.account(), reason);
        return Beginning.NEVER;
    }

    /**
     * Puts an hour of a lock at risk, unless it can be relied on; the same however often it is asked. If it has a rival and counts by
     * the word of others, they carry all of it from then on.
     */
    boolean risk(Hash id) {
        Optional<MoneyLock> known = node.books().lock(id);
        if (known.isEmpty()) {
            return false;
        }
        boolean isContested = node.books().hasRival(id);
        if (node.belief().riskOf(id).isPresent() && !isContested || node.books().reliesAlone(id)) {
            return true;
        }
        MoneyLock lock = known.get();
        if (relies(id)) {
            riskWithVoices(lock);
        } else {
            book(lock, Beginning.riskMicros(lock));
        }
        return true;
    }

    /** Puts so much at risk because of a lock, in place of what was. */
    private void book(MoneyLock lock, long micros) {
        long now = node.nowSeconds();
        List<PeerId> names = new ArrayList<>(List.of(lock.account()));
        names.addAll(node.books().vouching(lock));
        node.write(new MoneyEntry(Kind.RISKED, now, ByteString.of(lock.id().toByteArray()), micros, names));
        node.belief().risk(lock.id(), micros, names.get(0), names.subList(1, names.size()), now);
        keepEarned(lock.id(), now);
    }

    private void keepEarned(Hash lock, long seconds) {
        if (notedMicros.getOrDefault(lock, 0L) > 0) {
            node.belief().earned(lock, seconds);
        }
    }

    /** The money behind a lock counts by the word of others: they carry all of it. */
    private void riskWithVoices(MoneyLock lock) {
        List<PeerId> voices = new ArrayList<>();
        node.words().said(lock.id()).forEach((name, isCounted) -> {
            if (isCounted) {
                voices.add(name);
            }
        });
        Belief belief = node.belief();
        belief.riskWith(lock.id(), lock.amountMicros(), voices, node.nowSeconds());
        belief.riskOf(lock.id()).ifPresent(risk -> node.write(TrustEntries.atRisk(lock.id(), risk)));
    }

    boolean paysAhead(PeerId provider, long rateMicros, long aheadSeconds) {
        long now = node.nowSeconds();
        return Allowance.paysAhead(node.belief(), spending.micros(now), provider, rateMicros, aheadSeconds, now);
    }

    /** Puts at risk what is paid ahead for a lock; the same however often it is asked. */
    boolean pay(Hash id, long aheadMicros) {
        Optional<MoneyLock> lock = node.books().lock(id);
        if (lock.isPresent() && node.belief().riskOf(id).isEmpty()) {
            node.belief().pay(id, aheadMicros, lock.get().provider(), node.nowSeconds());
            node.belief().riskOf(id).ifPresent(risk -> node.write(TrustEntries.atRisk(id, risk)));
        }
        return lock.isPresent();
    }

    /** What was served is at risk in place of what was expected: also if it is more, as long as it may be voided. */
    void served(Hash lock, long micros) {
        boolean isSafe = node.books().firm().counts(lock) && !node.books().hasRival(lock) || relies(lock);
        if (!isSafe && node.belief().raise(lock, micros)) {
            node.belief().riskOf(lock).ifPresent(risk -> node.write(TrustEntries.atRisk(lock, risk)));
        } else {
            settle(lock, micros);
        }
    }

    /** Gives back what is at risk because of a lock, but for what was served and not paid. */
    boolean settle(Hash lock, long unpaidMicros) {
        long most = node.belief()
                .riskOf(lock)
                .map(risk -> Math.max(risk.knownMicros(), risk.strangersMicros()))
                .orElse(0L);
        if (most > unpaidMicros) {
            node.write(new MoneyEntry(
                    Kind.SETTLED, node.nowSeconds(), ByteString.of(lock.toByteArray()), unpaidMicros, List.of()));
            node.belief().settle(lock, unpaidMicros);
        }
        return node.books().isKnown(lock);
    }
}
