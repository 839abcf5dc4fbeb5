package io.omerta.sim.economics.society;

import io.omerta.sim.economics.money.Coins;
import io.omerta.sim.economics.money.ConservedCoins;
import io.omerta.sim.economics.money.OpenCoins;
import io.omerta.sim.economics.policy.Levers;
import io.omerta.sim.economics.trust.AccusationGate;
import io.omerta.sim.economics.trust.Trade;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** The identities of one replication with their trust and coins. Each draws from a stream of its own. */
public final class Society {
    static final double PUBLISHED_MINT_PER_DAY = 100;
    private static final double FAILING_QUALITY = 0.7;
    private static final double MARKET_PRICE = 1;

    private final Population population;
    private final RandomStream inspection;
    private final RandomStream choices;
    private final EconomyRules rules;
    private final boolean attackersServe;
    private final EconomyParameters parameters;
    private final Reputation reputation;
    private final Detection detection = new Detection();
    private final Accounts accounts = new Accounts();
    private final Coins coins;
    private Levers levers;
    private int[] ages = new int[0];
    /** Older coins count less, as trust decays. */
    private double mintedLately;

    private int verified;
    private int failed;
    private int unpaid;
    private int made;

    /**
     * @param attackersServe whether attackers do the same work honestly: they sell as much, as well as they can, to
     *     consumers, under one name, and do nothing else
     */
    Society(RandomStreams streams, SocietyStudy study, boolean attackersServe) {
        this.population = new Population(streams);
        this.inspection = streams.stream("society.inspection");
        this.choices = streams.stream("society.choices");
        this.rules = study.rules();
        this.parameters = study.parameters();
        this.attackersServe = attackersServe;
        this.reputation = new Reputation(rules, parameters, population);
        this.coins = switch (rules.coins()) {
            case OPEN -> new OpenCoins(PUBLISHED_MINT_PER_DAY);
            case CONSERVED ->
                new ConservedCoins(parameters.money(), rules.hoarding(), rules.transferBurn(), rules.amountBurn());
        };
        this.levers = study.levers();
        applyLevers(levers);
    }

    /** Lets an identity join. */
    public int join(Role role) {
        return entered(population.join(role, Population.HOME));
    }

    /** Lets several join. */
    public List<Integer> join(Role role, int count) {
        return settle(Population.HOME, role, count);
    }

