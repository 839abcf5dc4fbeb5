package io.omerta.node.tunnel;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** What has gone through the tunnels of a node, and what was dropped at their ends. For use by several threads. */
public final class Traffic {
    final LongAdder sentBytes = new LongAdder();
    final LongAdder receivedBytes = new LongAdder();
    private final Map<String, Long> dropped = new ConcurrentHashMap<>(Map.of("message_broken", 0L));

    /** @param reason one of a few */
    public void drop(String reason) {
        dropped.merge(reason, 1L, Long::sum);
    }

    /** Bytes of all messages, by direction. */
    public Map<String, Long> bytes() {
        return Map.of("sent", sentBytes.sum(), "received", receivedBytes.sum());
    }

    /** Frames and messages, by reason. */
    public Map<String, Long> dropped() {
        return Map.copyOf(dropped);
    }
}
