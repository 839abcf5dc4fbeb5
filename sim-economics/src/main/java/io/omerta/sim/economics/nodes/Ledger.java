package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Spending;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.NextGrace;
import io.omerta.protocol.money.risk.ProviderPolicy;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.BeyondLimit;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/** Writes members' locks and closings into one {@link Books}, as a node that is always online would receive them. */
final class Ledger {
    static final double CREDIT = 1e6;
    static final int ACCOUNTS_MAX = 1_000_000;

    /** The same as in the workload {@code payments}, so that deposits return at the same moments. */
    static final long EPOCH_SECONDS = 1_700_000_000L;

    /** A lock lasts this much longer than its work, since the provider may wait before it begins. */
    static final long SLACK_SECONDS = 3L * MoneyTerms.HOUR;

    /** {@code ALONE_AFTER} of transaction 00. */
    private static final long WITNESS_OFFICE_SECONDS = MoneyTerms.DAY;

    private static final long MONEY_MAX_MICROS = 1L << 60;

    private record Payment(Identity payer, Identity payee, MoneyLock lock) {}

    private final EventKernel kernel;
    private final Books books;
    private final boolean awayNodesSign;
    private final List<Holder> accounts = new ArrayList<>();
    private final int confirmedType;
    private final int trustedType;
    private long createdMicros;
    private long locks;
    private long digest;

    Ledger(EventKernel kernel, NodesStudy.Rules rules) {
        MoneyTerms usual = MoneyTerms.of(new TreeMap<>());
        this.kernel = kernel;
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

    /** Stands in for a hash or a key: nothing is signed here, so it only has to be unique. */
    static Hash hash(long number) {
        return Hash.ofWords(number * 0x9e3779b97f4a7c15L, number, 0, 0);
    }

    long nowSeconds() {
        return EPOCH_SECONDS + kernel.now() / VirtualTime.SECOND;
    }

    int day() {
        return (int) (kernel.now() / VirtualTime.DAY);
    }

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

    List<Holder> accounts() {
        return accounts;
    }

    /** Depends on every payment so far. */
    long digest() {
        return digest;
    }

    <H extends Holder> H open(Function<Integer, H> numbered) {
        if (accounts.size() == ACCOUNTS_MAX) {
            throw new BeyondLimit(
                    "the economy has more than " + ACCOUNTS_MAX + " identities; use fewer members or Sybil identities");
        }
        H holder = numbered.apply(accounts.size());
        accounts.add(holder);
        return holder;
    }

    /** Creates money: a founder's grant, a reserve, or the reward of a control. */
    void create(Holder receiver, long micros) {
        if (micros < 0) {
            throw new Plugged.Refused("creates " + text(micros) + "; an amount is at least 0");
        }
        if (micros > MONEY_MAX_MICROS - createdMicros) {
            throw new BeyondLimit("the economy has more than 2^60 micro-credits; lower its balances or its supply");
        }
        createdMicros += micros;
        books().correct(receiver.id, micros);
        add(receiver, micros);
    }

    private void add(Holder holder, long micros) {
        holder.holdingMicros += micros;
        digest = 31 * (31 * digest + holder.number) + micros;
    }

    /** The account's next lock, not yet signed. */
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

    long spendableMicros(Holder payer) {
        return spendableMicros(payer, List.of());
    }

    long spendableMicros(Holder payer, List<Identity> witnesses) {
        long free = books().freeWithMicros(draft(payer, payer, 0, 0, 0, witnesses), books.own());
        return Math.max(0, Math.min(MoneyTerms.AMOUNT_MAX, free));
    }

    /** How long the account must wait until it can lock without its silent witnesses; 0 if it can lock now. */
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

    /** A lock that is closed at once; false if witnesses hold it up. */
    boolean give(Holder payer, Holder payee, long micros) {
        long spendable = spendableMicros(payer);
        if (micros < 0 || micros > spendable) {
            throw overspending(micros, spendable);
        }
        if (heldUpSeconds(payer) > 0) {
            return false;
        }
        if (micros > 0) {
            MoneyLock lock = draft(payer, payee, micros, 0, 0, List.of());
            lock(payer, lock, List.of());
            close(payer, payee, lock, micros);
        }
        return true;
    }

    static Plugged.Refused overspending(long micros, long spendableMicros) {
        return new Plugged.Refused("tried to pay " + text(micros) + " from an account that can spend 0 to "
                + text(spendableMicros) + "; nothing was paid. Check Job.canPay or spendableMicros first");
    }

    static String text(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString() + " cr";
    }

    /** Lets every lock lapse and every deposit return, then compares all accounts. Nothing can be paid afterwards. */
    Check audit() {
        books.advance(nowSeconds() + (MoneyTerms.STAMP_DAYS + MoneyTerms.GRACE_DAYS_MAX + 2L) * MoneyTerms.DAY);
        books.requireInvariants("the economy");
        long sum = 0;
        int differing = 0;
        for (Holder holder : accounts) {
            long free = books.own().freeMicros(holder.id);
            sum += free;
            differing += free == holder.holdingMicros && free >= 0 ? 0 : 1;
        }
        return new Check(
                "money-adds-up",
                "the ledger holds all money ever created, and each account its income less its spending",
                sum == createdMicros && differing == 0,
                text(sum) + " of " + text(createdMicros) + "; " + differing + " of " + accounts.size()
                        + " accounts differ");
    }
}
