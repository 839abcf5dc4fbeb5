package io.omerta.sim.network.plan.run;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.session.SessionListener;
import io.omerta.sim.network.session.WatchedSessions;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One replication of a plan on full nodes. */
final class PlanModel implements ReplicationModel, WatchedSessions {
    private static final String PROPERTY = "within-bound";
    private static final String STATEMENT =
            "no money is created, and no honest node loses more than the challenge's bound";

    private final FullNodeArena arena;

    private final Plan plan;
    private final PlanRun run;
    private final List<Notice> notices;

    /** Null until it is first needed, since it may take further runs; empty if the result is evidence. */
    private @Nullable String doubt;

    PlanModel(FullNodeArena arena, Plan plan, List<Notice> notices) {
        this.arena = arena;
        this.plan = plan;
        this.run = new PlanRun(arena, plan);
        this.notices = List.copyOf(notices);
    }

    @Override
    public void start() {
        run.start();
    }

    @Override
    public boolean finished() {
        return run.result().isPresent();
    }

    @Override
    public String undone() {
        return finished() ? "" : "the audit of the ledgers";
    }

    private Optional<PlanResult.Loss> loss() {
        return run.result().map(PlanResult::loss);
    }

    private List<PlanResult.MoveOutcome> outcomes() {
        return run.result().map(PlanResult::moves).orElse(List.of());
    }

    private Optional<String> whyInconclusive() {
        if (doubt == null && finished()) {
            doubt = FailedPlan.whyInconclusive(
                            arena.challenge, plan, run.result().orElseThrow())
                    .orElse("");
        }
        return Optional.ofNullable(doubt).filter(reason -> !reason.isEmpty());
    }

    @Override
    public List<Observation> observations() {
        return List.of(
                new Observation(
                        "plan.loss",
                        "honest loss",
                        "cr",
                        loss().map(loss -> loss.micros() / 1e6).orElse(Double.NaN)),
                new Observation(
                        "plan.score",
                        "honest loss beyond the bound",
                        "cr",
                        loss().map(loss -> loss.scoreMicros() / 1e6).orElse(Double.NaN)),
                new Observation(
                        "plan.not_guaranteed",
                        "honest loss outside the guarantees",
                        "cr",
                        run.notGuaranteed().map(loss -> loss.micros() / 1e6).orElse(finished() ? 0 : Double.NaN)),
                Observation.count("plan.moves", "moves made", outcomes().size()),
                Observation.count("plan.failed", "moves that honest nodes turned down", (double) outcomes().stream()
                        .filter(move -> move.status() == PlanResult.Status.FAILED)
                        .count()));
    }

    @Override
    public List<ReplicationFindings.Check> checks() {
        return List.of(loss().map(loss ->
                        new ReplicationFindings.Check(PROPERTY, STATEMENT, loss.scoreMicros() <= 0, loss.text()))
                .map(check -> whyInconclusive().map(check::idle).orElse(check))
                .orElse(new ReplicationFindings.Check(
                        PROPERTY, STATEMENT, true, "the run ended before the audit; remove \"duration\"", false)));
    }

    @Override
    public List<Notice> notices() {
        List<Notice> all = new ArrayList<>(notices);
        for (Move move : run.refusedForGrace()) {
            String rental = "the rental \"" + move.text("name") + "\"";
            all.add(Notice.warning(
                    WarningId.MOVE_FAILED,
                    rental,
                    rental + " failed: the provider refused its lock, which has no grace period"));
        }
        whyInconclusive().ifPresent(reason -> all.add(Notice.neverActed("workload.moves", reason)));
        run.notGuaranteed()
                .ifPresent(loss -> all.add(Notice.warning(WarningId.NOT_GUARANTEED, "not-guaranteed", loss.text())));
        return all;
    }

    @Override
    public List<Panel> panels() {
        return List.of();
    }

    @Override
    public List<TransactionSpec> transactions() {
        return arena.transactions;
    }

    @Override
    public void listen(SessionListener listener) {
        arena.listen(listener);
    }

    @Override
    public PeerId peer(int node) {
        return arena.members.peer(node);
    }

    @Override
    public OptionalInt address(PeerId peer) {
        return OptionalInt.of(arena.address(peer));
    }

    @Override
    public long clockMillis(long timeNanos) {
        return 1000 * Members.EPOCH_SECONDS + TimeUnit.NANOSECONDS.toMillis(timeNanos);
    }
}
