package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rental.PriceLimit;
import io.omerta.sim.economics.nodes.api.Offer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/** The members that are online. Each identity's neighbours are a uniform sample of them that changes only as members come and go. */
final class Neighbourhood {
    private final int size;
    private final Ledger ledger;
    private final List<Identity> members = new ArrayList<>();
    private final boolean attackersIntrude;

    /** Attackers that are everybody's neighbours. */
    private final List<Identity> intruders = new ArrayList<>();

    private final BitSet intruderNumbers = new BitSet();

    private final Links links = new Links();

    /** The numbers of the members that may lack a neighbour. */
    private final BitSet bereft = new BitSet();

    Neighbourhood(int size, NodesStudy.Rules rules, Ledger ledger) {
        this.ledger = ledger;
        this.size = size;
        this.attackersIntrude = rules.details().contains(Detail.ATTACKERS_EVERYWHERE);
    }

    List<Identity> members() {
        return members;
    }

    /** Of the members that have a property. */
    BitSet numbers(Predicate<Identity> property) {
        BitSet numbers = new BitSet();
        members.forEach(member -> numbers.set(member.number, property.test(member)));
        return numbers;
    }

    void add(Identity newcomer) {
        members.add(newcomer);
        if (attackersIntrude && newcomer.group.isAttacker) {
            intruders.add(newcomer);
            intruderNumbers.set(newcomer.number);
        }
    }

    /** Members that lack neighbours take turns to call a random member, which always accepts. */
    void day() {
        int sought = Math.min(size, members.size() - 1);
        List<Identity> seeking = new ArrayList<>(members);
        while (!seeking.isEmpty()) {
            seeking.removeIf(member -> member.neighbours.size() >= sought);
            for (Identity member : seeking) {
                Identity other = members.get(member.random.nextInt(members.size()));
                if (other != member && !member.neighbours.contains(other)) {
                    member.neighbours.add(other);
                    links.add(member.number, other.number);
                    if (!other.neighbours.contains(member)) {
                        other.neighbours.add(member);
                    }
                }
            }
        }
    }

    void remove(Identity member) {
        members.remove(member);
        intruders.remove(member);
        intruderNumbers.clear(member.number);
        member.neighbours.forEach(other -> other.neighbours.remove(member));
        member.neighbours.clear();
        member.neighbours.trimToSize();
        Arrays.stream(links.remove(member.number)).forEach(bereft::set);
        bereft.clear(member.number);
    }

    /** In a small network this is everybody, including the identity itself. */
    List<Identity> of(Identity identity) {
        if (isSmall()) {
            return members;
        }
        List<Identity> own = identity.neighbours;
        for (int i = own.size() - 1; i >= 0; i--) {
            if (!own.get(i).isOnline) {
                own.remove(i);
            }
        }
        while (own.size() < size) {
            Identity other = members.get(identity.random.nextInt(members.size()));
            if (other != identity && !own.contains(other)) {
                own.add(other);
                if (identity.isPerson && identity.isOnline) {
                    links.add(identity.number, other.number);
                }
            }
        }
        if (intruders.isEmpty()) {
            return own;
        }
        List<Identity> all = new ArrayList<>(own);
        all.removeIf(other -> other.group.isAttacker);
        all.addAll(intruders);
        return all;
    }

    private boolean isSmall() {
        return members.size() <= size + 1;
    }

    /** The receivers that have a link to a sender, whichever end has chosen the other. All are members, by their numbers. */
    BitSet across(BitSet senders, BitSet receivers) {
        if (!isSmall() && !bereft.isEmpty()) {
            members.stream().filter(member -> bereft.get(member.number)).forEach(this::of);
            bereft.clear();
        }
        if (senders.isEmpty()) {
            return new BitSet();
        }
        if (isSmall() || senders.intersects(intruderNumbers)) {
            return (BitSet) receivers.clone();
        }
        BitSet across = links.across(senders, receivers);
        across.or(intruderNumbers);
        across.and(receivers);
        return across;
    }

    /** Adds the neighbours' free VMs to a list, and returns the {@link PriceLimit#cheapestMicros cheapest price} of all, taken or not. */
    long collectOffers(Identity consumer, int vmSize, List<Offer> offers) {
        List<Identity> neighbours = of(consumer);
        long cheapest = MoneyTerms.RATE_MAX;
        int sellers = 0;
        for (int i = 0; i < neighbours.size(); i++) {
            Identity other = neighbours.get(i);
            if (other.sells(vmSize) && other != consumer && ledger.areLinked(consumer, other)) {
                sellers++;
                cheapest = Math.min(cheapest, other.priceMicros);
                if (other.hasRoom(vmSize)) {
                    offers.add(other);
                }
            }
        }
        if (!consumer.avoided.isEmpty()) {
            offers.removeAll(consumer.avoided);
        }
        return PriceLimit.cheapestMicros(cheapest, sellers);
    }
}
