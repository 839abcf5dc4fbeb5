package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.sim.economics.nodes.api.Trader;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Arrivals and departures. Who arrives when, for how long and with which jobs does not depend on what happens in the economy. People
 * who decline or quit keep their jobs and take them to the cloud, so all variants face the same demand.
 */
final class Population {
    static final int YEAR_DAYS = 365;

    private static final Trader NOBODY = new Trader() {};

    private final int days;
    private final Ledger ledger;
    private final Neighbourhood neighbourhood;
    private final Admissions admissions;
    private final RandomStreams streams;
    private final List<Identity> founders = new ArrayList<>();

    /** Those that have left, and still have their traders. */
    private final List<Identity> leaving = new ArrayList<>();

    Population(int days, Ledger ledger, Neighbourhood neighbourhood, Admissions admissions, RandomStreams streams) {
        this.days = days;
        this.ledger = ledger;
        this.neighbourhood = neighbourhood;
        this.admissions = admissions;
        this.streams = streams;
    }

    List<Identity> founders() {
        return founders;
    }

    /** Frees what the traders of former members remember, once they have been told how their last sessions ended. */
    void dismissTraders() {
        leaving.stream().filter(member -> member.renting == 0).forEach(member -> member.trader = NOBODY);
        leaving.removeIf(member -> member.renting == 0);
    }

    void day(Group group, int day) {
        for (int i = group.people.size() - 1; i >= 0; i--) {
            Identity person = group.people.get(i);
            if (person.leavesOnDay <= day) {
                retire(group.people.remove(i));
            } else if (person.isRenaming && person.isOnline) {
                retire(group.people.remove(i));
                ledger.give(person, arrive(group, day, 1), ledger.spendableMicros(person));
                group.add(Flow.IDENTITIES, 1);
            }
        }
        long planned = group.spec.plannedSize(day, days);
        double priceLevel = group.people.size() < planned ? priceLevel(group) : 1;
        while (group.people.size() < planned) {
            arrive(group, day, priceLevel);
        }
    }

    /** The median factor by which the group's sellers have moved their prices. */
    private static double priceLevel(Group group) {
        if (group.isNode || group.flows[Flow.PRICE_CHANGES.ordinal()] == 0) {
            return 1;
        }
        double[] factors = group.people.stream()
                .filter(member -> member.isOnline && member.basePriceMicros > 0)
                .mapToDouble(member -> member.priceMicros / member.basePriceMicros)
                .sorted()
                .toArray();
        return factors.length == 0 ? 1 : factors[factors.length / 2];
    }

    private Identity arrive(Group group, int day, double priceLevel) {
        GroupSpec spec = group.spec;
        Plugged<TraderSpec> plugged = spec.trader();
        RandomStream traits = streams.stream("economy.people." + spec.name(), group.candidates++);
        Trader trader = plugged.call(day, () -> Objects.requireNonNull(group.team.create(), "create() returned null"));
        Identity person = open(group, trader, traits.nextLong());
        person.leavesOnDay = day + traits.nextExponential() * YEAR_DAYS / spec.leavesPerYear();
        boolean isAccepted = traits.nextBernoulli(spec.admitted());
        person.isFounder = day == 0;
        if (spec.buys() != null) {
            person.jobsPerDay = spec.buys().perDay().sample(traits);
            person.untilJob = person.jobs.nextExponential();
        }
        if (spec.sells() != null) {
            equip(person, spec.sells(), priceLevel, traits);
        }
        group.people.add(person);
        person.isPerson = true;
        if (person.isFounder) {
            founders.add(person);
            ledger.create(person, spec.balanceMicros());
        } else {
            person.isOnline = plugged.call(day, () -> plugged.spec().joins(group.outlookDollars(), person.random));
        }
        if (person.isOnline) {
            admissions.joined(person, isAccepted);
            introduce(person, plugged.spec().anchors(), traits);
            neighbourhood.add(person);
        }
        return person;
    }

    /** A newcomer's anchors are its inviter, which is a random member, and the first founders. */
    private void introduce(Identity newcomer, int anchors, RandomStream traits) {
        List<Identity> members = neighbourhood.members();
        if (anchors > 0 && !members.isEmpty()) {
            Stream.concat(Stream.of(members.get(traits.nextInt(members.size()))), founders.stream())
                    .filter(anchor -> anchor != newcomer)
                    .distinct()
                    .limit(anchors)
                    .forEach(anchor -> newcomer.belief.deal(
                            anchor.id, ledger.rules().get(ProtocolRule.INTRODUCED_TRUST), ledger.nowSeconds()));
        }
    }

    private static void equip(Identity seller, GroupSpec.Sells sells, double priceLevel, RandomStream traits) {
        seller.machines = sells.machines();
        seller.availability = sells.available().sample(traits);
        seller.basePriceMicros = sells.priceMicros() * StrictMath.exp(sells.spread() * traits.nextGaussian());
        seller.priceMicros = seller.configuredMicros(priceLevel);
        if (sells.enoughMicros() < Long.MAX_VALUE) {
            boolean isFixed = seller.group.isNode || sells.priceMicros() == 0;
            seller.enoughMicros =
                    sells.enoughMicros() * (isFixed ? 1 : (double) seller.priceMicros / sells.priceMicros());
        }
    }

    Identity sybil(Identity owner, boolean isAdmitted) {
        Identity sybil = open(owner.group, owner.trader, owner.random.nextLong());
        owner.group.add(Flow.IDENTITIES, 1);
        admissions.joined(sybil, isAdmitted);
        return sybil;
    }

    private Identity open(Group group, Trader trader, long seed) {
        Identity identity = ledger.open((number, id) ->
                new Identity(number, id, group, ledger.day(), trader, ledger.terms(), new RandomStreams(seed)));
        group.identities.add(identity);
        return identity;
    }

    private void retire(Identity person) {
        person.isPerson = false;
        leave(person);
    }

    void leave(Identity member) {
        if (member.isOnline) {
            member.isOnline = false;
            member.belief = new Belief(ledger.terms(), 0); // frees most of its memory
            leaving.add(member);
            admissions.left(member);
            neighbourhood.remove(member);
            ledger.providers().left(member);
            if (ledger.world != null) {
                ledger.world.leave(member.number);
            }
        }
    }
}
