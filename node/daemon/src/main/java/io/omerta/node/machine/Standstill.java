package io.omerta.node.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Stops a machine and lets it go on. QEMU also stops one by itself, without a word and for good, when the provider's disk does not take what
 * it writes: that is told, and the write is tried again. For use by several threads.
 */
final class Standstill {
    static final String DISK_FULL = "the provider's disk is full: the VM is paused until there is room";

    private static final long LOOK_SECONDS = 2;

    private final Path socket;
    private boolean paused;
    private boolean told;

    /** @param socket at which QEMU takes commands */
    Standstill(Path socket) {
        this.socket = socket;
    }

    /** The same again changes nothing. */
    synchronized void pause(boolean wanted) {
        paused = wanted;
        try {
            Qmp.pause(socket, wanted);
        } catch (IOException e) {
            // It has ended, which is noticed elsewhere.
        }
    }

    /** Looks after a machine that has a disk, on a thread of its own. */
    void watch(BooleanSupplier hasEnded, Consumer<String> say) {
        Thread thread = new Thread(
                () -> {
                    try {
                        while (!hasEnded.getAsBoolean()) {
                            look(say);
                            TimeUnit.SECONDS.sleep(LOOK_SECONDS);
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                "disk of a VM");
        thread.setDaemon(true);
        thread.start();
    }

    /** @param say is told once for each time that the disk is full */
    synchronized void look(Consumer<String> say) {
        try {
            boolean stalled = Qmp.isStalled(socket);
            if (stalled && !told) {
                say.accept(DISK_FULL);
            }
            told = stalled;
            if (stalled && !paused) {
                Qmp.pause(socket, false);
            }
        } catch (IOException e) {
            // It has not begun yet, or has ended.
        }
    }
}
