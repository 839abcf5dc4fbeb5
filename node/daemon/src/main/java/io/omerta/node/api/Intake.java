package io.omerta.node.api;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;

/** Reads the first line of all connections on one thread, so that a silent or endless client keeps nobody waiting. */
final class Intake implements Closeable, Runnable {
    private static final int ARRIVING_MAX = 512;
    private static final int PIECE_BYTES = 64 << 10;

    /** A client reads its refusal only when it has written all, so this much of a refused line is still skipped. */
    private static final long SKIPPED_BYTES_MAX = 64 << 20;

    private final class Arrival {
        final Client client;
        final RequestLine line = new RequestLine(heapBytes);
        final long dueNanos = System.nanoTime() + patience.toNanos();
        boolean isRefused;
        long skippedBytes;

        Arrival(SocketChannel channel) {
            this.client = new Client(channel);
        }

        void refuse(String kind, String why) {
            if (!isRefused) {
                isRefused = true;
                line.close();
                client.fail(kind, why);
            }
        }
    }

    private final Selector selector = Selector.open();
    private final ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
    private final Semaphore heapBytes;
    private final Duration patience;
    private final BiConsumer<Client, RequestLine> arrived;

    /** The oldest first. */
    private final Map<SelectionKey, Arrival> arriving = new LinkedHashMap<>();

    /**
     * @param patience for a whole line
     * @param arrived takes over the connection and the line, and must not wait
     */
    Intake(int heapBytes, Duration patience, BiConsumer<Client, RequestLine> arrived) throws IOException {
        this.heapBytes = new Semaphore(heapBytes);
        this.patience = patience;
        this.arrived = arrived;
    }

    synchronized void add(SocketChannel channel) {
        Arrival arrival = new Arrival(channel);
        try {
            arriving.put(channel.configureBlocking(false).register(selector, SelectionKey.OP_READ), arrival);
        } catch (IOException | ClosedSelectorException e) {
            arrival.client.hangUp();
        }
        if (arriving.size() > ARRIVING_MAX) {
            drop(
                    oldest(),
                    NoAnswerException.UNAVAILABLE,
                    ARRIVING_MAX + " other connections have yet to send a request");
        }
        selector.wakeup();
    }

    @Override
    public void run() {
        try {
            while (true) {
                selector.select(this::read, expire());
            }
        } catch (IOException | ClosedSelectorException closed) {
            // The server is closing.
        }
    }

    /** Returns the milliseconds until the next one is due, or 0 if none is. */
    private synchronized long expire() {
        while (!arriving.isEmpty()) {
            long nanos = arriving.values().iterator().next().dueNanos - System.nanoTime();
            if (nanos > 0) {
                return nanos / 1_000_000 + 1;
            }
            SelectionKey key = oldest();
            read(key); // this process may have been the slow one
            drop(
                    key,
                    "",
                    "no request has come within " + patience.toSeconds()
                            + " s; send one line of JSON, and end it with a line feed");
        }
        return 0;
    }

    private SelectionKey oldest() {
        return arriving.keySet().iterator().next();
    }

    private synchronized void read(SelectionKey key) {
        Arrival arrival = arriving.get(key);
        if (arrival == null) {
            return;
        }
        try {
            int length = arrival.client.channel().read(piece.clear());
            int end = 0;
            while (end < length && piece.get(end) != '\n') {
                end++;
            }
            keep(arrival, end);
            boolean isWhole = end != length;
            if (isWhole && !arrival.isRefused && !arrival.line.isEmpty()) {
                key.cancel();
                arrival.client.channel().configureBlocking(true);
                arriving.remove(key);
                arrived.accept(arrival.client, arrival.line);
            } else if (isWhole || arrival.skippedBytes > SKIPPED_BYTES_MAX) {
                drop(key, "", "a request is one line of JSON, and this line is empty");
            }
        } catch (IOException e) {
            drop(key, "", String.valueOf(e.getMessage()));
        }
    }

    private void keep(Arrival arrival, int length) {
        try {
            if (arrival.isRefused) {
                arrival.skippedBytes += length;
            } else {
                arrival.line.add(Arrays.copyOf(piece.array(), length));
            }
        } catch (InvalidRequestException e) {
            arrival.refuse("", String.valueOf(e.getMessage()));
        } catch (NoAnswerException e) {
            arrival.refuse(NoAnswerException.UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }

    private void drop(SelectionKey key, String kind, String why) {
        Arrival arrival = arriving.remove(key);
        if (arrival != null) {
            arrival.refuse(kind, why);
            arrival.client.hangUp();
        }
    }

    @Override
    public void close() throws IOException {
        selector.close();
        synchronized (this) {
            List.copyOf(arriving.keySet())
                    .forEach(key -> drop(key, NoAnswerException.UNAVAILABLE, OwnerServer.STOPPING));
        }
    }
}
