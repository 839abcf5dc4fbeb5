package io.omerta.sim.network.world;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.DropReason;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NetworkObserver;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.overlay.Overlay;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The connections between neighbours, as the mesh of live nodes reports them. Protocol v3 sends no greetings, and reconciles when a
 * connection is made. Keepalives are not simulated: a link is looked at only when a fault begins or ends at one of its nodes.
 *
 * <p>Any outage breaks a connection. Both ends notice after {@link #TIMEOUT_NANOS}, or when they connect again.
 */
public final class Connections implements NodeLifecycle, NetworkObserver {
    public static final long TIMEOUT_NANOS = 30 * VirtualTime.SECOND;
    public static final long CONNECT_NANOS = VirtualTime.SECOND;

    /** With so many losses in a row on one path, retransmission may give a message up. */
    private static final int LOSSES_IN_A_ROW = 8;

    public interface Listener {
        /** A fault has begun or ended, or nodes were told of a connection. */
        default void connectionsChanged() {}

        /** A connection of which both ends knew has just broken. */
        default void parted(int one, int other, long sinceNanos) {}
    }

    /** Tells a running node of a connection. */
    interface Mesh {
        void tell(int node, int neighbour, boolean isUp);
    }

    /** Whether a node runs and tries to reach another, whatever the network's faults are. */
    interface Reach {
        boolean tries(int from, int to);
    }

    private static final class Link {
        final int one;
        final int other;

        /** False for one that the overlay lacks. It exists while its first node needs it. */
        final boolean isOfOverlay;

        boolean isWanted = true;

        /** Whether messages get through. */
        boolean isOpen;

        /** Whether the nodes believe that they are connected. */
        boolean isReported;

        long changedNanos;

        Link(int one, int other, boolean isOfOverlay) {
            this.isOfOverlay = isOfOverlay;
            this.one = one;
            this.other = other;
        }
    }

    private final Network network;
    private final EventKernel kernel;
    private final Reach reach;
    private final boolean retransmits;
    private final Mesh mesh;
    private final Listener listener;
    private final List<List<Link>> links = new ArrayList<>();
    private final BitSet touched = new BitSet();
    private final BitSet crashed = new BitSet();
    private final Map<Long, Integer> lossesInARow = new LinkedHashMap<>();
    private final int review;
    private final int report;
    private long changedNanos;
    private long lossNanos = Long.MIN_VALUE;

    /**
     * @param overlay of the network's first nodes, or of all
     * @param reach {@link #touch} a node when this changes for it for another reason than a fault
     * @param retransmits whether lost messages are sent again
     */
    Connections(Network network, Overlay overlay, Reach reach, boolean retransmits, Mesh mesh, Listener listener) {
        this.mesh = mesh;
        this.network = network;
        this.kernel = network.kernel();
        this.reach = reach;
        this.retransmits = retransmits;
        this.listener = listener;
        for (int node = 0; node < overlay.nodes(); node++) {
            links.add(new ArrayList<>());
            for (int i = 0; i < overlay.degree(node); i++) {
                int other = overlay.neighbour(node, i);
                if (other < node) {
                    add(new Link(other, node, true));
                }
            }
        }
        this.review = kernel.eventType("links: review", (target, source, a, b, c, body) -> review());
        this.report = kernel.eventType("links: report", (target, source, since, b, c, body) -> {
            if (body instanceof Link[] changed) {
                report(changed, since);
            }
        });
        network.conditions().watch(this::touch);
        network.addLifecycle(this);
        network.addObserver(this);
    }

    private void add(Link link) {
        links.get(link.one).add(link);
        links.get(link.other).add(link);
    }

    /** From now on a node keeps links to these nodes, besides those of the overlay. */
    void need(int node, List<Integer> others) {
        List<Integer> unlinked = new ArrayList<>(others);
        for (Link link : links.get(node)) {
            boolean isNeeded = unlinked.remove(Integer.valueOf(link.one == node ? link.other : link.one));
            if (!link.isOfOverlay && link.one == node && link.isWanted != isNeeded) {
                link.isWanted = isNeeded;
                touch(node);
            }
        }
        for (int other : unlinked) {
            add(new Link(node, other, false));
            touch(node);
        }
    }

    void start() {
        for (int node = 0; node < links.size(); node++) {
            touch(node);
        }
    }

    /** The links of a node may have changed. They are reviewed after the present event. */
    public void touch(int node) {
        if (touched.isEmpty()) {
            kernel.schedule(kernel.now(), 0, review, 0, 0, 0, 0, null);
        }
        touched.set(node);
    }

    /** The node may have restarted before its links are reviewed. */
    @Override
    public void onCrash(int node, boolean durableStateLost) {
        crashed.set(node);
        touch(node);
    }

    private void review() {
        List<Link> opened = new ArrayList<>();
        List<Link> closed = new ArrayList<>();
        touched.stream().filter(node -> node < links.size()).forEach(node -> {
            for (Link link : links.get(node)) {
                boolean isOpen = link.isWanted && reaches(link.one, link.other) && reaches(link.other, link.one);
                if (isOpen != link.isOpen || (isOpen && crashed.get(node) && link.changedNanos < kernel.now())) {
                    if (link.isOpen && link.isReported) {
                        listener.parted(link.one, link.other, link.changedNanos);
                    }
                    link.isOpen = isOpen;
                    link.changedNanos = kernel.now();
                    (isOpen ? opened : closed).add(link);
                }
            }
        });
        touched.clear();
        crashed.clear();
        reportAfter(CONNECT_NANOS, opened);
        reportAfter(TIMEOUT_NANOS, closed);
        noteChange();
    }

    private boolean reaches(int from, int to) {
        return reach.tries(from, to) && network.getsThrough(from, to);
    }

    private void reportAfter(long delayNanos, List<Link> changed) {
        if (!changed.isEmpty()) {
            kernel.schedule(kernel.now() + delayNanos, 0, report, 0, kernel.now(), 0, 0, changed.toArray(Link[]::new));
        }
    }

    private void report(Link[] changed, long sinceNanos) {
        for (Link link : changed) {
            if (link.changedNanos == sinceNanos) {
                if (link.isReported) {
                    tell(link, false);
                }
                if (link.isOpen) {
                    tell(link, true);
                }
            }
        }
        noteChange();
    }

    private void tell(Link link, boolean isUp) {
        link.isReported = isUp;
        if (network.isUp(link.one)) {
            mesh.tell(link.one, link.other, isUp);
        }
        if (network.isUp(link.other)) {
            mesh.tell(link.other, link.one, isUp);
        }
    }

    private void noteChange() {
        changedNanos = kernel.now();
        listener.connectionsChanged();
    }

    @Override
    public void onDropped(long timeNanos, int kind, int from, int to, int sizeBytes, DropReason reason) {
        boolean isUnnoticed =
                reason == DropReason.LOSS || reason == DropReason.CORRUPTED || reason == DropReason.QUEUE_FULL;
        if (isUnnoticed
                && reaches(from, to)
                && (!retransmits || lossesInARow.merge(path(from, to), 1, Integer::sum) >= LOSSES_IN_A_ROW)) {
            lossNanos = timeNanos;
        }
    }

    @Override
    public void onDelivered(long timeNanos, int kind, int from, int to, int sizeBytes, long delayNanos) {
        if (!lossesInARow.isEmpty()) {
            lossesInARow.remove(path(from, to));
        }
        if (delayNanos > TIMEOUT_NANOS) {
            lossNanos = timeNanos;
        }
    }

    private static long path(int from, int to) {
        return (long) from << Integer.SIZE | to;
    }

    /** The nodes with which one has a working connection that both know of. */
    public IntStream neighbours(int node) {
        return links.get(node).stream()
                .filter(link -> link.isOpen && link.isReported)
                .mapToInt(link -> link.one == node ? link.other : link.one)
                .filter(other -> reaches(node, other) && reaches(other, node));
    }

    /** When a fault last began or ended, or a node was told of a connection. */
    public long changedNanos() {
        return changedNanos;
    }

    /** When a message was last lost for good, or overdue, although its connection stood. */
    public long lossNanos() {
        return lossNanos;
    }

    /**
     * Divides nodes into the groups that are connected.
     *
     * @param relays whether a node connects others. One that does not joins the first group that it has a link to.
     */
    public List<BitSet> groups(BitSet nodes, IntPredicate relays) {
        List<BitSet> groups = new ArrayList<>();
        BitSet left = (BitSet) nodes.clone();
        nodes.stream().filter(relays).forEach(first -> {
            if (left.get(first)) {
                groups.add(take(first, left, relays));
            }
        });
        left.stream().forEach(alone -> {
            BitSet group = new BitSet();
            group.set(alone);
            groups.add(group);
        });
        return groups;
    }

    private BitSet take(int first, BitSet left, IntPredicate relays) {
        BitSet group = new BitSet();
        Deque<Integer> next = new ArrayDeque<>(List.of(first));
        left.clear(first);
        while (!next.isEmpty()) {
            int node = next.remove();
            group.set(node);
            for (Link link : relays.test(node) ? links.get(node) : List.<Link>of()) {
                int other = link.one == node ? link.other : link.one;
                if (link.isOpen && link.isReported && left.get(other)) {
                    left.clear(other);
                    next.add(other);
                }
            }
        }
        return group;
    }
}
