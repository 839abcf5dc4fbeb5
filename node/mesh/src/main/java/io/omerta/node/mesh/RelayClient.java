package io.omerta.node.mesh;

import io.omerta.node.relay.Refusal;
import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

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

    /** How often a relay is asked whether it still relays, since the word that it was turned off can be lost. */
    private static final long CONFIRMATION = 600 * SECOND;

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

        /** Of the relay when it accepted; a restart loses the reservation. */
        private long incarnation;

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
            helper.incarnation = from.incarnation();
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

    /** A relay that is not reachable may become so within seconds, or never. */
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
            return connection == null || !connection.isDirect();
        });
        if (!reachable || hasOneFamily) {
            reserve(reachable ? 0 : RELAYS_WANTED, hasOneFamily, now);
        }
    }

    /** @param wanted how many relays of any kind */
    private void reserve(int wanted, boolean hasOneFamily, long now) {
        int missing = wanted;
        int missingPublic = wanted;
        boolean lacksBoth = hasOneFamily;
        int confirmed = 0;
        for (Connection relay : held(now)) {
            Helper helper = Objects.requireNonNull(helpers.get(relay.peer));
            boolean joins = lacksBoth && neighbourhood.hasBothFamilies(relay.peer);
            if (wanted > 0 && confirmed >= wanted && !joins) {
                helper.until = 0; // better ones have accepted
                continue;
            }
            confirmed += helper.until > now ? 1 : 0;
            missing--;
            missingPublic -= seemsPublic(relay) ? 1 : 0;
            lacksBoth &= !joins;
            boolean isDue = now >= helper.renewAt || helper.incarnation != relay.incarnation();
            if (helper.until > now && isDue && (wanted > 0 || joins)) {
                ask(relay, now);
            }
        }
        for (Connection candidate : candidates(missing > 0, missingPublic > 0, lacksBoth, now)) {
            boolean joins = lacksBoth && neighbourhood.hasBothFamilies(candidate.peer);
            boolean isPublic = seemsPublic(candidate);
            if (missing > 0 || joins || (missingPublic > 0 && isPublic)) {
                missing--;
                missingPublic -= isPublic ? 1 : 0;
                lacksBoth &= !joins;
                ask(candidate, now);
            }
        }
    }

    /** The relays that have accepted or are being asked, public ones first. */
    private List<Connection> held(long now) {
        List<Connection> held = new ArrayList<>();
        helpers.forEach((peer, helper) -> {
            Connection relay = connections.get(peer);
            if (relay != null && (helper.until > now || (helper.reserving && now < helper.answerBy))) {
                held.add(relay);
            }
        });
        held.sort(Comparator.comparing(relay -> !seemsPublic(relay)));
        return held;
    }

    /** Whether a peer is reached at its bootstrap address, or without hole punching while it needs no relays itself. */
    boolean seemsPublic(Connection peer) {
        Announcement announcement = neighbourhood.book().get(peer.peer);
        return (announcement != null
                        && announcement.addresses().stream().anyMatch(Addresses::isGlobal)
                        && announcement.relays().size() <= (peer.answeredUs() ? 1 : 0) // one, for the other IP version
                        && !peer.passage.wasRelayed())
                || neighbourhood.seeds().stream().anyMatch(seed -> seed.isPathOf(peer));
    }

    /** Public peers first, and otherwise at random, so that the load is spread and early identities do not get all turns. */
    List<Connection> preferred(List<Connection> peers) {
        return Crowding.mixed(peers, context).stream()
                .sorted(Comparator.comparing((Connection peer) -> !seemsPublic(peer))
                        .thenComparing(
                                peer -> !neighbourhood.relaysOf(peer.peer).isEmpty()))
                .toList();
    }

    /** The peers of the missing kinds that may be asked to become a relay. */
    private List<Connection> candidates(boolean any, boolean isPublic, boolean ofBothFamilies, long now) {
        List<Connection> candidates = new ArrayList<>();
        if (any || isPublic || ofBothFamilies) {
            for (Connection connection : connections.values()) {
                InetSocketAddress address = connection.address();
                Helper helper = helpers.get(connection.peer);
                if (connection.isDirect()
                        && address != null
                        && Addresses.isGlobal(address)
                        && (helper == null || (helper.until <= now && now >= helper.askAt))
                        && (any
                                || (isPublic && seemsPublic(connection))
                                || (ofBothFamilies && neighbourhood.hasBothFamilies(connection.peer)))) {
                    candidates.add(connection);
                }
            }
        }
        return candidates.isEmpty() ? candidates : preferred(candidates);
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
