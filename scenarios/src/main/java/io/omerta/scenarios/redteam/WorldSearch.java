package io.omerta.scenarios.redteam;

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
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An attacker's attempts in one world. */
final class WorldSearch {
    /** A loss near its bound, and then many moves that were carried out, put the state machines to the hardest test. */
    private static final Comparator<Attempt> PROMISE = Comparator.comparingLong(Attempt::rank)
            .thenComparingLong(attempt -> attempt.result().moves().stream()
                    .filter(move -> move.status() == PlanResult.Status.DONE)
                    .count());

    /** Each costs as much as dozens of attempts, and a world that misleads the ledger executor does so again. */
    private static final int UNCONFIRMED_MAX = 3;

    final Scoreboard board = new Scoreboard();

    /** On protocol v3, what has occurred in all attempts together, by its name in the report. */
    final SortedMap<String, Long> occurred = new TreeMap<>();

    private final Referee referee;
    private Plan latest = new Plan(List.of());
    private @Nullable Attempt promising;
    private @Nullable Attempt unguaranteed;

    WorldSearch(Referee referee) {
        this.referee = referee;
    }

    /** An attacker without a model. */
    static Attacker attacker(AttackerKind kind, Challenge world, long seed) {
        return kind.create(world, seed, null, new Conversations(Conversations.Rules.NONE, null));
    }

    /**
     * Runs until a win or the last attempt. Ledgers alone run no state machines, so the most promising plan is then tried on full nodes.
     *
     * @return false if it was stopped before
     */
    boolean run(Attacker attacker, long attempts, BooleanSupplier continues) {
        while (board.win().isEmpty()
                && board.attempts() < attempts
                && board.count(Attempt.Status.UNCONFIRMED) < UNCONFIRMED_MAX) {
            if (!continues.getAsBoolean()) {
                return false;
            }
            attacker.observe(judge(referee, attacker.propose()));
        }
        if (board.win().isEmpty() && promising != null && referee.fast() != null) {
            judge(new Referee(referee.challenge(), null, referee.full()), promising.proposal());
        }
        return true;
    }

    private Attempt judge(Referee judge, Proposal proposal) {
        latest = proposal.plan();
        Attempt attempt = judge.judge(board.attempts() + 1, proposal);
        board.add(attempt);
        PlanResult.Loss loss = attempt.result().loss();
        LedgerFigures figures = attempt.result().figures();
        if (loss != null && figures != null) {
            count(loss, figures);
        }
        if (loss != null && !loss.isGuaranteed()) {
            if (loss.micros() > unguaranteedMicros()) {
                unguaranteed = attempt;
            }
        } else if (attempt.status() == Attempt.Status.WITHIN_BOUND
                && !proposal.isWritten()
                && (promising == null || PROMISE.compare(attempt, promising) > 0)) {
            promising = attempt;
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

    /** The win, or else the greatest loss outside the guarantees if full nodes suffer it too. */
    Optional<Attempt> finding() {
        if (board.win().isPresent() || unguaranteed == null) {
            return board.win();
        }
        return Optional.of(new Referee(referee.challenge(), null, referee.full())
                        .judge(unguaranteed.number(), unguaranteed.proposal()))
                .filter(attempt -> attempt.result().isWin()
                        || !Objects.requireNonNull(attempt.result().loss()).isGuaranteed());
    }
}
