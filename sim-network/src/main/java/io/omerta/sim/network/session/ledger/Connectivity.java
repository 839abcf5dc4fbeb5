package io.omerta.sim.network.session.ledger;

import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NetworkObserver;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.session.check.Absences;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Which honest nodes can know all statements, going by the messages that the network delivers.
 *
 * <p>The <em>core</em> is the largest connected group of running honest nodes, without those that have a wrong clock, or whose
 * neighbours do not keep them {@linkplain V2Checks#isOnlineWith online}.
 */
final class Connectivity implements NetworkObserver {
    static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** With one period, still less than the five minutes of silence that the protocol tolerates. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(210);

    /** Largest clock error, and longest delay of a message. */
    private static final long SKEW_NANOS = TimeUnit.SECONDS.toNanos(28);

    /** The guarantees assume that gossip reaches all running nodes within this time. */
    private static final long SPLIT_NANOS = TimeUnit.MINUTES.toNanos(30);

    private final Network network;
    private final AuditedNodes nodes;
    private final Absences absences;
    private final Contacts[] contacts;
    private BitSet online = new BitSet();
    private BitSet core = new BitSet();
    private long changedNanos;
    private long longestOutageNanos;

    /** The start and the end of each partition of over half an hour. */
    private final NavigableMap<Long, Long> splits = new TreeMap<>();

    private long wholeNanos;

    /** The neighbours of one node. */
    private static final class Contacts {
        final int[] peers;
        final long[] receivedNanos;

        long absentNanos;
        long lastOutsideNanos;
        long lastInsideNanos;

        Contacts(int[] peers) {
            this.peers = peers;
            this.receivedNanos = new long[peers.length];
        }
    }

    Connectivity(Network network, Overlay overlay, AuditedNodes nodes, Absences absences) {
        this.network = network;
        this.nodes = nodes;
        this.absences = absences;
        this.contacts = new Contacts[nodes.count()];
        Arrays.setAll(
                contacts,
                node -> new Contacts(IntStream.range(0, overlay.degree(node))
                        .map(i -> overlay.neighbour(node, i))
                        .sorted()
                        .toArray()));
    }

    @Override
    public void onDelivered(long timeNanos, int kind, int from, int to, int sizeBytes, long delayNanos) {
        int place = Arrays.binarySearch(contacts[to].peers, from);
        if (place >= 0 && delayNanos <= SKEW_NANOS) {
            contacts[to].receivedNanos[place] = timeNanos;
        }
    }

    /** To be called every {@link #PERIOD_NANOS}. */
    void update() {
        online = new BitSet();
        BitSet steady = new BitSet();
        for (int node = 0; node < contacts.length; node++) {
            long absent = absences.nanos(node, now());
            online.set(
                    node,
                    nodes.isHonest(node)
                            && !absences.isAbsent(node)
                            && nodes.money(node).isPresent());
            steady.set(
                    node,
                    online.get(node)
                            && absent == contacts[node].absentNanos
                            && hasCorrectClock(node)
                            && hasKnownNeighbour(node)
                            && !isMisledByClock(node));
            contacts[node].absentNanos = absent;
        }
        BitSet largest = largestComponent();
        noteSplit(largest);
        steady.and(largest);
        if (!steady.equals(core) || !steady.equals(online)) {
            changedNanos = now();
        }
        core = steady;
        for (int node = 0; node < contacts.length; node++) {
            Contacts of = contacts[node];
            if (core.get(node)) {
                longestOutageNanos = Math.max(longestOutageNanos, of.lastOutsideNanos - of.lastInsideNanos);
                of.lastInsideNanos = now();
            } else {
                of.lastOutsideNanos = now();
            }
        }
    }

    private boolean hasCorrectClock(int node) {
        return Math.abs(network.clockNanos(node) - now()) <= SKEW_NANOS;
    }

    private boolean hasKnownNeighbour(int node) {
        Contacts of = contacts[node];
        List<PeerId> heard = new ArrayList<>(of.peers.length);
        for (int i = 0; i < of.peers.length; i++) {
            if (now() - of.receivedNanos[i] <= SILENCE_NANOS && hasCorrectClock(of.peers[i])) {
                heard.add(nodes.peer(of.peers[i]));
            }
        }
        return V2Checks.isOnlineWith(nodes.ledger(node), heard);
    }

    /** The wrong clock of an honest anchor takes others offline too. An attacker's must not, so it is no excuse. */
    private boolean isMisledByClock(int node) {
        return V2Checks.isOfflineByClock(nodes.ledger(node))
                && Arrays.stream(contacts[node].peers).anyMatch(peer -> nodes.isHonest(peer) && !hasCorrectClock(peer));
    }

    /** Only a fault of the network counts. Attackers that isolate a node are within the threat model. */
    private void noteSplit(BitSet largest) {
        if (online.stream().allMatch(node -> largest.get(node) || canTalk(node, largest.nextSetBit(0)))) {
            wholeNanos = now();
        } else if (now() - wholeNanos > SPLIT_NANOS) {
            splits.put(wholeNanos - SILENCE_NANOS, now());
        }
    }

    /** Whether a time falls into a partition of over half an hour. */
    boolean wasSplitAt(long timeNanos) {
        Map.Entry<Long, Long> split = splits.floorEntry(timeNanos);
        return split != null && timeNanos <= split.getValue();
    }

    /** Why the network has not been stable for three hours, with the next step; empty if it has. */
    String instability() {
        if (stableNanos() >= TrueLedger.SETTLED_NANOS) {
            return "";
        }
        if (online.cardinality() < 2) {
            return "fewer than two honest nodes are running; let \"duration\" end three hours into common working hours";
        }
        BitSet largest = largestComponent();
        return first(node -> !hasCorrectClock(node))
                .map(node -> LedgerAudit.clockError(network, node) + "; end its clock fault")
                .or(() -> first(node -> !largest.get(node))
                        .map(node ->
                                nodes.name(node) + " is cut off from the others; check \"faults\" and network.overlay"))
                .or(() -> first(node -> !hasKnownNeighbour(node))
                        .map(node ->
                                nodes.name(node) + " has no trusted or listed neighbour; see workload.metered.listed"))
                .orElse(
                        "that takes three hours in which all running nodes are connected and none joins or leaves; increase \"duration\"");
    }

    private Optional<Integer> first(IntPredicate matches) {
        return online.stream().filter(matches).boxed().findFirst();
    }

    private BitSet largestComponent() {
        BitSet largest = new BitSet();
        BitSet left = (BitSet) online.clone();
        Deque<Integer> next = new ArrayDeque<>();
        while (!left.isEmpty()) {
            BitSet component = new BitSet();
            next.add(left.nextSetBit(0));
            left.clear(next.element());
            while (!next.isEmpty()) {
                int node = next.remove();
                component.set(node);
                for (int peer : contacts[node].peers) {
                    if (left.get(peer) && receives(node, peer) && receives(peer, node)) {
                        left.clear(peer);
                        next.add(peer);
                    }
                }
            }
            largest = component.cardinality() > largest.cardinality() ? component : largest;
        }
        return largest;
    }

    private boolean receives(int node, int neighbour) {
        Contacts of = contacts[node];
        return now() - of.receivedNanos[Arrays.binarySearch(of.peers, neighbour)] <= SILENCE_NANOS;
    }

    /** Whether two nodes are running and can exchange messages now. */
    boolean canTalk(int one, int other) {
        return !absences.isAbsent(one)
                && !absences.isAbsent(other)
                && network.getsThrough(one, other)
                && network.getsThrough(other, one);
    }

    /** The honest nodes that are running; not to be changed. */
    BitSet online() {
        return online;
    }

    boolean isInCoreSince(int node, long timeNanos) {
        return core.get(node) && contacts[node].lastOutsideNanos <= timeNanos;
    }

    /** For how long the same nodes, at least two, have been running, and all of them in the core. */
    long stableNanos() {
        return core.cardinality() < 2 ? 0 : now() - changedNanos;
    }

    /** The longest time that a node spent outside the core before it entered it. */
    long longestOutageNanos() {
        return longestOutageNanos;
    }

    private long now() {
        return network.kernel().now();
    }
}
