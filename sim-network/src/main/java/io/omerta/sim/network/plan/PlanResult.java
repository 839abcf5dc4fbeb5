package io.omerta.sim.network.plan;

import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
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

    /** Of a plan whose moves have no outcomes of their own. */
    public static PlanResult done(int moves, @Nullable Loss loss, String digest) {
        return new PlanResult(
                Collections.nCopies(moves, new MoveOutcome(Status.DONE, "")), loss, new TreeSet<>(), digest);
    }

    /** What a series of worlds adds up, by its name in the report. */
    public SortedMap<String, Long> occurred() {
        SortedMap<String, Long> counts = new TreeMap<>();
        if (loss != null && figures != null) {
            counts.put("contested slots", figures.contestedSlots());
            counts.put("double witnesses", figures.doubleWitnesses());
            counts.put("firm payments", figures.firmPayments());
            counts.put("firm payments lost", figures.lostFirmPayments());
            if (!loss.isGuaranteed()) {
                counts.put(
                        "plans whose loss is "
                                + loss.text().substring(0, loss.text().indexOf(':')),
                        1L);
            } else if (loss.micros() > 0 && loss.scoreMicros() <= 0) {
                counts.put("plans whose loss is within its bound", 1L);
            }
        }
        return counts;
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
