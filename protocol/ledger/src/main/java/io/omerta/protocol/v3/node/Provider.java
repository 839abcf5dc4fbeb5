package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a provider risks. It serves a firm lock without limit. For any other it charges what it serves to its trust in the consumer,
 * then to the allowance, until the lock counts in the firm ledger or has counted for {@link ProtocolRule#RISK_RELEASE}. Only firm income adds trust.
 * What it serves beyond the receipts of a consumer that is away is among its {@link Loans}.
 * After a restore it charges each earlier lock that names it: with its closing's total, or else in full.
 */
public final class Provider {

    /**
     * A lock that this node was asked to serve.
     *
     * @param countsSinceMillis {@link Millis#NEVER} while the lock does not count
     * @param memberMicros what is charged to the trust that admission grants
     * @param otherMicros what is charged to earned trust and the allowance
     */
    record Sale(PeerId consumer, long askedMillis, long countsSinceMillis, long memberMicros, long otherMicros) {
        long micros() {
            return memberMicros + otherMicros;
        }

        Sale charged(long member, long other) {
            return new Sale(consumer, askedMillis, countsSinceMillis, member, other);
        }
    }

    private record End(long millis, Hash lock) {}

    private final PeerId self;
    private final Network network;
    private final RuleSet rules;
    private final History history;
    private final Function<Hash, MoneyLock> locks;
    private final TrustLimits limits;
    private final Predicate<PeerId> isListed;

    /** One whose lock does not count stays while it is charged to a member's trust, since the lock may yet be repeated or funded. */
    private final Map<Hash, Sale> sales;

    private final ForgottenSales forgotten;
    private final Loans loans;
    private final Map<PeerId, Long> memberRisks = new LinkedHashMap<>();
    private final Set<Hash> changed = new LinkedHashSet<>();

    /** When each sale ends if the ledgers do not change. */
    private final Map<Hash, End> ends = new LinkedHashMap<>();

    private final TreeSet<End> endsInOrder =
            new TreeSet<>(Comparator.comparingLong(End::millis).thenComparing(End::lock));
    private long lastMillis = Long.MAX_VALUE;
    private boolean isJustRestored;

    /** @param locks gives the terms of each lock in the history */
    public Provider(
            PeerId self,
            Network network,
            Store store,
            History history,
            Function<Hash, MoneyLock> locks,
            TrustLimits limits,
            Predicate<PeerId> isListed) {
        this.self = self;
        this.network = network;
        this.rules = network.locks().rules();
        this.history = history;
        this.locks = locks;
        this.limits = limits;
        this.isListed = isListed;
        this.sales = store.summary("provider.sales", Codec.HASH, Codec.of(Sale.class));
        this.forgotten = new ForgottenSales(store);
        this.loans = new Loans(store, limits.belief(), this::addRisk);
        sales.values().forEach(sale -> addRisk(sale.consumer(), sale.memberMicros()));
    }

    /** Decides whether to serve a lock up to a total, and charges that total if so. */
    public Service serve(Hash id, long totalMicros, long nowMillis) {
        Service.Refuse refusal = refusal(id, nowMillis);
        if (refusal != null) {
            return refusal;
        }
        MoneyLock lock = locks.apply(id);
        dropEstimate(id, nowMillis);
        Sale sale = sales.computeIfAbsent(id, unused -> new Sale(lock.account(), nowMillis, nowMillis, 0, 0));
        changed.add(id);
        if (history.firm().counts(id)) {
            return new Service.Serve(true);
        }
        long total = Math.min(totalMicros, lock.amountMicros());
        if (total > sale.micros()) {
            moveEstimatesToTrust(lock.account(), nowMillis);
            long nowSeconds = nowMillis / Millis.SECOND;
            long moreMicros = total - memberShare(sale, total) - sale.otherMicros();
            long ofAllowance = limits.belief().needMicros(moreMicros, lock.account(), nowSeconds);
            if (ofAllowance > limits.belief().leftMicros(nowSeconds)) {
                return new Service.LimitReached(missingWitnesses(id));
            }
            boolean isStranger = ofAllowance > 0 && sale.otherMicros() == 0 && !isListed.test(lock.account());
            if (isStranger && nowMillis < sale.askedMillis() + rules.get(ProtocolRule.RIVAL_WAIT)) {
                return new Service.Wait(sale.askedMillis() + rules.get(ProtocolRule.RIVAL_WAIT));
            }
            charge(id, sale, total, nowMillis);
        }
        return new Service.Serve(false);
    }

    /**
     * What {@link #serve} would say to a lock that is not signed yet. Its previous entry does not matter here: another rental of the
     * consumer may come first, and the lock is then drafted anew.
     */
    public Service wouldServe(MoneyLock draft, long totalMicros, long nowMillis) {
        PeerId consumer = draft.account();
        Account account = history.ledger().account(consumer);
        if (limits.belief().isExcluded(consumer)) {
            return Service.Refuse.EXCLUDED;
        }
        if (account.waits() || account.balanceMicros() - history.terms().feeMicros() < draft.amountMicros()) {
            return Service.Refuse.DOES_NOT_COUNT;
        }
        long nowSeconds = nowMillis / Millis.SECOND;
        long moreMicros = Math.max(0, totalMicros - memberSpareMicros(consumer));
        long ofAllowance = limits.belief().needMicros(moreMicros, consumer, nowSeconds);
        if (ofAllowance > limits.belief().leftMicros(nowSeconds)) {
            return new Service.LimitReached(List.of());
        }
        return ofAllowance > 0 && !isListed.test(consumer)
                ? new Service.Wait(nowMillis + rules.get(ProtocolRule.RIVAL_WAIT))
                : new Service.Serve(false);
    }

    /**
     * Reserves trust in a lock's consumer to serve it without receipts, and returns the total up to which it does. That never falls. The
     * allowance is not lent, and the time that is signed for is charged first.
     */
    long lend(Hash id, long signedMicros, long wantedMicros, long nowMillis) {
        loans.signed(id, signedMicros);
        if (refusal(id, nowMillis) == null && limits.belief().terms().has(MoneyRule.CREDIT)) {
            MoneyLock lock = locks.apply(id);
            if (serve(id, signedMicros + unpaidMicros(rules, lock), nowMillis) instanceof Service.Serve) {
                loans.raise(
                        id,
                        lock.account(),
                        signedMicros,
                        Math.min(wantedMicros, lock.amountMicros()),
                        memberSpareMicros(lock.account()),
                        limits.belief().spareMicros(lock.account(), nowMillis / Millis.SECOND));
            }
        }
        return loans.totalMicros(id, signedMicros);
    }

    Loans loans() {
        return loans;
    }

    /** The most that a VM runs beyond its newest receipt or its loan. */
    public static long unpaidMicros(RuleSet rules, MoneyLock lock) {
        return Price.ofSeconds(rules.seconds(ProtocolRule.AHEAD_MAX), lock.rateMicros(), lock.amountMicros());
    }

    /** How much time a consumer is asked to pay ahead: none if any limit covers the longest unpaid time. */
    public long aheadSeconds(PeerId consumer, long rateMicros, long nowMillis) {
        long unpaid = Price.ofSeconds(rules.seconds(ProtocolRule.AHEAD_MAX), rateMicros, MoneyTerms.AMOUNT_MAX);
        return memberSpareMicros(consumer) >= unpaid
                ? 0
                : Allowance.aheadSeconds(limits.belief(), consumer, rateMicros, nowMillis / Millis.SECOND);
    }

    /** What is left of the trust that admission grants. */
    long memberSpareMicros(PeerId consumer) {
        long limit = isListed.test(consumer) ? limits.memberMicros().applyAsLong(consumer) : 0;
        return Math.max(0, limit - memberRiskMicros(consumer));
    }

    /** The service is over, and its charge becomes what was really served, whatever the limits are. */
    public void served(Hash id, long totalMicros, long nowMillis) {
        Sale sale = sales.get(id);
        if (sale != null) {
            forgotten.remove(id);
            changed.add(id);
            Loans.Loan loan = loans.of(id);
            long notLent = loan == null ? totalMicros : Math.max(loan.signedMicros(), totalMicros - loan.micros());
            charge(id, sale, Math.clamp(notLent, 0, lockOf(id).amountMicros()), nowMillis);
        }
    }

    /** What is at risk with a consumer or lost to it, of the trust that admission grants. */
    long memberRiskMicros(PeerId consumer) {
        return memberRisks.getOrDefault(consumer, 0L);
    }

    /** Notes that a lock or its outcome may stand otherwise in a ledger. */
    public void changed(Hash lock) {
        if (sales.containsKey(lock)) {
            changed.add(lock);
        }
    }

    /** Reviews the sales that have changed or ended, and returns when the next one ends. */
    public long act(long nowMillis) {
        if (isJustRestored) {
            isJustRestored = false;
            forgotten.restored(nowMillis);
            List.copyOf(sales.keySet()).stream()
                    .filter(id -> history.slots().winner(Slot.outcomeOf(lockOf(id))) == null)
                    .forEach(id -> estimateInFull(id, nowMillis));
        }
        if (nowMillis < lastMillis) {
            // A start, or the clock was set back.
            changed.addAll(sales.keySet());
        }
        lastMillis = nowMillis;
        if (!sales.isEmpty()) {
            // Reading clears the ledgers, which reports what that moves.
            history.ledger().account(self);
            history.firm().account(self);
        }
        while (!endsInOrder.isEmpty() && endsInOrder.first().millis() <= nowMillis) {
            changed.add(requireNonNull(endsInOrder.pollFirst()).lock());
        }
        for (Hash id : List.copyOf(changed)) {
            setEnd(id, review(id, requireNonNull(sales.get(id)), nowMillis));
        }
        changed.clear();
        return endsInOrder.isEmpty() ? Millis.NEVER : endsInOrder.first().millis();
    }

    private void setEnd(Hash id, long millis) {
        End old = ends.remove(id);
        if (old != null) {
            endsInOrder.remove(old);
        }
        if (millis != Millis.NEVER) {
            End end = new End(millis, id);
            ends.put(id, end);
            endsInOrder.add(end);
        }
    }

    private Service.@Nullable Refuse refusal(Hash id, long nowMillis) {
        if (!(history.fact(id) instanceof Lock lock) || !lock.payee().equals(self)) {
            return Service.Refuse.UNKNOWN_LOCK;
        }
        MoneyLock terms = locks.apply(id);
        if (limits.belief().isExcluded(lock.account())) {
            return Service.Refuse.EXCLUDED;
        }
        if (terms.graceSeconds() < network.locks().graceSeconds()
                && network.ledger().has(Rule.FULL_GRACE)) {
            return Service.Refuse.SHORT_GRACE;
        }
        if (nowMillis >= terms.endSeconds() * Millis.SECOND) {
            return Service.Refuse.ENDED;
        }
        if (history.slots().winner(Slot.outcomeOf(lock)) != null) {
            return Service.Refuse.HAS_OUTCOME;
        }
        return history.ledger().counts(id) ? null : Service.Refuse.DOES_NOT_COUNT;
    }

    private long memberShare(Sale sale, long totalMicros) {
        return Math.min(totalMicros, sale.memberMicros() + memberSpareMicros(sale.consumer()));
    }

    private Sale charge(Hash id, Sale sale, long totalMicros, long nowMillis) {
        long member = memberShare(sale, totalMicros);
        long other = totalMicros - member;
        if (other == 0) {
            limits.account().release(id);
        } else if (other != sale.otherMicros()) {
            limits.account().risk(locks.apply(id), other, nowMillis / Millis.SECOND);
        }
        Sale charged = sale.charged(member, other);
        sales.put(id, charged);
        addRisk(sale.consumer(), member - sale.memberMicros());
        return charged;
    }

    private void addRisk(PeerId consumer, long micros) {
        long risk = memberRiskMicros(consumer) + micros;
        memberRisks.compute(consumer, (unused, old) -> risk == 0 ? null : risk);
    }

    private long review(Hash id, Sale before, long nowMillis) {
        long since = history.ledger().counts(id) ? Math.min(before.countsSinceMillis(), nowMillis) : Millis.NEVER;
        Sale sale = new Sale(
                before.consumer(),
                Math.min(before.askedMillis(), nowMillis),
                since,
                before.memberMicros(),
                before.otherMicros());
        if (!sale.equals(before)) {
            sales.put(id, sale);
        }
        boolean isFirm = history.firm().counts(id);
        long endMillis = since == Millis.NEVER
                ? sale.askedMillis() + limits.belief().riskSeconds() * Millis.SECOND
                : since + rules.get(ProtocolRule.RISK_RELEASE);
        if (isFirm && history.slots().decided(Slot.outcomeOf(lockOf(id))) != null) {
            earn(id, nowMillis);
            endMillis = nowMillis;
        }
        if (sale.micros() > 0 && (isFirm || (since != Millis.NEVER && nowMillis >= endMillis))) {
            sale = charge(id, sale, 0, nowMillis);
        }
        if (nowMillis < endMillis) {
            return endMillis;
        }
        if (sale.memberMicros() == 0) {
            sales.remove(id);
            forgotten.remove(id);
        }
        return Millis.NEVER;
    }

    private void earn(Hash id, long nowMillis) {
        long paid = history.firm().paidMicros(id);
        if (paid > 0) {
            limits.account().paid(locks.apply(id), paid, nowMillis / Millis.SECOND);
        }
    }

    private List<PeerId> missingWitnesses(Hash id) {
        Slots slots = history.slots();
        Candidate link = history.ledger().link(id);
        return slots.unsealed().contains(link.slot())
                ? history.members().witnesses().stream()
                        .filter(witness -> !slots.hasTestified(witness, link))
                        .toList()
                : List.of();
    }

    // ---- After a restore

    /** Has an effect only before the first {@link #act}. */
    void restored() {
        isJustRestored = lastMillis == Long.MAX_VALUE;
    }

    @Nullable
    Long restoredMillis() {
        return forgotten.restoredMillis();
    }

    /** A release proves nothing here: a consumer may sign one for any total. */
    void taken(Statement statement, Fact fact, long nowMillis) {
        if (fact instanceof Lock lock && lock.payee().equals(self) && forgotten.beganBeforeRestore(statement.lock())) {
            long startMillis = Math.min(nowMillis, ForgottenSales.latestStartMillis(statement.lock()));
            sales.put(lock.id(), new Sale(lock.account(), startMillis, startMillis, 0, 0));
            estimateInFull(lock.id(), nowMillis);
        } else if (statement.kind() == Kind.CLOSING
                && fact instanceof Outcome closing
                && forgotten.has(closing.lock().id())) {
            Hash id = closing.lock().id();
            loans.signed(id, closing.totalMicros());
            estimate(id, forgotten.closed(id, closing.totalMicros()), nowMillis);
        }
    }

    private void estimateInFull(Hash id, long nowMillis) {
        forgotten.add(id, requireNonNull(sales.get(id)).micros());
        estimate(id, lockOf(id).amountMicros(), nowMillis);
    }

    /** An old lock takes no allowance, since that charge would have expired. */
    private void estimate(Hash id, long micros, long nowMillis) {
        Sale sale = charge(id, requireNonNull(sales.get(id)), 0, nowMillis);
        boolean isOld = nowMillis >= sale.askedMillis() + limits.belief().riskSeconds() * Millis.SECOND;
        charge(id, sale, isOld ? memberShare(sale, micros) : micros, nowMillis);
        changed.add(id);
    }

    /** Estimates may have overdrawn the allowance. Trust that has become free since must cover that before it covers new service. */
    private void moveEstimatesToTrust(PeerId consumer, long nowMillis) {
        for (Hash id : forgotten.locks()) {
            Sale sale = requireNonNull(sales.get(id));
            if (sale.consumer().equals(consumer) && sale.otherMicros() > 0) {
                estimate(id, sale.micros(), nowMillis);
            }
        }
    }

    /** A session knows its total, and must pass the limits with it. */
    private void dropEstimate(Hash id, long nowMillis) {
        Long knownMicros = forgotten.remove(id);
        if (knownMicros != null) {
            estimate(id, knownMicros, nowMillis);
            if (knownMicros == 0) {
                sales.remove(id);
            }
        }
    }

    private Lock lockOf(Hash id) {
        return (Lock) requireNonNull(history.fact(id));
    }
}
