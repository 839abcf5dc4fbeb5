package io.omerta.scenarios.hunt;

import io.omerta.scenarios.load.Adversary;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Holds written faults to the limits within which the fuzzer draws its own. */
final class FaultLimits {
    static final long OFFSET_NANOS_MAX = 25_000_000_000L;
    static final int DRIFT_PPM_MAX = 500_000;

    private final FaultModel model;
    private final Map<String, Long> limits;
    private final Attacker.@Nullable FaultBound bound;
    private final long endNanos;

    FaultLimits(Scenario scenario, FaultModel model) {
        this.model = model;
        this.endNanos = Objects.requireNonNullElse(scenario.durationNanos(), Long.MAX_VALUE);
        this.limits = Objects.requireNonNullElse(Adversary.of(scenario).faults(), model.limits());
        this.bound = Attacker.of(scenario).faultBound().orElse(null);
    }

    boolean allowsType(String type) {
        return limits.containsKey(type)
                || (type.equals("crash") && (limits.containsKey("crash-stop") || limits.containsKey("disk-loss")))
                || (type.equals("clock") && limits.containsKey("drift"));
    }

    /** False for a key that must keep its default. */
    boolean allowsKey(String type, String key) {
        return switch (type + "." + key) {
            case "partition.flap_period" -> false;
            case "delay-message.probability",
                    "drop-message.probability",
                    "duplicate-message.probability",
                    "crash-after.probability" -> false;
            case "crash-after.lose_durable_state" -> limits.containsKey("disk-loss");
            case "crash.lose_durable_state" -> limits.containsKey("disk-loss");
            case "clock.drift_ppm" -> limits.containsKey("drift");
            case "clock.offset" -> limits.containsKey("clock");
            default -> true;
        };
    }

    long endNanos() {
        return endNanos;
    }

    long healedNanos() {
        return model.healedNanos();
    }

    /** The longest network fault or delay. */
    long boundNanos() {
        return bound == null ? Long.MAX_VALUE : bound.nanos();
    }

    /** Whether each node of a fault counts as one fault. */
    boolean countsNodes() {
        return !model.isDefault();
    }

    /** How many more faults a plan can have that count as all these kinds. */
    int room(List<String> used, List<String> kinds) {
        return (int) kinds.stream()
                .mapToLong(kind -> limits.getOrDefault(kind, 0L) - Collections.frequency(used, kind))
                .reduce((model.total() - used.size()) / kinds.size(), Math::min);
    }

    /** Allowed kinds that only a written plan can use. */
    List<String> unfuzzed() {
        return limits.keySet().stream()
                .filter(kind -> !model.limits().containsKey(kind))
                .toList();
    }

    /**
     * Why a fault is not allowed, or "".
     *
     * @param hasNodes whether the move selects the nodes that it affects
     * @param used the kinds of the plan's earlier faults; an allowed one is added
     */
    String refusal(String type, Fault fault, boolean hasNodes, List<String> used) {
        if (fault.at() > endNanos) {
            return "it begins after the run ends at " + VirtualTime.format(endNanos);
        }
        List<String> kinds = kinds(type, fault);
        boolean isPerNode = countsNodes() && hasNodes;
        if (isPerNode && !(fault.nodes() instanceof NodeSelector.Ids)) {
            return "faults are counted per node, so list the nodes by name";
        }
        int count = isPerNode && fault.nodes() instanceof NodeSelector.Ids named
                ? named.ids().size()
                : 1;
        for (String kind : kinds) {
            if (Collections.frequency(used, kind) + count > limits.getOrDefault(kind, 0L)) {
                return limits.containsKey(kind)
                        ? "the limit for " + kind + " is " + limits.get(kind)
                        : explained(kind) + " is not allowed";
            }
        }
        if (used.size() + count * kinds.size() > model.total()) {
            return "the limit for all faults together is " + model.total();
        }
        String excess = kinds.contains("crash-stop") ? "" : excess(fault);
        if (excess.isEmpty()) {
            kinds.forEach(kind -> used.addAll(Collections.nCopies(count, kind)));
        }
        return excess;
    }

    private String excess(Fault fault) {
        if (fault instanceof ChosenFault chosen && !chosen.choice().isSingle()) {
            return "a probability makes many faults; write each as a move with nth";
        }
        long delay = fault instanceof ChosenFault chosen
                ? chosen.aftermathNanos()
                : fault instanceof Fault.Slow slow
                        ? slow.processingDelay()
                        : fault instanceof Fault.Reorder reorder ? reorder.maxDelay() : 0;
        if (model.healedNanos() != Long.MAX_VALUE && fault.duration() > model.healedNanos() - fault.at() - delay) {
            return "it must end by " + VirtualTime.format(model.healedNanos()) + (delay > 0 ? ", with its delay" : "");
        }
        if (fault instanceof Fault.Partition partition && partition.flapPeriod() != 0) {
            return "a flapping partition is many faults; write each as a move";
        }
        if (fault instanceof Fault.Clock clock) {
            return Math.abs(clock.offset()) > OFFSET_NANOS_MAX || Math.abs(clock.driftPartsPerMillion()) > DRIFT_PPM_MAX
                    ? "a clock may jump by " + VirtualTime.format(OFFSET_NANOS_MAX) + " and drift by " + DRIFT_PPM_MAX
                            + " ppm at most"
                    : "";
        }

        return bound != null && !(fault instanceof Fault.Crash) && Math.max(delay, fault.duration()) > bound.nanos()
                ? bound.assumedBy() + " assumes that a network fault or delay ends within "
                        + VirtualTime.format(bound.nanos())
                : "";
    }

    private static List<String> kinds(String type, Fault fault) {
        if (fault instanceof Fault.Crash && fault.duration() == Fault.FOREVER) {
            return fault.loseDurableState() ? List.of("crash-stop", "disk-loss") : List.of("crash-stop");
        }
        if (fault instanceof Fault.Clock clock && clock.driftPartsPerMillion() != 0) {
            return clock.offset() == 0 ? List.of("drift") : List.of("clock", "drift");
        }
        return List.of(fault instanceof Fault.Crash && fault.loseDurableState() ? "disk-loss" : type);
    }

    private static String explained(String kind) {
        return kind
                + switch (kind) {
                    case "crash" -> " (with a duration)";
                    case "crash-stop" -> " (a crash without a duration)";
                    case "disk-loss" -> " (a crash with lose_durable_state)";
                    case "clock" -> " (an offset of up to " + VirtualTime.format(OFFSET_NANOS_MAX) + ")";
                    case "drift" -> " (a clock with drift_ppm of up to " + DRIFT_PPM_MAX + ")";
                    default -> "";
                };
    }

    @Override
    public String toString() {
        if (limits.isEmpty()) {
            return "none";
        }
        return "up to " + model.total() + " of "
                + limits.entrySet().stream()
                        .map(limit -> (limit.getValue() < model.total() ? limit.getValue() + " " : "")
                                + explained(limit.getKey()))
                        .collect(Collectors.joining(", "))
                + (model.isDefault()
                        ? "; each may affect any number of nodes"
                        : "; each node counts, except in a partition")
                + (model.healedNanos() == Long.MAX_VALUE
                        ? ""
                        : "; healed by " + VirtualTime.format(model.healedNanos()))
                + (bound != null ? "; a network fault lasts up to " + VirtualTime.format(bound.nanos()) : "");
    }
}
