package io.omerta.sim.economics.nodes;

import io.omerta.protocol.risk.ComplaintExchange;
import io.omerta.protocol.risk.ComplaintList;
import io.omerta.protocol.risk.Complaints;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.sim.economics.nodes.ComplaintBook.Edition;
import io.omerta.sim.economics.nodes.ComplaintBook.Reach;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries the lists of a {@link ComplaintBook} from member to member, one link at a time, at the pace of a {@link ComplaintExchange}.
 * Members that are away or new hear them from a neighbour once they are connected. Attackers pass on only their own. Each
 * member writes and weighs lists with its own {@link Complaints}.
 */
final class ComplaintGossip {
    /** One round announces a list, and the next fetches it. */
    private static final long HOP_SECONDS = 2L * ComplaintExchange.ROUND_SECONDS;

    /** Traders cannot forge a list, so none is signed. */
    private record Unsigned(PeerId accuser) implements ComplaintList.Keys {
        private static final Signature NONE = Signature.ofWords(0, 0, 0, 0, 0, 0, 0, 0);

        @Override
        public ComplaintList sign(long number, List<ComplaintList.Complaint> complaints) {
            return new ComplaintList(accuser, number, complaints, NONE);
        }

        @Override
        public boolean verify(ComplaintList list) {
            return true;
        }
    }

    /** @param isComplete whether a list has then reached all members that are connected */
    private record Step(Reach reach, boolean hasHearers, boolean isComplete) {}

    /** The numbers of those that are connected, and of those among them that pass on the lists of others. */
    private record Presence(BitSet connected, BitSet relays) {}

    private final EventKernel kernel;
    private final Ledger ledger;
    private final Neighbourhood neighbourhood;
    private final Admissions admissions;
    private final int hopType;
    private final ComplaintBook book = new ComplaintBook();

    /** Each has only its member's own list. */
    private final Map<Identity, Complaints> nodes = new LinkedHashMap<>();

    private final Map<Identity, Edition> underWay = new LinkedHashMap<>();

    /** Null until the day's first hop, since members may leave in their turns. */
    private @Nullable Presence today;

    private boolean isHopDue;

    ComplaintGossip(EventKernel kernel, Ledger ledger, Neighbourhood neighbourhood, Admissions admissions) {
        this.kernel = kernel;
        this.ledger = ledger;
        this.neighbourhood = neighbourhood;
        this.admissions = admissions;
        this.hopType = kernel.eventType("economy: complaints cross a link", (target, source, a, b, c, body) -> hop());
    }

    private Complaints of(Identity member) {
        return nodes.computeIfAbsent(
                member,
                unknown -> new Complaints(ledger.rules(), member.id, new Unsigned(member.id), admissions::isListed));
    }

    boolean complain(Identity member, PeerId provider) {
        return of(member).complain(provider, ledger.nowSeconds()) && publish(member);
    }

    boolean withdraw(Identity member, PeerId provider) {
        return of(member).withdraw(provider, ledger.nowSeconds()) && publish(member);
    }

    private boolean publish(Identity member) {
        start(book.add(member, Objects.requireNonNull(of(member).listOf(member.id))));
        return true;
    }

    /** A member's own complaints that have not expired, the oldest first. */
    List<ComplaintList.Complaint> own(Identity member) {
        return of(member).own(ledger.nowSeconds());
    }

    /** Adds up a value for each complaint about a provider that a member has heard, from what the member lets it weigh. */
    int sum(Identity member, PeerId provider, Predicate<PeerId> isDisbelieved, IntUnaryOperator ofWeight) {
        int[] sum = {0};
        Complaints.Reader reader = (_, complaint, weight) ->
                sum[0] += complaint.provider().equals(provider) ? ofWeight.applyAsInt(weight) : 0;
        book.forEachHeld(member, provider, list -> of(member).read(list, ledger.nowSeconds(), isDisbelieved, reader));
        return sum[0];
    }

    /** Called daily, when it is known who is connected. */
    void day() {
        today = null;
        nodes.keySet().removeIf(member -> !member.isOnline);
        if (book.isEmpty()) {
            return;
        }
        book.tidy(neighbourhood.numbers(_ -> true), accuser -> admissions.isListed(accuser.id));
        BitSet connected = neighbourhood.numbers(Identity::isConnected);
        Map<Reach, Boolean> isComplete = new LinkedHashMap<>();
        book.newest()
                .filter(edition -> !isComplete.computeIfAbsent(
                        edition.reach, reach -> missing(reach, connected).isEmpty()))
                .forEach(this::start);
    }

    /** Those whose complaints the next hop carries. */
    Stream<Identity> accusersUnderWay() {
        return underWay.keySet().stream();
    }

    private void start(Edition edition) {
        underWay.put(edition.accuser, edition);
        if (!isHopDue) {
            isHopDue = true;
            kernel.schedule(kernel.now() + HOP_SECONDS * VirtualTime.SECOND, 1, hopType, 0, 0, 0, 0, null);
        }
    }

    private void hop() {
        isHopDue = false;
        Presence presence = presence();
        List<Edition> editions = List.copyOf(underWay.values());
        underWay.clear();
        Map<Reach, Step> relayed = new LinkedHashMap<>();
        for (Edition edition : editions) {
            Step step = relayed.computeIfAbsent(edition.reach, reach -> step(reach, List.of(), presence));
            Identity accuser = edition.accuser;
            if (!step.isComplete && !presence.relays.get(accuser.number)) {
                // A Sybil identity has no links, and speaks through the members of its group.
                step = step(edition.reach, accuser.isPerson ? List.of(accuser) : accuser.group.people, presence);
            }
            edition.reach = step.reach;
            if (step.hasHearers && !step.isComplete) {
                start(edition);
            }
        }
    }

    private Presence presence() {
        if (today == null) {
            today = new Presence(
                    neighbourhood.numbers(Identity::isConnected),
                    neighbourhood.numbers(member -> member.isConnected() && !member.group.isAttacker));
        }
        return today;
    }

    /** @param voices tell the list besides the relays that it has reached */
    private Step step(Reach reach, List<Identity> voices, Presence presence) {
        BitSet missing = missing(reach, presence.connected);
        if (missing.isEmpty()) {
            return new Step(reach, false, true);
        }
        BitSet tellers = (BitSet) reach.numbers.clone();
        tellers.and(presence.relays);
        voices.forEach(voice -> tellers.set(voice.number, presence.connected.get(voice.number)));
        BitSet hearers = neighbourhood.across(tellers, missing);
        BitSet reached = (BitSet) reach.numbers.clone();
        reached.or(hearers);
        return new Step(new Reach(reached), !hearers.isEmpty(), hearers.equals(missing));
    }

    private static BitSet missing(Reach reach, BitSet connected) {
        BitSet missing = (BitSet) connected.clone();
        missing.andNot(reach.numbers);
        return missing;
    }
}
