package io.omerta.scenarios.builtin;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.scenarios.workload.HeapEstimator.Need;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The heap that one replication needs where nodes keep ledgers. The factors are below the measured ones, so no run that fits is refused. */
final class LedgerHeap {
    private static final double FULL_NODE_BYTES = 20_000;
    private static final double LINK_BYTES = 400;
    private static final double ACCOUNT_COPY_BYTES = 150;
    private static final double LOCK_COPY_BYTES = 500;
    private static final double HISTORY_BYTES = 1_500;

    /** A node marks each shared row that it has, and a rental has at least a lock and a closing. */
    private static final double HISTORY_MARK_BYTES = 2;

    private static final double DAY_NANOS = (double) TimeUnit.DAYS.toNanos(1);

    private LedgerHeap() {}

    private static double days(Scenario scenario) {
        Long duration = scenario.durationNanos();
        return duration == null ? Double.POSITIVE_INFINITY : duration / DAY_NANOS;
    }

    static Optional<Need> of(SessionsSpec sessions, Scenario scenario) {
        int nodes = scenario.mesh().network().nodes().count();
        double days = days(scenario);

        int consumers = UnusedSettings.count(sessions.roles().consumers(), scenario);
        // Nodes share their history, none of which is pruned, and copy only the locks that the daily seal has yet to
        // reach.
        double locks = locks(sessions, consumers, Math.min(days, 1));
        double history = locks(sessions, consumers, days);
        double links = neighbours(scenario.mesh().network().overlay(), nodes);
        return Optional.of(new Need(
                nodes * (FULL_NODE_BYTES + ACCOUNT_COPY_BYTES * nodes + LINK_BYTES * links + LOCK_COPY_BYTES * locks)
                        + history * (HISTORY_BYTES + HISTORY_MARK_BYTES * nodes),
                String.format(
                        Locale.ROOT,
                        "each of %,d full nodes holds %,.0f locks%s and the accounts of all%s",
                        nodes,
                        locks,
                        links > 0 ? ", " + (long) links + " links" : "",
                        history > locks
                                ? String.format(Locale.ROOT, ", and all keep the history of %,.0f rentals", history)
                                : ""),
                "fewer of these, fewer days, or \"economy.type: nodes\", in which members share a ledger"));
    }

    /** Those that are made in so many days. */
    private static double locks(SessionsSpec spec, int consumers, double days) {
        SessionsSpec.Arrivals arrivals = spec.arrivals();
        return consumers
                        * spec.daily().perConsumer()
                        * Math.min(days, spec.daily().days())
                + Math.min(arrivals.sessions(), days * DAY_NANOS / Math.max(1, arrivals.intervalNanos()));
    }

    private static double neighbours(OverlaySpec overlay, int nodes) {
        if (overlay instanceof OverlaySpec.RandomRegular regular) {
            return regular.degree();
        }
        if (overlay instanceof OverlaySpec.SmallWorld world) {
            return world.neighbours();
        }
        return overlay instanceof OverlaySpec.Complete ? nodes - 1 : 0;
    }
}
