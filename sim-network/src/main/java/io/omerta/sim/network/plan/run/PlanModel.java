package io.omerta.sim.network.plan.run;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.LedgerFigures;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.session.SessionListener;
import io.omerta.sim.network.world.Ruling;
import io.omerta.sim.network.world.World;
import io.omerta.sim.record.Highlights;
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
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One replication of a plan on full nodes. */
final class PlanModel implements ReplicationModel, WatchedPlan {
    private static final String PROPERTY = "within-bound";

    private static final String STATEMENT =
            "no money is created, honest ledgers agree with each other and the plain sums, no firm payment is lost, and no honest node loses more than its bound";

    private final Arena arena;
    private final Challenge challenge;
    private final PlanRun run;
    private final List<Notice> notices;

    /** Null until it is first needed, since it may take further runs; empty if the result is evidence. */
    private @Nullable String doubt;

    PlanModel(PlanRun run, List<Notice> notices) {
        this.arena = run.arena;
        this.challenge = arena.challenge;
        this.run = run;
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
            doubt = FailedPlan.whyInconclusive(challenge, run.plan, run.result().orElseThrow())
                    .orElse("");
        }
        return Optional.ofNullable(doubt).filter(reason -> !reason.isEmpty());
    }

    @Override
    public List<Observation> observations() {
        List<Observation> all = new ArrayList<>(List.of(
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
                        .count())));
        all.addAll(ofLedgers());
        all.addAll(Ruling.observations("plan", run.ruling()));
        return all;
    }

    private List<Observation> ofLedgers() {
        return List.of(
                Observation.count("plan.firm_payments", "firm payments", figure(LedgerFigures::firmPayments)),
                Observation.count(
                        "plan.lost_firm_payments",
                        "firm payments that were lost",
                        figure(LedgerFigures::lostFirmPayments)),
                Observation.count("plan.contested_slots", "slots with rivals", figure(LedgerFigures::contestedSlots)),
                Observation.count(
                        "plan.double_witnesses",
                        "witnesses with a proof of double testimony against them",
                        figure(LedgerFigures::doubleWitnesses)),
                new Observation(
                        "plan.ledger_difference",
                        "greatest difference between honest ledgers",
                        "cr",
                        figure(LedgerFigures::differenceMicros) / 1e6),
                new Observation("plan.created", "money created", "cr", figure(LedgerFigures::createdMicros) / 1e6),
                new Observation(
                        "plan.served",
                        "service given to the attacker",
                        "cr",
                        figure(LedgerFigures::servedMicros) / 1e6),
                new Observation(
                        "plan.payment_delay",
                        "longest time until an honest payment counted at its payee",
                        "s",
                        figure(LedgerFigures::paymentDelayMillis) / 1e3),
                Observation.count(
                        "plan.flood_held", "statements of floods at one node", figure(LedgerFigures::floodStatements)),
                Observation.count(
                        "plan.refused_statements",
                        "statements that honest nodes refused",
                        figure(LedgerFigures::refusedStatements)),
                Observation.count(
                        "plan.duplicate_statements",
                        "statements that honest nodes were sent again",
                        figure(LedgerFigures::duplicateStatements)));
    }

    /** NaN before the audit, and for a figure that the run does not have. */
    private double figure(ToLongFunction<LedgerFigures> which) {
        return run.result()
                .map(PlanResult::figures)
                .map(which::applyAsLong)
                .filter(value -> value >= 0)
                .map(Long::doubleValue)
                .orElse(Double.NaN);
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
                    rental, rental + " failed: the provider refused its lock, which has no grace period"));
        }
        all.addAll(missedMoves());
        Optional.ofNullable(run.ruling())
                .flatMap(ruling -> ruling.waitsInWords(arena.members::name))
                .ifPresent(waits -> all.add(Notice.warning(WarningId.NOT_GUARANTEED, "waiting", waits)));
        whyInconclusive().ifPresent(reason -> all.add(Notice.neverActed("workload.moves", reason)));
        run.notGuaranteed()
                .ifPresent(loss -> all.add(Notice.warning(WarningId.NOT_GUARANTEED, "not-guaranteed", loss.text())));
        return all;
    }

    /** No defence stops a move that needs no consent. If one fails, the run has not tested what its author meant. */
    private List<Notice> missedMoves() {
        List<Notice> missed = new ArrayList<>();
        for (int i = 0; i < outcomes().size(); i++) {
            MoveKind kind = run.plan.moves().get(i).kind();
            PlanResult.MoveOutcome outcome = outcomes().get(i);
            if (!kind.needsConsent() && outcome.status() == PlanResult.Status.FAILED) {
                String move = "move " + (i + 1) + " (" + kind.word() + ")";
                missed.add(Notice.warning(WarningId.MOVE_FAILED, move, move + " failed: " + outcome.reason()));
            }
        }
        return missed;
    }

    @Override
    public Highlights highlights() {
        String accounts = challenge.means().accounts().stream()
                .map(Challenge.Account::name)
                .collect(Collectors.joining(", "));
        String attacker = accounts.isEmpty() ? "" : "; the attacker is " + accounts;
        return new Highlights(
                "",
                List.of(),
                List.of(),
                loss().filter(loss -> loss.micros() > 0).map(loss -> loss.text() + attacker).stream()
                        .toList());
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
        arena.listener = listener;
    }

    @Override
    public void listen(Listener listener) {
        run.listen(listener);
    }

    @Override
    public OptionalLong lossNanos() {
        return arena.full.lossNanos();
    }

    @Override
    public PeerId peer(int node) {
        return arena.members.peer(node);
    }

    @Override
    public OptionalInt address(PeerId peer) {
        return OptionalInt.of(arena.members.address(peer));
    }

    @Override
    public long clockMillis(long timeNanos) {
        return World.clockMillis(timeNanos);
    }
}
