package io.omerta.node.compute;

import io.omerta.node.file.FileTrouble;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Makes machines when they are wanted and removes them when they are not, each on a thread of its own, since one may take
 * minutes. What cannot be removed is tried again for ever. For use by several threads.
 */
final class MachineKeeper implements AutoCloseable {
    /** Is told what becomes of machines. */
    interface Tenant {
        /** A machine runs. */
        void ready(Hash session, Machines.Running machine);

        /** A machine that was wanted could not be made. */
        default void failed(Hash session) {}

        /** A machine has ended by itself, or was lost with an earlier life. */
        void died(Hash session);
    }

    private static final int FAILURES_MAX = 1_000;
    private static final long CLOSING_SECONDS = 60;
    private static final long RETRY_SECONDS = 2;
    private static final long RETRY_SECONDS_MAX = 300;

    private final Machines machines;
    private final MachineRoom room;
    private final Tenant tenant;
    private final Consumer<String> troubles;
    private final Set<Hash> wanted = ConcurrentHashMap.newKeySet();
    private final Map<Hash, Machines.Running> running = new ConcurrentHashMap<>();
    private final Map<Hash, Object> locks = new ConcurrentHashMap<>();
    private final Map<Hash, String> left = new LinkedHashMap<>();
    private final Map<Hash, String> failures = new ConcurrentHashMap<>();
    private final ExecutorService workers;
    private final ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "VMs left");
        thread.setDaemon(true);
        return thread;
    });

    MachineKeeper(Machines machines, Path folder, Tenant tenant, Consumer<String> troubles) throws IOException {
        this(machines, folder, tenant, troubles, Executors.newCachedThreadPool(task -> new Thread(task, "machine")));
    }

    /** @param workers may do what they are given in any order */
    MachineKeeper(Machines machines, Path folder, Tenant tenant, Consumer<String> troubles, ExecutorService workers)
            throws IOException {
        this.workers = workers;
        this.machines = machines;
        this.room = new MachineRoom(machines, folder, troubles);
        this.tenant = tenant;
        this.troubles = troubles;
        room.present().forEach(session -> removeLater(session, "left by an earlier run", RETRY_SECONDS));
    }

    /** Makes a machine, if there is none. */
    void want(Hash session) {
        if (wanted.add(session)) {
            run(session, () -> make(session));
        }
    }

    /** False from the moment at which a machine is dropped, or has ended by itself. */
    boolean isWanted(Hash session) {
        return wanted.contains(session);
    }

    /** Removes a machine, also one that is being made. */
    void drop(Hash session) {
        wanted.remove(session);
        machines.giveUp(session);
        run(session, () -> removeUnwanted(session, RETRY_SECONDS));
    }

    /** What was to be removed before a machine was made is that no more: it may come to its turn later. */
    private void removeUnwanted(Hash session, long retrySeconds) {
        if (!wanted.contains(session) || !running.containsKey(session)) {
            remove(session, retrySeconds);
        }
    }

    /**
     * Lets a machine stand still, or run again.
     *
     * @param paused asked when it is its turn: what was wanted before then is over
     */
    void pause(Hash session, BooleanSupplier paused) {
        run(session, () -> running(session).ifPresent(machine -> machine.pause(paused.getAsBoolean())));
    }

    private void run(Hash session, Runnable task) {
        try {
            workers.execute(() -> {
                synchronized (locks.computeIfAbsent(session, unknown -> new Object())) {
                    task.run();
                }
            });
        } catch (RejectedExecutionException closed) {
            // The next life removes what is left.
        }
    }

    private void make(Hash session) {
        if (!wanted.contains(session)) {
            return;
        }
        try {
            Machines.Running machine = room.create(session);
            running.put(session, machine);
            machine.onTrouble(line -> troubles.accept("VM of session " + session.toHex() + ": " + line));
            machine.onEnd(() -> {
                if (running.remove(session) != null) {
                    tenant.died(session);
                    drop(session);
                }
            });
            tenant.ready(session, machine);
        } catch (IOException | RuntimeException e) {
            if (wanted.contains(session)) {
                if (failures.size() >= FAILURES_MAX) {
                    failures.clear();
                }
                failures.put(session, String.valueOf(e.getMessage()));
                // What the machine wrote is its consumer's, and stays out of the log.
                troubles.accept("VM of session " + session.toHex() + " was not created: "
                        + String.valueOf(e.getMessage()).split("; its console|\n", 2)[0]);
                tenant.failed(session);
            }
            remove(session, RETRY_SECONDS);
        }
    }

    private void remove(Hash session, long retrySeconds) {
        running.remove(session);
        try {
            room.remove(session);
            locks.remove(session);
            synchronized (left) {
                left.remove(session);
            }
        } catch (IOException | RuntimeException e) {
            removeLater(
                    session,
                    e instanceof IOException file ? FileTrouble.describe(file) : String.valueOf(e.getMessage()),
                    retrySeconds);
        }
    }

    private void removeLater(Hash session, String why, long seconds) {
        String before;
        synchronized (left) {
            before = left.put(session, why);
        }
        if (!why.equals(before)) {
            troubles.accept("VM of session " + session.toHex() + " is not gone: " + why);
        }
        try {
            var unused = later.schedule(
                    () -> run(session, () -> removeUnwanted(session, Math.min(RETRY_SECONDS_MAX, 2 * seconds))),
                    seconds,
                    TimeUnit.SECONDS);
        } catch (RejectedExecutionException closed) {
            // The next life removes it.
        }
    }

    Optional<Machines.Running> running(Hash session) {
        return Optional.ofNullable(running.get(session));
    }

    /** Machines that run. */
    int size() {
        return running.size();
    }

    /** The sessions that take capacity, also by a machine that is only to be removed. */
    List<Hash> present() {
        return room.present();
    }

    /** What cannot be removed, and why. */
    Map<Hash, String> left() {
        synchronized (left) {
            return new LinkedHashMap<>(left);
        }
    }

    /** Why a machine was not made, if it was not. */
    Optional<String> failure(Hash session) {
        return Optional.ofNullable(failures.get(session));
    }

    /** Removes all machines. */
    @Override
    public void close() throws IOException {
        later.shutdownNow();
        wanted.clear();
        room.present().forEach(machines::giveUp);
        workers.shutdown();
        try {
            if (!workers.awaitTermination(CLOSING_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("a VM is still being created or removed; the next start removes it");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        running.clear();
        try (room) {
            IOException failure = null;
            for (Hash session : room.present()) {
                try {
                    room.remove(session);
                } catch (IOException e) {
                    failure = e; // the next start tries it again
                }
            }
            if (failure != null) {
                throw failure;
            }
        }
    }
}
