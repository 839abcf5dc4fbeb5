package io.omerta.scenarios.builtin;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.session.Engine;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.scenarios.workload.HeapEstimator.Need;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.network.payment.PaymentsSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The heap that one replication needs where nodes keep ledgers. The factors are below the measured ones, so no run that fits is refused. */
final class LedgerHeap {
    private static final double FULL_NODE_BYTES = 20_000;
    private static final double LINK_BYTES = 400;
    private static final double LOCK_COPY_BYTES = 500;
    private static final double HISTORY_BYTES = 1_500;

    /** A node marks each shared row that it has, and a rental has at least a lock and a closing. */
    private static final double HISTORY_MARK_BYTES = 2;

    private static final double V1_PAIR_BYTES = 800;
    private static final double PAYER_BYTES = 3_000;
    private static final double SHARED_LOCK_BYTES = 2_000;
    private static final double PRIVATE_LOCK_BYTES = 300;
    private static final double DAY_NANOS = (double) TimeUnit.DAYS.toNanos(1);

    private LedgerHeap() {}

    private static double days(Scenario scenario) {
        Long duration = scenario.durationNanos();
        return duration == null ? Double.POSITIVE_INFINITY : duration / DAY_NANOS;
    }

    static Optional<Need> of(SessionsSpec sessions, Scenario scenario) {
        int nodes = scenario.mesh().network().nodes().count();
        double days = days(scenario);
        if (!sessions.isOfWholePeers()) {
            return Optional.empty();
        }
        if (sessions.runsVersion(1)) {
            return Optional.of(new Need(
                    V1_PAIR_BYTES * nodes * nodes,
                    "each full node of protocol v1 holds the chain heads of all others",
                    "protocol v2 alone, or v1 with \"knowledge: given\""));
        }
        int consumers = UnusedSettings.count(sessions.roles().consumers(), scenario);
        // A ledger of protocol v2 holds a lock for the grace period and at least one more day. Nodes of protocol v3
        // share their
        // history, none of which is pruned, and keep a copy only of the locks that the daily seal has yet to reach.
        boolean isV3 = sessions.version() == 3;
        double locks = locks(
                sessions,
                consumers,
                Math.min(days, isV3 ? 1 : sessions.metered().graceDays() + 1));
        double history = isV3 ? locks(sessions, consumers, days) : 0;
        double links = neighbours(scenario.mesh().network().overlay(), nodes);
        return Optional.of(new Need(
                nodes * (FULL_NODE_BYTES + LINK_BYTES * links + LOCK_COPY_BYTES * locks)
                        + history * (HISTORY_BYTES + HISTORY_MARK_BYTES * nodes),
                String.format(
                        Locale.ROOT,
                        "each of %,d full nodes holds %,.0f locks%s%s",
                        nodes,
                        locks,
                        links > 0 ? " and " + (long) links + " links" : "",
                        history > locks
                                ? String.format(Locale.ROOT, ", and all keep the history of %,.0f rentals", history)
                                : ""),
                isV3
                        ? "fewer of these, fewer days, or \"economy.type: nodes\", in which members share a ledger"
                        : "fewer of these, or \"workload.type: payments\", in which nodes share a ledger"));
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

    static Need of(PaymentsSpec spec, Scenario scenario) {
        int nodes = scenario.mesh().network().nodes().count();
        double days =
                Math.min(Math.min(days(scenario), spec.days()), (double) spec.graceSeconds() / MoneyTerms.DAY + 2);
        double locks = nodes * spec.purchases().perDay() * days;
        PaymentsSpec.Naps naps = spec.peers().naps();
        double offline = (1 - naps.alwaysOn()) * (naps.awakeHours() < 24 ? 1 : naps.dozing());
        double ledgers = spec.engine() == Engine.FAST ? nodes * offline : nodes;
        return new Need(
                PAYER_BYTES * nodes + locks * (SHARED_LOCK_BYTES + PRIVATE_LOCK_BYTES * ledgers),
                String.format(
                        Locale.ROOT,
                        "%,.0f locks are held at once, with copies in %,.0f private ledgers",
                        locks,
                        ledgers),
                ledgers > 0 ? "\"engine: fast\" with fewer nodes that go offline" : "fewer nodes or purchases");
    }
}
