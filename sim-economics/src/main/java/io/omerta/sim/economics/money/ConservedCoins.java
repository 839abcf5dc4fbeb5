package io.omerta.sim.economics.money;

import io.omerta.sim.economics.policy.Levers;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Coins that are conserved. Who buys is debited; who lacks coins buys them for other money, at par, from an exchange; the
 * exchange stocks up once a day from all who do not keep theirs, in proportion to what they have. What is sold to the
 * exchange is a transfer, and burns as one: the exchange is trusted without limit, so that the trust of the seller counts.
 */
public final class ConservedCoins implements Coins {
    private static final double MICROS = 1e6;

    private final MoneyParameters parameters;
    private final HoardingRule hoarding;
    private final TransferBurn transferBurn;
    private final AmountBurn amountBurn;
    private final Ledger ledger = new Ledger();
    private final Runway runway;
    private final TransferWindow window = new TransferWindow();
    private boolean[] keeps = new boolean[16];

    /** Other money, which no supply bounds: fines can be more micro-credits than a long holds. */
    private double[] paidForCoins = new double[16];

    private long[] earned = new long[16];
    private long[] minted = new long[16];
    private long openingStock;
    private long asked;
    /** Of the transfers to the exchange, as last seen. */
    private double median = 1;

    public ConservedCoins(
            MoneyParameters parameters, HoardingRule hoarding, TransferBurn transferBurn, AmountBurn amountBurn) {
        this.parameters = parameters;
        this.runway = new Runway(parameters);
        this.hoarding = hoarding;
        this.transferBurn = transferBurn;
        this.amountBurn = amountBurn;
        ledger.resize(1);
    }

    private static int account(int identity) {
        return identity + 1;
    }

    @Override
    public void resize(int size) {
        ledger.resize(account(size));
        window.resize(size);
        if (size > keeps.length) {
            int capacity = Math.max(size, 2 * keeps.length);
            keeps = Arrays.copyOf(keeps, capacity);
            paidForCoins = Arrays.copyOf(paidForCoins, capacity);
            earned = Arrays.copyOf(earned, capacity);
            minted = Arrays.copyOf(minted, capacity);
        }
    }

    @Override
    public boolean pay(int consumer, int provider, double volume, double providerTrust, Levers levers, int day) {
        long price = Math.round(volume * MICROS);
        long missing = price - ledger.balance(account(consumer));
        if (missing > 0) {
            asked = Ledger.sum(asked, missing);
            if (missing > ledger.balance(Ledger.EXCHANGE)) {
                return false;
            }
            ledger.move(Ledger.EXCHANGE, account(consumer), missing, 0);
            paidForCoins[consumer] += missing;
        }
        long kept = (long) (price * Rates.paymentShare(providerTrust, levers.paymentK()));
        ledger.move(account(consumer), account(provider), price, price - kept);
        earned[provider] += kept;
        runway.spent(consumer, volume, day);
        return true;
    }

    /** Nobody is trusted on the first day: what coins there are is the stock of the exchange. */
    @Override
    public void open(int size) {
        openingStock = Math.round(size * parameters.openingStock() * MICROS);
        ledger.mint(Ledger.EXCHANGE, openingStock);
    }

    @Override
    public void mint(double[] trust, int[] ageDays, int size, int day, Levers levers) {
        runway.begin(day);
        double[] claims = new double[size];
        for (int i = 0; i < size; i++) {
            claims[i] = trust[i] / (1 + runway.penalty(i, balance(i), earned(i) + minted(i), ageDays[i]));
        }
        distribute(claims, size, day);
        stockUp(trust, size, day, levers);
    }

    private void distribute(double[] claims, int size, int day) {
        double total = Arrays.stream(claims).sum();
        long amount = Math.round(parameters.mintFactor() * MintSchedule.coins(day) * MICROS);
        long left = amount;
        int largest = 0;
        for (int i = 0; i < size; i++) {
            long share = (long) (total > 0 ? amount * (claims[i] / total) : (double) amount / size);
            share = Math.min(share, left);
            give(i, share);
            left -= share;
            largest = claims[i] > claims[largest] ? i : largest;
        }
        give(largest, left); // what rounding leaves
    }

    private void give(int identity, long amount) {
        ledger.mint(account(identity), amount);
        minted[identity] += amount;
    }

    private void stockUp(double[] trust, int size, int day, Levers levers) {
        long wanted = Math.max(openingStock, (long) (parameters.stockDays() * asked)) - ledger.balance(Ledger.EXCHANGE);
        asked = 0;
        long offered = 0;
        for (int i = 0; i < size; i++) {
            offered += keeps[i] ? 0 : ledger.balance(account(i));
        }
        window.begin(day);
        if (wanted <= 0 || offered == 0) {
            return;
        }
        double part = Math.min(1, (double) wanted / offered);
        median = window.median(size, i -> offer(i, part), amountBurn.isCumulative());
        for (int i = 0; i < size; i++) {
            long amount = offer(i, part);
            if (amount > 0) {
                sell(i, amount, transferBurn.part(trust[i], levers.transferK()), day);
            }
        }
    }

    private long offer(int identity, double part) {
        return keeps[identity] ? 0 : (long) (part * ledger.balance(account(identity)));
    }

    private void sell(int seller, long amount, double trustPart, int day) {
        long burnt = burnt(seller, amount, trustPart);
        if (amount - burnt < parameters.leastLeft() * amount) {
            return;
        }
        ledger.move(account(seller), Ledger.EXCHANGE, amount, burnt);
        paidForCoins[seller] -= amount - burnt;
        window.add(seller, amount);
        if (hoarding == HoardingRule.OUTFLOW) {
            runway.spent(seller, amount / MICROS, day);
        }
    }

    private long burnt(int sender, long amount, double trustPart) {
        double burning = amountBurn.burnt(window.sum(sender), amount, median, trustPart, parameters.amountK());
        return Math.min(amount, Math.max(0, (long) Math.ceil(burning)));
    }

    @Override
    public void transfer(int from, int to, double part, double trust, Levers levers) {
        long amount = (long) (part * ledger.balance(account(from)));
        ledger.move(
                account(from), account(to), amount, burnt(from, amount, transferBurn.part(trust, levers.transferK())));
        window.add(from, amount);
    }

    /** Whoever gets it, it is other money: no coin moves. */
    @Override
    public void fine(int identity, double amount) {
        paidForCoins[identity] += Math.floor(amount * MICROS + 0.5);
    }

    @Override
    public void keep(int identity) {
        keeps[identity] = true;
    }

    @Override
    public boolean isHoarding(int identity) {
        return runway.isLong(identity, balance(identity));
    }

    @Override
    public double balance(int identity) {
        return ledger.balance(account(identity)) / MICROS;
    }

    @Override
    public double wealth(int identity) {
        return balance(identity) - paidForCoins[identity] / MICROS;
    }

    @Override
    public double proceeds(int identity, double trust, Levers levers) {
        return wealth(identity) - balance(identity) * transferBurn.part(trust, levers.transferK());
    }

    @Override
    public double earned(int identity) {
        return earned[identity] / MICROS;
    }

    @Override
    public double minted(int identity) {
        return minted[identity] / MICROS;
    }

    @Override
    public double minted() {
        return ledger.minted() / MICROS;
    }

    @Override
    public double burnt() {
        return ledger.burnt() / MICROS;
    }

    @Override
    public @Nullable String imbalance() {
        return ledger.imbalance();
    }
}
