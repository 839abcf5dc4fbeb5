package io.omerta.node.rent.payment;

import io.omerta.node.rent.RentException;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An account's locks follow each other, so that of two that are made at once one would fail: here they are made one after the
 * other. For use by several threads.
 */
final class LockQueue {
    private record Waiting(Hash session, Runnable lock) {}

    private final Consumer<Hash> failed;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private @Nullable Hash present;

    /** @param failed is told of a session whose lock could not even begin */
    LockQueue(Consumer<Hash> failed) {
        this.failed = failed;
    }

    /** Makes a lock as soon as no other is being made. */
    synchronized void add(Hash session, Runnable lock) {
        waiting.add(new Waiting(session, lock));
        next();
    }

    /** The lock of a session is made, or nothing has come of it. */
    synchronized void done(Hash session) {
        if (present != null && present.equals(session)) {
            present = null;
            next();
        }
    }

    private void next() {
        while (present == null && !waiting.isEmpty()) {
            Waiting first = waiting.remove();
            present = first.session();
            try {
                first.lock().run();
            } catch (RentException e) {
                present = null;
                failed.accept(first.session());
            }
        }
    }
}
