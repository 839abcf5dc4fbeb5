package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Forwards announcements to a few neighbours: changes at once, mere renewals in batches. */
final class AnnouncementRelay {
    private static final int FANOUT = 8;

    /** A renewal has 50 minutes to cross the network before its predecessor expires. */
    private static final long BATCH_NANOS = 60_000_000_000L;

    private record Renewal(Announcement announcement, PeerId from) {}

    private final MeshContext context;
    private final Connections connections;
    private final Map<PeerId, Renewal> renewals = new LinkedHashMap<>();
    private long flushAt = Long.MAX_VALUE;

    AnnouncementRelay(MeshContext context, Connections connections) {
        this.context = context;
        this.connections = connections;
    }

    void forwardNow(List<Announcement> news, @Nullable Connection except, long now) {
        List<Connection> others = new ArrayList<>(connections.reached());
        others.remove(except);
        context.drawn(FANOUT, others).forEach(other -> send(other, news, now));
    }

    void forwardLater(Announcement renewal, PeerId from, long now) {
        renewals.put(renewal.peer(), new Renewal(renewal, from));
        flushAt = Math.min(flushAt, renewals.size() == PeerBook.SAMPLE ? now : now + BATCH_NANOS);
        tick(now);
    }

    void tick(long now) {
        if (now >= flushAt) {
            for (Connection to : context.drawn(FANOUT, connections.reached())) {
                List<Announcement> batch = renewals.values().stream()
                        .filter(renewal -> !renewal.from().equals(to.peer))
                        .map(Renewal::announcement)
                        .toList();
                if (!batch.isEmpty()) {
                    send(to, batch, now);
                }
            }
            renewals.clear();
            flushAt = Long.MAX_VALUE;
        }
    }

    static void send(Connection to, List<Announcement> announcements, long now) {
        to.send(MessageKind.encode(MessageKind.ANNOUNCEMENTS, PeerBook.encode(announcements)), now);
    }
}
