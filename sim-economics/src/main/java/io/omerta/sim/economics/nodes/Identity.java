package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Spending;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.economics.nodes.api.Offer;
import io.omerta.sim.economics.nodes.api.Trader;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;

/** The state of a member, or of one of its Sybil identities. */
final class Identity extends Holder implements Offer {
    final Group group;
    final int joinedDay;

    /** For its decisions and its neighbours. */
    final RandomStream random;

    /** For its jobs alone, which are therefore the same in all variants. */
    final RandomStream jobs;

    final RandomStream sizes;
    final RandomStream outages;
    final Spending spending;
    final ArrayList<Identity> neighbours = new ArrayList<>(0);
    final List<Identity> avoided = new ArrayList<>(0);
    Trader trader;
    Belief belief;
    boolean isAdmitted;
    boolean isFounder;

    /** Whether it is among its group's {@link Group#people}. */
    boolean isPerson;

    boolean signs = true;
    double leavesOnDay = Double.POSITIVE_INFINITY;
    double savedDollars;
    int issuedOnDay;
    long issuedThatDayMicros;
    long issuedMicros;
    boolean isRenaming;

    // Its place in the network.
    private final double east;
    private final double north;
    private final double accessDelay;

    // As a consumer.
    double jobsPerDay;

    /** Until its next job, in mean gaps between jobs. */
    double untilJob;

    /** When a newcomer first wanted a VM; -1 until then. */
    long firstWishSeconds = -1;

    /** Sessions that have not ended. */
    int renting;

    boolean wasServed;
    long wanted;
    long served;

    // As a provider.
    int machines;
    int busy;
    long priceMicros;

    /** Its price if nobody in its group had ever changed one. */
    double basePriceMicros;

    double enoughMicros = Double.POSITIVE_INFINITY;
    double availability = 1;
    boolean ignoresEnough;
    boolean isAway;
    boolean isAvailable = true;
    boolean isSelling = true;
    double soldHours;

    /** -1 to ask what the protocol asks. */
    long aheadSeconds = -1;

    /** @param streams of this identity alone */
    Identity(
            int number, PeerId id, Group group, int joinedDay, Trader trader, MoneyTerms terms, RandomStreams streams) {
        super(number, id);
        this.group = group;
        this.joinedDay = joinedDay;
        this.trader = trader;
        this.spending = new Spending(terms.rules());
        this.belief = new Belief(terms, 0);
        this.random = streams.stream("decisions");
        this.jobs = streams.stream("jobs");
        this.sizes = streams.stream("sizes");
        this.outages = streams.stream("outages");
        RandomStream place = streams.stream("place");
        this.east = place.nextDouble();
        this.north = place.nextDouble();
        this.accessDelay = place.nextDouble();
    }

    double roundTrip(Identity provider) {
        double x = east - provider.east;
        double y = north - provider.north;
        return Math.sqrt(x * x + y * y) + provider.accessDelay;
    }

    /** Its times online, for its allowance: since it joined. */
    List<long[]> onlineSpans(long nowSeconds) {
        return List.of(new long[] {Ledger.EPOCH_SECONDS + (long) joinedDay * MoneyTerms.DAY, nowSeconds});
    }

    /** Whether it offers VMs of a size, taken or not. */
    boolean sells(int size) {
        return isOnline
                && size <= machines
                && isSelling
                && isAvailable
                && (ignoresEnough || holdingMicros < enoughMicros);
    }

    /** Its owner's price, times a factor. Only a free lease costs nothing. */
    long configuredMicros(double factor) {
        return basePriceMicros == 0
                ? 0
                : Math.max(1, Math.min(MoneyTerms.RATE_MAX, Math.round(basePriceMicros * factor)));
    }

    boolean hasRoom(int size) {
        return busy + size <= machines;
    }

    @Override
    public boolean isConnected() {
        return isOnline && !(isAway && group.isNode);
    }

    void save(double dollars) {
        savedDollars += dollars;
        group.add(Flow.SAVED, dollars);
    }

    @Override
    public PeerId provider() {
        return id;
    }

    @Override
    public long priceMicros() {
        return priceMicros;
    }

    @Override
    public boolean isAdmitted() {
        return isAdmitted;
    }

    @Override
    public boolean isFounder() {
        return isFounder;
    }
}
