package io.omerta.sim.economics.market.book;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The limit order book of one class of machine, for single hours and for reserved terms. Among orders whose grades go together
 * the best price trades first, and among equals the order that came first. What meets trades at the price of the order that was
 * there before. An order may be filled in parts; what is left of a limit order rests in the book.
 */
public final class OrderBook {
    /** Highest price, so that a price times the machines of any order fits in 64 bits. */
    public static final long MAX_PRICE_MICROS = 1_000_000_000_000L;

    /** Most machines of one order. */
    public static final int MAX_MACHINES = 1_000_000;

    private static final Grade[] GRADES = Grade.values();

    private final int capacity;
    private final Map<Grade, NavigableMap<Long, ArrayDeque<Resting>>> bids = levels();
    private final Map<Grade, NavigableMap<Long, ArrayDeque<Resting>>> asks = levels();
    private int size;
    private long nextOrder;

    private static final class Resting {
        final long order;
        final Grade grade;
        final long priceMicros;
        int machines;

        Resting(long order, Grade grade, long priceMicros, int machines) {
            this.order = order;
            this.grade = grade;
            this.priceMicros = priceMicros;
            this.machines = machines;
        }
    }

    /**
     * What became of an order that came in.
     *
     * @param order its number
     * @param fills in the order in which they came about
     * @param restingMachines what is left of it in the book
     */
    public record Placed(long order, List<Fill> fills, int restingMachines) {
        public Placed {
            fills = List.copyOf(fills);
        }
    }

    /** @param capacity most orders that may rest in the book at a time */
    public OrderBook(int capacity) {
        this.capacity = capacity;
    }

    private static Map<Grade, NavigableMap<Long, ArrayDeque<Resting>>> levels() {
        Map<Grade, NavigableMap<Long, ArrayDeque<Resting>>> levels = new EnumMap<>(Grade.class);
        for (Grade grade : GRADES) {
            levels.put(grade, new TreeMap<>());
        }
        return levels;
    }

    /**
     * Places an order that trades at {@code priceMicros} or better.
     *
     * @param grade what a seller promises, or the least that a buyer asks for
     * @throws IllegalArgumentException if the price or the machines are out of range
     * @throws IllegalStateException if it would rest and the book is full; nothing has been traded then
     */
    public Placed limit(Side side, Grade grade, long priceMicros, int machines) {
        if (priceMicros < 1 || priceMicros > MAX_PRICE_MICROS) {
            throw new IllegalArgumentException(
                    "a price is 1 to " + MAX_PRICE_MICROS + " micro-credits per hour, not " + priceMicros);
        }
        check(machines);
        if (size >= capacity) {
            throw new IllegalStateException("the order book is full: it holds " + capacity + " orders");
        }
        long order = nextOrder++;
        List<Fill> fills = new ArrayList<>();
        int left = match(order, side, grade, priceMicros, machines, fills);
        if (left > 0) {
            Resting resting = new Resting(order, grade, priceMicros, left);
            size++;
            levels(side, grade)
                    .computeIfAbsent(priceMicros, price -> new ArrayDeque<>())
                    .addLast(resting);
        }
        return new Placed(order, fills, left);
    }

    private static void check(int machines) {
        if (machines < 1 || machines > MAX_MACHINES) {
            throw new IllegalArgumentException("an order is for 1 to " + MAX_MACHINES + " VMs, not " + machines);
        }
    }

    private int match(long order, Side side, Grade grade, long priceMicros, int machines, List<Fill> fills) {
        Side other = side == Side.BUY ? Side.SELL : Side.BUY;
        int left = machines;
        while (left > 0) {
            Resting best = best(other, grade);
            if (best == null || !side.crosses(priceMicros, best.priceMicros)) {
                break;
            }
            int traded = Math.min(left, best.machines);
            fills.add(new Fill(best.order, order, traded, best.priceMicros));
            left -= traded;
            best.machines -= traded;
            if (best.machines == 0) {
                size--;
                removeFirst(levels(other, best.grade), best.priceMicros);
            }
        }
        return left;
    }

    private static void removeFirst(NavigableMap<Long, ArrayDeque<Resting>> levels, long priceMicros) {
        levels.computeIfPresent(priceMicros, (price, level) -> {
            level.removeFirst();
            return level.isEmpty() ? null : level;
        });
    }

    /** The order of a side that trades next with an order of the other side and this grade; null if there is none. */
    private @Nullable Resting best(Side side, Grade incoming) {
        Resting best = null;
        for (Grade resting : GRADES) {
            boolean together = side == Side.SELL ? incoming.takes(resting) : resting.takes(incoming);
            NavigableMap<Long, ArrayDeque<Resting>> levels = levels(side, resting);
            if (!together || levels.isEmpty()) {
                continue;
            }
            Resting first = (side == Side.SELL ? levels.firstEntry() : levels.lastEntry())
                    .getValue()
                    .getFirst();
            if (best == null || precedes(side, first, best)) {
                best = first;
            }
        }
        return best;
    }

    private static boolean precedes(Side side, Resting one, Resting other) {
        if (one.priceMicros == other.priceMicros) {
            return one.order < other.order;
        }
        return side == Side.SELL ? one.priceMicros < other.priceMicros : one.priceMicros > other.priceMicros;
    }

    private NavigableMap<Long, ArrayDeque<Resting>> levels(Side side, Grade grade) {
        return Objects.requireNonNull((side == Side.BUY ? bids : asks).get(grade));
    }

    /** Highest price that a buyer would pay for a machine of this grade. */
    public OptionalLong bestBidMicros(Grade offered) {
        Resting best = best(Side.BUY, offered);
        return best == null ? OptionalLong.empty() : OptionalLong.of(best.priceMicros);
    }

    /** Lowest price at which a buyer that asks for this grade finds a machine. */
    public OptionalLong bestAskMicros(Grade asked) {
        Resting best = best(Side.SELL, asked);
        return best == null ? OptionalLong.empty() : OptionalLong.of(best.priceMicros);
    }

    /** Orders that rest in the book. */
    public int size() {
        return size;
    }

    /** Takes all orders out of the book. */
    public void clear() {
        bids.values().forEach(Map::clear);
        asks.values().forEach(Map::clear);
        size = 0;
    }
}
