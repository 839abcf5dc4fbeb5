package io.omerta.scenarios.maelstrom;

import io.omerta.sim.history.Operation;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.DropReason;
import io.omerta.sim.network.NetworkObserver;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The share of operations that succeed in one replication. It is asked only where a correct node can reach it. */
final class Availability implements NetworkObserver {
    /** Maelstrom starts its clients after the setup, and fails a node that takes longer than this on a whole network. */
    private static final long SETUP_NANOS_MAX = 10 * VirtualTime.SECOND;

    private final double share;
    private final int firstClient;
    private final long timeoutNanos;
    private final boolean hasFaults;

    /** Why no node is to blame for an operation without a reply; empty if one is. */
    private String excuse;

    /**
     * @param share 0 if none is asked
     * @param timeoutNanos of a client
     */
    Availability(double share, Cluster cluster, long timeoutNanos, List<? extends Fault> faults) {
        this.share = share;
        this.firstClient = cluster.firstClient();
        this.timeoutNanos = timeoutNanos;
        this.hasFaults = !faults.isEmpty();
        List<String> servers = cluster.ids().subList(0, cluster.servers());
        this.excuse = faults.stream().allMatch(fault -> cutsOnly(servers, fault))
                ? ""
                : "a fault was no partition between named servers";
    }

    private static boolean cutsOnly(List<String> servers, Fault fault) {
        return fault instanceof Fault.Partition partition
                && partition.groups().stream()
                        .allMatch(group -> group instanceof NodeSelector.Ids named && servers.containsAll(named.ids()));
    }

    @Override
    public void onDropped(long timeNanos, int kind, int from, int to, int sizeBytes, DropReason reason) {
        if (excuse.isEmpty() && Math.max(from, to) >= firstClient) {
            excuse = "the network lost a client's message";
        }
    }

    @Override
    public void onDelivered(long timeNanos, int kind, int from, int to, int sizeBytes, long delayNanos) {
        if (excuse.isEmpty() && Math.max(from, to) >= firstClient && delayNanos >= timeoutNanos / 2) {
            excuse = "a client's message took half of workload.clients.timeout or more";
        }
    }

    /** Without those of the setup, the writes that test progress, and those that the end of the run has cut short. */
    private List<Operation> counted(List<Operation> history, long setupNanos) {
        long owedFromNanos = hasFaults || setupNanos <= SETUP_NANOS_MAX ? setupNanos : 0;
        return history.stream()
                .filter(each -> !each.isProbe() && !each.ended().equals(Operation.Moment.NEVER))
                .filter(each -> each.called().nanos() >= owedFromNanos)
                .toList();
    }

    /** @param setupNanos how long the nodes' setup took */
    Optional<Check> check(List<Operation> history, long setupNanos) {
        List<Operation> ended = counted(history, setupNanos);
        if (share == 0 || !excuse.isEmpty() || ended.isEmpty()) {
            return Optional.empty();
        }
        List<Operation> others = ended.stream().filter(each -> !each.isOk()).toList();
        int succeeded = ended.size() - others.size();
        return Optional.of(new Check(
                "availability",
                share == 1 ? "every operation succeeds" : "a share of " + share + " of the operations succeeds",
                (double) succeeded / ended.size() >= share,
                succeeded + " of " + ended.size() + " succeeded"
                        + others.stream()
                                .findFirst()
                                .map(Availability::unserved)
                                .orElse("")));
    }

    private static String unserved(Operation first) {
        return String.format(
                Locale.ROOT,
                "; the first other is the %s at n%d at %.6f s, with the outcome %s",
                first.call().op(),
                first.server(),
                first.called().nanos() / 1e9,
                first.outcome());
    }

    /** Present if a share is asked, and not checked. */
    Optional<Notice> notice(List<Operation> history, long setupNanos) {
        if (share == 0 || check(history, setupNanos).isPresent()) {
            return Optional.empty();
        }
        String sentence = "workload.availability was not checked where "
                + (excuse.isEmpty() ? "no operation ran after the nodes' setup" : excuse)
                + "; avoid that, or remove workload.availability";
        return Optional.of(Notice.warning(WarningId.NOT_CHECKED, sentence, sentence));
    }
}
