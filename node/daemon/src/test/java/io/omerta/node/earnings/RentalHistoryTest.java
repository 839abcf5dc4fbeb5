package io.omerta.node.earnings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.earnings.RentalHistory.Time;
import io.omerta.node.earnings.RentalRecord.Direction;
import io.omerta.node.wallet.Trade;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RentalHistoryTest {
    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
    private static final LocalDate DAY = LocalDate.of(2027, 3, 27);
    private static final long EVENING = DAY.atTime(23, 0).atZone(ZONE).toEpochSecond() * 1_000;

    @TempDir
    private Path folder;

    private final List<String> warnings = new ArrayList<>();

    private static RentalRecord rental(
            int vm, Direction direction, long since, long seconds, long micros, boolean runs) {
        Hash id = Hash.of(ByteBuffer.allocate(32).putInt(vm).array());
        return new RentalRecord(id, direction, PeerId.of(new byte[32]), since, seconds, micros, micros == 0, runs);
    }

    private static boolean report(RentalHistory history, RentalRecord rental) {
        return history.observe(List.of(rental), rental.sinceMillis() + rental.seconds() * 1_000, ZONE);
    }

    @Test
    void aRentalIsSpreadOverItsLocalDaysOfWhichOneHas23Hours() {
        RentalHistory history = new RentalHistory();

        assertTrue(report(history, rental(1, Direction.LENT, EVENING, 60, 0, true)));
        assertFalse(report(history, rental(1, Direction.LENT, EVENING, 26 * 3_600, 0, true)));

        assertEquals(new Time(3_600, 0), history.on(DAY));
        assertEquals(new Time(23 * 3_600, 0), history.on(DAY.plusDays(1)));
        assertEquals(new Time(2 * 3_600, 0), history.on(DAY.plusDays(2)));
        assertEquals(new Time(26 * 3_600, 0), history.free());
        assertEquals(Time.NONE, history.paid());
    }

    @Test
    void afterARestartARentalCountsOnceAndShowsWhatWasSettled() throws IOException {
        EarningsFile before = EarningsFile.open(folder, warnings::add);
        before.rentals()
                .observe(
                        List.of(
                                rental(1, Direction.USED, EVENING, 100, 900, true),
                                rental(1, Direction.LENT, EVENING, 40, 0, true)),
                        EVENING + 100_000,
                        ZONE);
        before.save();

        RentalHistory after = EarningsFile.open(folder, warnings::add).rentals();
        RentalRecord settled = rental(1, Direction.USED, EVENING, 120, 800, false);
        after.observe(List.of(settled), EVENING + 7 * 86_400_000L, ZONE);

        assertEquals(new Time(40, 120), after.on(DAY));
        assertTrue(after.latest(9).containsAll(List.of(settled, rental(1, Direction.LENT, EVENING, 40, 0, false))));
        assertEquals(List.of(), warnings);
    }

    @Test
    void yearsOfRentalsKeepTheirSumInAFileOfBoundedSize() throws IOException {
        EarningsFile file = EarningsFile.open(folder, warnings::add);
        for (int vm = 0; vm < 3_000; vm++) {
            report(file.rentals(), rental(vm, Direction.USED, EVENING + vm * 43_200_000L, 10, 5, false));
        }
        report(file.rentals(), rental(2_000, Direction.USED, EVENING + 2_000 * 43_200_000L, 10, 5, false));
        file.save();

        assertEquals(new Time(0, 30_000), file.rentals().paid());
        assertEquals(RentalHistory.ENDED_MAX, file.rentals().latest(3_000).size());
        assertTrue(Files.size(folder.resolve(EarningsFile.NAME)) < 100_000);
    }

    @Test
    void aLongRentalThatIsMissingForAMomentOutlastsManyShortOnes() {
        RentalHistory history = new RentalHistory();
        List<RentalRecord> all = new ArrayList<>(List.of(rental(0, Direction.USED, EVENING, 9_000, 0, true)));
        for (int vm = 1; vm < 300; vm++) {
            all.add(rental(vm, Direction.LENT, EVENING + vm * 10_000L, 5, 0, false));
        }

        for (List<RentalRecord> reported : List.of(all, List.<RentalRecord>of(), all)) {
            history.observe(reported, EVENING + 9_000_000, ZONE);
        }

        assertEquals(new Time(299 * 5, 9_000), history.free());
    }

    @Test
    void aFileOfVersion1IsRead() throws IOException {
        Files.writeString(
                folder.resolve(EarningsFile.NAME),
                """
                {"version":1,"history":{"dropped_millis":0,"free":{"seconds_lent":0,"seconds_used":0},
                "paid":{"seconds_lent":9,"seconds_used":0},"days":{"2027-03-27":{"seconds_lent":9,"seconds_used":0}},
                "rentals":[{"vm":"%1$s","direction":"lent","peer":"%1$s","since_millis":5,"seconds":9,"micros":7,"free":false,"running":false}]},
                "v2":{"past_until_seconds":3,"past_income":{"rental_micros":1,"rental_seconds":2,"other_micros":3},
                "past_spending":{"rental_micros":0,"rental_seconds":0,"other_micros":0},
                "deals":{"%1$s":{"rental_micros":7,"rental_seconds":9,"other_micros":0,"income":true,"kept_until_seconds":99}}}}
                """
                        .formatted("00".repeat(32)));

        EarningsFile file = EarningsFile.open(folder, warnings::add);

        assertEquals(
                List.of(rental(0, Direction.LENT, 5, 9, 7, false)),
                file.rentals().latest(9));
        assertEquals(new Time(9, 0), file.rentals().on(DAY));
        assertEquals(new Trade(8, 11, 3), file.deals().income(lock -> Long.MAX_VALUE));
    }

    @Test
    void aFileThatCannotBeOpenedStopsNoNodeAndReplacesNoEarlierOne() throws IOException {
        Path earlier = Files.writeString(folder.resolve("earnings.unreadable"), "{\"version\":2}");
        Files.createDirectory(folder.resolve(EarningsFile.NAME));

        assertEquals(
                List.of(), EarningsFile.open(folder, warnings::add).rentals().latest(9));

        assertEquals("{\"version\":2}", Files.readString(earlier));
        assertTrue(warnings.toString().contains("is now " + earlier + ".2;"), warnings::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{\"version\":1,\"hist",
                "\0\0\0{\177\177\177\177",
                "{\"version\":2}",
                "{\"version\":1,\"history\":[]}"
            })
    void anUnreadableFileIsSetAsideWithAWarning(String text) throws IOException {
        Files.writeString(folder.resolve(EarningsFile.NAME), text);

        assertEquals(
                List.of(), EarningsFile.open(folder, warnings::add).rentals().latest(9));

        assertEquals(text, Files.readString(folder.resolve("earnings.unreadable")));
        assertEquals(1, warnings.size());
    }
}
