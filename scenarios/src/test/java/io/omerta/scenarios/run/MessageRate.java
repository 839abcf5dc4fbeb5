package io.omerta.scenarios.run;

import com.sun.management.ThreadMXBean;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.ScenarioModel;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.stats.Observation;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Measures how many messages a scenario sends for each second of processor time: of the thread that simulates, and of the
 * whole process with compiler and garbage collector. Processor time, because other programs may have the machine too.
 *
 * <p>Arguments: a scenario file, how many replications to run one after the other, then {@code key=value} as for {@code
 * omerta run --set}. While it runs it says how fast the last events were.
 */
final class MessageRate {
    private static final double NANOS_PER_SECOND = 1e9;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private MessageRate() {}

    public static void main(String[] arguments) throws Exception {
        Scenario scenario =
                ScenarioLoader.load(Path.of(arguments[0]), List.of(arguments).subList(2, arguments.length));
        for (int seed = 1; seed <= Integer.parseInt(arguments[1]); seed++) {
            measure(scenario, seed);
        }
    }

    private static void measure(Scenario scenario, long seed) throws Exception {
        EventKernel kernel = new PrimitiveKernel(scenario.queue());
        long processBefore = processNanos();
        long threadBefore = threadNanos();
        long bytesBefore = allocatedBytes();
        long[] last = {0, threadBefore};
        kernel.trace().atMarks(events -> {
            long now = threadNanos();
            if (now - last[1] > 2 * NANOS_PER_SECOND) {
                double rate = (events - last[0]) * NANOS_PER_SECOND / (now - last[1]);
                System.err.printf(Locale.ROOT, "%,12d events, the last at %,.0f/s%n", events, rate);
                last[0] = events;
                last[1] = now;
            }
        });
        ScenarioModel model = new ScenarioModel(scenario, seed, kernel, AgentServices.recorded(scenario));
        model.run();
        double threadSeconds = (threadNanos() - threadBefore) / NANOS_PER_SECOND;
        double processSeconds = (processNanos() - processBefore) / NANOS_PER_SECOND;
        double messages = model.model().observations().stream()
                .filter(observation -> observation.name().equals("network.sent"))
                .mapToDouble(Observation::value)
                .sum();
        System.out.printf(
                Locale.ROOT,
                "seed %d: %,.0f messages, %,.0f per CPU second of the simulation, %,.0f of the process;"
                        + " %,.0f bytes allocated for each; %,d MiB of heap at most, %s%n",
                seed,
                messages,
                messages / threadSeconds,
                messages / processSeconds,
                (allocatedBytes() - bytesBefore) / messages,
                peakHeapBytes() >> 20,
                kernel.trace().sha256());
    }

    private static long allocatedBytes() {
        return THREADS.getCurrentThreadAllocatedBytes();
    }

    private static long threadNanos() {
        return THREADS.getCurrentThreadCpuTime();
    }

    private static long processNanos() {
        return ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getProcessCpuTime();
    }

    private static long peakHeapBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getPeakUsage)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }
}
