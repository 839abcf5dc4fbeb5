package io.omerta.sim.network.fault;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.fault.Fault.InFlight;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.Notice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;

/** Lets faults begin and end at their times, as control events. */
@API(status = API.Status.STABLE)
public final class FaultInjector {
    /** When a fault lasts, and the nodes that it has drawn. For a partition, these are the nodes outside its largest group. */
    public record Scheduled(long fromNanos, long untilNanos, BitSet nodes) {}

    private final List<Scheduled> scheduled = new ArrayList<>();
    private final EventKernel kernel;
    private final Conditions conditions;
    private final NodeControl control;
    private final NodePopulation population;
    private final NodeSelection selection;
    private final RandomStreams streams;

    /** How often faults have begun, by kind. */
    private final Map<String, Long> begun = new TreeMap<>();

    /** How many chosen faults there are, by kind. */
    private final Map<String, Integer> armed = new TreeMap<>();

    /** Closings and openings that are scheduled for partitions which flap for ever. */
    private int endlessFlaps;

    private final BitSet spared = new BitSet();

    private boolean flapsAlone = true;

    public FaultInjector(
            EventKernel kernel,
            Conditions conditions,
            NodeControl control,
            NodePopulation population,
            RandomStreams streams) {
        this.kernel = kernel;
        this.conditions = conditions;
        this.control = control;
        this.population = population;
        this.selection = new NodeSelection(population);
        this.streams = streams;
        Arrays.stream(Fault.class.getDeclaredClasses())
                .filter(Fault.class::isAssignableFrom)
                .forEach(kind -> begun.put(kind.getSimpleName(), 0L));
    }

    /** How often faults of each kind have begun to touch any node, by name of the kind; 0 for those that never did. */
    public Map<String, Long> begun() {
        return Collections.unmodifiableMap(begun);
    }

    /** The faults so far. Their nodes are to be read only. */
    public List<Scheduled> scheduled() {
        return List.copyOf(scheduled);
    }

    /** No fault that is scheduled from now on selects this node. Partitions still do, and so do the other ends of paths. */
    @API(status = API.Status.INTERNAL)
    public void spare(int node) {
        spared.set(node);
    }

    /** Lets a partition that flaps for ever stop once nothing else is left to happen, so that a run can end by itself. */
    public void stopFlappingAlone() {
        flapsAlone = false;
    }

