package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.peer.v3.Balances;
import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Writes members' statements into one {@link History} of protocol v3, which every node that is online would hold. Nobody signs rivals
 * here, so the statements need no signatures.
 */
final class V3Ledger extends Ledger {
    private final Network network;
    private final History history;
    private final Stewardship stewardship;
    private final V3Providers providers;
    private final Map<Hash, Fact.Lock> open = new LinkedHashMap<>();
    private long statements;
    private long candidates;
    private long burntMicros;

    V3Ledger(EventKernel kernel, NodesStudy.Rules rules, long grantMicros, RandomStream random) {
        super(kernel);
        MoneyTerms locks = MoneyTerms.of(new TreeMap<>()).withGrace((long) rules.graceDays() * MoneyTerms.DAY, 0);
        this.network = new Network(hash(-1), locks, LedgerTerms.STANDARD);
        this.providers = new V3Providers(this, rules.memberTrustSeconds());
        Members first = Stewardship.founding(grantMicros);
        this.history = new History(new PlainStore(), network.ledger(), first, providers);
        this.stewardship = new Stewardship(this, random);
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
    }

    @Override
    MoneyTerms terms() {
        return network.locks();
    }

    @Override
    Settled settled() {
        return new Balances(history, history.ledger());
    }

    @Override
    Providers providers() {
        return providers;
    }

    @Override
    void endDay() {
        stewardship.endDay();
        providers.review();
    }

    @Override
    void endTurns(int day) {
        stewardship.beginOffice(day);
    }

    @Override
    void silence(boolean isStewardSilent, int witnesses) {
        stewardship.silence(isStewardSilent, witnesses);
    }

    @Override
    boolean admits() {
        return stewardship.isStewardOnline();
    }

    @Override
    long depositMicros() {
        return network.ledger().feeMicros();
    }

    @Override
    long spendableMicros(Holder payer, List<Identity> witnesses) {
        return Math.min(MoneyTerms.AMOUNT_MAX, LedgerNode.spendableMicros(history, payer.id));
    }

    /** A payer needs nobody's signature. */
    @Override
    long heldUpSeconds(Holder payer) {
        return 0;
    }

    @Override
    MoneyLock draft(Holder payer, Holder payee, long micros, long rateMicros, long seconds, List<Identity> witnesses) {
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

    @Override
    void lock(Holder payer, MoneyLock lock, List<Identity> witnesses) {
        Fact.Lock fact = new Fact.Lock(
                lock.id(), payer.id, lock.before(), lock.provider(), lock.amountMicros(), lock.serveUntilSeconds());
        open.put(fact.id(), fact);
        enter(payer, fact);
    }

    @Override
    void close(Holder payer, Holder payee, MoneyLock lock, long micros) {
        publish(new Fact.Outcome(nextId(), Objects.requireNonNull(open.remove(lock.id())), micros));
        add(payer, -micros);
        add(payee, micros);
        if (payer instanceof Identity consumer) {
            consumer.spending.add(micros, nowSeconds());
            consumer.spending.micros(nowSeconds()); // drops the days that no longer count
        }
    }

    @Override
    void pay(Holder payer, Holder payee, long micros) {
        enter(payer, new Fact.Payment(nextId(), payer.id, history.ledger().head(payer.id), payee.id, micros));
        add(payer, -micros);
        add(payee, micros);
    }

    private void enter(Holder payer, Fact.Entry entry) {
        publish(entry);
        add(payer, -network.ledger().feeMicros());
        burntMicros += network.ledger().feeMicros();
    }

    /** Only an admission creates money. */
    @Override
    void credit(Holder receiver, long micros) {
        if (micros > 0) {
            stewardship.admit(receiver.id, history.ledger().account(receiver.id).grantMicros() + micros);
        }
    }

    @Override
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

    /** A run that is cut short has open locks, which are released for nothing first. */
    @Override
    Check audit() {
        open.values().forEach(lock -> publish(new Fact.Outcome(nextId(), lock, 0)));
        open.clear();
        Audit.of(history.ledger(), network.ledger());
        return compareAccounts(settled(), burntMicros);
    }
}
