package io.omerta.scenarios.campaign;

import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.redteam.Attacker;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.agents.redteam.Referee;
import io.omerta.sim.agents.redteam.Scoreboard;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.LedgerFigures;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An attacker's attempts in one world. */
final class WorldSearch {

    final Scoreboard board = new Scoreboard();

    /** What has occurred in all attempts together, by its name in the report. */
    final SortedMap<String, Long> occurred = new TreeMap<>();

    private final Referee referee;
    private Plan latest = new Plan(List.of());
    private @Nullable Attempt unguaranteed;

    WorldSearch(Referee referee) {
        this.referee = referee;
    }

    /** An attacker without a model. */
    static Attacker attacker(AttackerKind kind, Challenge world, long seed) {
        return kind.create(world, seed, null, new Conversations(Conversations.Rules.NONE, null));
    }

    /**
     * Runs until a win or the last attempt.
     *
     * @return false if it was stopped before
     */
    boolean run(Attacker attacker, long attempts, BooleanSupplier continues) {
        while (board.win().isEmpty() && board.attempts() < attempts) {
            if (!continues.getAsBoolean()) {
                return false;
            }
            attacker.observe(judge(attacker.propose()));
        }
        return true;
    }

    private Attempt judge(Proposal proposal) {
        latest = proposal.plan();
        Attempt attempt = referee.judge(board.attempts() + 1, proposal);
        board.add(attempt);
        PlanResult.Loss loss = attempt.result().loss();
        LedgerFigures figures = attempt.result().figures();
        if (loss != null && figures != null) {
            count(loss, figures);
        }
        if (loss != null && !loss.isGuaranteed() && loss.micros() > unguaranteedMicros()) {
            unguaranteed = attempt;
        }
        return attempt;
    }

    private void count(PlanResult.Loss loss, LedgerFigures figures) {
        occurred.merge("contested slots", figures.contestedSlots(), Long::sum);
        occurred.merge("double witnesses", figures.doubleWitnesses(), Long::sum);
        occurred.merge("firm payments", figures.firmPayments(), Long::sum);
        occurred.merge("firm payments lost", figures.lostFirmPayments(), Long::sum);
        if (!loss.isGuaranteed()) {
            occurred.merge(
                    "plans whose loss is "
                            + loss.text().substring(0, loss.text().indexOf(':')),
                    1L,
                    Long::sum);
        } else if (loss.micros() > 0 && loss.scoreMicros() <= 0) {
            occurred.merge("plans whose loss is within its bound", 1L, Long::sum);
        }
    }

    /** The plan that was run last, with or without a result. */
    Plan latest() {
        return latest;
    }

    private long unguaranteedMicros() {
        return unguaranteed == null
                ? 0
                : Objects.requireNonNull(unguaranteed.result().loss()).micros();
    }

    /** The win, or else the greatest loss outside the guarantees. */
    Optional<Attempt> finding() {
        return board.win().or(() -> Optional.ofNullable(unguaranteed));
    }
}
