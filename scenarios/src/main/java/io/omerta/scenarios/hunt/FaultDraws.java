package io.omerta.scenarios.hunt;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.schema.Dimension;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;

/** Draws the numbers of faults, and writes them with few digits, since people read them in a finding. */
record FaultDraws(RandomStream stream) {
    private static final MathContext TWO_DIGITS = new MathContext(2, RoundingMode.DOWN);

    boolean chance(double probability) {
        return stream.nextBernoulli(probability);
    }

    <T> T oneOf(List<T> options) {
        return options.get(stream.nextInt(options.size()));
    }

    /** Uniform in its logarithm, so that one of a protocol's timeouts is as likely to be met as another. Never above {@code most}. */
    double between(double least, double most) {
        return scaled(least, most, stream.nextDouble());
    }

    long nanos(double least, double most) {
        return rounded(between(least, most));
    }

    /** The same with more weight on long times. */
    long longer(double least, double most) {
        return rounded(scaled(least, most, StrictMath.sqrt(stream.nextDouble())));
    }

    double share(double least, double most) {
        return roundedShare(between(least, most));
    }

    private static double scaled(double least, double most, double part) {
        return least >= most ? most : least * StrictMath.pow(most / least, part);
    }

    static long rounded(double nanos) {
        return Math.max(1, BigDecimal.valueOf((long) nanos).round(TWO_DIGITS).longValue());
    }

    static double roundedShare(double share) {
        return BigDecimal.valueOf(share).round(TWO_DIGITS).doubleValue();
    }

    /** Odd times are in milliseconds with decimals, which the minimiser can round. */
    static String text(long nanos) {
        return nanos > VirtualTime.MILLISECOND && nanos % VirtualTime.MILLISECOND != 0
                ? BigDecimal.valueOf(nanos, 6).stripTrailingZeros().toPlainString() + " ms"
                : Dimension.DURATION.format(nanos);
    }
}