    /**
     * Schedules faults; each draws its nodes from a stream of its own, by its place in the list.
     *
     * @throws IllegalArgumentException if a fault names a node, region or access type that does not exist, or has begun
     */
    public void schedule(List<Fault> faults) {
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            schedule(
                    fault instanceof RecordedChurn churn ? churn.on(population) : fault,
                    i,
                    streams.stream("fault.nodes", i));
        }
    }

    private void schedule(Fault fault, int number, RandomStream stream) {
        conditions.expect(fault);
        if (fault instanceof NodeFault given) {
            BitSet nodes = selection.group(fault.nodes(), stream, spared);
            scheduled.add(new Scheduled(fault.at(), endOf(fault), nodes));
            NodeFault atNodes =
                    given instanceof Link link ? link.between(nodes, selection.peers(link.to(), stream, nodes)) : given;
            String kind = fault.getClass().getSimpleName();
            kernel.scheduleControl(fault.at(), kind + " begins", () -> {
                begun.merge(kind, nodes.isEmpty() ? 0L : 1L, Long::sum);
                atNodes.begin(nodes, conditions, control);
            });
            scheduleUnlessNever(endOf(fault), kind + " ends", () -> atNodes.end(nodes, conditions, control));
        } else if (fault instanceof ProcessFault process) {
            BitSet nodes = selection.group(fault.nodes(), stream, spared);
            scheduled.add(new Scheduled(fault.at(), endOf(fault), nodes));
            String kind = fault.getClass().getSimpleName();
            kernel.scheduleControl(fault.at(), kind + " begins", () -> {
                begun.merge(kind, nodes.isEmpty() ? 0L : 1L, Long::sum);
                process.run(nodes, new RunningProcess(kernel, streams, number, kind, endOf(fault)), control);
            });
        } else if (fault instanceof ChosenFault chosen) {
            arm(chosen, number, stream);
        } else {
            Fault.Partition partition = (Fault.Partition) fault;
            close(partition, groups(partition, stream), partition.at());
        }
    }

    /**
     * Begins a partition or a fault of nodes now, whatever its times; for a search whose faults react to the run. Call it in a control
     * event, in a run that has {@linkplain #schedule scheduled} some fault.
     *
     * @return ends it
     */
    @API(status = API.Status.INTERNAL)
    public Runnable beginNow(Fault fault) {
        RandomStream stream = streams.stream("fault.nodes.now");
        if (fault instanceof Fault.Partition partition) {
            ActivePartition active = groups(partition, stream);
            cut(partition, active);
            return () -> conditions.end(active);
        }
        NodeFault atNodes = (NodeFault) fault;
        BitSet nodes = selection.group(fault.nodes(), stream, spared);
        atNodes.begin(nodes, conditions, control);
        return () -> atNodes.end(nodes, conditions, control);
    }

    private void cut(Fault.Partition partition, ActivePartition active) {
        conditions.begin(active);
        if (partition.inFlight() == InFlight.DROP) {
            control.dropCutInFlight(active::blocks);
        } else {
            control.cut(active::blocks);
        }
    }

    private void arm(ChosenFault fault, int number, RandomStream stream) {
        BitSet nodes = selection.group(fault.nodes(), stream, spared);
        BitSet from = fault instanceof ChosenFault.OfMessages messages
                ? selection.peers(messages.from(), stream, nodes)
                : nodes;
        scheduled.add(new Scheduled(fault.at(), fault.healedAt(), nodes));
        String kind = fault.getClass().getSimpleName();
        // By its place among those of its kind, so that its draws outlast the removal of other faults.
        RandomStream draws = streams.stream("fault." + kind, armed.merge(kind, 1, Integer::sum));
        conditions.triggers().arm(new Triggers.Armed(number, fault, from, nodes, kernel, draws, node -> {
            begun.merge(kind, 1L, Long::sum);
            if (fault instanceof ChosenFault.CrashAfter crash) {
                crash(crash, node);
            }
        }));
    }

    private void crash(ChosenFault.CrashAfter fault, int node) {
        BitSet where = new BitSet();
        where.set(node);
        Fault.Crash crash = new Fault.Crash(
                kernel.now() + Math.min(fault.lagNanos(), EventKernel.MAX_TIME_NANOS - kernel.now()),
                fault.downtimeNanos(),
                fault.nodes(),
                fault.loseDurableState(),
                fault.inFlight());
        kernel.scheduleControl(crash.at(), "Crash begins", () -> {
            if (fault.inFlight() == Fault.InFlight.DROP) {
                crash.begin(where, conditions, control);
            } else {
                // An emptied uplink would take back the very step that the crash follows.
                control.crashAfterSending(node, fault.loseDurableState());
            }
        });
        scheduleUnlessNever(endOf(crash), "Crash ends", () -> crash.end(where, conditions, control));
    }

    /** A warning for each fault that waits for chosen messages or steps, and has struck none. */
    @API(status = API.Status.INTERNAL)
    public List<Notice> unused() {
        return conditions.triggers().unused();
    }

    private ActivePartition groups(Fault.Partition partition, RandomStream stream) {
        int[] groupOf = new int[selection.nodes()];
        Arrays.fill(groupOf, ActivePartition.NO_GROUP);
        BitSet taken = new BitSet();
        BitSet largest = new BitSet();
        for (int group = 0; group < partition.groups().size(); group++) {
            BitSet members = selection.group(partition.groups().get(group), stream, taken);
            taken.or(members);
            largest = members.cardinality() > largest.cardinality() ? members : largest;
            int index = group;
            members.stream().forEach(node -> groupOf[node] = index);
        }
        taken.andNot(largest);
        scheduled.add(new Scheduled(partition.at(), endOf(partition), taken));
        return new ActivePartition(partition.shape(), partition.groups().size(), groupOf);
    }

    /** Closes the partition at a time. If it flaps, it closes again one period later, which is scheduled only then. */
    private void close(Fault.Partition partition, ActivePartition active, long at) {
        long period = partition.flapPeriod();
        long end = endOf(partition);
        int endless = period > 0 && end == Fault.FOREVER ? 1 : 0;
        endlessFlaps += endless;
        kernel.scheduleControl(at, "Partition closes", () -> {
            endlessFlaps -= endless;
            if (endless > 0 && !flapsAlone && kernel.pending() == endlessFlaps) {
                return;
            }
            begun.merge(partition.getClass().getSimpleName(), 1L, Long::sum);
            cut(partition, active);
            long opens = period == 0 || period / 2 > end - at ? end : at + period / 2;
            endlessFlaps += endless;
            scheduleUnlessNever(opens, "Partition opens", () -> {
                endlessFlaps -= endless;
                conditions.end(active);
            });
            if (period > 0 && period < Math.min(end, EventKernel.MAX_TIME_NANOS) - at) {
                close(partition, active, at + period);
            }
        });
    }

    private void scheduleUnlessNever(long at, String label, Runnable action) {
        if (at <= EventKernel.MAX_TIME_NANOS) {
            kernel.scheduleControl(at, label, action);
        }
    }

    /** End of a fault; beyond the last time that can be scheduled for one that never ends. */
    private static long endOf(Fault fault) {
        return fault.duration() > EventKernel.MAX_TIME_NANOS - fault.at()
                ? Fault.FOREVER
                : fault.at() + fault.duration();
    }
}
