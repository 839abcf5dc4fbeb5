package io.omerta.scenarios.hunt;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.FaultInjector;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.Triggers;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fires the rules that react to one run while it goes on, and lists what they did as single faults. A fault begins and ends at a whole
 * microsecond after the handler that caused that, so that a scenario with these faults orders its events alike.
 */
final class Reactions implements Triggers.Observer, Triggers.Keeper {
    /** Of all rules of a run. */
    private static final int FIRINGS_MAX = 150;

    private static final int HELD_MAX = 300;

    private static final class Armed {
        final Rule rule;
        final List<Firing> open = new ArrayList<>();
        int firings;
        long firstNanos;

        /** Its firings at a restart or at the end of a fault. */
        int echoes;

        boolean awaitsReply;

        /** The last handler that it has seen, the number drawn for that, and whether it is waiting for its end. */
        @Nullable
        Handler handler;

        double lot;
        boolean isWaiting;

        Armed(Rule rule) {
            this.rule = rule;
        }
    }

    private static final class Firing {
        final int node;
        final long atNanos;
        long endNanos;

        /** Null unless it holds links. */
        Effect.@Nullable Victims links;

        /** Each brings something forward to a new end. */
        final List<LongConsumer> hasteners = new ArrayList<>();

        Firing(int node, long atNanos, long endNanos) {
            this.node = node;
            this.atNanos = atNanos;
            this.endNanos = endNanos;
        }
    }

    private record Series(int from, int to, String type) {}

    private final Arena arena;
    private final EventKernel kernel;
    private final RunSteps steps;
    private final FaultInjector injector;
    private final RandomStream stream;
    private final List<Armed> rules;
    private final Map<Series, Integer> arrivals = new HashMap<>();
    private final List<Supplier<Fault>> caused = new ArrayList<>();
    private final Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
    private int firings;
    private int held;

    /** Before the run begins. */
    Reactions(List<Rule> rules, Arena arena, Network network, RunSteps steps, long seed) {
        RandomStreams streams = new RandomStreams(seed);
        this.arena = arena;
        this.kernel = network.kernel();
        this.steps = steps;
        this.injector =
                new FaultInjector(kernel, network.conditions(), network.control(), network.population(), streams);
        this.stream = streams.stream("hunt.reactions");
        this.rules = rules.stream().map(Armed::new).toList();
        steps.listen(this::onStep);
        network.conditions().triggers().observe(this);
        network.conditions().triggers().setKeeper(this);
    }

    /**
     * Stands for a rule among the faults of a scenario, and strikes no node. Workloads read from that list whether nodes may restart, and
     * when the faults are over.
     */
    static Fault placeholder(Rule rule, Arena arena) {
        NodeSelector nobody = new NodeSelector.Ids(List.of());
        Fault.InFlight kept = Fault.InFlight.DELIVER;
        long end = arena.endNanos();
        return switch (rule.kind()) {
            case PARTITION ->
                new Fault.Partition(0, end, Fault.PartitionShape.SYMMETRIC, List.of(nobody, nobody), 0, kept);
            case CRASH, DISK_LOSS -> new Fault.Crash(0, end, nobody, rule.kind() == FaultKind.DISK_LOSS, kept);
            case CRASH_STOP -> new Fault.Crash(0, Fault.FOREVER, nobody, false, kept);
            default ->
                new Fault.Slow(
                        0,
                        end,
                        nobody,
                        rule instanceof Rule.AtStep at ? at.effect().lingerNanos() : 0);
        };
    }

    /** So far, in the order in which they fired. */
    List<Fault> faults() {
        return caused.stream().map(Supplier::get).toList();
    }

    Set<FaultKind> kinds() {
        return kinds;
    }

    /**
     * Whether a rule has set itself off until it was stopped, as a crash after each restart does. One whose step is merely common
     * under faults, such as a retry, reaches the same limit in the normal course of a search.
     */
    boolean hasEndlessRule() {
        return rules.stream()
                .anyMatch(armed -> armed.firings == Hunt.RULE_FIRINGS_MAX && 2 * armed.echoes > armed.firings);
    }

    private long soon() {
        return (kernel.now() / VirtualTime.MICROSECOND + 1) * VirtualTime.MICROSECOND;
    }

    private boolean mayFire(Armed armed) {
        return firings < FIRINGS_MAX
                && armed.firings < Math.min(Hunt.RULE_FIRINGS_MAX, armed.rule.most())
                && !armed.awaitsReply;
    }

    private void onStep(Handler handler) {
        for (Armed armed : rules) {
            if (!armed.open.isEmpty()) {
                armed.open.removeIf(firing -> firing.endNanos <= kernel.now());
            }
            if (armed.rule instanceof Rule.AtArrival rule && handler.has(rule.until())) {
                hasten(armed, firing -> firing.node == handler.node);
            } else if (armed.rule instanceof Rule.AtStep rule) {
                if (rule.until() != null && handler.has(rule.until())) {
                    hasten(armed, firing -> firing.node != handler.node);
                }
                consider(armed, rule, handler);
            }
        }
    }

    /** A behaviour is known only when its handler has returned, so a rule that might fire looks again then. */
    private void consider(Armed armed, Rule.AtStep rule, Handler handler) {
        if (!handler.equals(armed.handler)) {
            armed.handler = handler;
            armed.lot = stream.nextDouble();
            armed.isWaiting = false;
        }
        double lot = armed.lot;
        if (!armed.isWaiting
                && kernel.now() < arena.endNanos()
                && mayFire(armed)
                && lot < rule.when().applyAsDouble(handler)) {
            armed.isWaiting = true;
            kernel.scheduleControl(kernel.now(), "rule", () -> {
                if (mayFire(armed) && lot < rule.when().applyAsDouble(handler)) {
                    fire(armed, rule, handler);
                }
            });
        }
    }

