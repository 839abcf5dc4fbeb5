package io.omerta.node.rent.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connections to one machine, which are made when they are needed and used again. Each carries one command at a time: OpenSSH refuses
 * an eleventh, and the Dropbear of Debian 12 ends them all if one ends while another begins. For use by several threads.
 */
public final class MachineLine {
    private static final int IDLE_MAX = 8;
    private static final long LOOK_MILLIS = 200;
    private static final long TURNED_AWAY_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /** Runs a command, and gives its exit code. */
    @FunctionalInterface
    public interface Use {
        int on(MachineShell shell) throws IOException;
    }

    private final Path socket;
    private final String id;
    private final Set<MachineShell> all = ConcurrentHashMap.newKeySet();
    private final Queue<MachineShell> idle = new ArrayBlockingQueue<>(IDLE_MAX);
    private final Semaphore turn = new Semaphore(1);

    /** @param socket of the node */
    public MachineLine(Path socket, String id) {
        this.socket = socket;
        this.id = id;
    }

    Path socket() {
        return socket;
    }

    String id() {
        return id;
    }

    /** Waits through outages. */
    public int use(Use use) throws IOException {
        return use(use, cut -> {});
    }

    /** @param cuts is given each thing that ends the wait */
    int use(Use use, Consumer<Runnable> cuts) throws IOException {
        MachineShell free = free();
        MachineShell shell = free == null ? logIn(cuts) : free;
        cuts.accept(shell::close);
        try {
            return use.on(shell);
        } finally {
            if (!shell.isOpen() || !idle.offer(shell)) {
                drop(shell);
            }
        }
    }

    private @Nullable MachineShell free() {
        MachineShell shell = idle.poll();
        while (shell != null && !shell.isOpen()) {
            drop(shell);
            shell = idle.poll();
        }
        return shell;
    }

    /** In turn, for servers turn away many logins at once. A connection may have become free meanwhile. */
    private MachineShell logIn(Consumer<Runnable> cuts) throws IOException {
        awaitTurn(cuts);
        try {
            MachineShell shell = free();
            if (shell == null) {
                shell = open(cuts);
                all.add(shell);
            }
            return shell;
        } finally {
            turn.release();
        }
    }

    /** After an outage all logins that were given up arrive together, and the server turns others away until they have ended. */
    private MachineShell open(Consumer<Runnable> cuts) throws IOException {
        AtomicBoolean isCut = new AtomicBoolean();
        cuts.accept(() -> isCut.set(true));
        long began = System.nanoTime();
        while (true) {
            try {
                return MachineShell.open(socket, id, cuts);
            } catch (IOException e) {
                if (!MachineShell.wasTurnedAway(e)
                        || isCut.get()
                        || Thread.currentThread().isInterrupted()
                        || System.nanoTime() - began > TURNED_AWAY_NANOS_MAX) {
                    throw e;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS));
            }
        }
    }

    private void awaitTurn(Consumer<Runnable> cuts) throws IOException {
        AtomicBoolean isCut = new AtomicBoolean();
        cuts.accept(() -> isCut.set(true));
        try {
            while (!turn.tryAcquire(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
                if (isCut.get()) {
                    throw new IOException("the VM does not let anybody in");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private void drop(MachineShell shell) {
        shell.close();
        all.remove(shell);
    }

    /** Does not wait for a login, which takes long where the machine is silent. */
    public void hangUp() {
        all.forEach(this::drop);
    }
}
