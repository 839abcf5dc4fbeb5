package io.omerta.protocol.machine;

import io.omerta.protocol.language.source.Span;
import org.jspecify.annotations.Nullable;

/** Is told what chosen conditions of a transaction come to. Conditions that it does not choose cost nothing. */
@FunctionalInterface
public interface ConditionWatch {
    ConditionWatch NONE = place -> null;

    /** Asked for each expression while it is compiled; null unless it is a condition of interest. */
    @Nullable
    Observer at(Span place);

    /** Called by every thread that runs the transaction. */
    @FunctionalInterface
    interface Observer {
        /** @param isTrue false also if the evaluation has ended in a fault */
        void evaluated(boolean isTrue);
    }
}
