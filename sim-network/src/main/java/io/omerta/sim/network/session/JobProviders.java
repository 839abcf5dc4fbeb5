package io.omerta.sim.network.session;

import io.omerta.protocol.job.TaskResult;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.workload.BadProviders;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The providers that the first job's consumer knows, and what is wrong with each. The bad ones of a smaller share are bad in a larger one too. */
final class JobProviders {
    private final BadProviders bad;
    private final Map<Integer, BadProviders.Kind> kinds = new TreeMap<>();
    private final RandomStream lives;

    JobProviders(List<Integer> known, BadProviders bad, RandomStreams streams) {
        this.bad = bad;
        this.lives = streams.stream("job.breaks");
        int[] order = known.stream().mapToInt(Integer::intValue).toArray();
        streams.stream("job.providers").shuffle(order);
        int count = new NodeSelector.Fraction(bad.share()).of(order.length);
        for (int i = 0; i < count; i++) {
            kinds.put(order[i], bad.kinds().get(i % bad.kinds().size()));
        }
    }

    List<Integer> offering(List<Integer> known) {
        return known.stream()
                .filter(provider -> !is(provider, BadProviders.Kind.ABSENT))
                .toList();
    }

    boolean abusesNotices(int provider) {
        return is(provider, BadProviders.Kind.ABUSES_NOTICES);
    }

    private boolean is(int provider, BadProviders.Kind kind) {
        return kinds.get(provider) == kind;
    }

    double slowdown(int provider) {
        if (abusesNotices(provider)) {
            return Double.POSITIVE_INFINITY;
        }
        return is(provider, BadProviders.Kind.SLOW) ? bad.slowdown() : 1;
    }

    /** Draws the life of a new VM; {@link Long#MAX_VALUE} unless its provider breaks off. */
    long lifeNanos(int provider) {
        return draw(is(provider, BadProviders.Kind.BREAKS_OFF));
    }

    /** Draws when a new VM gets notice; {@link Long#MAX_VALUE} unless its provider abuses notices. */
    long untilNoticeNanos(int provider) {
        return draw(abusesNotices(provider));
    }

    private long draw(boolean ends) {
        return ends ? (long) (lives.nextExponential() * bad.lifeNanos()) : Long.MAX_VALUE;
    }

    TaskResult.Kind outcome(int provider) {
        if (is(provider, BadProviders.Kind.FAILS_SETUP)) {
            return TaskResult.Kind.SETUP_FAILED;
        }
        return is(provider, BadProviders.Kind.FAILS_TASKS) ? TaskResult.Kind.FAILED : TaskResult.Kind.SUCCEEDED;
    }

    /** The error that it puts into outputs and checkpoints; empty for none. */
    String error(int provider) {
        if (is(provider, BadProviders.Kind.COLLUDES)) {
            return "agreed";
        }
        return is(provider, BadProviders.Kind.WRONG) ? "of " + provider : "";
    }
}
