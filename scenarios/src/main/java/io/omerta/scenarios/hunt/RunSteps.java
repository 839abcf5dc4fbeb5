package io.omerta.scenarios.hunt;

import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.fault.ChosenFault.Step;
import io.omerta.sim.network.fault.Triggers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Watches the servers of one run: groups their steps into {@linkplain Handler handlers}, and counts them. It does not influence the run. */
final class RunSteps implements ScenarioReplication.TraceWatch, Triggers.Observer, NodeLifecycle {
    /** Of each table. A model may make up names without end. */
    static final int ENTRIES_MAX = 1_000;

    final Map<Long, Integer> behaviours = new LinkedHashMap<>();

    /** Between servers, by type. A late request is only a later one, and a late reply only lets a checker allow more. */
    final Map<String, Integer> messages = new LinkedHashMap<>();

    /** Two behaviours in a row at one node. */
    final Set<Long> pairs = new LinkedHashSet<>();

    /** Times at which servers acted. A run may be silent for nearly all of its time, as while a timer of a day runs. */
    final List<Long> moments = new ArrayList<>();

    private static final class Server {
        int peer;
        int handlers;
        long behaviour;

        Server(int node) {
            peer = node;
        }
    }

    private static final class Tally {
        final Mark mark;
        int handlers;

        Tally(Mark mark) {
            this.mark = mark;
        }
    }

    /** By the names as they are reported, so that a step costs one look-up. */
    private final Map<Step, Map<String, Tally>> reported = new EnumMap<>(Step.class);

    private final Map<Mark, Tally> marks = new LinkedHashMap<>();
    private final Map<Integer, Server> active = new LinkedHashMap<>();
    private final int servers;
    private Consumer<Handler> listener = handler -> {};
    private @Nullable EventKernel kernel;
    private @Nullable Handler open;
    private boolean isReliable;
    private double delayNanos;
    private long arrivals;
    private long handled;
    private long apart = 1;

    /** @param servers the nodes from this number on are left out */
    RunSteps(int servers) {
        this.servers = servers;
    }

    /** @param listener is told of a handler after each of its steps */
    void listen(Consumer<Handler> listener) {
        this.listener = listener;
    }

    @Override
    public void watchNetwork(Network network) {
        kernel = network.kernel();
        isReliable = network.transport() != null;
        network.conditions().triggers().observe(this);
        network.addLifecycle(this);
    }

    @Override
    public AutoCloseable watch(int replication, EventKernel watched) {
        return () -> {
            close();
            kernel = null; // these two hold the whole model
            listener = handler -> {};
        };
    }

    @Override
    public void onArrival(int from, int to, String type, long sentNanos) {
        delayNanos += Objects.requireNonNull(kernel).now() - sentNanos;
        arrivals++;
        if (from < servers && to < servers) {
            count(messages, type);
            server(to).peer = from;
        }
    }

    @Override
    public void onStep(int node, Step step, String name) {
        if (node >= servers) {
            return;
        }
        Map<String, Tally> names = reported.computeIfAbsent(step, first -> new HashMap<>());
        Tally tally = names.get(name);
        if (tally == null) {
            tally = tally(Mark.of(step, name).withoutData());
            if (names.size() < ENTRIES_MAX) {
                names.put(name, tally);
            }
        }
        add(node, tally);
    }

    @Override
    public void onRestart(int node) {
        if (node < servers) {
            add(node, new Mark(Mark.Kind.RESTART, ""));
        }
    }

    void add(int node, Mark mark) {
        add(node, tally(mark));
    }

    private Tally tally(Mark mark) {
        return marks.size() < ENTRIES_MAX
                ? marks.computeIfAbsent(mark, Tally::new)
                : marks.getOrDefault(mark, new Tally(mark));
    }

    private void add(int node, Tally tally) {
        long event = Objects.requireNonNull(kernel).executed();
        Handler handler = open;
        if (handler == null || handler.node != node || handler.event != event) {
            close();
            sample(kernel.now());
            handler = new Handler(node, server(node).peer, event);
            open = handler;
        }
        if (handler.add(tally.mark)) {
            tally.handlers++;
            listener.accept(handler);
        }
    }

    /** Keeps the time of every so many handlers, and thins them out as they become more. */
    private void sample(long nanos) {
        if (handled++ % apart == 0) {
            moments.add(nanos);
        }
        if (moments.size() == 2 * ENTRIES_MAX) {
            for (int i = 0; i < ENTRIES_MAX; i++) {
                moments.set(i, moments.get(2 * i));
            }
            moments.subList(ENTRIES_MAX, moments.size()).clear();
            apart *= 2;
        }
    }

    private Server server(int node) {
        return active.computeIfAbsent(node, Server::new);
    }

    private void close() {
        if (open != null) {
            Server server = server(open.node);
            count(behaviours, open.behaviour());
            if (pairs.size() < 10 * ENTRIES_MAX) {
                pairs.add(31 * server.behaviour + open.behaviour());
            }
            server.behaviour = open.behaviour();
            server.handlers++;
            open = null;
        }
    }

    private static <K> void count(Map<K, Integer> counts, K key) {
        if (counts.size() < ENTRIES_MAX || counts.containsKey(key)) {
            counts.merge(key, 1, Integer::sum);
        }
    }

    /** For each step, the handlers that have taken it. */
    Map<Mark, Integer> marks() {
        Map<Mark, Integer> counts = new LinkedHashMap<>();
        marks.forEach((mark, tally) -> counts.put(mark, Math.max(1, tally.handlers)));
        return counts;
    }

    /** Whether messages travel over the reliable transport, which neither loses nor repeats one. */
    boolean isReliable() {
        return isReliable;
    }

    /** The mean delay of a message, which is the run's time scale; a millisecond without messages. */
    long delayNanos() {
        return arrivals == 0 ? VirtualTime.MILLISECOND : (long) (delayNanos / arrivals);
    }

    /** So many servers, those with most steps first. */
    List<Integer> busiest(int count) {
        return Stream.concat(
                        active.keySet().stream().sorted(Comparator.comparingInt(node -> -server(node).handlers)),
                        IntStream.range(0, Math.min(count, servers)).boxed())
                .distinct()
                .limit(count)
                .toList();
    }
}
