package io.omerta.node.migration;

import io.omerta.node.membership.LocalMember;
import io.omerta.node.wallet.PastMoney;
import java.util.Optional;

/** A running node as one that may have been imported. */
public interface MigratingNode extends LocalMember {
    /** Empty unless the node was imported. */
    Optional<PastMoney> past();

    /** Empty unless the node lacks its base. */
    Optional<BaseWatch> baseWatch();

    @Override
    default boolean awaitsBase() {
        return baseWatch().isPresent();
    }

    @Override
    default Optional<String> baseWarning() {
        return baseWatch().map(BaseWatch::warning);
    }

    /** Empty unless the node has a base. */
    Optional<V3Migration> migration();

    /** Machines that run here, and would end with the node. */
    int machines();

    boolean isStopping();

    /** Ends the node, and asks whoever runs it to start it again. */
    void restart();
}
