package io.omerta.node.account;

import io.omerta.node.earnings.EarningsFile;
import io.omerta.node.ledger.V3Folder;
import io.omerta.node.membership.LocalMember;
import io.omerta.node.wallet.PastMoney;
import java.util.Optional;

/** A running node as the holder of its account. */
public interface AccountHolder extends LocalMember {
    /** Empty unless the node was imported. */
    Optional<PastMoney> past();

    EarningsFile earnings();

    V3Folder history();

    /** False until the neighbours have confirmed the computer's clock. */
    boolean guardsClock();
}
