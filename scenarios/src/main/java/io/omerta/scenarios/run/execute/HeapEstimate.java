package io.omerta.scenarios.run.execute;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.session.Engine;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.network.payment.PaymentsSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The heap that one replication needs where nodes keep ledgers, which may take hours to fill. The factors are below the measured ones, so
 * that no run that fits is refused; {@link HeapWatch} ends the others.
 *
 * @param cause what takes the memory
 * @param cheaper what to run instead
 */
public record HeapEstimate(double bytes, String cause, String cheaper) {
    private static final double FULL_NODE_BYTES = 20_000;
    private static final double LINK_BYTES = 400;
    private static final double LOCK_COPY_BYTES = 500;
    private static final double V1_PAIR_BYTES = 800;
    private static final double PAYER_BYTES = 3_000;
    private static final double SHARED_LOCK_BYTES = 2_000;
    private static final double PRIVATE_LOCK_BYTES = 300;
    private static final double DAY_NANOS = (double) TimeUnit.DAYS.toNanos(1);

    /** Why the scenario, or one of its variants, cannot fit the heap of this process; empty if it may. */
    public static Optional<String> shortage(Scenario scenario) {
        return shortage(scenario, Runtime.getRuntime().maxMemory());
    }

    /** @throws InvalidInputException if there is a {@link #shortage} */
    public static void requireRoom(Scenario scenario) {
        shortage(scenario).ifPresent(why -> {
            throw new InvalidInputException(scenario.name() + ": " + why);
        });
    }

    static Optional<String> shortage(Scenario scenario, long heapBytes) {
        if (scenario.variants().isEmpty()) {
            return of(scenario).filter(need -> need.bytes > heapBytes).map(need -> need.text(heapBytes));
        }
        return scenario.variants().stream()
                .flatMap(
                        variant -> shortage(variant.scenario(), heapBytes)
                                .map(why -> "variant \"" + variant.name() + "\": " + why)
                                .stream())
                .findFirst();
    }

    private String text(long heapBytes) {
        double mib = bytes / (1 << 20);
        return String.format(
                Locale.ROOT,
                "one replication needs an estimated %,.0f MiB of heap or more, but the limit is %,d MiB: %s. Use %s, or set OMERTA_JAVA_OPTS=-Xmx%.0fg",
                mib,
                heapBytes >> 20,
                cause,
                cheaper,
                Math.ceil(3 * mib / 1_024));
    }

    public static Optional<HeapEstimate> of(Scenario scenario) {
        if (!(scenario.subject() instanceof Subject.Mesh mesh)) {
            return Optional.empty();
        }
        int nodes = mesh.network().nodes().count();
        Long duration = scenario.durationNanos();
        double days = duration == null ? Double.POSITIVE_INFINITY : duration / DAY_NANOS;
        if (mesh.workload() instanceof PaymentsSpec payments) {
            return Optional.of(ofPayments(payments, nodes, days));
        }
        if (!(mesh.workload() instanceof SessionsSpec sessions) || !sessions.isOfWholePeers()) {
            return Optional.empty();
        }
        if (sessions.runsVersion(1)) {
            return Optional.of(new HeapEstimate(
                    V1_PAIR_BYTES * nodes * nodes,
                    "each full node of protocol v1 holds the chain heads of all others",
                    "protocol v2 alone, or v1 with \"knowledge: given\""));
        }
        // Nodes of protocol v3 share their history, and keep a copy only of the locks that the daily seal has yet to
        // reach.
        double locks = heldLocks(
                sessions,
                UnusedSettings.count(sessions.roles().consumers(), scenario),
                sessions.version() == 3 ? Math.min(days, 1) : days);
        double links = neighbours(mesh.network().overlay(), nodes);
        return Optional.of(new HeapEstimate(
                nodes * (FULL_NODE_BYTES + LINK_BYTES * links + LOCK_COPY_BYTES * locks),
                String.format(
                        Locale.ROOT,
                        "each of %,d full nodes holds %,.0f locks%s",
                        nodes,
                        locks,
                        links > 0 ? " and " + (long) links + " links" : ""),
                "fewer of these, or \"workload.type: payments\", in which nodes share a ledger"));
    }

    /** A ledger holds a lock for the grace period and at least one more day. */
    private static double heldLocks(SessionsSpec spec, int consumers, double runDays) {
        double days = Math.min(runDays, spec.metered().graceDays() + 1);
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

    private static HeapEstimate ofPayments(PaymentsSpec spec, int nodes, double runDays) {
        double days = Math.min(Math.min(runDays, spec.days()), (double) spec.graceSeconds() / MoneyTerms.DAY + 2);
        double locks = nodes * spec.purchases().perDay() * days;
        PaymentsSpec.Naps naps = spec.peers().naps();
        double offline = (1 - naps.alwaysOn()) * (naps.awakeHours() < 24 ? 1 : naps.dozing());
        double ledgers = spec.engine() == Engine.FAST ? nodes * offline : nodes;
        return new HeapEstimate(
                PAYER_BYTES * nodes + locks * (SHARED_LOCK_BYTES + PRIVATE_LOCK_BYTES * ledgers),
                String.format(
                        Locale.ROOT,
                        "%,.0f locks are held at once, with copies in %,.0f private ledgers",
                        locks,
                        ledgers),
                ledgers > 0 ? "\"engine: fast\" with fewer nodes that go offline" : "fewer nodes or purchases");
    }
}
