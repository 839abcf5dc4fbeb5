package io.omerta.sim.economics.market.book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class OrderBookTest {
    private final OrderBook book = new OrderBook(100);

    @Test
    void theBestPriceTradesFirstAndAmongEqualsTheOrderThatCameFirst() {
        long dear = book.limit(Side.SELL, Grade.FIRM, 12, 5).order();
        long first = book.limit(Side.SELL, Grade.FIRM, 10, 2).order();
        long second = book.limit(Side.SELL, Grade.FIRM, 10, 2).order();
        OrderBook.Placed bid = book.limit(Side.BUY, Grade.FIRM, 12, 5);
        assertEquals(
                List.of(
                        new Fill(first, bid.order(), 2, 10),
                        new Fill(second, bid.order(), 2, 10),
                        new Fill(dear, bid.order(), 1, 12)),
                bid.fills());
        assertEquals(0, bid.restingMachines());
    }

    @Test
    void whatIsLeftOfALimitOrderRests() {
        book.limit(Side.SELL, Grade.FIRM, 10, 2);
        assertEquals(3, book.limit(Side.BUY, Grade.FIRM, 11, 5).restingMachines());
        assertEquals(OptionalLong.of(11), book.bestBidMicros(Grade.FIRM));
        assertEquals(OptionalLong.empty(), book.bestAskMicros(Grade.FIRM));
        assertEquals(1, book.limit(Side.SELL, Grade.FIRM, 11, 3).fills().size());
        assertEquals(0, book.size());
    }

    @Test
    void ordersOutOfRangeAndOneTooManyAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> book.limit(Side.BUY, Grade.FIRM, 0, 1));
        assertThrows(
                IllegalArgumentException.class,
                () -> book.limit(Side.BUY, Grade.FIRM, OrderBook.MAX_PRICE_MICROS + 1, 1));
        assertThrows(IllegalArgumentException.class, () -> book.limit(Side.BUY, Grade.FIRM, 1, 0));
        assertThrows(
                IllegalArgumentException.class, () -> book.limit(Side.BUY, Grade.FIRM, 1, OrderBook.MAX_MACHINES + 1));
        OrderBook full = new OrderBook(1);
        full.limit(Side.BUY, Grade.FIRM, 1, 1);
        assertThrows(IllegalStateException.class, () -> full.limit(Side.BUY, Grade.FIRM, 1, 1));
    }

    @Test
    void whoTakesAnInterruptibleHourTakesAFirmOneTooAndReservedTermsMeetOnlyEachOther() {
        long interruptible = book.limit(Side.SELL, Grade.INTERRUPTIBLE, 11, 1).order();
        long firm = book.limit(Side.SELL, Grade.FIRM, 10, 1).order();
        long reserved = book.limit(Side.SELL, Grade.RESERVED, 1, 1).order();
        assertEquals(OptionalLong.of(10), book.bestAskMicros(Grade.INTERRUPTIBLE));
        assertEquals(OptionalLong.of(10), book.bestAskMicros(Grade.FIRM));
        assertEquals(firm, onlyFill(Grade.INTERRUPTIBLE));
        assertEquals(List.of(), book.limit(Side.BUY, Grade.FIRM, 20, 1).fills());
        assertEquals(interruptible, onlyFill(Grade.INTERRUPTIBLE));
        assertEquals(reserved, onlyFill(Grade.RESERVED));
    }

    private long onlyFill(Grade asked) {
        List<Fill> fills = book.limit(Side.BUY, asked, 20, 1).fills();
        assertEquals(1, fills.size());
        return fills.get(0).resting();
    }

    @Test
    void randomStreamsOfOrdersTradeAsAMatcherThatLooksAtEveryOrderSays() {
        for (int seed = 0; seed < 200; seed++) {
            RandomStream chance = new RandomStreams(seed).stream("test.orders");
            OrderBook tested = new OrderBook(10_000);
            BruteForceMatcher expected = new BruteForceMatcher();
            for (int step = 0; step < 300; step++) {
                String at = "seed " + seed + ", step " + step;
                Side side = chance.nextBoolean() ? Side.BUY : Side.SELL;
                Grade grade = Grade.values()[chance.nextInt(Grade.values().length)];
                int machines = 1 + chance.nextInt(5);
                long price = 1 + chance.nextInt(20);
                assertEquals(
                        expected.place(side, grade, price, machines),
                        tested.limit(side, grade, price, machines).fills(),
                        at);
                assertEquals(expected.size(), tested.size(), at);
            }
        }
    }

    /** Looks at every order for the best one, as often as there is something to trade. */
    private static final class BruteForceMatcher {
        private final List<Order> orders = new ArrayList<>();
        private long next;

        private static final class Order {
            final long number;
            final Side side;
            final Grade grade;
            final long price;
            int machines;

            Order(long number, Side side, Grade grade, long price, int machines) {
                this.number = number;
                this.side = side;
                this.grade = grade;
                this.price = price;
                this.machines = machines;
            }
        }

        List<Fill> place(Side side, Grade grade, long price, int machines) {
            long number = next++;
            List<Fill> fills = new ArrayList<>();
            int left = machines;
            while (left > 0) {
                Order best = null;
                for (Order order : orders) {
                    boolean willing = side == Side.BUY ? order.price <= price : order.price >= price;
                    if (order.side == side || !willing || !together(side, grade, order.grade)) {
                        continue;
                    }
                    boolean better =
                            best == null || (side == Side.BUY ? order.price < best.price : order.price > best.price);
                    if (better) {
                        best = order;
                    }
                }
                if (best == null) {
                    break;
                }
                int traded = Math.min(left, best.machines);
                fills.add(new Fill(best.number, number, traded, best.price));
                left -= traded;
                best.machines -= traded;
                if (best.machines == 0) {
                    orders.remove(best);
                }
            }
            if (left > 0) {
                orders.add(new Order(number, side, grade, price, left));
            }
            return fills;
        }

        /** A reserved term meets its like; of single hours only a firm bid refuses an interruptible offer. */
        private static boolean together(Side side, Grade own, Grade other) {
            Grade asked = side == Side.BUY ? own : other;
            Grade offered = side == Side.BUY ? other : own;
            if (asked == Grade.RESERVED || offered == Grade.RESERVED) {
                return asked == offered;
            }
            return !(asked == Grade.FIRM && offered == Grade.INTERRUPTIBLE);
        }

        int size() {
            return orders.size();
        }
    }
}
