package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.Spending;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.NextGrace;
import io.omerta.protocol.money.risk.ProviderPolicy;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** Writes members' locks and closings into one {@link Books}, as a node that is always online would receive them. */
final class V2Ledger extends Ledger {
    /** {@code ALONE_AFTER} of transaction 00. */
    private static final long WITNESS_OFFICE_SECONDS = MoneyTerms.DAY;

    private static final int FOLD_DAYS = 7;

    /** A check reads every account. */
    private static final int INVARIANT_DAYS = 13 * FOLD_DAYS;

    private record Payment(Identity payer, Identity payee, MoneyLock lock) {}

    private final Books books;
    private final boolean awayNodesSign;
    private final int confirmedType;
    private final int trustedType;
    private long locks;

    V2Ledger(EventKernel kernel, NodesStudy.Rules rules) {
        super(kernel);
        MoneyTerms usual = MoneyTerms.of(new TreeMap<>());
        this.awayNodesSign = !rules.has(Detail.AWAY_WITNESSES);
        this.books = Books.ofSharedLocks(new MoneyTerms(
                        usual.grantsMicros(),
                        rules.stampMicros(),
                        usual.feeMicros(),
                        usual.sessionMaxSeconds(),
                        usual.rules())
                .withGrace((long) rules.graceDays() * MoneyTerms.DAY, 0));
        this.books.awakeFrom(EPOCH_SECONDS - MoneyTerms.DAY);
        this.confirmedType = kernel.eventType(
                "economy: payment confirmed",
                (target, source, a, b, c, body) -> confirmed((Payment) Objects.requireNonNull(body)));
        this.trustedType = kernel.eventType(
                "economy: payment adds trust",
                (target, source, a, b, c, body) -> addTrust((Payment) Objects.requireNonNull(body)));
    }

    @Override
    MoneyTerms terms() {
        return books.terms();
    }

    /** The protocol's ledger, settled up to now. */
    Books books() {
        books.advance(nowSeconds());
        return books;
    }

    IncomingLock view(MoneyLock lock) {
        return new IncomingLock(lock, books(), nowSeconds());
    }

    @Override
    Settled settled() {
        return books().own();
    }

    @Override
    Providers providers() {
        return new V2Providers(kernel, this);
    }

    @Override
    void endTurns(int day) {
        if (day % FOLD_DAYS == 0) {
            books().fold();
        }
        if (day % INVARIANT_DAYS == 0) {
            books().requireInvariants("the economy");
        }
    }

    @Override
    void credit(Holder receiver, long micros) {
        books().correct(receiver.id, micros);
    }

    @Override
    long depositMicros() {
        return terms().stampMicros();
    }

    @Override
    MoneyLock draft(Holder payer, Holder payee, long micros, long rateMicros, long seconds, List<Identity> witnesses) {
        long now = nowSeconds();
        List<PeerId> named = ids(payer, witnesses);
        // A gift is closed at once, so it ties up nothing and can have the full grace period.
        long grace = seconds > 0 && payer instanceof Identity consumer
                ? NextGrace.seconds(books(), consumer.belief, payer.id, payee.id, micros, now)
                : terms().graceSecondsAt(now);
        return new MoneyLock(
                hash(locks),
                payer.id,
                payer.lastLock == null ? null : payer.lastLock.id(),
                payee.id,
                micros,
                rateMicros,
                now,
                now + seconds + SLACK_SECONDS + grace,
                named,
                now + WITNESS_OFFICE_SECONDS,
                List.of());
    }

    private static List<PeerId> ids(Holder payer, List<Identity> witnesses) {
        if (witnesses.isEmpty()) {
            return List.of();
        }
        return payer.lastLock != null && witnesses.equals(payer.witnesses)
                ? payer.lastLock.witnesses()
                : witnesses.stream().map(Identity::id).toList();
    }

    @Override
    long spendableMicros(Holder payer, List<Identity> witnesses) {
        long free = books().freeWithMicros(draft(payer, payer, 0, 0, 0, witnesses), books.own());
        return Math.max(0, Math.min(MoneyTerms.AMOUNT_MAX, free));
    }

    @Override
    long heldUpSeconds(Holder payer) {
        MoneyLock last = payer.lastLock;
        return last == null
                        || payer.witnesses.isEmpty()
                        || last.aloneFromSeconds() <= nowSeconds()
                        || books.isSignedBy(draft(payer, payer, 0, 0, 0, List.of()), signers(payer))
                ? 0
                : last.aloneFromSeconds() - nowSeconds();
    }

    private List<PeerId> signers(Holder payer) {
        List<PeerId> signers = new ArrayList<>(payer.witnesses.size());
        for (Identity witness : payer.witnesses) {
            if ((awayNodesSign ? witness.isOnline : witness.isConnected()) && witness.signs) {
                signers.add(witness.id);
            }
        }
        return signers;
    }

    @Override
    void lock(Holder payer, MoneyLock lock, List<Identity> witnesses) {
        if (!books.hear(lock, signers(payer), nowSeconds())) {
            throw new IllegalStateException("the ledger refuses " + lock);
        }
        locks++;
        payer.lastLock = lock;
        payer.witnesses = witnesses;
        add(payer, -lock.feesMicros(terms()));
        for (Identity witness : witnesses) {
            add(witness, terms().feeMicros());
        }
    }

    @Override
    void close(Holder payer, Holder payee, MoneyLock lock, long micros) {
        books.hear(new Claim(lock.id(), micros, true), nowSeconds());
        add(payer, -micros);
        add(payee, micros);
        if (payer instanceof Identity from && payee instanceof Identity to) {
            long at = kernel.now() + (MoneyTerms.HOUR + 1) * VirtualTime.SECOND;
            kernel.schedule(at, 1, confirmedType, to.number, from.number, micros, 0, new Payment(from, to, lock));
        }
    }

    /** The payer now trusts the payee for what the ledger says was paid. */
    private void confirmed(Payment payment) {
        long micros = books().own().paidMicros(payment.lock().id());
        long now = nowSeconds();
        payment.payer().belief.deal(payment.payee().id, micros, now);
        long wait = payment.lock().startSeconds() + ProviderPolicy.TRUST_AFTER_SECONDS - now;
        if (wait > 0) {
            kernel.schedule(
                    kernel.now() + wait * VirtualTime.SECOND, 1, trustedType, payment.payee().number, 0, 0, 0, payment);
        } else {
            addTrust(payment);
        }
        Spending spending = payment.payer().spending;
        spending.add(micros, now);
        spending.micros(now); // drops the days that no longer count
    }

    private void addTrust(Payment payment) {
        payment.payee().policy().paid(view(payment.lock()));
    }

    /** A lock that is closed at once. */
    @Override
    void pay(Holder payer, Holder payee, long micros) {
        MoneyLock lock = draft(payer, payee, micros, 0, 0, List.of());
        lock(payer, lock, List.of());
        close(payer, payee, lock, micros);
    }

    /** Lets every lock lapse and every deposit return first. */
    @Override
    Check audit() {
        books.advance(nowSeconds() + (MoneyTerms.STAMP_DAYS + MoneyTerms.GRACE_DAYS_MAX + 2L) * MoneyTerms.DAY);
        books.requireInvariants("the economy");
        return compareAccounts(books.own(), 0);
    }
}
