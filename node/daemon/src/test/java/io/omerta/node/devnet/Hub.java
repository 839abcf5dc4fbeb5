package io.omerta.node.devnet;

import io.omerta.node.link.Link;
import io.omerta.node.link.LinkListener;
import io.omerta.protocol.wire.PeerId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/** Links between peers of one process. */
final class Hub implements AutoCloseable {
    private final Map<PeerId, LinkListener> listeners = new ConcurrentHashMap<>();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();

    Link join(PeerId self, LinkListener listener) {
        thread.execute(() -> {
            listeners.forEach((peer, other) -> {
                other.joined(self);
                listener.joined(peer);
            });
            listeners.put(self, listener);
        });
        return new Link() {
            @Override
            public void send(PeerId to, byte[] message) {
                execute(() -> {
                    LinkListener other = listeners.get(to);
                    if (other != null) {
                        other.received(self, message);
                    }
                });
            }

            @Override
            public int messageBytesMax() {
                return 1 << 20;
            }

            @Override
            public void close() {
                execute(() -> {
                    listeners.remove(self, listener);
                    listeners.values().forEach(other -> other.left(self));
                });
            }
        };
    }

    private void execute(Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException closed) {
            // Nothing arrives any more.
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
