package io.omerta.protocol.money;

import java.util.List;

/** What time costs and what is paid for, the same for everybody. Amounts and rates are within those of a lock. */
public final class Price {
    /** More time than any session has. */
    public static final long NO_LIMIT = 1L << 62;

    /** How many meters must have signed a total for it to count. */
    public static final int METERS_SIGN = 3;

    private Price() {}

    /** Price of some seconds; begun micro-credits are not charged but for the first. */
    public static long ofSeconds(long seconds, long rateMicros, long amountMicros) {
        if (seconds == 0 || rateMicros == 0) {
            return 0;
        }
        if (seconds > Long.MAX_VALUE / rateMicros) {
            return amountMicros;
        }
        return Math.min(amountMicros, Math.max(1, seconds * rateMicros / MoneyTerms.HOUR));
    }

    /** The most seconds whose price is not above a total; {@link #NO_LIMIT} if all is paid. */
    public static long secondsPaid(long totalMicros, long rateMicros, long amountMicros) {
        if (rateMicros == 0 || totalMicros >= amountMicros) {
            return NO_LIMIT;
        }
        return totalMicros == 0 ? 0 : ((totalMicros + 1) * MoneyTerms.HOUR - 1) / rateMicros;
    }

    /** What totals of the meters are worth while the consumer is away: three have signed at least that much. */
    public static long metered(List<Long> totalsMicros, long limitMicros) {
        if (totalsMicros.size() < METERS_SIGN) {
            return 0;
        }
        return Math.min(limitMicros, totalsMicros.stream().sorted().toList().get(totalsMicros.size() - METERS_SIGN));
    }
}
