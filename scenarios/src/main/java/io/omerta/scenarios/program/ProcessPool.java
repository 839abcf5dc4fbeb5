package io.omerta.scenarios.program;

import io.omerta.scenarios.load.plugin.TemporaryFolder;
import io.omerta.sim.kernel.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Lends processes to replications, since starting an interpreter costs more than most runs of a hunt. No process outlives the JVM. */
public final class ProcessPool {
    static final ProcessPool SHARED = new ProcessPool();

    private static final long TICK_MILLIS = 200;
    private static final int IDLE_TICKS_MAX = 50;

    private final Set<ProgramProcess> lent = new LinkedHashSet<>();

    /** With the ticks that each has waited, the longest first. */
    private final Map<ProgramProcess, Integer> idle = new LinkedHashMap<>();

    private final Map<Launch, Path> snapshots = new HashMap<>();
    private int mostLent;
    private long endedCpuNanos;
    private boolean isWatched;
    private boolean isShutDown;

    private ProcessPool() {}

    /** CPU time of all programs so far. */
    public static long cpuNanos() {
        synchronized (SHARED) {
            return SHARED.endedCpuNanos
                    + Stream.concat(SHARED.lent.stream(), SHARED.idle.keySet().stream())
                            .mapToLong(ProgramProcess::cpuNanos)
                            .sum();
        }
    }

    /** Ends the programs that wait, so that the next command finds their unrecorded files as they are then. */
    public static void endIdle() {
        synchronized (SHARED) {
            List.copyOf(SHARED.idle.keySet()).forEach(SHARED::end);
        }
    }

    /** An idle process, or else a new one. */
    synchronized ProgramProcess borrow(Launch launch) {
        for (ProgramProcess process : idle.keySet()) {
            if (process.launch.equals(launch)) {
                idle.remove(process);
                return lend(process);
            }
        }
        return start(launch);
    }

    /** A new process. */
    synchronized ProgramProcess start(Launch launch) {
        if (!isWatched) {
            isWatched = true;
            Thread watchdog = new Thread(this::watch, "program watchdog");
            watchdog.setDaemon(true);
            watchdog.start();
            try {
                Runtime.getRuntime().addShutdownHook(new Thread(this::shutDown, "end programs"));
            } catch (IllegalStateException shuttingDown) {
                isShutDown = true;
            }
        }
        return lend(new ProgramProcess(launch));
    }

    private ProgramProcess lend(ProgramProcess process) {
        lent.add(process);
        mostLent = Math.max(mostLent, lent.size());
        return process;
    }

    synchronized void release(ProgramProcess process) {
        lent.remove(process);
        idle.put(process, 0);
        // An interrupted hunt still runs its finding once, after the shutdown hook.
        if (isShutDown || !process.isAlive()) {
            end(process);
        } else if (idle.size() > mostLent) {
            end(idle.keySet().iterator().next());
        }
    }

    /** Ends a lent process that no other replication may use. */
    void discard(ProgramProcess process) {
        long cpuNanos = process.cpuNanos();
        process.end();
        synchronized (this) {
            lent.remove(process);
            endedCpuNanos += cpuNanos;
        }
    }

    private void end(ProgramProcess process) {
        idle.remove(process);
        endedCpuNanos += process.cpuNanos();
        process.end();
    }

    /** The working directory in a copy of the program's recorded files. */
    synchronized Path snapshot(Launch launch) throws IOException {
        Path copy = snapshots.get(launch);
        if (copy == null) {
            copy = launch.copyTo(TemporaryFolder.create());
            snapshots.put(launch, copy);
        }
        return copy;
    }

    private void watch() {
        try {
            while (true) {
                Thread.sleep(TICK_MILLIS);
                tick();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void tick() {
        lent.forEach(process -> process.elapse(TICK_MILLIS * VirtualTime.MILLISECOND));
        for (ProgramProcess process : List.copyOf(idle.keySet())) {
            if (idle.merge(process, 1, Integer::sum) > IDLE_TICKS_MAX) {
                end(process);
            }
        }
    }

    private synchronized void shutDown() {
        isShutDown = true;
        lent.forEach(ProgramProcess::interrupt);
        List.copyOf(idle.keySet()).forEach(this::end);
    }
}
