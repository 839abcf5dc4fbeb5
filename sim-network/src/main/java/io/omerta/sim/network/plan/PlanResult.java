package io.omerta.sim.network.plan;

import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What an executor made of a plan.
 *
 * @param moves one outcome for each move
 * @param loss the loss that is furthest above, or least below, its bound; null if the plan was refused
 * @param features states that were reached, without names and numbers, to guide a search
 * @param digest equal for equal runs
 * @param figures null if the plan was refused, or has run against a scenario
 */
public record PlanResult(
        List<MoveOutcome> moves,
        @Nullable Loss loss,
        SortedSet<String> features,
        String digest,
        @Nullable LedgerFigures figures) {
    /** What became of a move. */
    public enum Status {
        DONE,
        /** It was made, and honest nodes turned it down. */
        FAILED,
        /** It is outside the attacker's means. */
        REFUSED,
        /** Another move was refused. */
        NOT_RUN
    }

    /** The status of a move, and the reason in words. */
    public record MoveOutcome(Status status, String reason) {}

    /** A loss and its bound. The text says who lost what. */
    public record Loss(long micros, long boundMicros, String text) {
        private static final String NOT_GUARANTEED = "not guaranteed, since ";

        /** The same loss without a bound, because a precondition of the guarantees was not met. It scores 0. */
        public Loss notGuaranteed(String reason) {
            return new Loss(micros, micros, NOT_GUARANTEED + reason + ": " + text);
        }

        public boolean isGuaranteed() {
            return !text.startsWith(NOT_GUARANTEED);
        }

        /** Above 0 if the guarantee is broken. */
        public long scoreMicros() {
            return micros - boundMicros;
        }
    }

    public PlanResult {
        moves = List.copyOf(moves);
        features = Collections.unmodifiableSortedSet(new TreeSet<>(features));
    }

    /** Without figures. */
    public PlanResult(List<MoveOutcome> moves, @Nullable Loss loss, SortedSet<String> features, String digest) {
        this(moves, loss, features, digest, null);
    }

    /** Of a plan with {@link Challenge#refusals}. */
    public static PlanResult refused(List<String> refusals) {
        return new PlanResult(
                refusals.stream()
                        .map(reason -> reason.isEmpty()
                                ? new MoveOutcome(Status.NOT_RUN, "another move was refused")
                                : new MoveOutcome(Status.REFUSED, reason))
                        .toList(),
                null,
                new TreeSet<>(),
                "");
    }

    public boolean isRefused() {
        return loss == null;
    }

    /** Honest loss beyond the bound; empty for a refused plan. */
    public OptionalLong scoreMicros() {
        return loss == null ? OptionalLong.empty() : OptionalLong.of(loss.scoreMicros());
    }

    public boolean isWin() {
        return scoreMicros().orElse(0) > 0;
    }
}
