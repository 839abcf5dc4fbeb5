package io.omerta.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.stream.Bottleneck.Link;
import io.omerta.node.stream.Bottleneck.Result;
import io.omerta.node.transfer.UploadLimit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In virtual time, with stalls such as a busy computer has. */
class GoodputTest {
    private static final long SEED = Long.getLong("omerta.goodput.seed", 23);
    private static final double JITTER_MILLIS = 10;

    /** The most of a link's rate that TCP can deliver. */
    private static final double TCP_SHARE = 1_448 / 1_500.0;

    private static Bottleneck clean(double mbit, double roundTripMillis, double queueMillis) {
        return new Bottleneck(new Link(mbit, roundTripMillis, queueMillis, 0, 0, 0, JITTER_MILLIS), SEED);
    }

    @ParameterizedTest
    @CsvSource({
        "50, 250, 250, 0, 0, 0, 0.85",
        "200, 100, 100, 0, 0, 0, 0.85",
        "300, 100, 100, 0, 0, 0, 0.85",
        "20, 100, 100, 0.02, 0, 0, 0.9",
        "20, 250, 250, 0.01, 0, 0, 0.8",
        "20, 100, 100, 0.08, 0, 0, 0.6",
        "20, 20, 50, 0, 0.05, 30, 0.85",
        "30, 40, 60, 0, 0.1, 50, 0.85"
    })
    void oneStreamFillsThePath(
            double mbit, int roundTrip, int queue, double loss, double reordered, int late, double share) {
        Link link = new Link(mbit, roundTrip, queue, loss, reordered, late, JITTER_MILLIS);
        int seconds = mbit > 100 ? 3 : 12;
        Result result = new Bottleneck(link, SEED).withStream().measure(seconds, seconds);
        System.out.println(link + " " + result);
        assertTrue(result.mbit().get(0) >= share * TCP_SHARE * mbit, result.toString());
    }

    @Test
    void aShortQueueIsNotTakenForRadioLoss() {
        Result result = clean(20, 100, 20).withStream().withCubic().measure(10, 30);
        assertTrue(result.dropped() < 0.03 && result.mbit().get(0) > 10, result.toString());
    }

    @Test
    void tcpKeepsAShare() {
        Result result = clean(20, 20, 50).withStream().withCubic().measure(5, 20);
        assertTrue(result.mbit().get(1) > 4, result.toString());
    }

    @ParameterizedTest
    @CsvSource({"20, 20, 250", "40, 200, 100"})
    void aLongQueueIsNotFilled(int mbit, int roundTrip, int delayMax) {
        Result result = clean(mbit, roundTrip, 1_000).withStream().measure(5, 10);
        assertTrue(result.queueMillis() < delayMax, result.toString());
    }

    @Test
    void uploadsShareTheLimitAndLeaveTheModemsQueueEmpty() {
        UploadLimit limit = new UploadLimit(2_000_000);
        Bottleneck modem = clean(20, 20, 1_000);
        for (int provider = 0; provider < 4; provider++) {
            modem.withStream(limit);
        }
        Result result = modem.measure(3, 10);
        result.mbit().forEach(mbit -> assertEquals(16 * 1_148 / 1_228.0 / 4, mbit, 0.2, result.toString()));
        assertTrue(result.queueMillis() < 5, result.toString());

        limit.set(0);
        assertTrue(modem.measure(5, 5).queueMillis() > 500);
    }

    @Test
    void aWindowIsLargeOnlyWhileItsStreamIsFast() {
        long roundTrip = 100_000_000;
        WindowSize window = new WindowSize();
        long carried = 0;
        for (int round = 1; round <= 60; round++) {
            boolean fast = round > 20 && round <= 40;
            carried += fast ? 2 << 20 : 100_000;
            int bytes = window.bytes(carried, roundTrip, round * roundTrip);
            if (round % 20 == 0) {
                assertEquals(fast ? 4 << 20 : 1 << 20, bytes);
            }
        }
    }
}