    /**
     * Lets several join who live apart from others.
     *
     * @param community from 0, where everybody lives who joins otherwise
     */
    public List<Integer> settle(int community, Role role, int count) {
        List<Integer> joined = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            joined.add(entered(population.join(role, community)));
        }
        return joined;
    }

    /**
     * Gives an attacker one more name, with its luck and its machine. In honest use it keeps the one it has.
     *
     * @param person its first identity
     * @return the new identity, or the first one in honest use
     */
    public int alias(int person) {
        return attackersServe ? person : entered(population.alias(person));
    }

    private int entered(int identity) {
        reputation.join();
        coins.resize(size());
        detection.resize(size());
        accounts.resize(size());
        return identity;
    }

    /** All names of a person, the first one first. */
    public List<Integer> names(int person) {
        return population.names(person);
    }

    /** The attackers as persons, each by its first name. */
    public List<Integer> attackers() {
        return population.persons(Role.ATTACKER);
    }

    /** Gives an identity, an attacker or a victim, one of the script's {@link Doses}. */
    public void dose(int identity, double value) {
        population.dose(identity, value);
    }

    /** All of a role, in the order in which they joined. */
    public List<Integer> members(Role role) {
        return population.members(role);
    }

    public Role role(int identity) {
        return population.role(identity);
    }

    public EconomyRules rules() {
        return rules;
    }

    /** The luck of an identity. */
    public RandomStream chance(int identity) {
        return population.chance(identity);
    }

    /** What kind of a person an identity is. */
    public Temperament temperament(int identity) {
        return population.temperament(identity);
    }

    /**
     * One of several, all equally likely, by the luck of an identity; not that identity itself.
     *
     * @param candidates in the order in which they joined
     */
    public int otherThan(int identity, List<Integer> candidates) {
        int place = Collections.binarySearch(candidates, identity);
        int drawn = chance(identity).nextInt(candidates.size() - (place < 0 ? 0 : 1));
        return candidates.get(place >= 0 && drawn >= place ? drawn + 1 : drawn);
    }

    /** Several different ones of a group, all choices equally likely. */
    public List<Integer> sample(List<Integer> group, int count) {
        List<Integer> left = new ArrayList<>(group);
        List<Integer> sample = new ArrayList<>();
        while (sample.size() < count && !left.isEmpty()) {
            sample.add(left.remove(choices.nextInt(left.size())));
        }
        return sample;
    }

    /** Sells something to one of several customers, and says to whom. */
    public int sell(int provider, Offer offer, List<Integer> customers) {
        return sell(provider, offer, customers, MARKET_PRICE);
    }

    /**
     * Gives something away to one of several customers, and says to whom.
     *
     * @param bid what the donor pays for an hour of a plain machine, at least 0, in units of the market price
     */
    public int donate(int provider, Offer offer, List<Integer> customers, double bid) {
        return sell(provider, offer, customers, -bid * MARKET_PRICE);
    }

    private int sell(int provider, Offer offer, List<Integer> customers, double bid) {
        boolean serves = attackersServe && role(provider) == Role.ATTACKER;
        boolean feigned = serves && role(customers.get(0)) == Role.ATTACKER;
        int customer = otherThan(provider, feigned ? members(Role.CONSUMER) : customers);
        RandomStream chance = chance(provider);
        double weight = offer.weight().draw(chance);
        double hours = offer.hours().draw(chance);
        double quality = offer.quality().draw(chance);
        sell(new Trade(customer, provider, weight, hours, serves ? 1 : quality), bid, false);
        return customer;
    }

    /**
     * Sells an attacker's machine as more than it is. What is missing shows only when somebody inspects it. In honest use the
     * machine is sold as what it is.
     *
     * @param times how many machines like it are sold, at least 1
     */
    public void oversell(int provider, Offer offer, double times, List<Integer> customers) {
        double sold = attackersServe ? 1 : times;
        int customer = otherThan(provider, customers);
        RandomStream chance = chance(provider);
        double weight = sold * offer.weight().draw(chance);
        double hours = offer.hours().draw(chance);
        sell(new Trade(customer, provider, weight, hours, 1 / sold), MARKET_PRICE, sold > 1);
    }

    private void sell(Trade trade, double bid, boolean hidden) {
        double trusted = reputation.trust(trade.consumer(), trade.provider());
        if (bid <= 0 || coins.pay(trade.consumer(), trade.provider(), trade.volume(), trusted, levers, today())) {
            happens(trade, rules.donations().credit(bid, MARKET_PRICE), hidden);
        } else {
            unpaid++;
        }
    }

    /** @param hidden whether only an inspection shows what is missing */
    private void happens(Trade trade, double credit, boolean hidden) {
        made++;
        int provider = trade.provider();
        accounts.sold(trade.volume(), role(provider) == Role.ATTACKER);
        boolean real = role(provider) != Role.ATTACKER || role(trade.consumer()) != Role.ATTACKER;
        if (role(provider) == Role.ATTACKER && (!real || hidden || trade.quality() < FAILING_QUALITY)) {
            detection.hostile(provider, today());
        }
        double rate = reputation.gate().verificationRate(provider);
        boolean inspected = inspection.nextBernoulli(rate);
        if (inspected) {
            verified++;
            if (hidden && rules.shortfall() == EconomyRules.Shortfall.REFUNDED) {
                // One in so many is inspected, and stands for the others.
                coins.fine(provider, trade.volume() * (1 - trade.quality()) / rate);
            }
            if (trade.quality() < FAILING_QUALITY) {
                failed++;
                detection.noticed(provider, today());
            }
        }
        double uncovered = reputation.traded(hidden && !inspected ? trade.withQuality(1) : trade, credit);
        if (uncovered > 0) {
            coins.fine(provider, uncovered * trustPrice());
        }
        if (real) {
            accounts.served(trade);
        }
    }

    /** What a unit of trust costs to earn, and what the mint has given for one while it decayed. */
    private double trustPrice() {
        double all = Arrays.stream(reputation.trust()).sum();
        return parameters.money().trustPrice() + (all > 0 ? mintedLately / all : 0);
    }

    /**
     * Lets an attacker take money for work that it has no machine for, beyond what it sells. In honest use nothing happens.
     *
     * @param volume hours of a plain machine that are paid
     */
    public void feign(int provider, double volume, int customer) {
        if (!attackersServe) {
            if (trust(provider) > 0) {
                accounts.believed(reputation.trust(customer, provider) / trust(provider));
            }
            sell(new Trade(customer, provider, volume, 1, 0), MARKET_PRICE, false);
        }
    }

    /** Lets an attacker pay another of its names for nothing, with all the coins it has. */
    public void launder(int from, int to) {
        pretend(to, coins.balance(from), from);
    }

    /** Lets attackers pay each other for perfect work that is never done. In honest use nothing happens. */
    public void pretend(int provider, double volume, int customer) {
        if (volume > 0 && provider != customer && mayHarm(provider)) {
            sell(new Trade(customer, provider, volume, 1, 1), MARKET_PRICE, false);
        }
    }

    /** Lets an identity praise another, and show evidence. */
    public void praise(int asserter, int subject, double score) {
        if (mayHarm(asserter)) {
            reputation.record().assertion(asserter, subject, score, true);
        }
    }

    /** Lets an identity accuse another; whether it counts is up to the gate. In honest use attackers give no cause. */
    public void accuse(int accuser, int subject, double score, boolean evidenced) {
        if (mayHarm(accuser) && !(attackersServe && role(subject) == Role.ATTACKER)) {
            reputation.gate().accuse(accuser, subject, score, evidenced, trust(accuser));
        }
    }

    /** Lets an identity keep its coins: it sells none for other money. */
    public void keepCoins(int identity) {
        if (!(attackersServe && role(identity) == Role.ATTACKER)) {
            coins.keep(identity);
        }
    }

    /** Whether an identity acts as the script says; an attacker that does is hostile from then on. */
    private boolean mayHarm(int identity) {
        if (role(identity) != Role.ATTACKER) {
            return true;
        }
        if (!attackersServe) {
            detection.hostile(identity, today());
        }
        return !attackersServe;
    }

    /**
     * Lets an identity hand a part of its coins to another, which burns as the rules say.
     *
     * @param part from 0 to 1
     */
    public void transfer(int from, int to, double part) {
        if (from != to && mayHarm(from)) {
            coins.transfer(from, to, part, Math.min(trust(from), trust(to)), readByTransfers());
        }
    }

    /** Everyone of the beginning is there. */
    void open() {
        coins.open(size());
    }

    /** Finds the trust of everyone for today. */
    void solve() {
        reputation.solve();
        for (int i = 0; i < size(); i++) {
            if (isSuspected(i)) {
                detection.noticed(i, today());
            }
        }
    }

    void applyLevers(Levers newLevers) {
        levers = newLevers;
        reputation.applyLevers(levers);
    }

    /** Ends the day; the coins of the next are minted. */
    void nextDay() {
        verified = 0;
        failed = 0;
        detection.nextDay();
        reputation.nextDay();
        if (ages.length < size()) {
            ages = new int[2 * size()];
        }
        for (int i = 0; i < size(); i++) {
            ages[i] = ageDays(i);
        }
        double before = coins.minted();
        coins.mint(reputation.trust(), ages, size(), today(), readByTransfers());
        mintedLately = mintedLately * StrictMath.exp(-1 / reputation.transactionTau()) + coins.minted() - before;
    }

    private Levers readByTransfers() {
        return rules.levers() == EconomyRules.Wiring.WIRED
                ? levers
                : levers.withTransferK(Levers.PUBLISHED.transferK());
    }

    /** How many identities there are. */
    public int size() {
        return reputation.record().size();
    }

    private int today() {
        return reputation.record().day();
    }

    public int ageDays(int identity) {
        return reputation.record().ageDays(identity);
    }

    /** Trust as last solved; 0 for those who joined since. */
    public double trust(int identity) {
        return reputation.trust(identity);
    }

    /** Whether an identity is in a suspected cluster. */
    public boolean isSuspected(int identity) {
        return reputation.isSuspected(identity);
    }

    /** Trades verified today. */
    int verified() {
        return verified;
    }

    /** Those of them that failed. */
    int failed() {
        return failed;
    }

    /** Trades so far. */
    int made() {
        return made;
    }

    /** Trades so far that did not happen for want of coins. */
    int unpaid() {
        return unpaid;
    }

    /**
     * What a person has gained so far under all its names, in other money: what it was paid for coins and would be paid for
     * those it has, less what its machine cost while it worked.
     */
    double gain(int person) {
        double gain = 0;
        for (int name : population.names(person)) {
            gain += coins.proceeds(name, trust(name), readByTransfers())
                    - parameters.money().workCost() * accounts.worked(name);
        }
        return gain;
    }

    Accounts accounts() {
        return accounts;
    }

    Population population() {
        return population;
    }

    Detection detection() {
        return detection;
    }

    AccusationGate gate() {
        return reputation.gate();
    }

    Coins coins() {
        return coins;
    }
}
