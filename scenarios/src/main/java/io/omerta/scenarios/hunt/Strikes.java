package io.omerta.scenarios.hunt;

import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.ChosenFault.Step;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.Triggers;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.text.Resolved;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the chosen faults of one run have struck, each message and step as a fault of its own. */
final class Strikes implements ScenarioReplication.TraceWatch, Triggers.Observer {
    /** More cannot be listed in a scenario that loads quickly. */
    private static final int STRIKES_MAX = 2_000;

    private static final int TIMES_MAX = 1_000_000;

    /** No name of a message or step survives every change to a run, so a minimiser tries both. */
    enum Naming {
        /** The nth of its type on its path. Holds when times shift, as they do when an earlier delay is removed. */
        BY_ORDER,
        /** The one around its time. Holds when others of its type vanish, as they do with an operation. */
        BY_TIME,
        /** The same, but a crash comes at its time whatever the node does. Holds when the very step vanishes. */
        BY_CLOCK
    }

    /** @param step null for a message from the peer */
    private record Series(int node, int peer, @Nullable Step step, String name) {}

    /** @param ties how many of its series came before it at the same time */
    private record Occurrence(Series series, long nanos, int ties) {}

    /** @param fault null for a message that was reordered */
    private record Strike(@Nullable ChosenFault fault, Occurrence struck, long delayNanos) {}

    private record Sent(Series series, long nanos) {}

    private final boolean listsReordered;
    private final Map<Sent, Deque<Long>> heldBack = new LinkedHashMap<>();

    /** By sender and receiver: how long the latest message took, without reordering. */
    private final Map<List<Integer>, Long> transitNanos = new HashMap<>();

    private final Map<Series, List<Long>> times = new HashMap<>();
    private final List<Strike> strikes = new ArrayList<>();
    private @Nullable EventKernel kernel;
    private @Nullable NodePopulation population;
    private @Nullable Occurrence last;
    private int count;
    private int recorded;

    /** @param listsReordered whether each reordered message counts as delayed, from the time at which it would have arrived */
    Strikes(boolean listsReordered) {
        this.listsReordered = listsReordered;
    }

    boolean listsReordered() {
        return listsReordered;
    }

    @Override
    public void watchNetwork(Network network) {
        kernel = network.kernel();
        population = network.population();
        network.conditions().triggers().observe(this);
    }

    @Override
    public AutoCloseable watch(int replication, EventKernel watched) {
        return () -> {
            heldBack.forEach((sent, extras) -> extras.forEach(extraNanos -> {
                Series series = sent.series();
                add(series, sent.nanos() + transitNanos.getOrDefault(List.of(series.peer(), series.node()), 0L));
                strike(null, extraNanos);
            }));
            heldBack.clear();
            kernel = null;
        };
    }

    @Override
    public void onArrival(int from, int to, String type, long sentNanos) {
        Series series = new Series(to, from, null, type);
        Deque<Long> extras = heldBack.get(new Sent(series, sentNanos));
        long extraNanos = extras == null || extras.isEmpty() ? 0 : extras.remove();
        add(series, now() - extraNanos);
        if (listsReordered) {
            transitNanos.put(List.of(from, to), now() - extraNanos - sentNanos);
        }
        if (extraNanos > 0) {
            strike(null, extraNanos);
        }
    }

    @Override
    public void onHeldBack(int from, int to, String type, long sentNanos, long extraNanos) {
        if (listsReordered && heldBack.size() <= STRIKES_MAX) {
            heldBack.computeIfAbsent(new Sent(new Series(to, from, null, type), sentNanos), first -> new ArrayDeque<>())
                    .add(extraNanos);
        }
    }

    @Override
    public void onStep(int node, Step step, String name) {
        add(new Series(node, node, step, name), now());
    }

    private long now() {
        return Objects.requireNonNull(kernel).now();
    }

    private void add(Series series, long nanos) {
        last = null;
        if (recorded < TIMES_MAX) {
            recorded++;
            List<Long> all = times.computeIfAbsent(series, first -> new ArrayList<>());
            int place = firstAfter(all, nanos);
            last = new Occurrence(series, nanos, place - firstAfter(all, nanos - 1));
            all.add(place, nanos);
        }
    }

