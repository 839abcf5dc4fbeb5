package io.omerta.sim.economics.nodes;

import io.omerta.protocol.risk.ComplaintExchange;
import io.omerta.protocol.risk.ComplaintList;
import io.omerta.protocol.risk.Complaints;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Carries complaints between the {@link Complaints} of each member, one link at a time, at the pace of a {@link ComplaintExchange}.
 * Members that are away or new hear them from a neighbour once they are connected. Attackers pass on only their own.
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

    /** A member's newest list, and the numbers of the identities that hold it. */
    private record Spread(Identity accuser, ComplaintList list, BitSet holders) {}

    private final EventKernel kernel;
    private final Ledger ledger;
    private final Neighbourhood neighbourhood;
    private final Admissions admissions;
    private final int hopType;
    private final Map<Identity, Complaints> books = new LinkedHashMap<>();
    private final Map<Identity, Spread> newest = new LinkedHashMap<>();
    private final Map<Identity, Spread> underWay = new LinkedHashMap<>();

    /** Today's links, by the number of an identity; empty until they are needed. */
    private final Map<Integer, BitSet> links = new LinkedHashMap<>();

    private boolean isHopDue;

    ComplaintGossip(EventKernel kernel, Ledger ledger, Neighbourhood neighbourhood, Admissions admissions) {
        this.kernel = kernel;
        this.ledger = ledger;
        this.neighbourhood = neighbourhood;
        this.admissions = admissions;
        this.hopType = kernel.eventType("economy: complaints cross a link", (target, source, a, b, c, body) -> hop());
    }

    Complaints of(Identity member) {
        return books.computeIfAbsent(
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
        Spread spread = new Spread(member, Objects.requireNonNull(of(member).listOf(member.id)), new BitSet());
        spread.holders.set(member.number);
        newest.put(member, spread);
        start(spread);
        return true;
    }

    /** Called daily, when it is known who is connected. */
    void day() {
        links.clear();
        books.keySet().removeIf(member -> !member.isOnline);
        if (newest.keySet().removeIf(accuser -> !admissions.isListed(accuser.id))) {
            books.values().forEach(Complaints::forgetUnlisted);
        }
        if (!newest.isEmpty()) {
            BitSet connected = connected();
            newest.values().stream()
                    .filter(spread -> !missing(spread, connected).isEmpty())
                    .forEach(this::start);
        }
    }

    /** Those whose complaints the next hop carries. */
    Stream<Identity> accusersUnderWay() {
        return underWay.keySet().stream();
    }

    private void start(Spread spread) {
        underWay.put(spread.accuser, spread);
        if (!isHopDue) {
            isHopDue = true;
            kernel.schedule(kernel.now() + HOP_SECONDS * VirtualTime.SECOND, 1, hopType, 0, 0, 0, 0, null);
        }
    }

    private void hop() {
        isHopDue = false;
        BitSet connected = connected();
        BitSet relays = (BitSet) connected.clone();
        for (Identity member : neighbourhood.members()) {
            if (member.group.isAttacker) {
                relays.clear(member.number);
            }
        }
        List<Spread> spreads = new ArrayList<>(underWay.values());
        underWay.clear();
        for (Spread spread : spreads) {
            BitSet tellers = (BitSet) spread.holders.clone();
            tellers.and(relays);
            voices(spread.accuser).forEach(voice -> tellers.set(voice.number, connected.get(voice.number)));
            BitSet missing = missing(spread, connected);
            BitSet hearers = new BitSet();
            missing.stream()
                    .filter(number -> linksOf(number).intersects(tellers))
                    .forEach(hearers::set);
            hearers.stream()
                    .forEach(number ->
                            of((Identity) ledger.accounts().get(number)).take(spread.list));
            spread.holders.or(hearers);
            if (!hearers.isEmpty() && !hearers.equals(missing)) {
                start(spread);
            }
        }
    }

    /** A Sybil identity has no links, and speaks through the members of its group. */
    private static List<Identity> voices(Identity accuser) {
        return accuser.group.people.contains(accuser) ? List.of(accuser) : accuser.group.people;
    }

    private static BitSet missing(Spread spread, BitSet connected) {
        BitSet missing = (BitSet) connected.clone();
        missing.andNot(spread.holders);
        return missing;
    }

    private BitSet connected() {
        BitSet connected = new BitSet();
        neighbourhood.members().forEach(member -> connected.set(member.number, member.isConnected()));
        return connected;
    }

    /** A link carries complaints both ways, whichever end has chosen the other. */
    private BitSet linksOf(int number) {
        if (links.isEmpty()) {
            BitSet[] all = new BitSet[ledger.accounts().size()];
            for (Identity member : neighbourhood.members()) {
                all[member.number] = new BitSet(all.length);
                links.put(member.number, all[member.number]);
            }
            for (Identity member : neighbourhood.members()) {
                for (Identity neighbour : neighbourhood.of(member)) {
                    all[member.number].set(neighbour.number);
                    all[neighbour.number].set(member.number);
                }
            }
        }
        return Objects.requireNonNull(links.get(number));
    }
}
