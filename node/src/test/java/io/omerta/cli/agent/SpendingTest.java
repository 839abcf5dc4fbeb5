package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.node.rent.Credits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpendingTest {
    private static final long HOUR_SECONDS = 3_600;

    @TempDir
    private Path folder;

    private long now = Duration.ofDays(20_000).toMillis();
    private Spending spending;

    @BeforeEach
    void begin() {
        spending = spending(10);
    }

    private Spending spending(long credits) {
        return new Spending(folder.resolve("agents").resolve("spent.json"), credits * Credits.MICROS, () -> now);
    }

    @Test
    void aCancelledCallStillWritesDownWhatCameOfIt() throws IOException {
        Thread.currentThread().interrupt();
        try {
            assertEquals(Credits.MICROS, spending.reserve("a", HOUR_SECONDS, Credits.MICROS));
            assertEquals(8_999_000, spending.leftMicros());
        } finally {
            boolean unused = Thread.interrupted();
        }
    }

    @Test
    void whatAMachineMayCostIsLeftOverByTheOthers() throws IOException {
        assertEquals(3 * Credits.MICROS, spending.reserve("a", 2 * HOUR_SECONDS, 3 * Credits.MICROS));
        assertEquals(3_997_000, spending.leftMicros(), "two hours may take three locks");
        assertEquals(1_997_000, spending.reserve("b", 2 * HOUR_SECONDS, Long.MAX_VALUE));
        ToolException none = assertThrows(ToolException.class, () -> spending.reserve("c", 1, Long.MAX_VALUE));
        assertEquals(
                "agents may spend 10 credits in 24 hours, and 0 are left; release a VM, rent for a shorter time, or ask the"
                        + " owner of this node, who sets the limit with --spend",
                none.getMessage());
    }

    @Test
    void theLargestLimitIsCountedToo() throws IOException {
        Spending rich = spending(2_000_000_000);
        assertEquals(1_000_000_000 * Credits.MICROS - 1_500, rich.reserve("a", 2 * HOUR_SECONDS, Long.MAX_VALUE));
        assertEquals(0, rich.leftMicros());
    }

    @Test
    void aFreeVmHasNoFeeAndAFileWithoutFeesIsRead() throws IOException {
        assertEquals(0, spending.reserve("free", HOUR_SECONDS, 0));
        assertEquals(10 * Credits.MICROS, spending.leftMicros());

        Files.writeString(
                folder.resolve("agents/spent.json"),
                "{\"old\": {\"sinceMillis\": " + now + ", \"millis\": 3600000, \"microsPerHour\": 1000000}}");
        assertEquals(9 * Credits.MICROS, spending.leftMicros());
    }

    @Test
    void theCheaperPriceThatWasFoundCounts() throws IOException {
        long unused = spending.reserve("reservation", HOUR_SECONDS, Long.MAX_VALUE);
        spending.rented("reservation", "machine", 2 * Credits.MICROS);
        assertEquals(7_999_000, spending.leftMicros());
        assertEquals(List.of("machine"), spending.machines());
    }

    @Test
    void aMachineThatWasNotHadCostsNothing() throws IOException {
        long unused = spending.reserve("reservation", HOUR_SECONDS, Long.MAX_VALUE);
        spending.dropped("reservation");
        assertEquals(10 * Credits.MICROS, spending.leftMicros());
    }

    @Test
    void anEndedVmCountsWithItsCostHoweverLateThatIsKnown() throws IOException {
        long unused = spending.reserve("machine", 2 * HOUR_SECONDS, 4 * Credits.MICROS);
        String unusedKey = spending.extend("machine", HOUR_SECONDS, Credits.MICROS);
        now += Duration.ofMinutes(90).toMillis();
        spending.ended(Map.of("machine", Credits.MICROS, "of the owner", Credits.MICROS));
        assertEquals(9 * Credits.MICROS, spending.leftMicros());
        now += Duration.ofHours(5).toMillis();
        spending.ended(Map.of("machine", Credits.MICROS));
        assertEquals(9 * Credits.MICROS, spending.leftMicros(), "counted twice");
        assertEquals(List.of("machine"), spending.machines());
    }

    @Test
    void theCostOfALongRentalCountsOnlyAsFarAsItsTimeStillDoes() throws IOException {
        long unused = spending.reserve("machine", 20 * HOUR_SECONDS, Credits.MICROS / 4);
        String unusedKey = spending.extend("machine", 12 * HOUR_SECONDS, Credits.MICROS / 4);
        now += Duration.ofHours(32).toMillis();

        for (int call = 0; call < 2; call++) {
            spending.ended(Map.of("machine", 8 * Credits.MICROS));
            assertEquals(6_977_000, spending.leftMicros());
        }
    }

    @Test
    void startingAgainDoesNotRenewTheLimitAndADayDoes() throws IOException {
        long unused = spending.reserve("machine", HOUR_SECONDS, 6 * Credits.MICROS);
        assertEquals(3_999_000, spending(10).leftMicros());
        assertEquals(0, spending(5).leftMicros(), "the owner has lowered it");
        now += Spending.SPAN.toMillis() + 1;
        assertEquals(10 * Credits.MICROS, spending(10).leftMicros());
    }

    @Test
    void aMachineThatIsRentedForLongerThanADayCountsUntilItEnds() throws IOException {
        long unused = spending.reserve("machine", 48 * HOUR_SECONDS, Credits.MICROS / 10);
        now += Duration.ofHours(30).toMillis();
        assertEquals(List.of("machine"), spending.machines());
    }

    @Test
    void aJobCountsWithItsSumHoweverLongItRunsAndThenForADayWithItsCost() throws IOException {
        spending.reserveSum("key", 8 * Credits.MICROS);
        spending.jobStarted("key", "abc", 8 * Credits.MICROS);
        now += Duration.ofDays(3).toMillis();
        assertEquals(2 * Credits.MICROS, spending.leftMicros());
        spending.jobSettled("abc", OptionalLong.of(Credits.MICROS));
        assertEquals(9 * Credits.MICROS, spending.leftMicros());
        now += Spending.SPAN.toMillis() + 1;
        assertEquals(10 * Credits.MICROS, spending.leftMicros());
    }
}
