package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.peer.v3.Balances;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Pruner;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.BeyondLimit;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The accounts, the member list and the clock of an economy. It writes members' statements into one {@link History}, which every node
 * that is online would hold. Nobody signs rivals here, so the statements need no signatures, and are forgotten once they are
 * sealed and settled.
 */
final class Ledger {
    static final double CREDIT = 1e6;
    static final int ACCOUNTS_MAX = 1_000_000;

    /** What clocks show when the run begins. */
    static final long EPOCH_SECONDS = 1_700_000_000L;

    /** A lock lasts this much longer than its work, since the provider may wait before it begins. */
    static final long SLACK_SECONDS = 3L * MoneyTerms.HOUR;

    private static final long MONEY_MAX_MICROS = 1L << 60;

    final EventKernel kernel;
    private final List<Holder> accounts = new ArrayList<>();
    private final Set<PeerId> listed = new LinkedHashSet<>();
    private long createdMicros;
    private long digest;

    private final Network network;
    private final History history;
    private final Stewardship stewardship;
    private final Providers providers;
    private final Map<Hash, Fact.Lock> open = new LinkedHashMap<>();
    private final Pruner pruner;

    /** The statements that the history has yet to forget, in their order. An outcome goes with its lock. */
    private final List<Fact> kept = new ArrayList<>();

    private long statements;
    private long candidates;
    private long burntMicros;

