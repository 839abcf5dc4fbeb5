package io.omerta.scenarios.run.execute;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells how full the heap has become since the watch was made. Java itself collects a full heap for minutes before it gives up.
 * Safe for use by several threads.
 */
public final class HeapWatch {
    private static final double CROWDED_SHARE = 0.85;
    private static final double SPILLED_SHARE = 0.9;
    private static final double CHOKED_SHARE = 0.95;
    private static final int CHOKED_COLLECTIONS = 5;
    private static final long CHOKED_MILLIS = 5_000;

    /** How full it is. */
    public enum State {
        ROOMY,
        /** What has survived a collection nearly fills the room for old objects. */
        CROWDED,
        /** Crowded, and the room for new objects is full as well, or several collections have left time for hardly anything. */
        CHOKED
    }

    /**
     * What Java says of the room for old objects.
     *
     * @param survived the share of it that was in use after its last collection
     * @param spilled the share of the room for new objects that the last collection could not free
     * @param collections of the whole heap so far
     * @param collectingMillis time that all collections have stopped the program
     */
    record Reading(double survived, double spilled, long collections, long collectingMillis, long nowMillis) {}

    private final Supplier<@Nullable Reading> readings;

    /** What an earlier run has left there is garbage by now. */
    private final double survivedBefore;

    private @Nullable Reading crowdedSince;

    public HeapWatch() {
        this(HeapWatch::read);
    }

    /** @param readings null while there is plenty of room */
    HeapWatch(Supplier<@Nullable Reading> readings) {
        this.readings = readings;
        Reading before = readings.get();
        this.survivedBefore = before == null ? 0 : before.survived();
    }

    /** Whether something failed for lack of memory, which says nothing about what was run. */
    public static boolean lacksMemory(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(OutOfMemoryError.class::isInstance);
    }

    /** The limit of the heap, and how to raise it. */
    public static String remedy() {
        return "the heap is limited to " + (Runtime.getRuntime().maxMemory() >> 20)
                + " MiB, set OMERTA_JAVA_OPTS=-Xmx... for more";
    }

    public synchronized State look() {
        Reading now = readings.get();
        if (now == null || now.survived() < CROWDED_SHARE || now.survived() == survivedBefore) {
            crowdedSince = null;
            return State.ROOMY;
        }
        if (now.spilled() >= SPILLED_SHARE) {
            return State.CHOKED;
        }
        if (crowdedSince == null) {
            crowdedSince = now;
        }
        long millis = now.nowMillis() - crowdedSince.nowMillis();
        if (millis >= CHOKED_MILLIS && now.collections() - crowdedSince.collections() >= CHOKED_COLLECTIONS) {
            if (now.collectingMillis() - crowdedSince.collectingMillis() >= CHOKED_SHARE * millis) {
                return State.CHOKED;
            }
            crowdedSince = now;
        }
        return State.CROWDED;
    }

    private static @Nullable Reading read() {
        Runtime runtime = Runtime.getRuntime();
        if (runtime.totalMemory() - runtime.freeMemory() < runtime.maxMemory() / 2) {
            return null; // and most runs never load the classes that know more
        }
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            // Rooms for new objects take no threshold.
            if (pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported()) {
                return read(pool);
            }
        }
        return null;
    }

    private static double spilled() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().contains("Eden"))
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(usage -> usage != null && usage.getCommitted() > 0)
                .mapToDouble(usage -> (double) usage.getUsed() / usage.getCommitted())
                .max()
                .orElse(0);
    }

    private static @Nullable Reading read(MemoryPoolMXBean old) {
        MemoryUsage survived = old.getCollectionUsage();
        if (survived == null || survived.getMax() <= 0) {
            return null;
        }
        // The others work beside the program.
        List<GarbageCollectorMXBean> stopping = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> !collector.getName().contains("Cycles"))
                .toList();
        return new Reading(
                (double) survived.getUsed() / survived.getMax(),
                spilled(),
                stopping.stream()
                        .filter(collector ->
                                List.of(collector.getMemoryPoolNames()).contains(old.getName()))
                        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                        .min()
                        .orElse(0),
                stopping.stream()
                        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                        .sum(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }
}
