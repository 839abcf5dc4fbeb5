package io.omerta.sim.economics.market.book;

import io.omerta.sim.economics.market.Hosts;
import io.omerta.sim.economics.market.MachineClass;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The market for one class of machine, with an order book for everything. Every hour all offer what they have; consumers come in
 * a random order, bid for a volunteer's hour what it is worth given how often they fail, at most what a firm hour would cost, and
 * take an hour of a data centre otherwise. Each week they may reserve a machine for a term instead: those do for whom single
 * hours cost more in the last week.
 */
final class ClassMarket {
    private static final int HOURS_PER_WEEK = 168;
    private static final double RELIABILITY_MEMORY = 0.999;

    private final MachineClass type;
    private final Demand demand;
    private final Datacentres datacentres;
    private final Volunteers volunteers;
    private final Reservations reservations;
    private final ReservedTerms terms;
    private final double datacentreFailure;
    private final RandomStream failures;
    private final RandomStream arrivals;
    private final OrderBook book;
    private final List<Seller> sellers = new ArrayList<>();
    private final long[] paidMicros;
    private final long[] paidByTheHourMicros;
    private long firstOrder;
    private double usefulShare = 0.9;
    private int hour;
    private boolean volunteersSold;
    private int unbalancedHours;
    private int overcommittedHours;
    private long firmHours;
    private long reservedHours;
    private long reservedIdleHours;
    private long homeHours;

    /**
     * What was sold so far.
     *
     * @param firmHours single hours of data centres
     * @param reservedHours hours under contract, used or not
     * @param reservedIdleHours those of them that were not used
     * @param homeHours hours of volunteers
     * @param datacentreMicros what data centres earned
     * @param homeMicros what volunteers earned
     */
    record Volume(
            long firmHours,
            long reservedHours,
            long reservedIdleHours,
            long homeHours,
            long datacentreMicros,
            long homeMicros) {
        static final Volume NONE = new Volume(0, 0, 0, 0, 0, 0);

        Volume plus(Volume more) {
            return new Volume(
                    firmHours + more.firmHours,
                    reservedHours + more.reservedHours,
                    reservedIdleHours + more.reservedIdleHours,
                    homeHours + more.homeHours,
                    Math.addExact(datacentreMicros, more.datacentreMicros),
                    Math.addExact(homeMicros, more.homeMicros));
        }

        long soldHours() {
            return firmHours + reservedHours + homeHours;
        }

        long paidMicros() {
            return Math.addExact(datacentreMicros, homeMicros);
        }
    }

    /** @param value of an hour of this class, in parts of that of the dearest */
    ClassMarket(ComputeMarketStudy study, MachineClass type, double value, RandomStreams streams) {
        this.type = type;
        terms = study.reserved();
        Hosts hosts = study.hosts();
        String prefix = "market." + type.key() + ".";
        int consumers = share(study.consumers(), study.machines(), type, MachineClass::demandShare);
        demand = new Demand(
                scaled(study.tasks().humanMicros(), value),
                scaled(study.tasks().machineMicros(), value),
                study.checkpointHours(),
                streams.streams(prefix + "consumer", consumers));
        datacentres = new Datacentres(type, study.datacentres(), study.response(), terms);
        volunteers = new Volunteers(
                type,
                hosts.homes(),
                streams.streams(
                        prefix + "host", share(study.homes(), study.machines(), type, MachineClass::homeShare)));
        reservations = new Reservations(consumers);
        datacentreFailure = 1 - hosts.datacentreSurvival();
        failures = streams.stream(prefix + "failures");
        arrivals = streams.stream(prefix + "arrivals");
        book = new OrderBook(datacentres.all().length + volunteers.all().length + 1);
        paidMicros = new long[consumers];
        paidByTheHourMicros = new long[consumers];
    }

    /** How many of all belong to a class. By largest remainders, the earlier class first among equals, so that the classes add up. */
    private static int share(
            int all, List<MachineClass> classes, MachineClass type, ToDoubleFunction<MachineClass> part) {
        double[] exact = classes.stream()
                .mapToDouble(one -> all * part.applyAsDouble(one))
                .toArray();
        int own = classes.indexOf(type);
        int left = all;
        int ahead = 0;
        for (int c = 0; c < exact.length; c++) {
            left -= (int) exact[c];
            double more = exact[c] % 1 - exact[own] % 1;
            ahead += more > 0 || (more == 0 && c < own) ? 1 : 0;
        }
        return (int) exact[own] + (ahead < left ? 1 : 0);
    }

