package io.omerta.cli.soak;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/** All that a soak will do, drawn from its seed. Nodes are named by their numbers, and times count from the start of the load. */
final class SoakPlan {
    static final int PAYMENTS_BY_VICTIM = 12;
    static final int PAYMENTS_TO_VICTIM = 4;

    /** A payment makes neighbours of its two parties, so members that paid anybody would soon all be neighbours. */
    private static final int PAYEES = 3;

    private static final int BURST_MILLIS = 200;
    private static final long PAYMENT_MICROS_MIN = 1_000;
    private static final long LOCK_MICROS_MIN = 1_000_000;

    /** No two have the same amount, so a history tells them apart without the ids, whose handling is under test. */
    record Order(long atMillis, int payer, int payee, long micros) {
        String id() {
            return "soak-" + (micros - PAYMENT_MICROS_MIN);
        }
    }

    /**
     * @param lockMicros no two have the same
     * @param neighbour picks the other party among those whom {@code node} has at that time
     */
    record Rental(long atMillis, int node, int neighbour, long lockMicros, long usedMillis) {}

    /**
     * @param burst the payments by and to the victim, with times from the start of the burst
     * @param acknowledgements how many of its own the victim may acknowledge before it is killed
     * @param rented a VM that the victim uses meanwhile
     * @param provided one that it provides
     */
    record Kill(
            long atMillis,
            int victim,
            List<Order> burst,
            int acknowledgements,
            long downMillis,
            Rental rented,
            Rental provided) {}

    final List<Order> orders = new ArrayList<>();
    final List<Rental> rentals = new ArrayList<>();
    final List<Kill> kills = new ArrayList<>();

    private final int nodes;
    private final SplittableRandom random;
    private final int[][] payees;
    private int allOrders;
    private int allRentals;

    /** @param witnesses the steward first. Every fourth victim is one of them, in turn, since few would be by chance. */
    SoakPlan(SoakSettings settings, List<Integer> witnesses) {
        this.nodes = settings.nodes();
        this.random = new SplittableRandom(settings.seed());
        this.payees = new int[nodes][];
        Arrays.setAll(
                payees,
                node -> random.ints(PAYEES, 1, nodes)
                        .map(step -> (node + step) % nodes)
                        .toArray());
        long millis = settings.seconds() * 1_000L;
        for (int i = 0; i < settings.payments(); i++) {
            int payer = random.nextInt(nodes);
            orders.add(order(random.nextLong(millis), payer, other(payer)));
        }
        for (int i = 0; i < settings.rentals(); i++) {
            rentals.add(rental(random.nextLong(millis), random.nextInt(nodes)));
        }
        orders.sort(Comparator.comparingLong(Order::atMillis));
        rentals.sort(Comparator.comparingLong(Rental::atMillis));
        for (int i = 0; i < settings.kills(); i++) {
            int drawn = random.nextInt(nodes);
            kills.add(
                    kill(millis * i / settings.kills(), i % 4 == 0 ? witnesses.get(i / 4 % witnesses.size()) : drawn));
        }
    }

    /** With those of the kills. */
    int allOrders() {
        return allOrders;
    }

    int allRentals() {
        return allRentals;
    }

    private Kill kill(long atMillis, int victim) {
        List<Order> burst = new ArrayList<>();
        for (int i = 0; i < PAYMENTS_BY_VICTIM; i++) {
            burst.add(order(random.nextLong(BURST_MILLIS), victim, other(victim)));
        }
        for (int i = 0; i < PAYMENTS_TO_VICTIM; i++) {
            burst.add(order(random.nextLong(BURST_MILLIS), other(victim), victim));
        }
        return new Kill(
                atMillis,
                victim,
                burst,
                random.nextInt(1, PAYMENTS_BY_VICTIM * 2 / 3),
                random.nextLong(5_000),
                rental(atMillis, victim),
                rental(atMillis, victim));
    }

    private Order order(long atMillis, int payer, int payee) {
        return new Order(atMillis, payer, payee, PAYMENT_MICROS_MIN + allOrders++);
    }

    private Rental rental(long atMillis, int node) {
        return new Rental(
                atMillis, node, random.nextInt(nodes), LOCK_MICROS_MIN + allRentals++, random.nextLong(2_000, 12_000));
    }

    private int other(int node) {
        return payees[node][random.nextInt(PAYEES)];
    }
}
