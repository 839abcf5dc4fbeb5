package io.omerta.node.availability;

import io.omerta.node.platform.HostSensors;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies the rules of {@code machines.when}. One thread samples the sensors; any thread may ask. */
public final class AvailabilityWatch {
    /** How often {@link #sample} is to be called. */
    public static final int SAMPLE_SECONDS = 10;

    /** Load is averaged over a minute, so that a short burst does not withdraw the offer. */
    private static final int SAMPLES = 60 / SAMPLE_SECONDS;

    /** @param otherLoadPercentMax 100 for no limit */
    public record Rules(Optional<DailyHours> hours, boolean onBattery, int otherLoadPercentMax) {}

    private final Supplier<Rules> rules;
    private final Supplier<HostSensors> openSensors;
    private final Deque<Double> loads = new ArrayDeque<>();
    private @Nullable HostSensors sensors;
    private volatile String sensed = "";

    /** @param openSensors is called only once a rule needs them */
    public AvailabilityWatch(Supplier<Rules> rules, Supplier<HostSensors> openSensors) {
        this.rules = rules;
        this.openSensors = openSensors;
    }

    /** A rule that cannot be checked withdraws the offer. */
    public void sample() {
        Rules now = rules.get();
        try {
            if (isBusy(now.otherLoadPercentMax())) {
                sensed = "other programs use " + now.otherLoadPercentMax()
                        + " % of the CPU or more (machines.when.others_cpu_below)";
            } else {
                sensed = !now.onBattery() && sensors().isOnBattery()
                        ? "the computer is on battery (machines.when.on_battery)"
                        : "";
            }
        } catch (RuntimeException | LinkageError e) {
            sensed = "battery and load cannot be read (" + e.getMessage() + "); remove these rules from machines.when";
        }
    }

    private boolean isBusy(int percentMax) {
        if (percentMax >= 100) {
            loads.clear();
            return false;
        }
        loads.add(sensors().otherLoadPercent());
        if (loads.size() > SAMPLES) {
            loads.remove();
        }
        return loads.stream().mapToDouble(Double::doubleValue).average().orElseThrow() >= percentMax;
    }

    private HostSensors sensors() {
        if (sensors == null) {
            sensors = openSensors.get();
        }
        return sensors;
    }

    /** Whether a rule forbids running VMs now, or the hours end within some time. The offer closes earlier. */
    public boolean forbids(ZonedDateTime now, long withinSeconds) {
        return !sensed.isEmpty()
                || rules.get()
                        .hours()
                        .filter(hours -> hours.secondsLeft(now) <= withinSeconds)
                        .isPresent();
    }

    public Availability at(ZonedDateTime now) {
        DailyHours hours = rules.get().hours().orElse(null);
        long left = hours == null ? Long.MAX_VALUE : hours.secondsLeft(now);
        if (hours != null && left < DailyHours.USABLE_SECONDS_MIN) {
            return Availability.closed("the next period starts at " + hours.from() + " (machines.when.hours)");
        }
        String reason = sensed;
        return reason.isEmpty() ? new Availability("", left) : Availability.closed(reason);
    }
}
