package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.RiskAccount;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.node.Provider;
import io.omerta.protocol.v3.node.Service;
import io.omerta.protocol.v3.node.TrustLimits;
import io.omerta.protocol.wire.Hash;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Asks each provider's {@link Provider}, as a node does. A live VM pauses when its provider's limits are used up. Here a
 * session begins only if they cover all of it, or the witnesses can make its lock firm.
 */
final class Providers implements History.Observer {
    private record Seller(Provider policy, RiskAccount account) {}

    private record Sale(MoneyLock lock, Provider policy) {}

    private final Ledger ledger;

    private final Map<Identity, Seller> sellers = new LinkedHashMap<>();
    private final Map<Hash, Sale> sales = new LinkedHashMap<>();

    /** Those with a sale that has changed, or that will end by itself. */
    private final Set<Provider> watched = new LinkedHashSet<>();

    private long limitsReached;

    Providers(Ledger ledger) {
        this.ledger = ledger;
    }

    long limitsReached() {
        return limitsReached;
    }

    /** How far ahead a session's consumer is asked to pay. It is the first question about a session. */
    long aheadSeconds(Session session, long rateMicros) {
        Identity provider = session.provider;
        Seller seller = sellers.computeIfAbsent(provider, this::seller);
        long now = ledger.nowSeconds();
        seller.account().updateAllowance(provider.onlineSpans(now), provider.configuredMicros(1), now);
        return provider.aheadSeconds >= 0
                ? provider.aheadSeconds
                : seller.policy().aheadSeconds(session.rental.consumer.id, rateMicros, nowMillis());
    }

    private Seller seller(Identity provider) {
        RiskAccount account = new RiskAccount(provider.belief, RiskAccount.Changes.NONE);
        long memberMicros = TrustLimits.ofAdmission(ledger.rules(), provider.configuredMicros(1));
        Provider policy = new Provider(
                provider.id,
                ledger.network(),
                new PlainStore(),
                ledger.history(),
                id -> Objects.requireNonNull(sales.get(id)).lock(),
                new TrustLimits(provider.belief, account, member -> memberMicros),
                ledger.listed()::contains);
        return new Seller(policy, account);
    }

    /** When the provider would begin to serve a lock that is not signed yet. */
    Beginning offer(Session session, MoneyLock draft) {
        Provider policy = policy(session);
        boolean hasQuorum = ledger.stewardship().hasQuorum();
        long micros = atRiskMicros(draft);
        Service service = policy.wouldServe(draft, micros, nowMillis());
        if (hasQuorum && !(service instanceof Service.Serve)) {
            makeFirm(policy);
            service = policy.wouldServe(draft, micros, nowMillis());
        }
        if (service instanceof Service.Serve) {
            return Beginning.AT_ONCE;
        }
        limitsReached += service instanceof Service.LimitReached ? 1 : 0;
        return service instanceof Service.Wait ? Beginning.SOON : Beginning.NEVER;
    }

    /** Takes the risk of a signed lock, and returns the seconds until its VM starts. */
    long begin(Session session, MoneyLock lock, Beginning beginning) {
        Provider policy = policy(session);
        sales.put(lock.id(), new Sale(lock, policy));
        watched.add(policy);
        long wait = beginning == Beginning.SOON ? ledger.rules().seconds(ProtocolRule.RIVAL_WAIT) : 0;
        Service service = policy.serve(lock.id(), lock.amountMicros(), nowMillis());
        if (!(service instanceof Service.Serve)) {
            makeFirm(policy);
            service = policy.serve(lock.id(), atRiskMicros(lock), nowMillis() + 1_000 * wait);
        }
        if (!(service instanceof Service.Serve)) {
            throw new IllegalStateException("a provider that would serve " + lock + " answers " + service);
        }
        return wait;
    }

    /** What is served before a lock is firm. */
    private long atRiskMicros(MoneyLock lock) {
        return ledger.stewardship().hasQuorum() ? Provider.unpaidMicros(ledger.rules(), lock) : lock.amountMicros();
    }

    private void makeFirm(Provider policy) {
        if (ledger.stewardship().hasQuorum()) {
            ledger.stewardship().hurry();
            policy.act(nowMillis());
        }
    }

    /** The lock's service is over. */
    void served(MoneyLock lock, long paidMicros) {
        Provider policy = Objects.requireNonNull(sales.get(lock.id())).policy();
        policy.served(lock.id(), paidMicros, nowMillis());
        watched.add(policy);
    }

    /** Its sales still end as they would have. */
    void left(Identity member) {
        sellers.remove(member);
    }

    /** A statement is sealed and settled. If it is a lock, its provider has released it at the last {@link #review}. */
    void forget(Hash statement) {
        sales.remove(statement);
    }

    /** Lets providers release what has become firm, or has counted for long enough. */
    void review() {
        for (Provider policy : List.copyOf(watched)) {
            if (policy.act(nowMillis()) == Long.MAX_VALUE) {
                watched.remove(policy);
            }
        }
    }

    @Override
    public void slotChanged(Slot slot) {
        if (slot.isOutcome()) {
            changed(Objects.requireNonNull(slot.entry()));
        }
    }

    @Override
    public void recounted(Fact.Entry entry) {
        changed(entry.id());
    }

    private void changed(Hash lock) {
        Sale sale = sales.get(lock);
        if (sale != null) {
            sale.policy().changed(lock);
            watched.add(sale.policy());
        }
    }

    private Provider policy(Session session) {
        return Objects.requireNonNull(sellers.get(session.provider)).policy();
    }

    private long nowMillis() {
        return 1_000 * ledger.nowSeconds();
    }
}
