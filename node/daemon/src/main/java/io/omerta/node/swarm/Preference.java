package io.omerta.node.swarm;

import io.omerta.protocol.job.ProviderOrder;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.wire.PeerId;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How a node chooses providers at present.
 *
 * @param risks for {@link ProviderOrder#BY_RISK} only
 */
public record Preference(
        ProviderOrder order, Predicate<PeerId> isAdmitted, BalancePrice ownPrice, @Nullable ProviderRisks risks) {
    public static final Preference CHEAPEST =
            new Preference(ProviderOrder.CHEAPEST, provider -> true, BalancePrice.START);

    public Preference(ProviderOrder order, Predicate<PeerId> isAdmitted, BalancePrice ownPrice) {
        this(order, isAdmitted, ownPrice, null);
    }

    /** Where prices follow balances, a renewal may cost more than the first session. */
    public boolean acceptsRises() {
        return order != ProviderOrder.CHEAPEST;
    }
}
