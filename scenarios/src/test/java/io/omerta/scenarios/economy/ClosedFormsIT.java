package io.omerta.scenarios.economy;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.Scenario;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each exact result holds within three standard errors, and no longer does once the rule behind it is changed. Seeds are fixed. */
class ClosedFormsIT {
    @Test
    void moneyForMSessionsServesMOfMPlusNMinusOne() {
        agrees("one-session", "trade.served", 100.0 * 20 / (20 + 20 - 1), "G0.balance=9 cr");
    }

    @Test
    void withAThresholdAllDivisionsOfTheMoneyAreEquallyLikely() {
        agrees(
                "threshold",
                "trade.served",
                100 * (1 - divisions(19, 40, 5) / divisions(20, 40, 5)),
                "G0.sells.enough=60 cr");
    }

    @Test
    void moneyLeavesWithMembersExponentially() {
        agrees("departures", "money.idle", 100 * (1 - Math.exp(-0.3 * 5)), "G0.leaves_per_year=0.4");
    }

    @Test
    void withAmpleMoneyTheCloudGetsErlangB() {
        double blocked = 1;
        for (int machines = 1; machines <= 10; machines++) {
            blocked = 7 * blocked / (machines + 7 * blocked);
        }
        agrees("erlang", "trade.no_seller", 100 * blocked, "G1.count=9");
    }

    /** Ways to divide units among members so that none has more than the most. */
    private static double divisions(int members, int units, int most) {
        double[] ways = new double[units + 1];
        ways[0] = 1;
        for (int member = 0; member < members; member++) {
            for (int sum = units; sum > 0; sum--) {
                ways[sum] =
                        Arrays.stream(ways, Math.max(0, sum - most), sum + 1).sum();
            }
        }
        return ways[units];
    }

    private static void agrees(String variant, String metric, double exact, String otherRule) {
        double errors = standardErrors(values(variant, metric), exact);
        double control = standardErrors(values(variant, metric, otherRule), exact);

        assertTrue(errors <= 3, () -> errors + " standard errors from " + exact);
        assertTrue(control > 3, () -> "the control is only " + control + " standard errors from " + exact);
    }

    private static double standardErrors(double[] values, double exact) {
        double mean = Arrays.stream(values).average().orElseThrow();
        double squares = Arrays.stream(values)
                .map(value -> (value - mean) * (value - mean))
                .sum();
        return Math.abs(mean - exact) / Math.sqrt(squares / (values.length - 1) / values.length);
    }

    private static double[] values(String variant, String metric, String... changes) {
        String text = Economies.variant(
                        List.of("threshold", "departures").contains(variant)
                                ? "closed-forms.yaml"
                                : "v3/closed-forms.yaml",
                        variant)
                .resolvedYaml();
        // The resolved text still refers to the other variants in its expectations.
        Scenario scenario = Economies.load(
                text,
                Stream.concat(Stream.of("expect=[]"), Arrays.stream(changes)).toArray(String[]::new));
        return Economies.run(scenario).stream()
                .mapToDouble(one -> Economies.value(one, metric))
                .toArray();
    }
}
