package io.omerta.sim.network.session;

import io.omerta.protocol.session.Engine;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.check.DeclaredProperties;
import io.omerta.sim.network.session.check.MeteredEnds;
import io.omerta.sim.network.session.check.NoHonestCondemned;
import io.omerta.sim.network.session.check.Progress;
import io.omerta.sim.network.session.check.SessionCheck;
import io.omerta.sim.network.session.check.StepsHold;
import io.omerta.sim.network.session.check.TakenOnce;
import io.omerta.sim.network.workload.Recovery;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.world.Identities;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The properties that must hold of all sessions, and their verdicts. */
final class SessionProperties {

    /** A stranger waits for two minutes, and the closing follows the end of service. */
    private static final long LATEST_NANOS = VirtualTime.HOUR;

    private final boolean showsAll;
    private final List<String> required;

    private final List<SessionCheck> checks;
    private final @Nullable Progress progress;

    SessionProperties(
            SessionsSpec spec,
            @Nullable Recovery recovery,
            SessionPopulation population,
            List<SessionCheck> ofLedgers,
            IntPredicate honest) {
        Predicate<PeerId> isFaulty = peer -> population.address(peer).stream().anyMatch(honest.negate());
        Identities identities = population.identities();
        DeclaredProperties declared = new DeclaredProperties(
                spec.protocol().known(),
                identities.hasher(),
                identities.verifier(),
                spec.checkedOneIn(),
                spec.engine().execution());
        this.showsAll = spec.engine() == Engine.REFERENCE;
        this.required = spec.metered().requiredProperties();
        this.progress = recovery == null
                ? null
                : new Progress(recovery, spec.reach(), spec.metered().lockNanos() + LATEST_NANOS);
        List<SessionCheck> all = new ArrayList<>(ofLedgers);
        all.addAll(List.of(
                new NoHonestCondemned(), new StepsHold(), new MeteredEnds(SessionPopulation.EPOCH_MILLIS), declared));
        if (progress != null) {
            all.add(progress);
        }
        if (!spec.wire().isNone()) {
            all.add(new TakenOnce(isFaulty));
        }
        this.checks = List.copyOf(all);
    }

    List<SessionCheck> all() {
        return checks;
    }

    /** Whether every check is to see every step, whatever it says of its interest. */
    boolean showsAll() {
        return showsAll;
    }

    /** A session begins between honest parties. */
    void begins(Hash session, long nowNanos) {
        if (progress != null) {
            progress.begins(session, nowNanos);
        }
    }

    List<Observation> observations() {
        List<Observation> seen = new ArrayList<>(progress == null ? List.of() : progress.observations());
        for (SessionCheck check : checks) {
            seen.add(Observation.count(
                    "violations." + check.id(),
                    "violations of " + check.id(),
                    check.findings().violations()));
        }
        return seen;
    }

    /**
     * A property that has judged nothing never holds: it is inconclusive, or omitted if it does not apply and is not required.
     *
     * @param anyBegan whether a session began; if not, all properties are listed
     */
    List<Check> verdicts(boolean anyBegan) {
        return checks.stream()
                .filter(check ->
                        !anyBegan || check.idle().isEmpty() || check.applies() || required.contains(check.id()))
                .map(SessionProperties::verdict)
                .toList();
    }

    private static Check verdict(SessionCheck check) {
        Check verdict =
                new Check(check.id(), check.statement(), check.findings().violations() == 0, check.measured());
        return check.idle().isEmpty() ? verdict : verdict.idle(check.idle());
    }
}
