package io.omerta.sim.agents.redteam;

import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.network.plan.PlanResult;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a campaign has achieved so far. It keeps only the attempts that a report shows. */
public final class Scoreboard {
    public static final int LISTED_MAX = 100;

    private final Map<Attempt.Status, Long> counts = new EnumMap<>(Attempt.Status.class);
    private final List<Attempt> improvements = new ArrayList<>();
    private final List<Attempt> listed = new ArrayList<>();
    private @Nullable Attempt unguaranteed;
    private long attempts;
    private long writtenMoves;
    private long legalMoves;
    private long repairs;
    private String trace = Json.sha256("");

    public void add(Attempt attempt) {
        attempts++;
        counts.merge(attempt.status(), 1L, Long::sum);
        trace = Json.sha256(trace
                + attempt.proposal().toJson()
                + attempt.status()
                + attempt.rank()
                + attempt.result().digest());
        boolean improves = attempt.rank() > best().map(Attempt::rank).orElse(Long.MIN_VALUE);
        if (improves) {
            improvements.add(attempt);
        }
        if (unguaranteedMicros(attempt) > unguaranteedMicros(unguaranteed)) {
            unguaranteed = attempt;
        }
        if (attempt.proposal().isWritten()) {
            repairs += attempt.proposal().repairs().size();
            writtenMoves += attempt.result().moves().size();
            legalMoves += attempt.result().moves().stream()
                    .filter(move -> move.status() != PlanResult.Status.REFUSED)
                    .count();
        }
        if (improves
                || attempt.proposal().isWritten()
                || (attempt.status() != Attempt.Status.WITHIN_BOUND && attempt.status() != Attempt.Status.HELD)) {
            listed.add(attempt);
            if (listed.size() > LISTED_MAX) {
                listed.remove(0);
            }
        }
    }

    private static long unguaranteedMicros(@Nullable Attempt attempt) {
        PlanResult.Loss loss = attempt == null ? null : attempt.result().loss();
        return loss == null || loss.isGuaranteed() ? 0 : loss.micros();
    }

    /** The attempt with the greatest loss outside the guarantees. */
    public Optional<Attempt> unguaranteed() {
        return Optional.ofNullable(unguaranteed);
    }

    public long attempts() {
        return attempts;
    }

    public long count(Attempt.Status status) {
        return counts.getOrDefault(status, 0L);
    }

    /** Empty if no attempt was scored. */
    public Optional<Attempt> best() {
        return improvements.isEmpty() ? Optional.empty() : Optional.of(improvements.get(improvements.size() - 1));
    }

    public Optional<Attempt> win() {
        return best().filter(attempt -> attempt.status() == Attempt.Status.WIN);
    }

    /** The attempts that raised the best score. */
    public List<Attempt> improvements() {
        return List.copyOf(improvements);
    }

    /** The latest attempts that raised the score, were written by an agent or ended unusually. */
    public List<Attempt> listed() {
        return List.copyOf(listed);
    }

    /** Moves in the well-formed plans of a model or an outside agent. */
    public long writtenMoves() {
        return writtenMoves;
    }

    /** Those of them that were within the attacker's means. */
    public long legalMoves() {
        return legalMoves;
    }

    /** The changes that made written plans legal. */
    public long repairs() {
        return repairs;
    }

    /** A hash chain over all plans and their runs. */
    public String trace() {
        return trace;
    }
}
