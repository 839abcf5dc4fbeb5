package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.risk.ProviderPolicy;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import java.util.Objects;

/** Asks each provider's {@link ProviderPolicy}, as a node of protocol v2 does. */
final class V2Providers implements Providers {
    /** A lock is firm two hours after the second in which it was received. */
    private static final long FIRM_SECONDS = 2L * MoneyTerms.HOUR + 1;

    private final EventKernel kernel;
    private final V2Ledger ledger;
    private final int firmType;

    V2Providers(EventKernel kernel, V2Ledger ledger) {
        this.kernel = kernel;
        this.ledger = ledger;
        this.firmType = kernel.eventType(
                "economy: lock is firm",
                (target, source, a, b, c, body) -> firm((Session) Objects.requireNonNull(body)));
    }

    @Override
    public long aheadSeconds(Session session, long rateMicros) {
        Identity provider = session.provider;
        long now = ledger.nowSeconds();
        provider.policy().updateAllowance(provider.onlineSpans(now), rateMicros, now);
        return provider.aheadSeconds >= 0
                ? provider.aheadSeconds
                : Allowance.aheadSeconds(provider.belief, session.rental.consumer.id, rateMicros, now);
    }

    @Override
    public Beginning offer(Session session, MoneyLock draft) {
        Books books = ledger.books();
        Beginning beginning =
                session.provider.policy().offer(draft, books, books.own()).beginning();
        // Like a node, a consumer waits two hours only to renew a running VM.
        boolean isRenewal = session.rental.isRunning && session.provider == session.rental.provider;
        return beginning == Beginning.LATER && !isRenewal ? Beginning.NEVER : beginning;
    }

    @Override
    public long begin(Session session, MoneyLock lock, Beginning beginning) {
        if (beginning == Beginning.LATER) {
            return FIRM_SECONDS;
        }
        session.provider.policy().begin(ledger.view(lock));
        kernel.schedule(
                kernel.now() + FIRM_SECONDS * VirtualTime.SECOND,
                1,
                firmType,
                session.provider.number,
                0,
                0,
                0,
                session);
        return beginning == Beginning.SOON ? Beginning.RIVAL_WAIT_SECONDS : 0;
    }

    @Override
    public void served(Session session, MoneyLock lock, long paidMicros) {
        session.provider.policy().served(ledger.view(lock), paidMicros);
    }

    private void firm(Session session) {
        session.provider
                .policy()
                .release(Objects.requireNonNull(session.lock).id(), ledger.books(), ledger.nowSeconds());
    }
}