    private static long[] scaled(long[] values, double by) {
        long[] scaled = new long[values.length];
        for (int i = 0; i < values.length; i++) {
            scaled[i] = Math.max(1, (long) (values[i] * by));
        }
        return scaled;
    }

    void hour() {
        volunteers.beginHour();
        offer();
        demand.beginHour(hour % 24);
        useReserved();
        for (int consumer : demand.shuffled(arrivals)) {
            if (reservations.seller(consumer) == null) {
                buy(consumer);
            }
        }
        book.clear();
        check();
        boolean volunteersSell = volunteers.endHour();
        volunteersSold |= volunteersSell;
        datacentres.endHour(volunteersSell);
        reservations.endHour();
        hour++;
        if (hour % HOURS_PER_WEEK == 0) {
            endWeek();
        }
    }

    private void offer() {
        sellers.clear();
        for (Seller datacentre : datacentres.all()) {
            if (datacentre.offering && datacentre.free() > 0) {
                offer(datacentre, Grade.FIRM, datacentre.askMicros, datacentre.free());
            }
        }
        Seller[] homes = volunteers.all();
        for (int h = 0; h < homes.length; h++) {
            if (volunteers.isOffered(h)) {
                offer(homes[h], Grade.INTERRUPTIBLE, homes[h].askMicros, 1);
            }
        }
    }

    private void offer(Seller seller, Grade grade, long priceMicros, int machines) {
        long order = book.limit(Side.SELL, grade, priceMicros, machines).order();
        if (sellers.isEmpty()) {
            firstOrder = order;
        }
        sellers.add(seller);
    }

    /** Who sells by this fill; offers are placed before bids, one after another. */
    private Seller seller(Fill fill) {
        return sellers.get((int) (fill.resting() - firstOrder));
    }

    private void useReserved() {
        for (int consumer = 0; consumer < paidMicros.length; consumer++) {
            Seller seller = reservations.seller(consumer);
            if (seller != null) {
                long price = reservations.priceMicros(consumer);
                boolean used = demand.wantsHour(consumer);
                pay(consumer, seller, price);
                reservedHours++;
                if (used) {
                    seller.reservedUsed++;
                    workInDatacentre(consumer);
                } else {
                    reservedIdleHours++;
                }
            }
        }
    }

    private void buy(int consumer) {
        long value = demand.valueMicros(consumer);
        long firm = book.bestAskMicros(Grade.FIRM).orElse(Long.MAX_VALUE);
        long cheapest = book.bestAskMicros(Grade.INTERRUPTIBLE).orElse(Long.MAX_VALUE);
        long bid = Math.max(1, (long) (Math.min(value, firm) * usefulShare));
        // Firm hours are among those that such a bid takes, and come first at the same price.
        if (cheapest <= bid && cheapest < firm) {
            Fill fill =
                    book.limit(Side.BUY, Grade.INTERRUPTIBLE, bid, 1).fills().get(0);
            Seller home = seller(fill);
            payForHour(consumer, home, fill.priceMicros());
            homeHours++;
            boolean lasts = home.hoursLeft >= 1;
            int lost = lasts ? 0 : 1 + demand.lost(consumer);
            if (lasts) {
                demand.worked(consumer);
            }
            usefulShare = Math.max(0.05, RELIABILITY_MEMORY * usefulShare + (1 - RELIABILITY_MEMORY) * (1 - lost));
        } else if (firm <= value) {
            Fill fill = book.limit(Side.BUY, Grade.FIRM, value, 1).fills().get(0);
            payForHour(consumer, seller(fill), fill.priceMicros());
            firmHours++;
            workInDatacentre(consumer);
        } else {
            demand.waits(consumer);
        }
    }

    private void workInDatacentre(int consumer) {
        if (failures.nextBernoulli(datacentreFailure)) {
            demand.lost(consumer);
        } else {
            demand.worked(consumer);
        }
    }

    private void payForHour(int consumer, Seller seller, long micros) {
        seller.sold++;
        paidByTheHourMicros[consumer] += micros;
        pay(consumer, seller, micros);
    }

