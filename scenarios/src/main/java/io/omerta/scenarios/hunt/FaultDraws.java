package io.omerta.scenarios.hunt;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.schema.Dimension;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** Draws the numbers of faults, and writes them with few digits, since people read them in a finding. */
record FaultDraws(RandomStream stream) {
    private static final MathContext TWO_DIGITS = new MathContext(2, RoundingMode.DOWN);

    boolean chance(double probability) {
        return stream.nextBernoulli(probability);
    }

    /** Uniform in its logarithm. */
    double between(double least, double most) {
        return least * StrictMath.pow(Math.max(1, most / least), stream.nextDouble());
    }

    static long rounded(double nanos) {
        return Math.max(1, BigDecimal.valueOf((long) nanos).round(TWO_DIGITS).longValue());
    }

    static String text(long nanos) {
        return Dimension.DURATION.format(nanos);
    }

    static String text(double share) {
        return BigDecimal.valueOf(share).round(TWO_DIGITS).toPlainString();
    }
}
