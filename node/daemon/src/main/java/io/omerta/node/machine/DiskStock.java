package io.omerta.node.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Has the beginning of the next scratch disk ready: qemu-img takes seconds for one whatever its size, which a consumer would wait
 * for. It is in memory alone, like its key, and no two machines get the same. For use by several threads.
 */
final class DiskStock {
    private @Nullable CompletableFuture<ScratchDisk.Blank> next;

    /**
     * Begins to make one, unless there is one.
     *
     * @param draft a file that is there meanwhile; nothing can be read in it
     */
    synchronized void fill(Path draft) {
        if (next != null) {
            return;
        }
        CompletableFuture<ScratchDisk.Blank> made = new CompletableFuture<>();
        next = made;
        Thread maker = new Thread(
                () -> {
                    try {
                        made.complete(ScratchDisk.blank(draft));
                    } catch (IOException | RuntimeException e) {
                        made.completeExceptionally(e);
                    }
                },
                "disk in stock");
        maker.setDaemon(true);
        maker.start();
    }

    /**
     * The one in stock, as soon as it is made; else a new one, whose failure says what is wrong now.
     *
     * @param draft as above, for a new one
     */
    ScratchDisk.Blank take(Path draft) throws IOException {
        CompletableFuture<ScratchDisk.Blank> taken;
        synchronized (this) {
            taken = next;
        }
        if (taken != null) {
            ScratchDisk.Blank blank = taken.handle((made, failure) -> made).join();
            if (claim(taken) && blank != null) {
                return blank;
            }
        }
        return ScratchDisk.blank(draft);
    }

    /** Not before it is made: until then its draft is in use. */
    private synchronized boolean claim(CompletableFuture<ScratchDisk.Blank> made) {
        if (!made.equals(next)) {
            return false;
        }
        next = null;
        return true;
    }

    /** Waits for what is being made, so that no program and no draft outlasts the node. */
    void close() {
        CompletableFuture<ScratchDisk.Blank> last;
        synchronized (this) {
            last = next;
        }
        if (last != null) {
            var unused = last.handle((made, failure) -> true).join();
        }
    }
}
