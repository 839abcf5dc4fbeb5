package io.omerta.scenarios.program;

import io.omerta.sim.kernel.BeyondLimit;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.DropReason;
import io.omerta.sim.network.MessageHandler;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NetworkObserver;
import io.omerta.sim.network.Traffic;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Counts what Omerta holds for a program, to refuse a flood before it fills the heap. */
final class Backlog implements NetworkObserver {
    private static final int PENDING_MAX = 5_000_000;
    private static final int INSTANT_MAX = 100_000;

    /** About what a pending event takes, with a body of up to {@link #SMALL_BYTES}. */
    private static final int EVENT_BYTES = 160;

    private static final int SMALL_BYTES = 64;
    private static final long MIB = 1 << 20;

    /** Replications that run at the same time share half of the heap. */
    private static final AtomicInteger RUNNING = new AtomicInteger();

    private static final long SHARED_BYTES = Runtime.getRuntime().maxMemory() / 2;

    /** Bodies with one hash, which is all that the network tells of a dropped message. */
    private record Copies(int count, int bytes) {}

    private final Network network;
    private final Map<Long, Copies> large = new HashMap<>();

    /** By node, the messages that it has received in no time at {@link #instantNanos}. */
    private final Map<Integer, Integer> instant = new HashMap<>();

    private long instantNanos;
    private long messages;
    private long bodyBytes;

    Backlog(Network network) {
        this.network = network;
        network.addObserver(this);
    }

    /** Messages that take no time can answer each other for ever, like timers of no length. */
    @Override
    public void onDelivered(long timeNanos, int kind, int from, int to, int sizeBytes, long delayNanos) {
        if (delayNanos > 0) {
            return;
        }
        if (timeNanos != instantNanos) {
            instantNanos = timeNanos;
            instant.clear();
        }
        if (instant.merge(to, 1, Integer::sum) > INSTANT_MAX) {
            throw new BeyondLimit("time stands still at " + VirtualTime.format(timeNanos) + ": "
                    + network.population().id(to)
                    + " has received more than 100,000 messages that took no time, the limit for one"
                    + " instant, the last of the type \""
                    + network.traffic().get(kind).kind()
                    + "\"; look for messages that answer each other, or give the network a delay");
        }
    }

    /** Runs a replication with its share of the heap. */
    static void sharing(Runnable replication) {
        RUNNING.incrementAndGet();
        try {
            replication.run();
        } finally {
            RUNNING.decrementAndGet();
        }
    }

    /** A handler that also notes when a message is no longer pending. */
    MessageHandler counting(MessageHandler handler) {
        return new MessageHandler() {
            @Override
            public void onMessage(int to, int from, long hash, int sizeBytes, @Nullable Object body) {
                count(hash, -1);
                handler.onMessage(to, from, hash, sizeBytes, body);
            }

            @Override
            public void onDuplicated(int to, int from, long hash) {
                count(hash, 1);
            }

            @Override
            public void onDropped(int to, int from, long hash, DropReason reason) {
                count(hash, -1);
            }
        };
    }

    /** To be called before the network has the message, which it may drop at once. */
    void onSend(long hash, Body body) {
        if (body.json.length > SMALL_BYTES) {
            large.putIfAbsent(hash, new Copies(0, body.json.length));
        }
        count(hash, 1);
    }

    private void count(long hash, int change) {
        messages += change;
        if (!large.isEmpty()) {
            large.computeIfPresent(hash, (any, copies) -> {
                bodyBytes += (long) change * copies.bytes();
                return copies.count() + change == 0 ? null : new Copies(copies.count() + change, copies.bytes());
            });
        }
    }

    /** @throws InvalidAnswer if the present answer of a node has left too much pending or stored */
    void requireRoom(int node) {
        long pending = Math.max(messages, network.kernel().pending());
        long pendingBytes = pending * EVENT_BYTES + bodyBytes;
        long storedBytes = network.disks().sizeBytes();
        long allowedBytes = SHARED_BYTES / Math.max(1, RUNNING.get());
        if (pending <= PENDING_MAX && pendingBytes + storedBytes <= allowedBytes) {
            return;
        }
        String place = "at " + VirtualTime.format(network.kernel().now()) + ", after a step of "
                + network.population().id(node) + ", ";
        String heap = "more than the " + allowedBytes / MIB
                + " MiB that the heap has for this replication (OMERTA_JAVA_OPTS=-Xmx8g gives it more); ";
        if (pending > PENDING_MAX) {
            throw new InvalidAnswer(
                    place + "more than 5,000,000 messages and timers are pending, the limit; " + cause(pending));
        }
        throw new InvalidAnswer(
                storedBytes > pendingBytes
                        ? place + "the nodes' storage holds " + heap
                                + "look for a log that is never truncated, or writes that are never flushed"
                        : place
                                + String.format(Locale.ROOT, "%,d pending messages and timers take ", pending)
                                + heap
                                + cause(pending));
    }

    private String cause(long pending) {
        return 2 * messages < pending
                ? "look for a timer that starts several others"
                : "look for a message that every receiver forwards again, such as \""
                        + network.traffic().stream()
                                .max(Comparator.comparingLong(kind -> kind.sent() - kind.delivered() - kind.dropped()))
                                .map(Traffic::kind)
                                .orElseThrow()
                        + "\"";
    }
}
