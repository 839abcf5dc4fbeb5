package io.omerta.node.rent.payment;

import io.omerta.node.wallet.WalletText;
import io.omerta.node.wallet.WrongClock;
import io.omerta.protocol.money.node.DisputedIncome;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.OfflineReason;
import java.util.Optional;
import java.util.OptionalLong;

/** What the ledger can tell a consumer whose rental is refused. Each text is empty if there is nothing to say. */
final class LockAdvice {
    private LockAdvice() {}

    /** Why no lock is signed now. One with a wrong time would be declined, and tie up its money for the grace period. */
    static String obstacle(MoneyNode node) {
        return node.whyOffline().equals(Optional.of(OfflineReason.CLOCK))
                ? "nothing was locked: " + WrongClock.text(OptionalLong.empty())
                : AbsentPeers.witnesses(node);
    }

    /** Why less money is free than the owner may expect. */
    static String missingFunds(MoneyNode node) {
        long held = DisputedIncome.of(node).heldMicros();
        return held > 0 ? WalletText.held(held) : AbsentPeers.anchors(node);
    }
}
