package io.omerta.protocol.money.node;

import io.omerta.protocol.wire.PeerId;
import java.util.List;

/**
 * How far a node has caught up, for its owner.
 *
 * @param unverifiedAccounts those that have yet to be compared with the jury after a long absence
 * @param hasGap whether the node was ever offline for over a day, or joined that late
 * @param hasReports whether a juror has reported any balance since the node came online
 */
public record LedgerProgress(
        int accounts, int unverifiedAccounts, int waitingLocks, boolean hasGap, boolean hasReports) {
    public static LedgerProgress of(MoneyNode node) {
        List<PeerId> accounts = node.books().accounts().toList();
        return new LedgerProgress(
                accounts.size(),
                (int) accounts.stream().filter(node.catchUp()::isUnverified).count(),
                node.ledger().waiting().locks().size(),
                node.ledger().absences().hasGap(),
                node.catchUp().hasReports());
    }
}
