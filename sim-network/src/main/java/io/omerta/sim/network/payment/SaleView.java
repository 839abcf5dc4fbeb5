package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.risk.LockView;
import io.omerta.protocol.money.risk.ProviderPolicy;
import io.omerta.protocol.session.Engine;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A sale as its provider sees it in one second. The ledger is read, and others are asked, only if the policy needs it. */
final class SaleView implements LockView {
    private final Sale sale;
    private final Society society;
    private final long seconds;
    private final long patienceSeconds;
    private @Nullable Books books;
    private @Nullable Opinion opinion;

    /** @param patienceSeconds how long the provider waits for peers that are offline */
    SaleView(Sale sale, Society society, long seconds, long patienceSeconds) {
        this.sale = sale;
        this.society = society;
        this.seconds = seconds;
        this.patienceSeconds = patienceSeconds;
    }

    @Override
    public MoneyLock lock() {
        return sale.lock();
    }

    @Override
    public Books books() {
        if (books == null) {
            books = society.ledgers().ofLock(sale.seller(), lock(), seconds);
        }
        return books;
    }

    @Override
    public long nowSeconds() {
        return sale.seller().clock(seconds);
    }

    @Override
    public long receivedSeconds() {
        return sale.seller().clock(sale.sinceSeconds());
    }

    @Override
    public Settled settled() {
        return opinion().settled();
    }

    @Override
    public Map<PeerId, Boolean> votes() {
        return opinion().said();
    }

    @Override
    public boolean wasOffline() {
        return society.awake().wasOffline(sale.seller().number(), seconds);
    }

    @Override
    public long earnedMicros() {
        return sale.earnedMicros();
    }

    private Opinion opinion() {
        if (opinion == null) {
            opinion = asks()
                    ? society.ask(sale.seller(), lock(), seconds, patienceSeconds)
                    : new Opinion(books().own(), Collections.emptyMap());
        }
        return opinion;
    }

    /** An early question about honest trade stands for a node's daily comparison of balances. */
    private boolean asks() {
        if (sale.isTrade()) {
            return society.engine() == Engine.REFERENCE || !answersChangeNothing();
        }
        return ProviderPolicy.isTimeToAsk(this)
                || !society.awake().wasAwake(sale.seller().number(), 0, seconds);
    }

    /** True of a lock that is firm, or on schedule to become so. The reference engine asks anyway, so comparing engines tests this. */
    private boolean answersChangeNothing() {
        MoneyTerms terms = society.terms();
        Hash id = lock().id();
        if (!terms.has(MoneyRule.RELY) || books().own().freeAfterMicros(id) < 0) {
            return false;
        }
        if (!books().isQuiet(id)) {
            return ageSeconds() <= MoneyTerms.HOUR;
        }
        if (ageSeconds() < 2L * MoneyTerms.HOUR && terms.has(MoneyRule.FIRM) && terms.has(MoneyRule.HOUR)) {
            return books().own().counts(id);
        }
        return books().reliesAlone(id) && books().firm().freeAfterMicros(id) >= 0;
    }
}
