package io.omerta.scenarios.hunt;

import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.ChosenFault.Step;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.Triggers;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.text.Resolved;
import java.util.ArrayList;
import java.util.HashMap;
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
        BY_TIME
    }

    /** @param step null for a message from the peer */
    private record Series(int node, int peer, @Nullable Step step, String name) {}

    private record Strike(ChosenFault fault, Series series, int index, long delayNanos) {}

    private final Map<Series, List<Long>> times = new HashMap<>();
    private final List<Strike> strikes = new ArrayList<>();
    private @Nullable EventKernel kernel;
    private @Nullable NodePopulation population;
    private @Nullable Series last;
    private int count;
    private int recorded;

    @Override
    public void watchNetwork(Network network) {
        kernel = network.kernel();
        population = network.population();
        network.conditions().triggers().observe(this);
    }

    @Override
    public AutoCloseable watch(int replication, EventKernel watched) {
        return () -> kernel = null;
    }

    @Override
    public void onArrival(int from, int to, String type, long sentNanos) {
        add(new Series(to, from, null, type));
    }

    @Override
    public void onStep(int node, Step step, String name) {
        add(new Series(node, node, step, name));
    }

    private void add(Series series) {
        last = recorded < TIMES_MAX ? series : null;
        if (last != null) {
            recorded++;
            times.computeIfAbsent(series, first -> new ArrayList<>())
                    .add(Objects.requireNonNull(kernel).now());
        }
    }

    @Override
    public void onStrike(int number, ChosenFault fault, long delayNanos) {
        if (++count <= STRIKES_MAX && last != null) {
            strikes.add(new Strike(
                    fault, last, Objects.requireNonNull(times.get(last)).size() - 1, delayNanos));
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
                .map(strike -> "{" + subject(strike) + choice(strike, naming, untilNanos, healedNanos) + "}")
                .toList();
    }

    private String subject(Strike strike) {
        Series series = strike.series();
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
        return "type: " + (strike.fault() instanceof ChosenFault.DelayMessage ? "delay" : "duplicate") + "-message"
                + path + ", delay: " + text(strike.delayNanos());
    }

    private String choice(Strike strike, Naming naming, long untilNanos, long healedNanos) {
        List<Long> all = Objects.requireNonNull(times.get(strike.series()));
        long time = all.get(strike.index());
        long aftermath = strike.fault() instanceof ChosenFault.CrashAfter
                ? strike.fault().aftermathNanos()
                : strike.delayNanos();
        long until = healedNanos == Fault.FOREVER ? untilNanos : Math.min(untilNanos, healedNanos - aftermath);
        int first = 0;
        long from = 0;
        if (naming == Naming.BY_TIME) {
            first = all.indexOf(time);
            int next = all.lastIndexOf(time) + 1;
            from = first == 0 ? 0 : between(all.get(first - 1), time);
            until = next == all.size() ? until : Math.min(until, between(time, all.get(next)));
        }
        return ", nth: " + (strike.index() - first + 1) + ", at: " + text(from)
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
