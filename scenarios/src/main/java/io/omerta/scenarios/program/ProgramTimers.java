package io.omerta.scenarios.program;

import io.omerta.sim.network.Network;
import io.omerta.sim.network.TimerHandler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The timers of a program's nodes, by node and id. */
final class ProgramTimers {
    /** Of the one timer that needs no id. */
    static final long NO_ID = -1;

    private static final long ID_MAX = (1L << 53) - 1;
    private static final int NAME_LENGTH_MAX = 64;
    private static final int NAMES_KEPT = 1_000;

    /** The serial tells a timer from an earlier one with its id that expired during a pause, and so could not be cancelled. */
    private record Running(long handle, long serial) {}

    private record Started(long serial, String timerName) implements TimerHandler.Named {}

    private final Network network;
    private final int kind;
    private final List<Map<Long, Running>> byNode;

    /** Printable names by those given, since making one costs more than the timer. */
    private final Map<String, String> names = new HashMap<>();

    private long serial;

    /** @param onExpiry receives the node and the id */
    ProgramTimers(Network network, TimerHandler onExpiry) {
        this.network = network;
        this.byNode = Stream.<Map<Long, Running>>generate(HashMap::new)
                .limit(network.nodes())
                .toList();
        this.kind = network.timerKindWithBody("wake", (node, id, started) -> {
            if (isRunning(node, id, started)) {
                byNode.get(node).remove(id);
                onExpiry.onTimer(node, id);
            }
        });
    }

    /** Whether the program will be told of a timer of the network, unless it stops that first. */
    boolean wakes(int timerKind, int node, long id, @Nullable Object started) {
        return timerKind == kind && isRunning(node, id, started);
    }

    private boolean isRunning(int node, long id, @Nullable Object started) {
        Running running = byNode.get(node).get(id);
        return running != null && started instanceof Started own && own.serial() == running.serial();
    }

    void start(int node, Effect wake) {
        long id = id(wake);
        Started started = new Started(++serial, wake.has("name") ? name(wake.text("name")) : "wake");
        stop(byNode.get(node)
                .put(id, new Running(network.startTimer(node, kind, wake.nanos("after"), id, started), serial)));
    }

    private String name(String given) {
        return names.size() < NAMES_KEPT
                ? names.computeIfAbsent(given, any -> Excerpt.of(given, NAME_LENGTH_MAX))
                : Excerpt.of(given, NAME_LENGTH_MAX);
    }

    void cancel(int node, Effect cancel) {
        stop(byNode.get(node).remove(id(cancel)));
    }

    /** The network itself discards the timers of a crashed node. */
    void forget(int node) {
        byNode.get(node).clear();
    }

    private void stop(@Nullable Running running) {
        if (running != null) {
            network.cancelTimer(running.handle());
        }
    }

    static long id(Effect effect) {
        return effect.has("id") ? effect.integer("id", "a whole number", ID_MAX) : NO_ID;
    }
}
