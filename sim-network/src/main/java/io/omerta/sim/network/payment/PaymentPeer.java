package io.omerta.sim.network.payment;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Inquiry;
import io.omerta.protocol.money.journal.RiskEntry;
import io.omerta.protocol.money.risk.ProviderPolicy;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An honest peer: what it has heard, whom it believes, and a clock that is somewhat wrong. */
final class PaymentPeer {
    /** By how much clocks may differ. */
    private static final long AHEAD_SECONDS = 60;

    private final int number;
    private final PeerId id;
    private final long clockOffset;
    private final MoneyTerms terms;
    private final boolean isAlwaysOnline;
    private final Belief belief;
    private final ProviderPolicy policy;
    private final Equivocations equivocations = new Equivocations();
    private boolean hasFreedTrust;
    private LocalLedger ledger;
    private Inquiry inquiry;
    private boolean shares;

    /** What its private ledger has received while it shares, for replays. */
    private final List<Delivery> attackDeliveries = new ArrayList<>();

    /** As a witness, the lock that it has signed, by the one before it. */
    private final Map<Hash, Hash> witnessed = new TreeMap<>();

    /** For each lock of which it has taken a word from its jury, the most that liars had of that jury, in per cent. */
    private final Map<Hash, Integer> taken = new LinkedHashMap<>();

    private final boolean judgesOnArrival;

    /** @param judgesOnArrival whether it depends on its clock which locks it takes, for a control */
    PaymentPeer(
            int number,
            PeerId id,
            long clockOffset,
            MoneyTerms terms,
            long allowanceMicros,
            boolean judgesOnArrival,
            boolean isAlwaysOnline) {
        this.judgesOnArrival = judgesOnArrival;
        this.number = number;
        this.id = id;
        this.clockOffset = clockOffset;
        this.terms = terms;
        this.isAlwaysOnline = isAlwaysOnline;
        Books books = Books.ofSharedLocks(terms);
        this.ledger = new LocalLedger(books, clockOffset);
        this.inquiry = new Inquiry(books);
        this.belief = new Belief(terms, allowanceMicros);
        this.policy = new ProviderPolicy(belief, change -> hasFreedTrust |= !(change instanceof RiskEntry.Risked));
    }

    int number() {
        return number;
    }

    PeerId id() {
        return id;
    }

    boolean isAlwaysOnline() {
        return isAlwaysOnline;
    }

    /** Whether its view of honest trade comes from the {@link SharedLedger}. */
    boolean shares() {
        return shares;
    }

    void share() {
        shares = true;
    }

    /** Stops sharing, and goes on with a complete ledger. */
    void keep(LocalLedger whole, long seconds) {
        ledger = whole;
        inquiry = new Inquiry(whole.at(seconds));
        shares = false;
        attackDeliveries.clear();
    }

    List<Delivery> attackDeliveries() {
        return attackDeliveries;
    }

    void requireInvariants() {
        ledger.requireInvariants("peer " + number);
    }

    void expect(Delivery delivery) {
        ledger.expect(delivery);
    }

    void forget(Hash lock) {
        taken.remove(lock);
    }

    Belief belief() {
        return belief;
    }

    ProviderPolicy policy() {
        return policy;
    }

    /** Whether its policy may have more trust or allowance to spare than at the last call. */
    boolean takeFreedTrust() {
        boolean hasFreed = hasFreedTrust;
        hasFreedTrust = false;
        return hasFreed;
    }

    Inquiry inquiry() {
        return inquiry;
    }

    void took(Hash lock, int liarsPercent) {
        taken.merge(lock, liarsPercent, Math::max);
    }

    /** Empty if it has taken nothing of the lock from a jury. */
    Optional<Integer> liarsPercent(Hash lock) {
        return Optional.ofNullable(taken.get(lock));
    }

    /** What its clock shows. */
    long clock(long seconds) {
        return seconds + clockOffset;
    }

    void wakes(long seconds) {
        ledger.receiveUntil(seconds).awakeFrom(clock(seconds));
    }

    void sleeps(long seconds) {
        ledger.receiveUntil(seconds).asleepFrom(clock(seconds));
        inquiry.forget();
    }

    /** Returns the accounts of which it has learnt something; none if its ledger has not changed. */
    List<PeerId> hears(Statement.OfLock signed, long seconds) {
        MoneyLock lock = signed.lock();
        if (lacksSignatures(signed, ledger.receiveUntil(seconds))) {
            return List.of();
        }
        Books books = receiving(signed, seconds);
        if (!books.hear(lock, signed.signers(), clock(seconds))) {
            return List.of();
        }
        List<PeerId> guilty = convict(equivocations.add(lock, signed.signers(), books), seconds);
        return guilty.contains(lock.account())
                ? guilty
                : Stream.concat(Stream.of(lock.account()), guilty.stream()).toList();
    }

    /** Such a lock is void, and conflicts with nothing. */
    private boolean lacksSignatures(Statement.OfLock signed, Books books) {
        Hash before = signed.lock().before();
        return terms.has(MoneyRule.WHOLE)
                && before != null
                && books.isKnown(before)
                && !books.isSignedBy(signed.lock(), signed.signers());
    }

    /** Whether it accepts a lock's fields. */
    boolean takes(MoneyLock lock, long seconds) {
        long clock = clock(seconds);
        return lock.isWellFormed(terms)
                && !(judgesOnArrival
                        && (lock.startSeconds() > clock + AHEAD_SECONDS || lock.endSeconds() > clock + MoneyTerms.DAY));
    }

    /** Returns whom the claim convicts. */
    List<PeerId> hears(Claim claim, long seconds) {
        Books books = receiving(new Statement.OfClaim(claim), seconds);
        if (books.hear(claim, clock(seconds))) {
            books.lock(claim.lock()).ifPresent(lock -> policy.claimSeen(lock, terms, clock(seconds)));
        }
        return convict(equivocations.add(claim, books), seconds);
    }

    private List<PeerId> convict(List<PeerId> guilty, long seconds) {
        guilty.forEach(peer -> policy.convict(peer, clock(seconds)));
        return guilty;
    }

    private Books receiving(Statement statement, long seconds) {
        Books books = ledger.receiveUntil(seconds);
        if (shares) {
            attackDeliveries.add(new Delivery(
                    seconds,
                    Delivery.ATTACK_ORDER + attackDeliveries.size(),
                    statement,
                    books.settledSeconds() >= clock(seconds)));
        }
        return books;
    }

    /** Its private ledger, which has all of the attacker's locks. Read honest trade through {@link Ledgers}. */
    Books books(long seconds) {
        return ledger.at(seconds);
    }

    /**
     * As a witness, signs a lock that follows the last one of its account and is covered, but never two that follow the same
     * one.
     */
    boolean signs(MoneyLock lock, long seconds) {
        Hash before = lock.before();
        return before != null
                && lock.startSeconds() <= clock(seconds)
                && books(seconds).lock(before).isPresent()
                && books(seconds).own().freeAfterMicros(before) >= lock.amountMicros()
                && lock.id().equals(witnessed.computeIfAbsent(before, first -> lock.id()));
    }
}
