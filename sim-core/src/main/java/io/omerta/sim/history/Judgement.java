package io.omerta.sim.history;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a checker says of a history.
 *
 * @param reason a clause for people; empty if the property holds
 * @param witness the few operations that show a violation, in the order of their calls
 */
public record Judgement(Kind kind, String reason, List<Operation> witness) {
    public static final Judgement HOLDS = new Judgement(Kind.HOLDS, "", List.of());

    /** Of the parts of a history, the one with the latest of these kinds decides. */
    public enum Kind {
        /** It lacks the results that could show a violation. */
        IDLE,
        HOLDS,
        /** The checker ran out of steps. */
        UNDECIDED,
        VIOLATED
    }

    public Judgement {
        witness = witness.stream()
                .distinct()
                .sorted(Comparator.comparingInt(operation -> operation.called().order()))
                .toList();
    }

    public static Judgement violated(String reason, Operation... witness) {
        return new Judgement(Kind.VIOLATED, reason, Stream.of(witness).toList());
    }

    public static Judgement idle(String reason) {
        return new Judgement(Kind.IDLE, reason, List.of());
    }

    static Judgement outOfSteps() {
        return new Judgement(
                Kind.UNDECIDED,
                "the check ran out of steps; raise check_steps, or use fewer clients or more keys",
                List.of());
    }

    /** When the last result of the witness arrived. */
    public long nanos() {
        return witness.stream()
                .filter(Operation::isOk)
                .mapToLong(operation -> operation.ended().nanos())
                .max()
                .orElse(0);
    }
}
