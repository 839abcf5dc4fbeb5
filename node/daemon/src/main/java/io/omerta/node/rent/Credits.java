package io.omerta.node.rent;

import java.math.BigInteger;

/** What time costs. */
public final class Credits {
    public static final long MICROS = 1_000_000;

    private static final long HOUR_SECONDS = 3_600;

    private Credits() {}

    /** The whole seconds that an amount pays for, at a price above 0. */
    public static long seconds(long microsPerHour, long micros) {
        return BigInteger.valueOf(micros)
                .multiply(BigInteger.valueOf(HOUR_SECONDS))
                .divide(BigInteger.valueOf(microsPerHour))
                .longValueExact();
    }

    /** What a time costs, rounded up; more than anybody has where that cannot be counted. */
    public static long price(long microsPerHour, long seconds) {
        long most = Long.MAX_VALUE - HOUR_SECONDS;
        long product = seconds > 0 && microsPerHour > most / seconds ? most : microsPerHour * seconds;
        return Math.floorDiv(product + HOUR_SECONDS - 1, HOUR_SECONDS);
    }
}
