package io.omerta.node.mesh;

import io.omerta.node.relay.Refusal;
import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What this node has of the relays of others: reservations, so that it can be reached, and routes to those who need one. */
final class RelayClient {
    private static final long SECOND = 1_000_000_000L;
    private static final int RELAYS_WANTED = 2;
    private static final int ROUTES_MAX = 4096;
    private static final long ASK_AGAIN = 10 * SECOND;
    private static final double RENEWAL = 0.875;
    private static final long REFUSED_FOR = 60 * SECOND;
    private static final long BACKOFF_MAX = 600 * SECOND;
    private static final long ANSWER = 2 * SECOND;

    /** How often a relay is asked whether it still relays: it may have begun anew, or been turned off. */
    private static final long CONFIRMATION = 60 * SECOND;

    /** A peer that may relay for this node. */
    private static final class Helper {
        /** Whether it was asked for anything: what others say is not listened to. */
        private boolean asked;

        /** Whether it was asked for a reservation, and has not answered. */
        private boolean reserving;

        private long answerBy;
        private long until;
        private long renewAt;
        private long askAt;

        /** Since when it has said that it is not reachable itself. */
        private long unreachableSince = Long.MAX_VALUE;
    }

    private final MeshContext context;
    private final Map<PeerId, Connection> connections;
    private final Neighbourhood neighbourhood;
    private final Map<PeerId, Helper> helpers = new LinkedHashMap<>();

    /** @param connections all there are */
    RelayClient(MeshContext context, Map<PeerId, Connection> connections, Neighbourhood neighbourhood) {
        this.context = context;
        this.connections = connections;
        this.neighbourhood = neighbourhood;
    }

    /** The relays through which others can reach this node, those for everybody first. */
    List<PeerId> relays(long now) {
        List<PeerId> relays = new ArrayList<>();
        helpers.forEach((peer, helper) -> {
            if (helper.until > now) {
                relays.add(peer);
            }
        });
        relays.sort(Comparator.comparing(neighbourhood::hasBothFamilies).reversed());
        return List.copyOf(relays.subList(0, Math.min(Announcement.RELAYS_MAX, relays.size())));
    }

    /** Asks a relay for a route to a peer. */
    void connect(Connection relay, PeerId wanted, long now) {
        helpers.computeIfAbsent(relay.peer, peer -> new Helper()).asked = true;
        relay.tell(Control.of(Control.CONNECT, 0, 0, wanted), now);
    }

    /** A peer relays for this node for some time. */
    void reserved(Connection from, int seconds, long now) {
        Helper helper = helpers.get(from.peer);
        if (helper != null && helper.reserving) {
            helper.reserving = false;
            helper.unreachableSince = Long.MAX_VALUE;
            helper.until = now + seconds * SECOND;
            helper.renewAt = now + Math.min(CONFIRMATION, (long) (RENEWAL * seconds * SECOND));
        }
    }

    /** A peer does not relay for this node, or not to some other. */
    void refused(Connection from, Control refusal, long now) {
        Helper helper = helpers.get(from.peer);
        if (helper != null && !refusal.hasPeer()) {
            helper.reserving = false;
            helper.until = 0;
            helper.askAt =
                    now + (refusal.detail() == Refusal.NOT_REACHABLE.number() ? backoff(helper, now) : REFUSED_FOR);
        } else if (helper != null) {
            noteIfUsedUp(from, refusal.peer(), refusal, now);
        }
    }

    /** Its NAT detection may end within seconds, or never find it reachable. */
    private static long backoff(Helper helper, long now) {
        helper.unreachableSince = Math.min(helper.unreachableSince, now);
        return Math.max(ASK_AGAIN, Math.min(BACKOFF_MAX, (now - helper.unreachableSince) / 2));
    }

    private void noteIfUsedUp(Connection relay, PeerId other, Control word, long now) {
        Connection to = connections.get(other);
        if (to != null && word.detail() == Refusal.QUOTA.number()) {
            to.passage.usedUp(relay.peer, now);
        }
    }

