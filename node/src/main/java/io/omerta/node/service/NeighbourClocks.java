package io.omerta.node.service;

import io.omerta.node.host.HostClock;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.gossip.GossipNode;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Asks the neighbours for their time. That of earlier versions stays unknown. */
final class NeighbourClocks implements AutoCloseable {
    /** Who is new is asked at the next look. */
    private static final int LOOKS_BETWEEN_QUESTIONS = 20;

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final UdpMesh mesh;
    private final Neighbours neighbours;
    private final HostClock clock;
    private final Map<PeerId, Long> offsetsNanos = new ConcurrentHashMap<>();
    private final Set<PeerId> asked = ConcurrentHashMap.newKeySet();
    private final Recurring asking;
    private int looks;

    NeighbourClocks(UdpMesh mesh, Neighbours neighbours, HostClock clock) {
        this.mesh = mesh;
        this.neighbours = neighbours;
        this.clock = clock;
        mesh.setClock(clock::wallNanos);
        this.asking = new Recurring("clocks", BETWEEN_LOOKS, BETWEEN_LOOKS, this::look);
    }

    private void look() {
        asked.removeIf(peer -> !neighbours.areConnected(peer));
        offsetsNanos.keySet().removeIf(peer -> !neighbours.areConnected(peer));
        boolean all = looks++ % LOOKS_BETWEEN_QUESTIONS == 0;
        for (PeerId peer : neighbours.connected()) {
            if (asked.add(peer) || all) {
                ask(peer);
            }
        }
    }

    private void ask(PeerId peer) {
        long asked = clock.wallNanos();
        var unused = mesh.time(peer, PATIENCE).thenAccept(theirs -> {
            long now = clock.wallNanos();
            long offset = theirs - asked - (now - asked) / 2;
            offsetsNanos.put(peer, offset);
            if (Math.abs(offset) > GossipNode.CLOCK_SKEW_MILLIS * NANOS_PER_MILLI) {
                neighbours.clockDiffers(peer);
            } else {
                neighbours.clockAgrees(peer);
            }
        });
    }

    /** By how much the neighbours' clocks are ahead of this one, the middle one of them; nothing if none has told. */
    OptionalLong offsetNanos() {
        long[] offsets = offsetsNanos.values().stream()
                .mapToLong(Long::longValue)
                .sorted()
                .toArray();
        return offsets.length == 0 ? OptionalLong.empty() : OptionalLong.of(offsets[offsets.length / 2]);
    }

    @Override
    public void close() {
        asking.close();
    }
}
