package io.omerta.scenarios.run.execute;

import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioRun;
import io.omerta.sim.replication.ReplicationContext;
import io.omerta.sim.replication.ReplicationFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Runs the replications of some runs in the order of runs, variants and numbers. A thread that is free takes the next, whichever
 * variant or run it is of. What a precision asks for when those have ended is run in a further round. A variant with agents has
 * its rounds to itself: they could not begin again with fewer threads.
 */
public final class Rounds {
    /** No further variant joins a round of so many replications, each of which takes some memory until its round ends. */
    private static final int FULL = 100_000;

    /** A run that may need a further round waits for no more replications of other runs than it takes to keep threads busy. */
    private static final int ENOUGH_FOR_A_THREAD = 4;

    /** Does what else belongs to runs, which it knows by their places in the list. */
    public interface Company {
        Company NOBODY = new Company() {};

        /** Before each replication of a run, on the thread of that replication. */
        default void before(int run) {}

        /** On the thread of the last replication of a run, where others follow it; perhaps more than once. */
        default void completed(int run) {}

        /** Now and then, on the thread that has asked for the runs. */
        default void meanwhile() {}
    }

    /** The replications {@code first} to {@code end - 1} of a variant, which stand in a round from {@code place} on. */
    private record Share(int run, VariantRun variant, int first, int end, int place) {
        int replication(int inRound) {
            return first + inRound - place;
        }

        int next() {
            return place + end - first;
        }
    }

    /** Thrown by the company, not by a replication. */
    private static final class Aside extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Aside(Throwable cause) {
            super(cause);
        }
    }

    private final List<ScenarioRun> runs;
    private final RunContext context;
    private final Company company;
    private final FittingReplications fitting;
    private final long total;

    /** Replications of earlier rounds, and those that a precision has spared. */
    private long done;

    private long doneEvents;
    private long events;

    /** The runs before this one are complete. */
    private int firstOpen;

    private Rounds(List<ScenarioRun> runs, RunContext context, Company company) {
        this.runs = runs;
        this.context = context;
        this.company = company;
        this.fitting = new FittingReplications(context);
        this.total = runs.stream()
                .flatMap(run -> run.variants().stream())
                .mapToLong(VariantRun::most)
                .sum();
    }

    /**
     * Runs them until the end or an interruption.
     *
     * @param context its threads, progress and cancellation are those of all runs together
     * @throws FailedRun if a replication fails; of several, the first
     */
    public static void run(List<ScenarioRun> runs, RunContext context, Company company) {
        Rounds rounds = new Rounds(runs, context, company);
        List<Share> round = rounds.next();
        while (!round.isEmpty() && !context.cancellation().isCancelled() && rounds.run(round)) {
            round = rounds.next();
        }
    }

    private List<Share> next() {
        while (firstOpen < runs.size() && runs.get(firstOpen).isComplete()) {
            firstOpen++;
        }
        List<Share> round = new ArrayList<>();
        int size = 0;
        boolean mayNeedMore = false;
        for (int run = firstOpen; run < runs.size(); run++) {
            if (mayNeedMore && size >= (long) ENOUGH_FOR_A_THREAD * context.threads()) {
                return round;
            }
            for (VariantRun variant : runs.get(run).variants()) {
                if (variant.isComplete()) {
                    continue;
                }
                if (size >= FULL || (size > 0 && (variant.hasAgents() || hasAgents(round)))) {
                    return round;
                }
                Share share = new Share(run, variant, variant.found(), variant.wanted(), size);
                round.add(share);
                size = share.next();
                mayNeedMore |= variant.hasPrecision();
            }
        }
        return round;
    }

    private static boolean hasAgents(List<Share> round) {
        return round.get(0).variant().hasAgents();
    }

    /** Whether all of its replications have ended. */
    private boolean run(List<Share> round) {
        round.forEach(share -> share.variant().open());
        int size = round.get(round.size() - 1).next();
        boolean complete;
        try {
            complete = fitting.run(
                            0,
                            0,
                            size,
                            within -> replicate(at(round, within.index()), within),
                            () -> !hasAgents(round),
                            (completed, count, executed) -> show(at(round, completed), completed, executed))
                    .complete();
        } catch (ReplicationFailure failure) {
            company.meanwhile();
            throw told(at(round, failure.index()), failure);
        }
        doneEvents += events;
        events = 0;
        done += size;
        for (Share share : round) {
            done += share.variant().isComplete() ? share.variant().most() - share.end() : 0;
        }
        return complete;
    }

    private Boolean replicate(Share share, ReplicationContext within) throws Exception {
        aside(() -> company.before(share.run()));
        share.variant().run(within, share.replication(within.index()));
        if (share.run() < runs.size() - 1 && runs.get(share.run()).isComplete()) {
            aside(() -> company.completed(share.run()));
        }
        return true;
    }

    private static void aside(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error failure) {
            throw new Aside(failure);
        }
    }

    private void show(Share share, int completed, long executed) {
        events = executed;
        company.meanwhile();
        context.progress().progress(share.variant().name(), count(done + completed), count(total), doneEvents + events);
    }

    private static int count(long replications) {
        return (int) Math.min(replications, Integer.MAX_VALUE);
    }

    private static RuntimeException told(Share share, ReplicationFailure failure) {
        Throwable thrown = Objects.requireNonNull(failure.getCause());
        if (thrown instanceof Aside && thrown.getCause() instanceof Error own) {
            throw own;
        }
        return thrown instanceof Aside && thrown.getCause() instanceof RuntimeException own
                ? own
                : share.variant().failure(share.replication(failure.index()), thrown);
    }

    /** The share that has a place of a round; the last for the place after all. */
    private static Share at(List<Share> round, int place) {
        int low = 0;
        int high = round.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (round.get(middle).next() <= place) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return round.get(low);
    }
}
