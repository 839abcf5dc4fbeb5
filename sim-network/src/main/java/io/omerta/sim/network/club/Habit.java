package io.omerta.sim.network.club;

import io.omerta.sim.random.RandomStream;
import java.util.List;
import java.util.Locale;

/**
 * When a member's computer is usually on. Times are minutes.
 *
 * @param zoneHours ahead of the run's clock
 * @param from local time of day
 * @param shutsDown whether the computer is switched off outside its hours, instead of suspended
 */
record Habit(Computer computer, int zoneHours, int from, int length, boolean shutsDown) {
    static final int HOUR = 60;
    static final int DAY = 24 * HOUR;
    static final int WEEK_DAYS = 7;

    private static final int WORK_DAYS = 5;

    /** Friends mostly live near each other. */
    private static final List<Integer> ZONES = List.of(0, 0, 0, 0, 1, -1, 2, -5, -6, -9, 5, 8);

    enum Computer {
        SERVER,
        OFFICE,
        LAPTOP
    }

    static Habit drawn(RandomStream random) {
        int zone = ZONES.get(random.nextInt(ZONES.size()));
        double kind = random.nextDouble();
        if (kind < 0.15) {
            return new Habit(Computer.SERVER, zone, 0, DAY, true);
        }
        return kind < 0.5
                ? new Habit(
                        Computer.OFFICE,
                        zone,
                        8 * HOUR + random.nextInt(2 * HOUR),
                        7 * HOUR + random.nextInt(2 * HOUR),
                        random.nextBernoulli(0.5))
                : new Habit(
                        Computer.LAPTOP,
                        zone,
                        17 * HOUR + random.nextInt(3 * HOUR),
                        4 * HOUR + random.nextInt(2 * HOUR),
                        random.nextBernoulli(0.2));
    }

    /** When the hours of a local day start, on the run's clock. */
    int start(int day) {
        return day * DAY + from - zoneHours * HOUR;
    }

    int localDay(int minute) {
        return Math.floorDiv(minute + zoneHours * HOUR, DAY);
    }

    /** @param weekday 0 for a Monday */
    boolean isUsedOn(int weekday) {
        return computer != Computer.OFFICE || Math.floorMod(weekday, WEEK_DAYS) < WORK_DAYS;
    }

    /** The minutes of a working day in which both computers are on. */
    int overlap(Habit other) {
        int lag = Math.floorMod(other.start(0) - start(0), DAY);
        return Math.max(0, Math.min(length - lag, other.length))
                + Math.max(0, Math.min(length, lag + other.length - DAY));
    }

    @Override
    public String toString() {
        return computer == Computer.SERVER
                ? "server"
                : (computer == Computer.OFFICE ? "office computer, " : "laptop, ") + clock(start(0)) + " to "
                        + clock(start(0) + length) + (shutsDown ? ", then off" : ", then suspended");
    }

    private static String clock(int minute) {
        return String.format(Locale.ROOT, "%02d:%02d", Math.floorMod(minute, DAY) / HOUR, Math.floorMod(minute, HOUR));
    }
}
