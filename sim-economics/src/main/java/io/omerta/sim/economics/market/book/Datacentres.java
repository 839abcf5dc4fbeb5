package io.omerta.sim.economics.market.book;

import io.omerta.sim.economics.market.MachineClass;

/**
 * The operators that offer one class of machine. They earn back their capital or leave: each week the one that loses most goes,
 * unless it has contracts to keep, and one comes if they earn well.
 */
final class Datacentres {
    static final int MACHINES = 5;

    private static final double GOOD_PROFIT = 0.3;
    private static final double MOST_RESERVED = 0.6;

    private final Seller[] all;
    private final long capitalMicros;
    private final CloudResponse response;
    private final ReservedTerms terms;

    /** @param first how many there are at the beginning; there can be twice as many */
    Datacentres(MachineClass type, int first, CloudResponse response, ReservedTerms terms) {
        this.capitalMicros = type.datacentre().capitalMicros();
        this.response = response;
        this.terms = terms;
        all = new Seller[2 * first];
        for (int d = 0; d < all.length; d++) {
            all[d] = Seller.datacentre(type, MACHINES);
            all[d].offering = d < first;
        }
    }

    Seller[] all() {
        return all;
    }

    int offering() {
        int count = 0;
        for (Seller datacentre : all) {
            count += datacentre.offering ? 1 : 0;
        }
        return count;
    }

    void endHour(boolean volunteersSell) {
        for (Seller datacentre : all) {
            if (datacentre.offering) {
                datacentre.charge();
                double busy = datacentre.busy();
                if (response == CloudResponse.PRICE_CUT && volunteersSell && busy < 0.5) {
                    datacentre.askMicros = datacentre.lowestAskMicros;
                } else {
                    datacentre.move(busy > 0.9 ? 1 : busy < 0.7 ? -1 : 0);
                }
                datacentre.newHour();
            }
        }
    }

    /**
     * How many machines an operator offers for a term: at most three fifths of them, so that there are single hours as well, and
     * none if it lost money in the last week, unless in answer to volunteers.
     */
    int reservable(Seller datacentre, boolean volunteersSold) {
        boolean willing =
                answers(datacentre, volunteersSold) || (terms.discount() > 0 && !(datacentre.weekProfitPerHour() < 0));
        return datacentre.offering && willing
                ? Math.max(0, (int) (MOST_RESERVED * datacentre.machines) - datacentre.reserved)
                : 0;
    }

    /** What an operator asks for an hour of a term. */
    long reservedAsk(Seller datacentre, boolean volunteersSold) {
        double discount = answers(datacentre, volunteersSold)
                ? Math.max(terms.deeperDiscount(), terms.discount())
                : terms.discount();
        return Math.max(datacentre.lowestAskMicros, (long) (datacentre.askMicros * (1 - discount)));
    }

    private boolean answers(Seller datacentre, boolean volunteersSold) {
        return response == CloudResponse.RESERVED_DISCOUNT && volunteersSold && datacentre.weekBusy() < 0.5;
    }

    /** Decides who stays, once a week. */
    void review() {
        Seller worst = null;
        Seller next = null;
        double sum = 0;
        int count = 0;
        for (Seller datacentre : all) {
            if (!datacentre.offering) {
                next = next == null ? datacentre : next;
                continue;
            }
            double profit = datacentre.weekProfitPerHour();
            sum += profit;
            count++;
            if (datacentre.reserved == 0 && (worst == null || profit < worst.weekProfitPerHour())) {
                worst = datacentre;
            }
        }
        if (worst != null && worst.weekProfitPerHour() < 0) {
            worst.offering = false;
        } else if (next != null && (count == 0 || sum / count > GOOD_PROFIT * capitalMicros)) {
            next.offering = true;
            next.askMicros = worst == null ? next.askMicros : worst.askMicros;
        }
    }

    void newWeek() {
        for (Seller datacentre : all) {
            datacentre.newWeek();
        }
    }
}
