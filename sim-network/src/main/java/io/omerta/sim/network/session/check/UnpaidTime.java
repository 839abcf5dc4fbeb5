package io.omerta.sim.network.session.check;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** VM time that attackers have used without paying, by provider and consumer, for the first lines of a report. */
public final class UnpaidTime {
    private static final int NAMED_MAX = 20;
    private static final MathContext DIGITS = new MathContext(4);

    private record Parties(String provider, String consumer) {}

    private final Map<Parties, Long> micros = new LinkedHashMap<>();

    /** Takes the names of nodes; an amount of 0 or less is no loss. */
    public void add(String provider, String consumer, long unpaidMicros) {
        if (unpaidMicros > 0) {
            micros.merge(new Parties(provider, consumer), unpaidMicros, Long::sum);
        }
    }

    /** The greatest first, without full stops. The last sums up those that are not named. */
    public List<String> sentences() {
        List<Map.Entry<Parties, Long>> losses = micros.entrySet().stream()
                .sorted(Map.Entry.<Parties, Long>comparingByValue().reversed())
                .toList();
        List<String> sentences = new ArrayList<>();
        losses.stream()
                .limit(NAMED_MAX)
                .forEach(loss -> sentences.add(loss.getKey().provider() + " lost " + credits(loss.getValue())
                        + " of VM time to " + loss.getKey().consumer()));
        if (losses.size() > NAMED_MAX) {
            sentences.add("Smaller losses add up to "
                    + credits(losses.stream()
                            .skip(NAMED_MAX)
                            .mapToLong(Map.Entry::getValue)
                            .sum()));
        }
        return sentences;
    }

    /** With four digits. */
    public static String credits(long micros) {
        return BigDecimal.valueOf(micros, 6).round(DIGITS).stripTrailingZeros().toPlainString() + " cr";
    }
}
