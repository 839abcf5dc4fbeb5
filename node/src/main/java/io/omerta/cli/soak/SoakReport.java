package io.omerta.cli.soak;

import java.util.ArrayList;
import java.util.List;

/**
 * What a soak has done and found.
 *
 * @param outcome held, violated or inconclusive
 * @param loadSeconds from the start of the load to the end of its last step
 * @param histories how many nodes' disks were checked at the end
 * @param doubts why it is not "held" even without a violation
 */
public record SoakReport(
        String outcome,
        SoakSettings settings,
        long loadSeconds,
        Pairs pairs,
        Payments payments,
        Rentals rentals,
        Kills kills,
        int histories,
        List<String> violations,
        List<String> doubts) {
    /** @param neverNeighbours pairs of nodes that were connected at none of the moments when the soak looked */
    public record Pairs(int all, int neverNeighbours) {}

    /**
     * @param retried acknowledged ones that took more than one request
     * @param paidUnanswered those of them that a request without that answer had paid
     * @param toStrangers acknowledged ones whose payee was no neighbour of the payer
     */
    public record Payments(int planned, int acknowledged, int retried, int paidUnanswered, int toStrangers) {}

    /** @param paid the others have ended before their first receipt */
    public record Rentals(int planned, int ran, int paid) {}

    /** The last two count the victims that were in such a role in a running rental. */
    public record Kills(int planned, int done, int ofWitnesses, int ofConsumers, int ofProviders) {}

    /** In what a soak has done too little to be "held". A rental may come to nothing while one of its parties is dead. */
    static List<String> shortfalls(Pairs pairs, Payments payments, Rentals rentals, Kills kills) {
        List<String> found = new ArrayList<>();
        if (pairs.neverNeighbours() == 0) {
            found.add("all nodes were neighbours; raise --nodes or lower --neighbours");
        }
        if (payments.acknowledged() < payments.planned()) {
            found.add("only " + payments.acknowledged() + " of " + payments.planned() + " payments were acknowledged");
        }
        if (rentals.ran() * 2 < rentals.planned()) {
            found.add("only " + rentals.ran() + " of " + rentals.planned() + " rentals got their VMs");
        } else if (rentals.planned() > 0 && rentals.paid() == 0) {
            found.add("no rental was paid for; raise --rentals");
        }
        if (kills.done() < kills.planned()) {
            found.add("only " + kills.done() + " of " + kills.planned() + " kills were done");
        }
        return found;
    }
}
