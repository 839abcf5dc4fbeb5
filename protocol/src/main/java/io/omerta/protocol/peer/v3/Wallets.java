package io.omerta.protocol.peer.v3;

import io.omerta.protocol.money.Amounts;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads the owner's money from a node. */
record Wallets(PeerId self, LedgerNode node, Deals deals, StoredTrust trust, OwnAccount own) {
    /** See {@link Readings#account}. */
    AccountSummary summary(int transfersMax, Map<Hash, Long> signedMicros) {
        UnaryOperator<Transfer> withReceipts = lock -> lock.signedAtLeast(signedMicros.getOrDefault(lock.id(), 0L));
        Account account = node.history().ledger().account(self);
        List<Transfer> unsettled = own.unsettled().stream().map(withReceipts).toList();
        List<Transfer> received = of(unsettled, Transfer::payee);
        List<Transfer> open = of(unsettled, Transfer::payer).stream()
                .filter(transfer -> transfer.state() == Transfer.State.OPEN)
                .toList();
        OwnAccount.Sums sums = own.sums();
        Turnover spending = sums.spending();
        for (Transfer lock : open) {
            spending = spending.changed(lock, 0, lock.signedMicros());
        }
        Account firm = node.history().firm().account(self);
        long undecidedMicros =
                account.grantMicros() + account.carriedMicros() - firm.grantMicros() - firm.carriedMicros();
        return new AccountSummary(
                account.balanceMicros(),
                node.spendableMicros(),
                Math.max(0, account.balanceMicros() - own.unfirmMicros() - undecidedMicros),
                sum(open, lock -> lock.amountMicros() - lock.signedMicros()),
                sum(received, Transfer::signedMicros),
                sum(received, Transfer::waitingMicros),
                debtMicros(),
                account.grantMicros(),
                account.carriedMicros(),
                sums.income(),
                spending,
                account.counted() * node.history().terms().feeMicros(),
                Stream.concat(
                                own.recent(transfersMax).stream().map(withReceipts),
                                unsettled.stream().limit(transfersMax))
                        .distinct()
                        .sorted(Comparator.comparingLong(Transfer::timeMillis).reversed())
                        .toList());
    }

    /** What the account lacks for its waiting entries and their fees. */
    long debtMicros() {
        History history = node.history();
        Account account = history.ledger().account(self);
        long neededMicros = history.ledger().chain(self, account.length() - account.counted()).stream()
                .mapToLong(
                        item -> Amounts.plus(item.costMicros(), history.terms().feeMicros()))
                .reduce(0, Amounts::plus);
        return Math.max(0, neededMicros - account.balanceMicros());
    }

    private List<Transfer> of(List<Transfer> transfers, Function<Transfer, PeerId> side) {
        return transfers.stream()
                .filter(transfer -> side.apply(transfer).equals(self))
                .toList();
    }

    private static long sum(List<Transfer> transfers, ToLongFunction<Transfer> micros) {
        return transfers.stream().mapToLong(micros).reduce(0, Amounts::plus);
    }

    /** Payments without a session are in the sums, but are no deals. */
    Wallet wallet(long nowSeconds) {
        AccountSummary summary = summary(0, Collections.emptyMap());
        return new Wallet(
                summary.freeMicros(),
                node.keptMicros(),
                summary.lockedMicros(),
                summary.incomingMicros(),
                trust.belief().leftMicros(nowSeconds),
                deals.all().stream()
                        .map(this::read)
                        .sorted(Comparator.comparingLong(deal -> -deal.lock().startSeconds()))
                        .toList(),
                Wallet.Trusted.all(trust.belief(), trust.anchors(nowSeconds), nowSeconds));
    }

    private Wallet.Deal read(Deals.Deal deal) {
        History history = node.history();
        MoneyLock lock = deal.lock();
        Fact.Outcome outcome = (Fact.Outcome) history.slots().winner(new Slot(lock.account(), lock.id(), true));
        Wallet.Step step;
        if (!history.ledger().isOnChain(lock.id())) {
            step = Wallet.Step.CONTESTED;
        } else if (outcome == null) {
            step = Wallet.Step.OPEN;
        } else {
            step = history.ledger().counts(lock.id()) ? Wallet.Step.COUNTS : Wallet.Step.CLOSED;
        }
        long claimed = outcome == null
                ? deal.totalMicros()
                : Math.max(outcome.totalMicros(), history.ledger().promisedMicros(lock.id()));
        return new Wallet.Deal(lock, lock.provider().equals(self), step, claimed);
    }
}
