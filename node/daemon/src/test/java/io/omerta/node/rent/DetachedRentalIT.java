package io.omerta.node.rent;

import static io.omerta.node.rent.RentingPair.CONSUMER;
import static io.omerta.node.rent.RentingPair.PRICE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.rent.payment.Payment.Stage;
import io.omerta.node.swarm.Fleet;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.rental.Metering;
import io.omerta.protocol.wire.Hash;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Live peers without meters: a VM runs on its provider's credit while the consumer's node is down. */
class DetachedRentalIT {
    private static final long HOUR = 3_600;
    private static final long MICROS_PER_SECOND = PRICE / HOUR;

    @TempDir
    Path folder;

    private static Metering metering(RentingPair pair) {
        return pair.payment.metering(pair.rental.current().session()).orElseThrow();
    }

    private static void stayDown(RentingPair pair, Duration time) throws Exception {
        long backNanos = pair.clock.wallNanos() + time.toNanos();
        pair.crash(CONSUMER);
        pair.passWithoutConsumer(backNanos);
        pair.start(CONSUMER);
    }

    private static long release(RentingPair pair) throws Exception {
        pair.await(() -> {
            pair.rental.look(false);
            return pair.rental.standing().stage() == Stage.OVER && pair.earnedMicros() >= 0;
        });
        assertEquals(pair.earnedMicros(), pair.rental.standing().paidMicros());
        return pair.earnedMicros();
    }

    @Test
    void theFetchThatEndsAJobPaysForTheWholeAbsence() throws Exception {
        try (RentingPair pair = new RentingPair(folder, HOUR)) {
            pair.lookUntil(() -> pair.rental.leave() == Fleet.Leave.GOES_ON);
            Hash session = pair.rental.current().session();

            stayDown(pair, Duration.ofMinutes(30));
            assertTrue(metering(pair).signedMicros() < 180 * MICROS_PER_SECOND);
            pair.payment.fetched(session);

            assertEquals(1_830, (double) release(pair) / MICROS_PER_SECOND, 30);
        }
    }

    @Test
    void aRenewalWaitsForTheFetchAndItsSessionGetsCreditToo() throws Exception {
        try (RentingPair pair = new RentingPair(folder, 3 * HOUR)) {
            pair.lookUntil(() ->
                    pair.rental.leave() == Fleet.Leave.GOES_ON || metering(pair).isAnswered());
            Hash first = pair.rental.current().session();

            stayDown(pair, Duration.ofMinutes(40));
            pair.lookUntil(() -> metering(pair).isStopping());
            pair.payment.fetched(first);
            pair.lookUntil(() -> !pair.rental.current().session().equals(first)
                    && metering(pair).isDetached()
                    && metering(pair).isCovered());

            assertEquals(2_430, (double) release(pair) / MICROS_PER_SECOND, 30);
        }
    }

    @Test
    void aCreditThatIsTooShortIsReportedWithItsLength() throws Exception {
        try (RentingPair pair = new RentingPair(folder, HOUR)) {
            pair.orderProvider(new PeerCommand.Trust(pair.id(CONSUMER), PRICE / 2).toInput());

            pair.lookUntil(() -> pair.rental.leave() == Fleet.Leave.TOO_SHORT);

            assertEquals(1_800_000, (double) metering(pair).aloneMillis(), 90_000);
        }
    }
}
