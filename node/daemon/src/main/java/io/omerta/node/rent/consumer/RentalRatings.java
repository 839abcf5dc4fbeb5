package io.omerta.node.rent.consumer;

import io.omerta.node.rent.payment.Payment;
import io.omerta.node.rent.payment.ProviderFaults;
import io.omerta.node.swarm.Blame;
import io.omerta.node.swarm.ProviderRecords;
import io.omerta.protocol.job.ProviderOrder;
import io.omerta.protocol.job.ProviderRecord;

/** Enters in a provider's record how a rental has ended, and says how far the provider is to blame. */
final class RentalRatings {
    /** A VM that ends so close to the end of its lock or lease has run out. */
    private static final long END_MILLIS = 60_000;

    private final ProviderRecords records;

    RentalRatings(ProviderRecords records) {
        this.records = records;
    }

    void ended(Tenancy tenancy, Rental rental, long nowMillis) {
        Rented rented = tenancy.rented;
        String problem = rental.standing().problem();
        boolean isDue = nowMillis >= rented.sinceMillis() + rental.current().seconds() * 1_000;
        // Silence is no failure by itself, since the outage may be this node's.
        boolean isInOrder = !tenancy.wasGivenUpSilent && (tenancy.unwanted || problem.isEmpty() || isDue);
        ProviderOrder order = records.preference().order();
        // A provider can tell a poweroff from a crash, but one that kills its VMs would always report the first.
        Blame blame =
                isDue || (tenancy.unwanted && problem.isEmpty()) ? Blame.NONE : ofEnd(rental, Blame.PRIVATE, nowMillis);
        boolean hasFailed = (order == ProviderOrder.BY_RISK && blame != Blame.NONE)
                || (!isInOrder
                        && (ProviderFaults.include(problem)
                                || (order != ProviderOrder.CHEAPEST && problem.startsWith(ProviderFaults.HALTED))));
        if (hasFailed || isInOrder) {
            records.add(
                    rented.provider(),
                    hasFailed ? ProviderRecord.failure(nowMillis) : ProviderRecord.COMPLETED,
                    blame,
                    rented.sinceMillis());
        }
    }

    /** For a VM that a job has lost. A job never shuts one down. If one still answers, its commands fail, which the job may have caused. */
    static Blame ofJob(Rental rental, boolean isSilent, long nowMillis) {
        if (rental.standing().stage().compareTo(Payment.Stage.RUNNING) > 0) {
            return ofEnd(rental, Blame.PUBLIC, nowMillis);
        }
        return rental.wasHeldUp() ? Blame.NONE : isSilent ? Blame.PUBLIC : Blame.PRIVATE;
    }

    /** A provider chooses the reason that it gives, so every early end counts at least for this node. */
    private static Blame ofEnd(Rental rental, Blame ofHalt, long nowMillis) {
        String problem = rental.standing().problem();
        if (rental.wasHeldUp()) {
            return Blame.NONE;
        } else if (ProviderFaults.include(problem)) {
            return Blame.PUBLIC;
        } else if (nowMillis > rental.current().untilMillis() - END_MILLIS) {
            return Blame.NONE;
        }
        return problem.startsWith(ProviderFaults.HALTED) || problem.startsWith(FreeRental.OVER)
                ? ofHalt
                : Blame.PRIVATE;
    }
}
