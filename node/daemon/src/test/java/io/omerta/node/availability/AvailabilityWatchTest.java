package io.omerta.node.availability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.node.platform.HostSensors;
import io.omerta.node.platform.SystemSensors;
import java.io.File;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AvailabilityWatchTest implements HostSensors {
    private static final ZonedDateTime NOW = Instant.EPOCH.atZone(ZoneOffset.UTC);

    private boolean onBattery;
    private double load;

    @Override
    public boolean isOnBattery() {
        return onBattery;
    }

    @Override
    public double otherLoadPercent() {
        return load;
    }

    private static AvailabilityWatch watch(String hours, boolean onBattery, int load, Supplier<HostSensors> sensors) {
        return new AvailabilityWatch(
                () -> new AvailabilityWatch.Rules(DailyHours.parse(hours), onBattery, load), sensors);
    }

    @Test
    void runningVmsAreForbiddenOnlyOneNoticeBeforeTheHoursEndOrBySensors() {
        AvailabilityWatch watch = watch("22:00-07:00", false, 100, () -> this);
        assertFalse(watch.forbids(NOW.withHour(6).withMinute(59), 25));
        assertTrue(watch.forbids(NOW.withHour(6).withMinute(59).withSecond(35), 25));
        assertTrue(watch.forbids(NOW.withHour(12), 25));
        onBattery = true;
        watch.sample();
        assertTrue(watch.forbids(NOW, 25));
    }

    private static boolean isOpenAfter(AvailabilityWatch watch, int samples) {
        for (int i = 0; i < samples; i++) {
            watch.sample();
        }
        return watch.at(NOW).isOpen();
    }

    @ParameterizedTest
    @CsvSource({
        "22:00-07:00, 2026-01-05T21:59, 0",
        "22:00-07:00, 2026-01-05T22:00, 540",
        "22:00-07:00, 2026-01-05T06:50, 10",
        "22:00-07:00, 2026-01-05T06:51, 0",
        "9:00 - 17:00, 2026-01-05T08:00, 0",
        "9:00 - 17:00, 2026-01-05T18:00, 0",
        "18:00-24:00, 2026-01-05T23:00, 60",
        "22:00-07:00, 2026-03-28T22:00, 480",
        "22:00-07:00, 2026-10-24T22:00, 600"
    })
    void anOfferEndsWithItsHoursInRealTime(String hours, LocalDateTime time, long minutesLeft) {
        Availability now = watch(hours, true, 100, () -> this).at(time.atZone(ZoneId.of("Europe/Berlin")));
        assertEquals(minutesLeft * 60, now.secondsLeft());
        assertEquals(minutesLeft > 0, now.isOpen());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "22-7", "10pm-7am", "25:00-07:00", "07:00-07:00", "23:58-00:03", "08:60-09:00"})
    void malformedHoursAreRefused(String hours) {
        assertThrows(IllegalArgumentException.class, () -> DailyHours.parse(hours));
    }

    @Test
    void anyPeriodIsOpenForExactlyItsMinutes() {
        Random random = new Random(1);
        for (int i = 0; i < 50; i++) {
            LocalTime from = LocalTime.MIDNIGHT.plusMinutes(random.nextInt(1_440));
            int minutes = random.nextInt(11, 1_440);
            DailyHours hours =
                    DailyHours.parse(from + "-" + from.plusMinutes(minutes)).orElseThrow();
            assertEquals(
                    minutes,
                    IntStream.range(0, 1_440)
                            .filter(minute -> hours.secondsLeft(NOW.plusMinutes(minute)) > 0)
                            .count(),
                    hours::toString);
        }
    }

    @Test
    void lastingLoadOrABatteryWithdrawsTheOfferButABurstDoesNot() {
        AvailabilityWatch watch = watch("always", false, 25, () -> this);
        assertTrue(isOpenAfter(watch, 6));
        load = 100;
        assertTrue(isOpenAfter(watch, 1));
        assertFalse(isOpenAfter(watch, 1));
        load = 0;
        assertTrue(isOpenAfter(watch, 6));
        onBattery = true;
        assertFalse(isOpenAfter(watch, 1));
    }

    @Test
    void brokenSensorsMatterOnlyToRulesThatNeedThem() {
        Supplier<HostSensors> broken = () -> {
            throw new UnsatisfiedLinkError("no library");
        };
        assertTrue(isOpenAfter(watch("always", true, 100, broken), 1));
        assertFalse(isOpenAfter(watch("always", false, 100, broken), 1));
    }

    @Test
    void aComputerWithoutABatteryIsOnMains() {
        String[] supplies = new File("/sys/class/power_supply").list();
        assumeTrue(System.getProperty("os.name").equals("Linux") && (supplies == null || supplies.length == 0));
        assertFalse(new SystemSensors().isOnBattery());
    }
}
