package io.omerta.node.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UploadLimitTest {
    /** The limit is 100 datagrams a second. */
    @ParameterizedTest
    @CsvSource({"1, 100000, 100, 0", "100000, 1, 0, 100", "1, 1, 50, 50", "1, 100, 90, 10"})
    void ownAndRelayedTrafficShareTheRate(int ownEveryMillis, int relayedEveryMillis, int ownRate, int relayedRate) {
        UploadLimit limit = new UploadLimit(100_000);
        long nextAt = Long.MIN_VALUE;
        int own = 0;
        int relayed = 0;
        for (int millis = -10_000; millis < 10_000; millis++) { // System.nanoTime may be negative
            long now = millis * LossyPath.MILLI;
            if (millis % relayedEveryMillis == 0 && limit.admitRelayed(972, now)) {
                relayed++;
            }
            if (millis % ownEveryMillis == 0 && now >= nextAt) {
                nextAt = limit.charge(972, now);
                own++;
            }
        }
        assertEquals(ownRate, own / 20.0, 2);
        assertEquals(relayedRate, relayed / 20.0, 2);
    }
}
