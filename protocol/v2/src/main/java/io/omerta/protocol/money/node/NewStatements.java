package io.omerta.protocol.money.node;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.ledger.StatementRefusal;
import io.omerta.protocol.money.node.MoneyEntry.Kind;
import io.omerta.protocol.money.statement.Statement;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What follows when a node takes or refuses a statement. A new one is journalled before anybody is told. */
final class NewStatements implements Hearing.Listener {
    private final MoneyNode node;
    private final Spreading spreading;
    private final Exchange exchange;
    private final MoneyObserver observer;
    private @Nullable MoneyLock refusedGrace;

    NewStatements(MoneyNode node, Spreading spreading, Exchange exchange, MoneyObserver observer) {
        this.node = node;
        this.spreading = spreading;
        this.exchange = exchange;
        this.observer = observer;
    }

    @Override
    public void heard(Statement statement, Held about, boolean contradicts) {
        node.write(MoneyEntry.of(Kind.HEARD, node.books().nowSeconds(), statement.bytes()));
        observer.heard(statement.struct());
        node.dealings().heard(statement.struct(), about, contradicts);
        if (!node.isRestoring()) {
            spread(statement, about);
            if (statement.isLock()) {
                node.catchingUp().heard(about.lock);
            }
            if (contradicts) {
                spreading.warn(node.dealings().proof(statement.struct(), about), 1000 * node.nowSeconds());
            }
        }
    }

    @Override
    public void heardOfAncestor(Statement statement, Held about) {
        if (!node.isRestoring()) {
            node.write(MoneyEntry.of(Kind.ANCESTOR, node.nowSeconds(), statement.bytes()));
            node.catchingUp().watchParties(about.lock);
            if (!about.isRetired) {
                spread(statement, about);
            }
        }
    }

    private void spread(Statement statement, Held about) {
        long now = node.nowSeconds();
        spreading.add(
                statement.mark(about.lock),
                about,
                Urgency.of(statement, about, node.identity().peerId(), now),
                1000 * now);
    }

    @Override
    public void invalid(MoneyLock lock) {
        if (lock.graceSeconds() > node.terms().graceSecondsAt(lock.startSeconds())
                && node.weightMicros(lock.account()) > 0) {
            refusedGrace = lock;
        }
    }

    /** See {@link MoneyWarnings#refusedGrace}. */
    Optional<MoneyLock> refusedGrace() {
        return Optional.ofNullable(refusedGrace);
    }

    @Override
    public void waits(MoneyLock lock) {
        node.catchingUp().doubt(lock.account());
        exchange.waits(lock);
    }

    @Override
    public void refused(StatementRefusal reason) {
        observer.refused(reason);
    }
}
