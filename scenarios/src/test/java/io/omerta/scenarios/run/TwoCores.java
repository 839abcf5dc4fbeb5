package io.omerta.scenarios.run;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.MeshModel;
import io.omerta.scenarios.run.model.ScenarioModel;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NetworkObserver;
import io.omerta.sim.network.region.NodePopulation;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;

/**
 * What two cores could gain at most on one run: {@code .ci/bench cores SCENARIO [key=value ...]}.
 *
 * <p>The regions are split in two in every way. A window lasts as long as the fastest message between the halves took, and
 * costs the events of its busier half and one barrier. It ends early at an event that belongs to neither half: a control
 * event, or one in which a node of the other half sends. What else the halves share, the trace and the checks of properties
 * among it, is taken to cost nothing.
 */
final class TwoCores implements NetworkObserver {
    private static final int REGIONS_MAX = 12;
    private static final int BARRIERS = 2_001;

    private final NodePopulation population;
    private final int regions;
    private final long[] fastestNanos;
    private long[] times = new long[1 << 16];

    /** For each event the regions that act in it, a bit for each. */
    private int[] acting = new int[times.length];

    private int events;

    /** @param longest events on the longest path through all windows */
    private record Split(long lookaheadNanos, long windows, long ofBoth, long longest) {}

    private TwoCores(NodePopulation population) {
        this.population = population;
        this.regions = population.preset().regions().size();
        if (regions < 2 || regions > REGIONS_MAX) {
            throw new IllegalArgumentException("2 to " + REGIONS_MAX + " regions can be split, not " + regions);
        }
        this.fastestNanos = new long[regions * regions];
        Arrays.fill(fastestNanos, EventKernel.MAX_TIME_NANOS);
    }

    public static void main(String[] arguments) throws Exception {
        Scenario scenario =
                ScenarioLoader.load(Path.of(arguments[0]), List.of(arguments).subList(1, arguments.length));
        EventKernel kernel = new PrimitiveKernel(scenario.queue());
        ScenarioModel model = new ScenarioModel(scenario, 1, kernel, AgentServices.recorded(scenario));
        Network network = ((MeshModel) model.model()).network();
        TwoCores cores = new TwoCores(network.population());
        network.addObserver(cores);
        kernel.trace()
                .observe((index, time, source, counter, type, target, a, b, c) -> cores.event(time, source, target));
        long begun = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        model.run();
        cores.print((double) (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - begun) / cores.events);
    }

    private void event(long timeNanos, int source, int target) {
        if (events == times.length) {
            times = Arrays.copyOf(times, 2 * events);
            acting = Arrays.copyOf(acting, 2 * events);
        }
        times[events] = timeNanos;
        acting[events++] = source == EventKernel.CONTROL ? -1 : 1 << population.regionOf(target);
    }

    @Override
    public void onSent(long timeNanos, int kind, int from, int to, int sizeBytes) {
        acting[Math.max(0, events - 1)] |= 1 << population.regionOf(from);
    }

    @Override
    public void onDelivered(long timeNanos, int kind, int from, int to, int sizeBytes, long delayNanos) {
        int pair = population.regionOf(from) * regions + population.regionOf(to);
        fastestNanos[pair] = Math.min(fastestNanos[pair], delayNanos);
    }

    /** @param half its regions, a bit for each */
    private Split split(int half) {
        long lookahead = IntStream.range(0, fastestNanos.length)
                .filter(pair -> (half >> (pair / regions) & 1) != (half >> (pair % regions) & 1))
                .mapToLong(pair -> fastestNanos[pair])
                .min()
                .orElseThrow();
        long windows = 0;
        long ofBoth = 0;
        long longest = 0;
        for (int at = 0; at < events; windows++) {
            long end = times[at] + lookahead;
            int[] counts = new int[2];
            boolean isCut = false;
            for (; at < events && times[at] <= end && !isCut; at++) {
                isCut = (acting[at] & half) != 0 && (acting[at] & ~half) != 0;
                counts[(acting[at] & half) == 0 ? 0 : 1] += isCut ? 0 : 1;
            }
            ofBoth += isCut ? 1 : 0;
            longest += Math.max(counts[0], counts[1]) + (isCut ? 1 : 0);
        }
        return new Split(lookahead, windows, ofBoth, longest);
    }

    /** The median time in which two threads pass a barrier. */
    private static long barrierNanos() {
        Phaser barrier = new Phaser(2);
        new Thread(() -> IntStream.range(0, 2 * BARRIERS).forEach(i -> barrier.arriveAndAwaitAdvance())).start();
        long[] nanos = new long[BARRIERS];
        for (int i = 0; i < BARRIERS; i++) {
            long begun = System.nanoTime();
            barrier.arriveAndAwaitAdvance();
            barrier.arriveAndAwaitAdvance();
            nanos[i] = (System.nanoTime() - begun) / 2;
        }
        Arrays.sort(nanos);
        return nanos[BARRIERS / 2];
    }

    private void print(double eventNanos) {
        long barrier = barrierNanos();
        Split best = IntStream.range(1, 1 << (regions - 1))
                .mapToObj(this::split)
                .min(Comparator.comparingLong(Split::longest))
                .orElseThrow();
        System.out.printf(
                Locale.ROOT,
                "%,d events of %.0f ns, barrier %d ns; best split: lookahead %.1f ms, %.2f %% of events in both halves,"
                        + " %.1f events a window; at most %.2f times as fast, with barriers %.2f%n",
                events,
                eventNanos,
                barrier,
                best.lookaheadNanos() / 1e6,
                100.0 * best.ofBoth() / events,
                (double) events / best.windows(),
                (double) events / best.longest(),
                events * eventNanos / (best.longest() * eventNanos + best.windows() * barrier));
    }
}
