package io.omerta.node.mesh;

import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The latest announcement of each peer, of a bounded number of peers; those that were renewed longest ago give way. */
final class PeerBook {
    /** How many announcements go into one message. */
    static final int SAMPLE = 32;

    private static final int PEERS_MAX = 4096;

    private final MeshContext context;
    private final Predicate<PeerId> isMet;
    private final Map<PeerId, Announcement> announcements = new LinkedHashMap<>();

    /** @param isMet whether this node has spoken with a peer: no flood of free names displaces that one's */
    PeerBook(MeshContext context, Predicate<PeerId> isMet) {
        this.context = context;
        this.isMet = isMet;
    }

    @Nullable
    Announcement get(PeerId peer) {
        Announcement announcement = announcements.get(peer);
        return announcement == null || announcement.expiresAtMillis() < context.surroundings.epochMillis()
                ? null
                : announcement;
    }

    /** What a peer has said last, also if that holds no longer. */
    @Nullable
    Announcement latest(PeerId peer) {
        return announcements.get(peer);
    }

    /** Notes an announcement if it is true and later than what is known of the peer; says whether it is. */
    boolean learn(Announcement announcement) {
        PeerId peer = announcement.peer();
        // One that has expired stands in nobody's way: the peer's clock may have been ahead.
        Announcement known = get(peer);
        if (peer.equals(context.identity.peerId())
                || (known != null && known.sequence() >= announcement.sequence())
                || !announcement.holds(context.surroundings.epochMillis(), context.verifier)) {
            return false;
        }
        announcements.remove(peer);
        announcements.put(peer, announcement);
        if (announcements.size() > PEERS_MAX) {
            announcements.remove(announcements.keySet().stream()
                    .filter(isMet.negate())
                    .findFirst()
                    .orElse(peer));
        }
        return true;
    }

    /** Of whom there is an announcement, however old. */
    List<PeerId> peers() {
        return List.copyOf(announcements.keySet());
    }

    /** At most so many announcements that still hold, of some of the peers, drawn at random. */
    List<Announcement> drawn(int countMax, Predicate<PeerId> among) {
        long nowMillis = context.surroundings.epochMillis();
        List<Announcement> all = new ArrayList<>(announcements.values());
        all.removeIf(announcement -> announcement.expiresAtMillis() < nowMillis || !among.test(announcement.peer()));
        return context.drawn(countMax, all);
    }

    static byte[] encode(Collection<Announcement> announcements) {
        return CanonicalEncoder.encode(
                ValueList.of(announcements.stream().map(Announcement::encode).toList()));
    }

    /** The announcements that bytes stand for; null if they are no list of at most a few of them. */
    static @Nullable List<Announcement> decode(byte[] bytes) {
        if (!(new CanonicalDecoder().decode(bytes) instanceof Decoded.Accepted accepted)
                || !(accepted.value() instanceof ValueList list)
                || list.size() > SAMPLE + 1) {
            return null;
        }
        List<Announcement> announcements = new ArrayList<>();
        for (Value element : list.elements()) {
            Announcement announcement = Announcement.decode(element);
            if (announcement == null) {
                return null;
            }
            announcements.add(announcement);
        }
        return announcements;
    }
}
