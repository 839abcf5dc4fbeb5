package io.omerta.sim.agents.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class NumberPatternTest {
    @Test
    void aPatternMatchesExactlyTheNumbersOfItsRange() {
        Random random = new Random(1);
        for (int i = 0; i < 3000; i++) {
            long one = draw(random);
            long other = draw(random);
            long min = Math.min(one, other);
            long max = Math.max(one, other);
            int decimals = random.nextInt(7);
            Pattern pattern = Pattern.compile(NumberPattern.between(min, max, decimals));
            for (long near : new long[] {min, max, 0, draw(random), draw(random), min / 2 + max / 2}) {
                for (int step = -11; step <= 11; step++) {
                    BigInteger number = BigInteger.valueOf(near).add(BigInteger.valueOf(step));
                    boolean isIn = number.compareTo(BigInteger.valueOf(min)) >= 0
                            && number.compareTo(BigInteger.valueOf(max)) <= 0;
                    BigDecimal value = new BigDecimal(number, decimals);
                    for (String text : List.of(
                            value.toPlainString(), value.stripTrailingZeros().toPlainString())) {
                        assertEquals(isIn, pattern.matcher(text).matches(), () -> text + " in " + pattern);
                    }
                }
            }
        }
    }

    @Test
    void otherFormsOfANumberDoNotMatch() {
        for (String text : List.of("", "-", "-0", "01", "1.", ".5", "1.2345", "1e1", "+1")) {
            assertFalse(text.matches(NumberPattern.between(-50_000, 50_000, 3)), text);
        }
    }

    private static long draw(Random random) {
        return switch (random.nextInt(8)) {
            case 0 -> random.nextBoolean() ? Long.MAX_VALUE : Long.MIN_VALUE;
            case 1, 2 -> random.nextInt(100) * (long) Math.pow(10, random.nextInt(9)) - random.nextInt(2);
            default -> random.nextLong() >> random.nextInt(64);
        };
    }
}
