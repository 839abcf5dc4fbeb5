package io.omerta.node.rent.socket;

import io.omerta.node.api.Client;
import io.omerta.node.api.Commands;
import io.omerta.node.api.NoAnswerException;
import io.omerta.node.api.NodeRequests;
import io.omerta.node.ops.ShortPath;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Ends the wait for a frozen node. A node keeps the deadline of each request itself, so a client may wait for as long as the node
 * answers anything at all, which it asks now and then on a second connection.
 */
final class Liveness {
    static final Duration PATIENCE = Duration.ofSeconds(20);

    interface Wait<T> {
        T until() throws IOException;
    }

    private static final ExecutorService THREADS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "node's liveness");
        thread.setDaemon(true);
        return thread;
    });

    private final Path socket;
    private final SocketChannel watched;
    private final Duration patience;
    private volatile boolean isFrozen;

    Liveness(Path socket, SocketChannel watched, Duration patience) {
        this.socket = socket;
        this.watched = watched;
        this.patience = patience;
    }

    /** @param wait on the watched channel, which is closed if the node is frozen */
    <T> T watching(Wait<T> wait) throws IOException {
        AtomicBoolean isOver = new AtomicBoolean();
        lookLater(isOver);
        try {
            return wait.until();
        } catch (IOException e) {
            throw isFrozen
                    ? new NoAnswerException(
                            NoAnswerException.OVERDUE,
                            "the node has answered nothing for " + patience.toSeconds()
                                    + " s, and may still carry out this command; its process is suspended, or its computer overloaded")
                    : e;
        } finally {
            isOver.set(true);
        }
    }

    private void lookLater(AtomicBoolean isOver) {
        CompletableFuture.delayedExecutor(patience.toMillis() / 4, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    if (!isOver.get()) {
                        THREADS.execute(() -> look(isOver));
                    }
                });
    }

    private void look(AtomicBoolean isOver) {
        if (!isSilent()) {
            lookLater(isOver);
        } else if (!isOver.get()) {
            isFrozen = true;
            new Client(watched).hangUp();
        }
    }

    private boolean isSilent() {
        try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX);
                ShortPath path = new ShortPath(socket)) {
            int unused = THREADS.submit(() -> {
                        probe.connect(UnixDomainSocketAddress.of(path.get()));
                        new Client(probe).write(Commands.write(new NodeRequests.Alive()));
                        return probe.read(ByteBuffer.allocate(1));
                    })
                    .get(patience.toMillis() * 3 / 4, TimeUnit.MILLISECONDS);
            return false;
        } catch (TimeoutException e) {
            return true;
        } catch (IOException | ExecutionException | InterruptedException e) {
            return false; // a node that is gone ends the watched connection too
        }
    }
}
