package io.omerta.protocol.transaction;

import com.sun.management.OperatingSystemMXBean;
import io.omerta.protocol.explore.Report;
import io.omerta.protocol.explore.setup.Bounds;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * How fast the explorations of {@link ExplorationReport} are: {@code .ci/bench explorer [STATES [PATTERN]]}.
 *
 * <p>Counted are the different states of the report. The time is that of all threads of the process, with collector and
 * compiler, from reading the file to the report; searches that had to be repeated cost time and add no states. The last
 * column is a hash of all that was reported, by which two builds are compared.
 */
public final class ExplorationRate {
    private static final int STATES = 3_000_000;

    private ExplorationRate() {}

    public static void main(String[] arguments) {
        Bounds bounds = new Bounds(arguments.length > 0 ? Integer.parseInt(arguments[0]) : STATES, Integer.MAX_VALUE);
        Pattern wanted = Pattern.compile(arguments.length > 1 ? arguments[1] : "");
        System.out.println("| exploration | states | moves | depth | CPU s | states a second | report |");
        MoneyExplorations.all().forEach((name, exploration) -> {
            if (wanted.matcher(name).find()) {
                measure(name, exploration, bounds);
            }
        });
    }

    private static void measure(String name, Exploration exploration, Bounds bounds) {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        // What the exploration before has left is not this one's to collect.
        System.gc();
        long begunNanos = system.getProcessCpuTime();
        Report report = exploration.explore(bounds);
        double seconds = (system.getProcessCpuTime() - begunNanos) / 1e9;
        System.out.printf(
                Locale.ROOT,
                "| %s | %d | %d | %d | %.2f | %.0f | %08x |%n",
                name,
                report.states(),
                report.transitions(),
                report.depth(),
                seconds,
                report.states() / seconds,
                report.toString().hashCode());
    }
}
