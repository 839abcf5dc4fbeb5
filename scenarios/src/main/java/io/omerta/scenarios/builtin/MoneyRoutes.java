package io.omerta.scenarios.builtin;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.sim.network.payment.AttackSpec;
import io.omerta.sim.network.payment.PaymentsSpec;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws ways that money takes through an attacker's names to an honest provider. Statements that are drawn one by one seldom add up
 * to a purchase; on a route each name spends what the one before has paid it, and any step may be crooked: money that is not there,
 * a rival, a claim that is missing or contradicted. Two routes from one account are rivals.
 */
final class MoneyRoutes {
    private static final long HOUR = MoneyTerms.HOUR;
    private static final int HOPS_MAX = 2;
    private static final double CROOKED = 0.3;

    private final AttackSpec.Account rich;
    private final long withinSeconds;
    private final long stampMicros;
    private final List<String> providers;
    private final RandomStream stream;

    /**
     * @param spec whose first account has the money
     * @param providers names of honest ones
     */
    MoneyRoutes(PaymentsSpec spec, List<String> providers, RandomStream stream) {
        this.rich = spec.attack().accounts().get(0);
        this.withinSeconds = spec.news().withinSeconds();
        this.stampMicros = spec.stampMicros();
        this.providers = providers;
        this.stream = stream;
    }

    /**
     * One route, as YAML of elements of {@code workload.attack.moves}.
     *
     * @param route what its locks and names begin with
     */
    List<String> next(String route) {
        List<String> moves = new ArrayList<>();
        String payer = isCrooked() ? route + "-name-0" : rich.name();
        long micros = spendable(rich.moneyMicros() * any(1, 2, 2, 2, 4) / 2);
        long at = after(0);
        int hops = stream.nextInt(HOPS_MAX + 1);
        for (int hop = 1; hop <= hops; hop++) {
            String label = route + "-lock-" + hop;
            String payee = route + "-name-" + hop;
            pay(moves, label, payer, payee, micros, at, any(60, HOUR, 5 * HOUR));
            if (!isCrooked()) {
                moves.add(claim(label, micros, isCrooked() ? after(at) : at));
            }
            if (isCrooked()) {
                moves.add(claim(label, any(0, micros / 2), after(at)));
            }
            payer = payee;
            micros = spendable(micros);
            at = after(at + HOUR);
        }

        pay(moves, route + "-purchase", payer, anybody(), micros, at, MoneyTerms.DAY);
        return moves;
    }

    /** A lock of all that a name has is not covered: it holds a stamp as well. */
    private long spendable(long micros) {
        return Math.max(0, micros - stampMicros);
    }

    private void pay(List<String> moves, String label, String by, String to, long micros, long at, long seconds) {
        moves.add(lock(label, by, to, micros, at, seconds));
        if (isCrooked()) {
            moves.add(lock(label + "-rival", by, label + "-other", micros, after(at), seconds));
        }
    }

    private String lock(String label, String by, String to, long micros, long at, long seconds) {
        return "{type: lock, lock: " + label + ", by: " + by + ", to: [" + to + "], amount: " + micros + " ucr, for: "
                + seconds + " s" + shown(at);
    }

    private String claim(String label, long micros, long at) {
        return "{type: claim, lock: " + label + ", total: " + micros + " ucr, last: " + stream.nextBoolean()
                + shown(at);
    }

    /** The attacker says who hears it first. Left to chance, that would change with every other move that is taken away. */
    private String shown(long at) {
        return ", told: [" + anybody() + "], at: " + at + " s}";
    }

    private String anybody() {
        return providers.get(stream.nextInt(providers.size()));
    }

    /** Near a whole number of hours later, since the rules are made of hours. */
    private long after(long seconds) {
        return seconds + Math.max(0, HOUR * any(0, 1, 1, 2, 3, 8) + any(-withinSeconds, -60, 0, 1, 60, withinSeconds));
    }

    private boolean isCrooked() {
        return stream.nextBernoulli(CROOKED);
    }

    private long any(long... values) {
        return values[stream.nextInt(values.length)];
    }
}
