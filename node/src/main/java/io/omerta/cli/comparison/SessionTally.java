package io.omerta.cli.comparison;

import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What has become of sessions, found out from the steps of their machines alone, so that it means the same wherever they
 * run. For use by several threads.
 */
final class SessionTally {
    /** One machine of a session. */
    record Place(int node, String transaction, String role) implements Comparable<Place> {
        private static final Comparator<Place> ORDER = Comparator.comparing(Place::transaction)
                .thenComparing(Place::role)
                .thenComparing(Place::node);

        @Override
        public int compareTo(Place other) {
            return ORDER.compare(this, other);
        }

        @Override
        public String toString() {
            return transaction + " " + role + " at node_" + node;
        }
    }

    /** Tells how long the network had a message, of which it is known when it was sent and when it was taken. */
    @FunctionalInterface
    interface Transit {
        /** Where steps take no time, the network has it all the while. */
        Transit WHOLE = (from, to, sentNanos, takenNanos) -> takenNanos - sentNanos;

        long nanos(int from, int to, long sentNanos, long takenNanos);
    }

    /**
     * The money of a session, as the state machines of its parties know it.
     *
     * @param closedMicros the total of the provider's closing; 0 without one
     */
    record Deal(int consumer, int provider, Hash lock, long closedMicros) {}

    private record Path(Hash session, String message, PeerId from, PeerId to) {}

    private final long warmUpNanos;
    private final List<PeerId> peers;
    private final Transit transit;
    private final Map<Hash, Map<Place, String>> states = new HashMap<>();
    private final Map<Hash, Map<String, Integer>> messages = new HashMap<>();
    private final Map<Hash, Deal> deals = new HashMap<>();
    private final Map<Path, Queue<Long>> underWay = new HashMap<>();
    private final List<Double> delaysMillis = new ArrayList<>();
    private final List<Double> transitMillis = new ArrayList<>();

    /**
     * @param warmUpNanos time before which delays do not count
     * @param peers who the nodes are, in their order
     */
    SessionTally(long warmUpNanos, List<PeerId> peers, Transit transit) {
        this.transit = transit;
        this.warmUpNanos = warmUpNanos;
        this.peers = List.copyOf(peers);
    }

    synchronized void stepped(long timeNanos, int node, SessionKey key, MachineInput input, Outcome outcome) {
        PeerId self = peers.get(node);
        states.computeIfAbsent(key.session(), any -> new TreeMap<>())
                .put(
                        new Place(node, key.transaction(), key.role()),
                        outcome.next().state().name());
        noteMoney(node, key, outcome.next());
        if (input instanceof MachineInput.Received received) {
            String message = key.transaction() + " " + received.message().name();
            messages.computeIfAbsent(key.session(), any -> new TreeMap<>()).merge(message, 1, Integer::sum);
            Queue<Long> sent = underWay.get(new Path(key.session(), message, received.sender(), self));
            Long sentNanos = sent == null ? null : sent.poll();
            if (sentNanos != null && sentNanos >= warmUpNanos) {
                delaysMillis.add((timeNanos - sentNanos) / 1e6);
                transitMillis.add(transit.nanos(peers.indexOf(received.sender()), node, sentNanos, timeNanos) / 1e6);
            }
        }
        for (MachineEffect effect : outcome.effects()) {
            if (effect instanceof MachineEffect.Send send && !send.to().equals(self)) {
                String message = key.transaction() + " " + send.message().name();
                underWay.computeIfAbsent(new Path(key.session(), message, self, send.to()), any -> new ArrayDeque<>())
                        .add(timeNanos);
            }
        }
    }

    private void noteMoney(int node, SessionKey key, Configuration machine) {
        if (key.transaction().equals(ShippedTransactions.MONEY_LOCK.id())
                && key.role().equals("Consumer")
                && machine.variable("lock_hash") instanceof Hash lock
                && machine.variable("provider") instanceof PeerId provider) {
            deals.putIfAbsent(key.session(), new Deal(node, peers.indexOf(provider), lock, 0));
        } else if (key.transaction().equals(ShippedTransactions.CLOSING_V3.id())
                && key.role().equals("Provider")
                && machine.variable("closing") instanceof Struct closing
                && closing.get("total") instanceof Value.Int total) {
            deals.computeIfPresent(
                    key.session(),
                    (session, deal) -> new Deal(deal.consumer(), deal.provider(), deal.lock(), total.value()));
        }
    }

    /** Ready to read what the nodes' ledgers say of the sessions so far. */
    synchronized Ledgers newLedgers() {
        return new Ledgers(peers, deals);
    }

    /** The longest time that this computer has needed for a message, beside the network's part. */
    synchronized double latenessMillis() {
        return IntStream.range(0, delaysMillis.size())
                .mapToDouble(i -> delaysMillis.get(i) - transitMillis.get(i))
                .max()
                .orElse(0);
    }

    /** The last state of each machine of a session. */
    synchronized Map<Place, String> states(Hash session) {
        return new TreeMap<>(states.getOrDefault(session, Map.of()));
    }

    /** How many messages of each name the machines of a session have taken. */
    synchronized Map<String, Integer> messages(Hash session) {
        return new TreeMap<>(messages.getOrDefault(session, Map.of()));
    }

    /** Time from the step that sent a message to the step that took it, at another node. */
    synchronized double[] delaysMillis() {
        return delaysMillis.stream().mapToDouble(Double::doubleValue).toArray();
    }

    /** The network's part of it. */
    synchronized double[] transitMillis() {
        return transitMillis.stream().mapToDouble(Double::doubleValue).toArray();
    }
}