    /** A relay has ended a route. It does not say at which end there was a reason, so it is asked about this one. */
    void closed(Connection from, Control closing, long now) {
        PeerId other = context.routes.remove(closing.number(), from);
        if (other != null) {
            noteIfUsedUp(from, other, closing, now);
        }
        Helper helper = helpers.get(from.peer);
        if (helper != null && closing.detail() != Refusal.FULL.number()) {
            helper.renewAt = Math.min(helper.renewAt, now);
        }
    }

    /** A relay has joined this node with another. */
    void joined(Connection relay, long route, PeerId other, long now) {
        Helper helper = helpers.get(relay.peer);
        if (!relay.isDirect()
                || helper == null
                || !helper.asked
                || other.equals(context.identity.peerId())
                || !context.routes.add(route, relay, other, ROUTES_MAX)) {
            return;
        }
        Connection to = connections.get(other);
        if (to != null) {
            to.passage.opened();
            to.routed(StandIn.ofRoute(route), now);
        }
    }

    /**
     * @param reachable whether others need no relay to reach this node
     * @param hasOneFamily whether those who have only the other family of addresses do need one, which has both
     */
    void tick(boolean reachable, boolean hasOneFamily, long now) {
        context.routes.removeLost(connections);
        helpers.keySet().removeIf(peer -> {
            Connection connection = connections.get(peer);
            return connection == null || !connection.isUp();
        });
        if (!reachable || hasOneFamily) {
            reserve(reachable ? 0 : RELAYS_WANTED, hasOneFamily, now);
        }
    }

    /** @param wanted how many relays of any kind */
    private void reserve(int wanted, boolean hasOneFamily, long now) {
        int missing = wanted;
        boolean lacksBoth = hasOneFamily;
        for (Connection relay : connections.values()) {
            Helper helper = helpers.get(relay.peer);
            if (helper != null && (helper.until > now || (helper.reserving && now < helper.answerBy))) {
                boolean joins = hasOneFamily && neighbourhood.hasBothFamilies(relay.peer);
                missing--;
                lacksBoth &= !joins;
                if (helper.until > now && now >= helper.renewAt && (wanted > 0 || joins)) {
                    ask(relay, now);
                }
            }
        }
        for (Connection candidate : candidates(missing > 0, lacksBoth, now)) {
            boolean joins = lacksBoth && neighbourhood.hasBothFamilies(candidate.peer);
            if (missing > 0 || joins) {
                missing--;
                lacksBoth &= !joins;
                ask(candidate, now);
            }
        }
    }

    /**
     * Who may be asked to become a relay: first those who name no relays themselves, and else at random, so that the load is
     * spread and no names that came early have all the turns.
     */
    private List<Connection> candidates(boolean any, boolean ofBothFamilies, long now) {
        List<Connection> candidates = new ArrayList<>();
        if (any || ofBothFamilies) {
            for (Connection connection : connections.values()) {
                InetSocketAddress path = connection.path();
                Helper helper = helpers.get(connection.peer);
                if (connection.isDirect()
                        && path != null
                        && Addresses.isGlobal(path)
                        && (helper == null || (helper.until <= now && now >= helper.askAt))
                        && (any || neighbourhood.hasBothFamilies(connection.peer))) {
                    candidates.add(connection);
                }
            }
        }
        return Crowding.mixed(candidates, context).stream()
                .sorted(Comparator.comparing(
                        candidate -> !neighbourhood.relaysOf(candidate.peer).isEmpty()))
                .toList();
    }

    private void ask(Connection relay, long now) {
        Helper helper = helpers.computeIfAbsent(relay.peer, peer -> new Helper());
        if (now >= helper.askAt) {
            helper.asked = true;
            helper.reserving = true;
            helper.answerBy = now + ANSWER;
            helper.askAt = now + ASK_AGAIN;
            relay.tell(Control.of(Control.RESERVE, 0, 0), now);
        }
    }
}
