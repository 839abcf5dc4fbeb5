package io.omerta.protocol.supply;

import io.omerta.protocol.money.MoneyTerms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/**
 * Keeps money per member steady. Once a day a steward asks whether money {@link #isShort is short}; if so, each admitted member is
 * {@link #due} one portion that day.
 *
 * <p>The policy reads only the balances of admitted members. Prices, turnover and the number of identities can be forged at no cost.
 * It has no state: the caller stores the list, the reserve and the day's decision.
 *
 * @param targetMicros what the median member should hold
 * @param portionMicros one payment
 */
public record SupplyPolicy(long targetMicros, long portionMicros) {
    /** 80 hours and 10 hours at the usual price of 2 cr. */
    public static final SupplyPolicy DEFAULT = new SupplyPolicy(160_000_000, 20_000_000);

    /** A member that has not been seen for longer is left out. */
    public static final int ACTIVE_DAYS = 30;

    /** A reserve that lasts for fewer days is low. */
    public static final int WARNING_DAYS = 90;

    /** @throws IllegalArgumentException if an amount is not positive, or does not fit into a lock */
    public SupplyPolicy {
        if (Math.min(targetMicros, portionMicros) < 1
                || Math.max(targetMicros, portionMicros) > MoneyTerms.AMOUNT_MAX) {
            throw new IllegalArgumentException("target and portion must be 1 to " + MoneyTerms.AMOUNT_MAX
                    + " micro-credits, but are " + targetMicros + " and " + portionMicros);
        }
    }

    /** The calendar day (UTC) of a time. A member gets at most one portion from a steward on each. */
    public static long day(long seconds) {
        return Math.floorDiv(seconds, MoneyTerms.DAY);
    }

    /** Whether the policy takes a member into account: it was seen recently and is not a steward. */
    public static boolean isActive(Admitted member, long nowSeconds) {
        return !member.isSteward() && member.seenSeconds() >= nowSeconds - (long) ACTIVE_DAYS * MoneyTerms.DAY;
    }

    /** Whether there are active members, and at least half of them hold less than the target. */
    public boolean isShort(List<Admitted> listed, long nowSeconds) {
        int active = 0;
        int below = 0;
        for (Admitted member : listed) {
            if (isActive(member, nowSeconds)) {
                active++;
                below += member.holdingMicros() < targetMicros ? 1 : 0;
            }
        }
        return active > 0 && 2 * below >= active;
    }

    /**
     * Whom to pay now, on a day when money is short. A member's own balance does not matter, since it could move its money to
     * another identity. Members that were never paid come first, then those who have waited longest; ties keep their order.
     *
     * @param connected the admitted members that can be paid now
     * @param reserveMicros what is left of the reserve; the result is no longer than this can pay for
     * @param chargeMicros what a payment takes from the reserve besides the portion
     */
    public List<Admitted> due(List<Admitted> connected, long reserveMicros, long chargeMicros, long nowSeconds) {
        List<Admitted> due = new ArrayList<>();
        for (Admitted member : connected) {
            if (isActive(member, nowSeconds)
                    && !member.hasOpenPortion()
                    && day(member.paidSeconds()) < day(nowSeconds)) {
                due.add(member);
            }
        }
        due.sort(Comparator.comparingLong(Admitted::paidSeconds));
        long affordable = Math.max(0, reserveMicros) / (portionMicros + chargeMicros);
        return List.copyOf(due.subList(0, (int) Math.min(due.size(), affordable)));
    }

    /** How many days a reserve lasts at the rate of a past period; empty if nothing was paid in it. */
    public static OptionalLong daysLeft(long reserveMicros, long paidMicros, long periodDays) {
        return paidMicros <= 0
                ? OptionalLong.empty()
                : OptionalLong.of((long) ((double) Math.max(0, reserveMicros) * Math.max(1, periodDays) / paidMicros));
    }
}
