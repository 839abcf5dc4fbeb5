package io.omerta.scenarios.run.model;

import io.omerta.scenarios.model.Subject;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.DropReason;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NetworkObserver;
import io.omerta.sim.network.Traffic;
import io.omerta.sim.network.fault.Churn;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.gossipsub.GossipSubSpec;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.network.overlay.WatchedOverlay;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.region.PairLaws;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Watches which parts of its network one replication uses, and which simplifications decide its result. It observes the network
 * and not the workload, so it covers plug-ins too.
 */
final class NetworkUse {
    /** Subject of the notice that no message was sent. */
    static final String NETWORK = "network";

    static final String OVERLAY = "network.overlay";

    /** The start of churn decides a result if it raises the mean number of nodes online by this share. */
    private static final double DECISIVE_EXCESS = 0.1;

    private final Subject.Mesh mesh;
    private final Network network;
    private final WatchedOverlay overlay;

    // Exceptions that no message has met so far, by their ends: nodes, and regions.
    private final Set<Long> unusedPaths = new LinkedHashSet<>();
    private final Set<Long> unusedPairs = new LinkedHashSet<>();

    NetworkUse(Subject.Mesh mesh, Network network, WatchedOverlay overlay) {
        this.mesh = mesh;
        this.network = network;
        this.overlay = overlay;
        NetworkPreset preset = mesh.network().preset();
        mesh.network().paths().forEach(path -> unusedPaths.add(ends(path.from(), path.to())));
        if (preset.delayLaw() instanceof PairLaws laws) {
            laws.exceptions()
                    .keySet()
                    .forEach(pair ->
                            unusedPairs.add(ends(preset.regionIndex(pair.from()), preset.regionIndex(pair.to()))));
        }
        if (!unusedPaths.isEmpty() || !unusedPairs.isEmpty()) {
            network.addObserver(new NetworkObserver() {
                @Override
                public void onSent(long timeNanos, int kind, int from, int to, int sizeBytes) {
                    use(unusedPaths, from, to);
                    use(
                            unusedPairs,
                            network.population().regionOf(from),
                            network.population().regionOf(to));
                }
            });
        }
    }

    private static long ends(long from, long to) {
        return from * NodePopulation.MOST_NODES + to;
    }

    /** An exception for both directions is used if either is. */
    private static void use(Set<Long> unused, int from, int to) {
        if (!unused.isEmpty() && unused.remove(ends(from, to))) {
            unused.remove(ends(to, from));
        }
    }

    /** @param observed the metrics of the network, once the replication has ended */
    List<Notice> notices(List<Observation> observed) {
        List<Notice> notices = new ArrayList<>();
        NodePopulation population = network.population();
        if (network.traffic().stream().allMatch(traffic -> traffic.sent() == 0)) {
            notices.add(Notice.unused(NETWORK, "the workload sent no message"));
        }
        addUnused("network.links", unusedPaths, population::id, notices);
        addUnused(
                "network.pairs",
                unusedPairs,
                region -> population.preset().regions().get(region).key(),
                notices);
        population
                .unusedGroups()
                .forEach(group -> notices.add(Notice.unused("network.groups." + group, "nothing selects that group")));
        addOverlay(notices);
        if (network.transport() == null) {
            addOverflow(notices);
        }
        addBuffer(notices);
        addChurn(notices);
        return notices;
    }

    private void addOverflow(List<Notice> notices) {
        long sent = network.traffic().stream().mapToLong(Traffic::sent).sum();
        long dropped = network.traffic().stream()
                .mapToLong(traffic -> traffic.dropped(DropReason.QUEUE_FULL))
                .sum();
        if (mesh.network().bufferNanos() != null && 20 * dropped > sent) {
            notices.add(
                    Notice.warning(
                            WarningId.MESSAGES_LOST,
                            "overflow",
                            "full queues dropped " + 100 * dropped / sent
                                    + " % of the datagrams, which a node's own burst can cause; if that is not intended, raise network.buffer or set network.transport: reliable"));
        }
    }

    private void addBuffer(List<Notice> notices) {
        long waitNanos = network.longestLinkWaitNanos();
        // Senders of datagrams ignore queues, and a burst may wait for seconds. No real queue holds a minute.
        boolean isReliable = network.transport() != null;
        if (mesh.network().bufferNanos() == null && waitNanos > (isReliable ? 1 : 60) * VirtualTime.SECOND) {
            notices.add(
                    Notice.warning(
                            WarningId.LONG_QUEUE,
                            "network.buffer",
                            "a packet waited " + RunSetup.rounded(waitNanos / 1e9)
                                    + " s for a link: queues hold an hour of traffic by default, so "
                                    + (isReliable
                                            ? "senders do not slow down; set network.buffer, such as 100 ms"
                                            : "an overload delays datagrams that a real link would drop; send less, or set network.buffer, such as 1 s, or 1 h to keep them")));
        }
    }

    /** Churn for a while in the middle of a run is a disturbance, which rightly begins with all online. */
    private void addChurn(List<Notice> notices) {
        for (Fault fault : mesh.faults()) {
            long nanos = Math.min(fault.duration(), network.kernel().now() - fault.at());
            if (fault instanceof Churn churn
                    && churn.start() == null
                    && (churn.at() == 0 || churn.neverRests())
                    && nanos > 0
                    && churn.excessOnline(nanos) > DECISIVE_EXCESS) {
                notices.add(
                        Notice.warning(
                                WarningId.CHURN_START,
                                "churn start",
                                "churn begins with all its nodes online, but only "
                                        + Math.round(100 * churn.onlineShare())
                                        + " % are online in the long run; give the fault start: stationary, or confirm start: online"));
            }
        }
    }

    private static void addUnused(String key, Set<Long> unused, IntFunction<String> name, List<Notice> notices) {
        for (long pair : unused) {
            int from = (int) (pair / NodePopulation.MOST_NODES);
            int to = (int) (pair % NodePopulation.MOST_NODES);
            if (from <= to || !unused.contains(ends(to, from))) {
                notices.add(Notice.unused(
                        key + " from " + name.apply(from) + " to " + name.apply(to), "no message took that path"));
            }
        }
    }

    private void addOverlay(List<Notice> notices) {
        WorkloadSpec workload = mesh.workload();
        NetworkPreset preset = mesh.network().preset();
        if (!overlay.wasUsed()) {
            boolean hasTargets = workload instanceof WorkloadSpec.Gossip || workload instanceof WorkloadSpec.Ping;
            notices.add(Notice.unused(
                    OVERLAY,
                    "the workload never asked for a node's neighbours"
                            + (hasTargets ? "; remove workload.targets: anyone" : "")));
        } else if (mesh.network().overlay() instanceof OverlaySpec.Complete
                && !preset.degreeDistribution().isEmpty()
                && network.nodes() > preset.degreeDistribution().size()) {
            notices.add(
                    Notice.warning(
                            WarningId.COMPLETE_OVERLAY,
                            "degrees",
                            "the degree distribution of preset " + preset.name()
                                    + " is not used: every node is linked to all others; set network.overlay: {type: random-degree}"));
        }
        if (workload instanceof GossipSubSpec spec
                && spec.flood()
                && overlay.isComplete()
                && network.nodes() - 1 > spec.degree()) {
            notices.add(
                    Notice.warning(
                            WarningId.COMPLETE_OVERLAY,
                            "mesh",
                            "the GossipSub mesh is bypassed: in a complete overlay a publisher floods every node directly; set network.overlay, such as {type: random-regular, degree: 12}, or workload.flood_publish: false"));
        }
    }
}
