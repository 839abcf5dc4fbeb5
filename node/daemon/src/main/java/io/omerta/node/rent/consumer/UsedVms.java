package io.omerta.node.rent.consumer;

import io.omerta.node.earnings.RentalRecord;
import io.omerta.node.rent.payment.Payment;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The VMs that this node rents, or has rented in the last day, for its history of rentals. */
public final class UsedVms {
    /** By so much a receipt, or the stored end of a lease, may lag. */
    private static final long SLACK_SECONDS = 60;

    private UsedVms() {}

    /** Without those that never ran. */
    public static List<RentalRecord> of(Rentals rentals, long nowMillis) {
        return rentals.list().stream()
                .flatMap(rented -> describe(rentals.rental(rented), nowMillis).stream())
                .toList();
    }

    private static Optional<RentalRecord> describe(Rental rental, long nowMillis) {
        OptionalLong started = rental.startedMillis();
        Payment.Standing standing = rental.standing();
        if (started.isEmpty() || standing.stage() == Payment.Stage.LOCKING) {
            return Optional.empty();
        }
        Rented rented = rental.rented();
        boolean runs = standing.stage() == Payment.Stage.RUNNING;
        long micros = rental instanceof PaidRental paid && standing.stage() != Payment.Stage.OVER
                ? paid.signedMicros()
                : standing.paidMicros();
        long ageSeconds = Math.max(0, nowMillis - started.getAsLong()) / 1_000;
        RentalState.Term term = rental.current();
        long leasedSeconds = Math.max(0, term.untilMillis() - started.getAsLong()) / 1_000;
        long seconds = rented.microsPerHour() > 0
                ? paidSeconds(micros, rented.microsPerHour(), term.microsPerHour(), runs)
                : runs ? leasedSeconds : 0;
        return Optional.of(new RentalRecord(
                rented.session(),
                RentalRecord.Direction.USED,
                rented.provider(),
                started.getAsLong(),
                Math.min(term.seconds(), ranSeconds(seconds, ageSeconds, runs)),
                micros,
                rented.microsPerHour() == 0,
                runs));
    }

    /**
     * A VM may have ended while this node was away, and still seem to run for a moment afterwards, so its age alone would count the whole
     * absence. After its end the age means nothing.
     *
     * @param coveredSeconds by its price or its lease
     */
    static long ranSeconds(long coveredSeconds, long ageSeconds, boolean runs) {
        return runs ? Math.min(ageSeconds, coveredSeconds + SLACK_SECONDS) : coveredSeconds;
    }

    /** If renewals have changed the price: the longest time while it runs, and the shortest afterwards. */
    private static long paidSeconds(long micros, long firstRateMicros, long lastRateMicros, boolean runs) {
        long rate = runs ? Math.min(firstRateMicros, lastRateMicros) : Math.max(firstRateMicros, lastRateMicros);
        return (long) (micros * 3_600.0 / Math.max(1, rate));
    }
}
