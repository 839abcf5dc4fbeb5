package io.omerta.protocol.money.node;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.money.Wallet.Charges;
import io.omerta.protocol.money.Wallet.Deal;
import io.omerta.protocol.money.Wallet.Step;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.Held.Shown;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the owner's {@link Wallet} from the books. */
final class WalletReading {
    private WalletReading() {}

    static Wallet wallet(MoneyNode node) {
        PeerId self = node.self();
        Books books = node.books();
        Settled counting = books.own();
        List<Deal> deals = new ArrayList<>();
        long locked = 0;
        long incoming = 0;
        for (Held held : node.ledger().held().all()) {
            boolean isIncome = held.lock.provider().equals(self);
            if (held.isAncestor() || (!isIncome && !held.lock.account().equals(self))) {
                continue;
            }
            Deal deal = deal(node, held, isIncome);
            deals.add(deal);
            Hash id = held.lock.id();
            long paid = counting.counts(id) ? counting.paidMicros(id) : 0;
            if (isIncome) {
                incoming += Math.max(0, deal.claimedMicros() - paid);
            } else {
                locked += Math.max(0, counting.capMicros(id) - deal.claimedMicros());
            }
        }
        deals.sort(Comparator.comparingLong((Deal deal) -> -deal.lock().startSeconds()));
        return new Wallet(
                Math.max(0, node.catchUp().disputes().spendableMicros()),
                node.setup().terms().stampMicros()
                        + node.setup().terms().feeMicros() * node.candidates().size(),
                locked,
                incoming,
                node.isAwake(),
                node.belief().leftMicros(node.clockSeconds()),
                deals,
                Wallet.Trusted.all(node.belief(), node.risk().trust().anchors(), node.clockSeconds()));
    }

    private static Deal deal(MoneyNode node, Held held, boolean isIncome) {
        Books books = node.books();
        Hash id = held.lock.id();
        Shown closing = held.claims().stream().filter(Shown::isLast).findFirst().orElse(null);
        if (closing == null) {
            boolean isLapsed = node.clockSeconds() + MoneyTerms.HOUR > held.lock.deadlineSeconds();
            return new Deal(
                    held.lock,
                    isIncome,
                    books.hasRival(id) ? Step.CONTESTED : isLapsed ? Step.LAPSED : Step.OPEN,
                    node.signatures().claims().claimedMicros(held.lock),
                    0);
        }
        // A claim for all of a lock leaves its owner nothing at once, and still waits its hour.
        boolean counts = books.own().counts(id)
                && books.own().capMicros(id) <= closing.worthMicros()
                && (!isIncome || books.own().paidMicros(id) >= closing.worthMicros());
        long from = countsFromSeconds(node, Math.max(held.receivedSeconds, closing.receivedSeconds()));
        return new Deal(
                held.lock,
                isIncome,
                counts ? Step.COUNTS : books.hasRival(id) ? Step.CONTESTED : Step.CLOSED,
                closing.worthMicros(),
                isIncome && from > held.lock.deadlineSeconds() ? 0 : from);
    }

    /** An hour that was cut by an absence begins anew. */
    private static long countsFromSeconds(MoneyNode node, long receivedSeconds) {
        List<long[]> awake = node.books().awakeSpans();
        long wokeSeconds = awake.isEmpty() ? receivedSeconds : awake.get(awake.size() - 1)[0];
        long from = Math.max(receivedSeconds, wokeSeconds) + MoneyTerms.HOUR;
        return from < node.clockSeconds() ? 0 : from;
    }

    /**
     * Those in the books count too: a restored chain may lack its last blocks, whose locks others have told of.
     *
     * @param locks of the peer's own account, as its chain records them
     */
    static Charges charges(MoneyNode node, List<Struct> locks) {
        Map<Hash, MoneyLock> own = new LinkedHashMap<>();
        locks.stream().map(node.ledger().reader()::lock).forEach(lock -> own.putIfAbsent(lock.id(), lock));
        for (Held held : node.ledger().held().all()) {
            Hash id = held.lock.id();
            if (held.lock.account().equals(node.self()) && node.books().isUncontested(id)) {
                own.putIfAbsent(id, held.lock);
            }
        }
        long fees = 0;
        long deposits = 0;
        for (MoneyLock lock : own.values()) {
            fees += lock.feesMicros(node.setup().terms());
            deposits +=
                    lock.holdsStamp(node.clockSeconds()) ? node.setup().terms().stampMicros() : 0;
        }
        return new Charges(fees, deposits);
    }
}
