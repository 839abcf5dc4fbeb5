package io.omerta.sim.economics.nodes.api;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import org.apiguardian.api.API;

/**
 * The next session of a VM that a member wants.
 *
 * @param budgetMicros the most that the member can lock, after the fee
 */
@API(status = API.Status.STABLE)
public record Job(long seconds, long budgetMicros) {
    public long costMicros(Offer offer) {
        return Price.ofSeconds(seconds, offer.priceMicros(), MoneyTerms.AMOUNT_MAX);
    }

    public boolean canPay(Offer offer) {
        return costMicros(offer) <= budgetMicros;
    }
}
