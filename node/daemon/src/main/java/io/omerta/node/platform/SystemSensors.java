package io.omerta.node.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import oshi.SystemInfo;
import oshi.hardware.CentralProcessor;
import oshi.hardware.HardwareAbstractionLayer;

/** Reads this computer's sensors through OSHI, which loads native code. Not thread-safe. */
public final class SystemSensors implements HostSensors {
    private final HardwareAbstractionLayer hardware = new SystemInfo().getHardware();
    private long[] ticks = hardware.getProcessor().getSystemCpuLoadTicks();
    private Map<Long, Long> ownNanos = ownNanos();
    private long readNanos = System.nanoTime();

    @Override
    public boolean isOnBattery() {
        return hardware.getPowerSources().stream()
                .anyMatch(source -> source.isDischarging() && !isPeripheral(source.getName()));
    }

    /** Linux also lists the batteries of wireless mice and keyboards. */
    private static boolean isPeripheral(String name) {
        try {
            return Files.readString(Path.of("/sys/class/power_supply", name, "scope"))
                    .strip()
                    .equals("Device");
        } catch (IOException noScope) {
            return false;
        }
    }

    @Override
    public double otherLoadPercent() {
        CentralProcessor processor = hardware.getProcessor();
        double all = processor.getSystemCpuLoadBetweenTicks(ticks);
        Map<Long, Long> own = ownNanos();
        long usedNanos = own.entrySet().stream()
                .mapToLong(each -> Math.max(0, each.getValue() - ownNanos.getOrDefault(each.getKey(), 0L)))
                .sum();
        long now = System.nanoTime();
        double ours = usedNanos / (double) Math.max(1, now - readNanos) / processor.getLogicalProcessorCount();
        ticks = processor.getSystemCpuLoadTicks();
        ownNanos = own;
        readNanos = now;
        return 100 * Math.max(0, all - ours);
    }

    /** CPU time by process id. */
    private static Map<Long, Long> ownNanos() {
        ProcessHandle node = ProcessHandle.current();
        return Stream.concat(Stream.of(node), node.descendants())
                .collect(Collectors.toMap(
                        ProcessHandle::pid,
                        process -> process.info()
                                .totalCpuDuration()
                                .orElse(Duration.ZERO)
                                .toNanos(),
                        Math::max));
    }
}
