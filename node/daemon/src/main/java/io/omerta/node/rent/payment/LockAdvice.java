package io.omerta.node.rent.payment;

import io.omerta.node.wallet.WalletText;
import io.omerta.protocol.money.node.DisputedIncome;
import io.omerta.protocol.money.node.MoneyNode;

/** What the ledger can tell a consumer whose rental is refused. The text is empty if there is nothing to say. */
final class LockAdvice {
    private LockAdvice() {}

    /** Why less money is free than the owner may expect. */
    static String missingFunds(MoneyNode node) {
        long held = DisputedIncome.of(node).heldMicros();
        return held > 0 ? WalletText.held(held) : AbsentPeers.anchors(node);
    }
}