    /** The place of the first of some ascending times that is later than this one. */
    private static int firstAfter(List<Long> times, long nanos) {
        return -1 - Collections.binarySearch(times, nanos, (each, sought) -> each <= sought ? -1 : 1);
    }

    @Override
    public void onStrike(int number, ChosenFault fault, long delayNanos) {
        strike(fault, delayNanos);
    }

    private void strike(@Nullable ChosenFault fault, long delayNanos) {
        if (++count <= STRIKES_MAX && last != null) {
            strikes.add(new Strike(fault, last, delayNanos));
        }
    }

    int count() {
        return count;
    }

    /** False if there were too many to keep. */
    boolean isComplete() {
        return count == strikes.size();
    }

    /**
     * Each as YAML, in the order of time.
     *
     * @param untilNanos no window lasts longer than this, unless its strike needs that
     * @param healedNanos no effect does
     */
    List<String> faults(Naming naming, long untilNanos, long healedNanos) {
        return strikes.stream()
                .sorted(Comparator.comparingLong(strike -> strike.struck().nanos()))
                .map(strike -> naming == Naming.BY_CLOCK && strike.fault() instanceof ChosenFault.CrashAfter crash
                        ? timed(crash, strike.struck())
                        : "{" + subject(strike) + choice(strike, naming, untilNanos, healedNanos) + "}")
                .toList();
    }

    private String timed(ChosenFault.CrashAfter crash, Occurrence step) {
        String node = Objects.requireNonNull(population).id(step.series().node());
        return FaultText.of(new Fault.Crash(
                step.nanos() + crash.lagNanos() + 1,
                crash.downtimeNanos(),
                new NodeSelector.Ids(List.of(node)),
                crash.loseDurableState(),
                crash.inFlight()));
    }

    private String subject(Strike strike) {
        Series series = strike.struck().series();
        String name = "[" + Resolved.quote(series.name()) + "]";
        if (strike.fault() instanceof ChosenFault.CrashAfter crash) {
            return "type: crash-after, nodes: [" + id(series.node()) + "], step: " + ChoiceSchema.word(crash.step())
                    + ", names: " + name + ", lag: " + text(crash.lagNanos()) + ", downtime: "
                    + text(crash.downtimeNanos()) + ", lose_durable_state: " + crash.loseDurableState()
                    + ", in_flight: " + ChoiceSchema.word(crash.inFlight());
        }
        String path = ", from: " + id(series.peer()) + ", to: " + id(series.node()) + ", messages: " + name;
        if (strike.fault() instanceof ChosenFault.DropMessage) {
            return "type: drop-message" + path;
        }
        return "type: " + (strike.fault() instanceof ChosenFault.DuplicateMessage ? "duplicate" : "delay") + "-message"
                + path + ", delay: " + text(strike.delayNanos());
    }

    private String choice(Strike strike, Naming naming, long untilNanos, long healedNanos) {
        List<Long> all = Objects.requireNonNull(times.get(strike.struck().series()));
        long time = strike.struck().nanos();
        int index = firstAfter(all, time - 1) + strike.struck().ties();
        long aftermath =
                strike.fault() instanceof ChosenFault.CrashAfter crash ? crash.aftermathNanos() : strike.delayNanos();
        long until = healedNanos == Fault.FOREVER ? untilNanos : Math.min(untilNanos, healedNanos - aftermath);
        int first = 0;
        long from = 0;
        if (naming != Naming.BY_ORDER) {
            first = firstAfter(all, time - 1);
            int next = firstAfter(all, time);
            from = first == 0 ? 0 : between(all.get(first - 1), time);
            until = next == all.size() ? until : Math.min(until, between(time, all.get(next)));
        }
        return ", nth: " + (index - first + 1) + ", at: " + text(from)
                + (until == Fault.FOREVER ? "" : ", duration: " + text(Math.max(time + 1, until) - from));
    }

    /** Near the middle, and above the earlier. */
    private static long between(long earlier, long later) {
        long middle = later - (later - earlier) / 2;
        long round = middle - middle % VirtualTime.MILLISECOND;
        return round > earlier ? round : middle;
    }

    private String id(int node) {
        return Resolved.quote(Objects.requireNonNull(population).id(node));
    }

    private static String text(long nanos) {
        return Dimension.DURATION.format(nanos);
    }
}
