package io.omerta.scenarios.run.warning;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.model.Swarm;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.MeshNetwork;
import io.omerta.scenarios.run.model.MeshModel;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import io.omerta.scenarios.workload.Capabilities;
import io.omerta.scenarios.workload.SettingsCheck;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.Link;
import io.omerta.sim.network.fault.NodeSelection;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.RecordedChurn;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * What a scenario sets and its run cannot use. Variants may share such keys with others that use them, so they are not refused; but what
 * holds in the run says nothing of them.
 */
public final class UnusedSettings {
    /** A place that has no node in so many has hardly any. */
    private static final int REPLICATIONS_TRIED = 100;

    private UnusedSettings() {}

    /** The {@link #warnings} as lines for the console. */
    public static List<String> of(Scenario scenario) {
        return warnings(scenario).stream().map(Warning::note).toList();
    }

    /** A warning for each, once for all variants that have it. */
    public static List<Warning> warnings(Scenario scenario) {
        return Warnings.once(byVariant(scenario), "variants");
    }

    /** Those of each variant; of "" if there is none. */
    public static Map<String, List<Warning>> byVariant(Scenario scenario) {
        Map<String, List<Warning>> idle = new LinkedHashMap<>();
        for (Variant variant : scenario.variants()) {
            List<Warning> own = in(variant.scenario());
            own.addAll(UnusedVariantKeys.of(variant, scenario));
            idle.put(variant.name(), own);
        }
        if (idle.isEmpty()) {
            idle.put("", in(scenario));
        }
        return idle;
    }

    private static List<Warning> in(Scenario scenario) {
        List<Warning> idle = new ArrayList<>(scenario.notes().identifiedWarnings());
        if (scenario.warmUpNanos() > 0) {
            addWarmUp(UnmeasuredMetric.model(scenario).model(), idle);
        }
        if (scenario.subject() instanceof Subject.Mesh mesh) {
            addFaults(scenario, mesh, idle);
            Capabilities.of(scenario, SettingsCheck.class)
                    .ifPresent(workload -> idle.addAll(workload.warnings(scenario)));
        } else if (scenario.subject() instanceof Subject.Economy economy) {
            addUnused(economy.study().idleSettings(), idle);
        }
        if (scenario.swarm() != null) {
            addDrawn(scenario.swarm(), idle);
        }
        return idle;
    }

    /** What holds of the scenario as it stands has been said; the rest is said of the first value that it holds of. */
    private static void addDrawn(Swarm swarm, List<Warning> idle) {
        List<Warning> said = new ArrayList<>(idle);
        addUnused(swarm.idleSettings(), idle);
        swarm.options("").forEach((drawn, option) -> {
            for (Warning warning : in(option)) {
                if (!said.contains(warning)) {
                    said.add(warning);
                    // Other draws use it, so the run stays valid.
                    idle.add(new Warning(
                            WarningId.UNUSED_SETTING, "where swarm testing draws " + drawn + ", " + warning.message()));
                }
            }
        });
    }

    private static void addUnused(List<String> sentences, List<Warning> idle) {
        sentences.forEach(sentence -> idle.add(new Warning(WarningId.UNUSED_SETTING, sentence)));
    }

    private static void addFaults(Scenario scenario, Subject.Mesh mesh, List<Warning> idle) {
        for (int i = 0; i < mesh.faults().size(); i++) {
            Fault fault = mesh.faults().get(i);
            addIfNobody("faults[" + i + "]", fault.nodes(), scenario, idle);
            if (fault instanceof Link link) {
                addIfNobody("faults[" + i + "].to", link.to(), scenario, idle);
            }
            if (fault instanceof RecordedChurn churn) {
                UnusedTraceHosts.add(i, churn, scenario, idle);
            }
            if (fault instanceof Fault.Partition partition) {
                for (int group = 0; group < partition.groups().size(); group++) {
                    addIfNobody(
                            "faults[" + i + "].groups[" + group + "]",
                            partition.groups().get(group),
                            scenario,
                            idle);
                }
            }
        }
    }

    /** Of a fraction that is rounded to no node, though one of 0 is meant so, and of a place where nobody is. */
    public static void addIfNobody(String key, NodeSelector selector, Scenario scenario, List<Warning> idle) {
        int nodes = scenario.mesh().network().nodes().count();
        if (selector instanceof NodeSelector.Fraction part && part.fraction() > 0 && part.of(nodes) == 0) {
            idle.add(new Warning(
                    WarningId.NO_NODE_SELECTED,
                    key + " has no node: its fraction of " + nodes
                            + " is less than half a node; give {count: 1} or more nodes"));
        } else if ((selector instanceof NodeSelector.InRegion || selector instanceof NodeSelector.WithAccess)
                && IntStream.range(0, Math.min(scenario.replications(), REPLICATIONS_TRIED))
                        .allMatch(i -> count(selector, scenario, i) == 0)) {
            idle.add(new Warning(
                    WarningId.NO_NODE_SELECTED,
                    key + " has no node: none of the " + nodes + " has that region or connection"));
        }
    }

    /** How many nodes are selected in the first replication. */
    public static int count(NodeSelector selector, Scenario scenario) {
        return count(selector, scenario, 0);
    }

    private static int count(NodeSelector selector, Scenario scenario, int replication) {
        RandomStreams streams = new RandomStreams(RandomStreams.replicationSeed(scenario.seed(), replication));
        NodePopulation population = MeshNetwork.population(scenario.mesh().network(), streams);
        return new NodeSelection(population)
                .select(selector, streams.stream("idle"), new BitSet())
                .cardinality();
    }

    private static void addWarmUp(ReplicationModel model, List<Warning> idle) {
        if (model instanceof MeshModel mesh && !heedsWarmUp(mesh.workload())) {
            idle.add(new Warning(
                    WarningId.UNUSED_SETTING,
                    "warm_up applies only to network metrics: this workload measures from the start"));
        } else if (!heedsWarmUp(model)) {
            idle.add(
                    new Warning(WarningId.UNUSED_SETTING, "warm_up has no effect: this study measures from the start"));
        }
    }

    /** By its class, so that it is true of the models of plug-ins too. */
    private static boolean heedsWarmUp(ReplicationModel model) {
        try {
            return model.getClass().getMethod("warmUpEnded").getDeclaringClass() != ReplicationModel.class;
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
