package io.omerta.node.neighbours;

import io.omerta.node.folder.PeerNames;
import io.omerta.node.link.AddressText;
import io.omerta.node.link.LinkListener;
import io.omerta.node.ops.EventLog;
import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** Knows who is connected, and what most of them say about this node. Logs it. For use by several threads. */
public final class Neighbours {
    private static final long TELL_AGAIN_NANOS = 1_000_000_000;

    /** Another node with the identity of this one, as some neighbours tell of it. */
    public record Twin(long beganMillis, InetSocketAddress where, Set<PeerId> toldBy) {
        /** Names are free: if any neighbour is believed, those who tell of it must have more than half of that belief. */
        public boolean isBelieved(List<PeerId> neighbours, ToLongFunction<PeerId> believedMicros) {
            long all = neighbours.stream().mapToLong(believedMicros).sum();
            long telling = neighbours.stream()
                    .filter(toldBy::contains)
                    .mapToLong(believedMicros)
                    .sum();
            return all == 0 || 2 * telling > all;
        }

        /** For people. */
        public String text() {
            return "began at " + Instant.ofEpochMilli(beganMillis) + " and is at " + AddressText.of(where);
        }
    }

    private static final int AWAY_MAX = 4_096;

    private final PeerNames names;
    private final EventLog log;
    private final Consumer<Twin> onTwin;
    private final Set<PeerId> connected = ConcurrentHashMap.newKeySet();

    /** The one that went first comes first. */
    private final Set<PeerId> away = new LinkedHashSet<>();

    private final Majority clocks = new Majority(System::nanoTime);
    private final Majority twins = new Majority(System::nanoTime);

    /** Neighbours as which two nodes run. */
    private final Majority divided = new Majority(System::nanoTime);

    /** @param onTwin is told, again and again, of another node with this identity when most neighbours know it */
    public Neighbours(PeerNames names, EventLog log, Consumer<Twin> onTwin) {
        this.names = names;
        this.log = log;
        this.onTwin = onTwin;
    }

    public boolean areConnected(PeerId peer) {
        return connected.contains(peer);
    }

    /** Whether a peer has left, or was waited for in vain, and has not come back. In a large network most are neither here nor away. */
    public synchronized boolean isAway(PeerId peer) {
        return away.contains(peer) && !areConnected(peer);
    }

    /** Takes a peer for away unless it is connected. */
    public synchronized void missed(PeerId peer) {
        if (!areConnected(peer) && away.add(peer) && away.size() > AWAY_MAX) {
            away.remove(away.iterator().next());
        }
    }

    public boolean areThere() {
        return !connected.isEmpty();
    }

    public List<PeerId> connected() {
        return List.copyOf(connected);
    }

    /** A neighbour's clock differs from this one's by more than both can bear. */
    void clockDiffers(PeerId peer) {
        if (clocks.say(peer)) {
            log.warn(
                    "a peer's clock differs from this one's by more than " + ClockVotes.SKEW_NANOS / 1_000_000_000
                            + " s; the one that is wrong must be set",
                    "peer",
                    names.text(peer));
        }
    }

    Set<PeerId> withOtherClocks() {
        return clocks.sayers();
    }

    /** A neighbour's clock is as good as this one. */
    void clockAgrees(PeerId peer) {
        clocks.unsay(peer);
    }

    /** Whether this node's clock differs from that of most peers, counting those that could not connect because of it. */
    public boolean haveOtherClocks() {
        return clocks.isMostOf(connected);
    }

    /** Hears what a link tells another listener. */
    public LinkListener before(LinkListener next) {
        return new LinkListener() {
            private long toldAt = System.nanoTime();

            @Override
            public void received(PeerId from, byte[] message) {
                next.received(from, message);
            }

            @Override
            public void clocksDiffer(PeerId peer) {
                clockDiffers(peer);
                next.clocksDiffer(peer);
            }

            @Override
            public void lacksIpv6() {
                log.info("this computer has no IPv6; IPv6-only peers are reached through relays");
                next.lacksIpv6();
            }

            @Override
            public void hostUnknown(String host) {
                log.warn("cannot resolve a member's host name; retrying", "host", host);
                next.hostUnknown(host);
            }

            @Override
            public void anotherSelf(PeerId by, long beganMillis, InetSocketAddress where) {
                boolean isNews = twins.say(by);
                if (isNews) { // one word is enough for a warning, not for an end
                    log.warn(
                            "another node runs under this identity: keep one of the two folders and remove the other",
                            "it",
                            new Twin(beganMillis, where, Set.of(by)).text(),
                            "says peer",
                            names.text(by));
                }
                boolean isDue = isNews || System.nanoTime() - toldAt > TELL_AGAIN_NANOS;
                if (isDue && twins.isMostOf(connected)) {
                    toldAt = System.nanoTime();
                    onTwin.accept(new Twin(beganMillis, where, twins.sayers()));
                }
                next.anotherSelf(by, beganMillis, where);
            }

            @Override
            public void twins(PeerId peer, InetSocketAddress earlier, InetSocketAddress later) {
                if (divided.say(peer)) {
                    log.warn(
                            "two nodes run under one identity",
                            "peer",
                            names.text(peer),
                            "at",
                            AddressText.of(earlier),
                            "and",
                            AddressText.of(later));
                }
                next.twins(peer, earlier, later);
            }

            @Override
            public void joined(PeerId peer) {
                connected.add(peer);
                log.info("peer connected", "peer", names.text(peer));
                next.joined(peer);
            }

            @Override
            public void left(PeerId peer) {
                connected.remove(peer);
                missed(peer);
                log.info("peer gone", "peer", names.text(peer));
                next.left(peer);
            }
        };
    }
}