    private void fire(Armed armed, Rule.AtStep rule, Handler handler) {
        Effect effect = rule.effect();
        long at = soon() + rule.lagNanos();
        long length = FaultDraws.rounded(rule.lengthNanos() * (0.5 + stream.nextDouble() / 2));
        long end = Math.min(at + length, deadline(armed, at, effect.lingerNanos() + 1));
        boolean lasts = armed.open.stream().anyMatch(firing -> firing.endNanos > soon());
        boolean isPending = armed.open.stream().anyMatch(firing -> firing.atNanos > kernel.now());
        if (end <= at || isPending || (lasts && !rule.replaces())) {
            return;
        }
        hasten(armed, firing -> true);
        Effect.Victims victims = effect.aim(handler.node, handler.peer, arena, stream);
        int node = victims.side().contains(handler.node) ? handler.node : Collections.min(victims.side());
        Firing firing = open(armed, node, at, end);
        armed.awaitsReply = rule.awaitsReply();
        armed.echoes +=
                handler.has(new Mark(Mark.Kind.RESTART, "")) || handler.has(new Mark(Mark.Kind.HEAL, "")) ? 1 : 0;
        if (effect.kind() == FaultKind.DELAY_MESSAGE) {
            firing.links = victims;
            return;
        }
        Supplier<Fault> fault = () -> effect.fault(victims, at, firing.endNanos - at, arena);
        caused.add(fault);
        kinds.add(effect.kind());
        kernel.scheduleControl(at, "rule begins", () -> begin(firing, fault.get()));
    }

    private long deadline(Armed armed, long atNanos, long lingerNanos) {
        return arena.deadline(armed.rule.kind(), armed.firings == 0 ? atNanos : armed.firstNanos, lingerNanos);
    }

    private Firing open(Armed armed, int node, long atNanos, long endNanos) {
        Firing firing = new Firing(node, atNanos, endNanos);
        armed.firstNanos = armed.firings++ == 0 ? atNanos : armed.firstNanos;
        armed.open.add(firing);
        firings++;
        return firing;
    }

    private void begin(Firing firing, Fault fault) {
        Runnable undo = injector.beginNow(fault);
        if (fault.duration() == Fault.FOREVER) {
            return;
        }
        Runnable end = () -> {
            undo.run();
            if (!fault.mayCrash()) {
                steps.add(firing.node, new Mark(Mark.Kind.HEAL, ""));
            }
        };
        long[] handle = {kernel.scheduleControl(firing.endNanos, "rule ends", end)};
        firing.hasteners.add(nanos -> {
            kernel.cancel(handle[0]);
            handle[0] = kernel.scheduleControl(nanos, "rule ends", end);
        });
    }

    private void hasten(Armed armed, Predicate<Firing> which) {
        long end = soon();
        for (Firing firing : armed.open) {
            if (firing.atNanos <= kernel.now() && end < firing.endNanos && which.test(firing)) {
                firing.endNanos = end;
                firing.hasteners.forEach(hastener -> hastener.accept(end));
            }
        }
    }

    @Override
    public void onArrival(int from, int to, String type, long sentNanos) {
        if (to >= arena.servers()) {
            rules.forEach(armed -> armed.awaitsReply = false);
        } else if (from < arena.servers() && kernel.now() < arena.endNanos()) {
            arrivals.merge(new Series(from, to, type), 1, Integer::sum);
        }
    }

    @Override
    public Triggers.@Nullable Kept keep(int from, int to, String type) {
        long now = kernel.now();
        if (Math.max(from, to) >= arena.servers() || held == HELD_MAX) {
            return null;
        }
        for (Armed armed : rules) {
            if (armed.rule instanceof Rule.AtStep rule) {
                for (Firing firing : armed.open) {
                    if (firing.links != null
                            && firing.atNanos <= now
                            && now < firing.endNanos
                            && rule.effect().holds(firing.links, from, to)) {
                        return keep(rule.kind(), new Series(from, to, type), firing);
                    }
                }
            } else if (armed.rule instanceof Rule.AtArrival rule
                    && rule.type().equals(type)
                    && mayFire(armed)
                    && stream.nextBernoulli(rule.chance())) {
                long end = Math.min(now + rule.lengthNanos(), deadline(armed, now, 1));
                if (end > now) {
                    return keep(rule.kind(), new Series(from, to, type), open(armed, to, now, end));
                }
            }
        }
        return null;
    }

    /** The fault names the message by its number on its path, and counts until just after it. */
    private Triggers.Kept keep(FaultKind kind, Series series, Firing firing) {
        long now = kernel.now();
        ChosenFault.Choice nth = ChosenFault.Choice.nth(Objects.requireNonNull(arrivals.get(series)));
        held++;
        kinds.add(kind);
        caused.add(() -> kind.ofMessages(
                0,
                now + 1,
                arena.one(series.from()),
                arena.one(series.to()),
                List.of(series.type()),
                nth,
                new ChosenFault.Delay(firing.endNanos - now, false)));
        return new Triggers.Kept(kind == FaultKind.DUPLICATE_MESSAGE, firing.endNanos, firing.hasteners::add);
    }
}