    Ledger(EventKernel kernel, NodesStudy.Rules rules, long grantMicros, RandomStream random) {
        this.kernel = kernel;

        this.network =
                new Network(hash(-1), MoneyTerms.of(rules.protocol()), LedgerTerms.of(rules.protocol(), List.of()));
        this.providers = new Providers(this);
        this.history = new History(new PlainStore(), network.ledger(), Stewardship.founding(grantMicros), providers);
        this.pruner = new Pruner(history);
        this.stewardship = new Stewardship(this, random);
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

    /** The member list, which {@link Admissions} changes. */
    Set<PeerId> listed() {
        return listed;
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

    /** Creates money: a founder's balance, a grant, or the reward of a control. */
    void create(Holder receiver, long micros) {
        create(receiver, micros, null);
    }

    /** @param note of the monetary policy, if that has decided it */
    void create(Holder receiver, long micros, @Nullable PolicyNote note) {
        if (micros < 0) {
            throw new Plugged.Refused("creates " + text(micros) + "; an amount is at least 0");
        }
        if (micros > MONEY_MAX_MICROS - createdMicros) {
            throw new BeyondLimit("the economy has more than 2^60 micro-credits; lower its balances or its supply");
        }
        createdMicros += micros;
        if (micros > 0 || note != null) { // only an admission creates money
            stewardship.admit(receiver.id, history.ledger().account(receiver.id).grantMicros() + micros, note);
        }
        add(receiver, micros);
    }

    private void add(Holder holder, long micros) {
        holder.holdingMicros += micros;
        digest = 31 * (31 * digest + holder.number) + micros;
    }

    void give(Holder payer, Holder payee, long micros) {
        long spendable = spendableMicros(payer);
        if (micros < 0 || micros > spendable) {
            throw overspending(micros, spendable);
        }
        if (micros > 0) {
            enter(payer, new Fact.Payment(nextId(), payer.id, history.ledger().head(payer.id), payee.id, micros));
            add(payer, -micros);
            add(payee, micros);
        }
    }

    static Plugged.Refused overspending(long micros, long spendableMicros) {
        return new Plugged.Refused("tried to pay " + text(micros) + " from an account that can spend 0 to "
                + text(spendableMicros) + "; nothing was paid. Check Job.canPay or spendableMicros first");
    }

    static String text(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString() + " cr";
    }

    private Check compareAccounts() {
        Settled settled = settled();
        long sum = burntMicros;
        int differing = 0;
        for (Holder holder : accounts) {
            long free = settled.freeMicros(holder.id);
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

    Network network() {
        return network;
    }

    History history() {
        return history;
    }

    Stewardship stewardship() {
        return stewardship;
    }

    Hash nextId() {
        return hash(statements++);
    }

    void publish(Fact fact) {
        if (!history.add(fact)) {
            throw new IllegalStateException("the ledger refuses " + fact);
        }
        if (fact instanceof Fact.Candidate candidate) {
            candidates++;
            stewardship.added(candidate);
        }
        if (!(fact instanceof Fact.Outcome)) {
            kept.add(fact);
        }
    }

    MoneyTerms terms() {
        return network.locks();
    }

    RuleSet rules() {
        return terms().rules();
    }

    Settled settled() {
        return new Balances(history, history.ledger());
    }

    Providers providers() {
        return providers;
    }

    /** Called before the next day changes anything, and at the end of the run. */
    void endDay() {
        boolean hasSealed = stewardship.endDay();
        providers.review();
        if (hasSealed) {
            kept.removeIf(this::prune);
        }
    }

    private boolean prune(Fact fact) {
        boolean isRemoved = pruner.remove(fact);
        if (isRemoved) {
            providers.forget(fact.id());
        }
        return isRemoved;
    }

    /** Called daily, when it is known who is online and who signs. */
    void endTurns(int day) {
        stewardship.beginOffice(day);
    }

    /** @param witnesses how many of those that the member list names are silent, besides the steward */
    void silence(boolean isStewardSilent, int witnesses) {
        stewardship.silence(isStewardSilent, witnesses);
    }

    /** False while nobody can sign an admission. */
    boolean admits() {
        return stewardship.isStewardOnline();
    }

    /** What a gift takes besides its amount. */
    long feeMicros() {
        return network.ledger().feeMicros();
    }

    long spendableMicros(Holder payer) {
        return Math.min(MoneyTerms.AMOUNT_MAX, LedgerNode.spendableMicros(history, payer.id));
    }

    /** The account's next lock, not yet signed. */
    MoneyLock draft(Holder payer, Holder payee, long micros, long rateMicros, long seconds) {
        long now = nowSeconds();
        return new MoneyLock(
                nextId(),
                payer.id,
                history.ledger().head(payer.id),
                payee.id,
                micros,
                rateMicros,
                now,
                now + seconds + SLACK_SECONDS + terms().graceSeconds(),
                List.of(),
                0,
                List.of());
    }

    void lock(Holder payer, MoneyLock lock) {
        Fact.Lock fact = new Fact.Lock(
                lock.id(), payer.id, lock.before(), lock.provider(), lock.amountMicros(), lock.serveUntilSeconds());
        open.put(fact.id(), fact);
        enter(payer, fact);
    }

    void close(Holder payer, Holder payee, MoneyLock lock, long micros) {
        publish(new Fact.Outcome(nextId(), Objects.requireNonNull(open.remove(lock.id())), micros));
        add(payer, -micros);
        add(payee, micros);
        if (payer instanceof Identity consumer) {
            consumer.spending.add(micros, nowSeconds());
            consumer.spending.micros(nowSeconds()); // drops the days that no longer count
        }
    }

    private void enter(Holder payer, Fact.Entry entry) {
        publish(entry);
        add(payer, -network.ledger().feeMicros());
        burntMicros += network.ledger().feeMicros();
    }

    List<Observation> observations() {
        long undecided = history.slots().unsealed().stream()
                .filter(slot -> history.slots().decided(slot) == null)
                .count();
        return List.of(
                new Observation(
                        "ledger.undecided",
                        "payments, locks and closings that are not decided at the end",
                        "%",
                        100.0 * undecided / candidates),
                new Observation(
                        "ledger.limit_reached",
                        "locks that a provider refused at its limits, also in the warm-up",
                        "",
                        (double) providers.limitsReached()));
    }

    /** Compares all accounts; nothing can be paid afterwards. A run that is cut short has open locks, which are released for nothing first. */
    Check audit() {
        open.values().forEach(lock -> publish(new Fact.Outcome(nextId(), lock, 0)));
        open.clear();
        pruner.audit();
        return compareAccounts();
    }
}