    private void pay(int consumer, Seller seller, long micros) {
        paidMicros[consumer] = Math.addExact(paidMicros[consumer], micros);
        seller.earn(micros);
    }

    private void endWeek() {
        datacentres.review();
        if (terms.discount() > 0 || terms.deeperDiscount() > 0) {
            reserve();
        }
        datacentres.newWeek();
        volunteers.review();
        volunteersSold = false;
        Arrays.fill(paidByTheHourMicros, 0);
    }

    /** Consumers bid for a term what single hours cost them in the last week, spread over all of its hours. */
    private void reserve() {
        sellers.clear();
        for (Seller datacentre : datacentres.all()) {
            int machines = datacentres.reservable(datacentre, volunteersSold);
            if (machines > 0) {
                offer(datacentre, Grade.RESERVED, datacentres.reservedAsk(datacentre, volunteersSold), machines);
            }
        }
        int[] order = new int[paidMicros.length];
        Arrays.setAll(order, consumer -> consumer);
        arrivals.shuffle(order);
        for (int consumer : order) {
            long bid = paidByTheHourMicros[consumer] / HOURS_PER_WEEK;
            if (reservations.seller(consumer) == null
                    && bid >= book.bestAskMicros(Grade.RESERVED).orElse(Long.MAX_VALUE)) {
                Fill fill = book.limit(Side.BUY, Grade.RESERVED, bid, 1).fills().get(0);
                reservations.begin(consumer, seller(fill), fill.priceMicros(), terms.weeks() * HOURS_PER_WEEK);
            }
        }
        book.clear();
    }

    /** Holds the books of the hour to account: what was paid was earned, and nobody sold more than there was. */
    private void check() {
        long balance = 0;
        for (long paid : paidMicros) {
            balance = Math.subtractExact(balance, paid);
        }
        boolean overcommitted = false;
        for (Seller[] side : List.of(datacentres.all(), volunteers.all())) {
            for (Seller seller : side) {
                balance = Math.addExact(balance, seller.earnedMicros);
                overcommitted |= seller.sold > seller.free() || seller.reservedUsed > seller.reserved;
            }
        }
        unbalancedHours += balance == 0 ? 0 : 1;
        overcommittedHours += overcommitted ? 1 : 0;
    }

    /** Who has what so far. Operators are charged for idle hours and for capital, volunteers for energy. */
    Surplus surplus() {
        long consumers = demand.savedMicros();
        for (long paid : paidMicros) {
            consumers = Math.subtractExact(consumers, paid);
        }
        return new Surplus(consumers, profitMicros(datacentres.all()), profitMicros(volunteers.all()));
    }

    private static long profitMicros(Seller[] sellers) {
        long profit = 0;
        for (Seller seller : sellers) {
            profit = Math.addExact(profit, seller.earnedMicros - seller.costMicros);
        }
        return profit;
    }

    /** Value of useful hours less all costs, without a look at payments. */
    long valueLessCostMicros() {
        long total = demand.savedMicros();
        for (Seller[] side : List.of(datacentres.all(), volunteers.all())) {
            for (Seller seller : side) {
                total = Math.subtractExact(total, seller.costMicros);
            }
        }
        return total;
    }

    Volume volume() {
        return new Volume(
                firmHours,
                reservedHours,
                reservedIdleHours,
                homeHours,
                earnedMicros(datacentres.all()),
                earnedMicros(volunteers.all()));
    }

    private static long earnedMicros(Seller[] sellers) {
        long earned = 0;
        for (Seller seller : sellers) {
            earned = Math.addExact(earned, seller.earnedMicros);
        }
        return earned;
    }

    MachineClass type() {
        return type;
    }

    long usefulHours() {
        return demand.savedHours();
    }

    /** Hours of work that still wait for a checkpoint: neither useful nor lost. */
    long unsavedHours() {
        return demand.unsavedHours();
    }

    /** Hours after which what consumers paid was not what sellers earned, to the micro-credit. */
    int unbalancedHours() {
        return unbalancedHours;
    }

    /** Hours in which somebody sold more machines than there were. */
    int overcommittedHours() {
        return overcommittedHours;
    }

    int datacentresOffering() {
        return datacentres.offering();
    }

    int homesOffering() {
        return volunteers.offering();
    }
}
