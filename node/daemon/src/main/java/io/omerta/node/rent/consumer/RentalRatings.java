package io.omerta.node.rent.consumer;

import io.omerta.node.rent.payment.ProviderFaults;
import io.omerta.node.swarm.ProviderRecords;
import io.omerta.protocol.job.ProviderOrder;
import io.omerta.protocol.job.ProviderRecord;

/** Enters in a provider's record how a rental has ended. */
final class RentalRatings {
    private final ProviderRecords records;

    RentalRatings(ProviderRecords records) {
        this.records = records;
    }

    /** @param problem why its last session has ended; empty if it ended in order */
    void ended(Tenancy tenancy, RentalState.Term term, String problem, long nowMillis) {
        Rented rented = tenancy.rented;
        boolean isDue = nowMillis >= rented.sinceMillis() + term.seconds() * 1_000;
        // Silence is no failure by itself, since the outage may be this node's.
        boolean isInOrder = !tenancy.wasGivenUpSilent && (tenancy.unwanted || problem.isEmpty() || isDue);
        if (isInOrder
                || ProviderFaults.include(problem)
                || (records.preference().order() != ProviderOrder.CHEAPEST
                        && problem.startsWith(ProviderFaults.HALTED))) {
            records.add(rented.provider(), isInOrder ? ProviderRecord.COMPLETED : ProviderRecord.failure(nowMillis));
        }
    }
}
