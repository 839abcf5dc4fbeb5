package io.omerta.protocol.risk;

import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.risk.ComplaintMessage.Head;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node's {@link Complaints} equal to its neighbours', by gossip. A node announces each list once on each link, and fetches the
 * newer ones of listed members. Lists travel only on request, so nobody can make a node check or store more than it asks for. Links
 * that agree carry nothing. Not thread-safe.
 */
public final class ComplaintExchange {
    /** The host begins a {@link #round} this often. */
    public static final int ROUND_SECONDS = 2;

    /** A member's lists are fetched at once up to this many, and then one in {@link #PACE_ROUNDS}. */
    static final int BURST = 8;

    static final int PACE_ROUNDS = 300;

    /** Requests that are answered for one neighbour in a round. An honest one sends one. */
    private static final int ANSWERS_MAX = 4;

    /** A neighbour that does not answer is asked again after 2, 4, 8 and more rounds, up to two to the power of this. */
    private static final int BACKOFF_BITS_MAX = 8;

    /** Announcements that are kept for one neighbour; it may still hold the lists of former members. */
    private static final int HEARD_MAX = 2 * MemberList.MEMBERS_MAX;

    private static final long UNKNOWN = -1;

    private static final class Link {
        final long epoch;

        /** Numbers of the neighbour's lists that this node lacks, by accuser. */
        final Map<PeerId, Long> heard = new TreeMap<>();

        /** Numbers of the lists that the neighbour knows this node to hold. */
        final Map<PeerId, Long> told = new TreeMap<>();

        long theirEpoch = UNKNOWN;

        /** The {@link Complaints#version} of which it has been told everything. */
        long toldVersion = UNKNOWN;

        @Nullable
        ComplaintMessage request;

        int answers;
        int failures;
        long restsUntilRound;

        Link(long epoch) {
            this.epoch = epoch;
        }
    }

    /** For the host to send. It reports the outcome to {@link #answered}, also if there is no answer. */
    public record Request(PeerId to, ComplaintMessage message) {}

    private final Complaints complaints;
    private final Map<PeerId, Link> links = new TreeMap<>();

    /** For each accuser, the round in which its whole burst is allowed again. */
    private final Map<PeerId, Long> restedAtRound = new TreeMap<>();

    private long nextEpoch;
    private long round;

    /** @param firstEpoch not negative, and far from that of an earlier start */
    public ComplaintExchange(Complaints complaints, long firstEpoch) {
        this.complaints = complaints;
        this.nextEpoch = firstEpoch;
    }

    /** The requests to send now: at most one to each neighbour. */
    public List<Request> round(Collection<PeerId> neighbours) {
        round++;
        restedAtRound.values().removeIf(rested -> rested <= round);
        links.keySet().retainAll(new LinkedHashSet<>(neighbours));
        neighbours.forEach(this::link);
        // The first to be asked changes, so that a neighbour cannot withhold a list by announcing it again and again.
        List<PeerId> order = new ArrayList<>(links.keySet());
        Collections.rotate(order, (int) (round % Math.max(1, order.size())));
        Set<PeerId> fetching = new LinkedHashSet<>();
        List<Request> requests = new ArrayList<>();
        for (PeerId neighbour : order) {
            Link link = link(neighbour);
            link.answers = 0;
            if (link.request == null && link.restsUntilRound <= round) {
                List<Head> held = untold(link);
                List<Head> wanted = wanted(link, fetching);
                if (link.theirEpoch == UNKNOWN || !held.isEmpty() || !wanted.isEmpty()) {
                    link.request = new ComplaintMessage(link.epoch, held, wanted, List.of());
                    requests.add(new Request(neighbour, link.request));
                }
            }
        }
        return requests;
    }

    private Link link(PeerId neighbour) {
        return links.computeIfAbsent(neighbour, unknown -> new Link(nextEpoch++));
    }

    private List<Head> untold(Link link) {
        if (link.toldVersion == complaints.version()) {
            return List.of();
        }
        link.told.keySet().removeIf(accuser -> complaints.listOf(accuser) == null);
        List<Head> held = complaints.lists().stream()
                .filter(list -> list.number() > link.told.getOrDefault(list.accuser(), UNKNOWN))
                .limit(ComplaintMessage.HELD_MAX)
                .map(list -> new Head(list.accuser(), list.number()))
                .toList();
        if (held.isEmpty()) {
            link.toldVersion = complaints.version();
        }
        return held;
    }

    /** What an unlisted accuser has signed stays announced, since the member list may only be late. */
    private List<Head> wanted(Link link, Set<PeerId> fetching) {
        link.heard.entrySet().removeIf(heard -> complaints.holds(heard.getKey(), heard.getValue()));
        List<Head> wanted = new ArrayList<>();
        link.heard.forEach((accuser, number) -> {
            if (wanted.size() < ComplaintMessage.LISTS_MAX
                    && complaints.isListed(accuser)
                    && restedAtRound.getOrDefault(accuser, round) - round <= (BURST - 1L) * PACE_ROUNDS
                    && fetching.add(accuser)) {
                wanted.add(new Head(accuser, number));
            }
        });
        return wanted;
    }

    /** The answer to a neighbour's request; null if it asks too often. */
    public @Nullable ComplaintMessage answer(PeerId from, ComplaintMessage request) {
        Link link = link(from);
        if (++link.answers > ANSWERS_MAX) {
            return null;
        }
        meet(link, request.epoch());
        for (Head head : request.held()) {
            if (link.heard.size() < HEARD_MAX || link.heard.containsKey(head.accuser())) {
                link.heard.merge(head.accuser(), head.number(), Math::max);
            }
        }
        List<ComplaintList> lists = new ArrayList<>();
        for (Head head : request.wanted()) {
            ComplaintList list = complaints.listOf(head.accuser());
            if (list != null) {
                lists.add(list);
            }
        }
        return new ComplaintMessage(link.epoch, List.of(), List.of(), lists);
    }

    /** A neighbour that has restarted, or has seen the link go down, is told everything again. */
    private static void meet(Link link, long epoch) {
        if (link.theirEpoch != epoch) {
            link.theirEpoch = epoch;
            link.told.clear();
            link.toldVersion = UNKNOWN;
        }
    }

    /** @param answer null if none has come, or it cannot be read */
    @SuppressWarnings("ReferenceEquality") // an equal request may belong to an earlier link
    public void answered(Request request, @Nullable ComplaintMessage answer) {
        Link link = links.get(request.to());
        if (link == null || link.request != request.message()) {
            return;
        }
        link.request = null;
        if (answer == null) {
            link.failures = Math.min(BACKOFF_BITS_MAX, link.failures + 1);
            link.restsUntilRound = round + (1L << link.failures);
            return;
        }
        link.failures = 0;
        meet(link, answer.epoch());
        request.message().held().forEach(head -> link.told.put(head.accuser(), head.number()));
        for (Head head : request.message().wanted()) {
            link.heard.remove(head.accuser(), head.number());
            answer.lists().stream()
                    .filter(list -> list.accuser().equals(head.accuser()))
                    .findFirst()
                    .ifPresent(this::take);
        }
    }

    private void take(ComplaintList list) {
        if (complaints.take(list)) {
            restedAtRound.put(list.accuser(), restedAtRound.getOrDefault(list.accuser(), round) + PACE_ROUNDS);
        }
    }
}
