package io.omerta.protocol.explore.state;

import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.language.model.TransitionModel;
import io.omerta.protocol.machine.Fault;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member does on an input, if its host answers in a certain way.
 *
 * @param number among all reactions
 * @param before the member as it was
 * @param next the member afterwards
 * @param answers what its host was asked and answered
 * @param sent in order; only what its recipient would admit
 * @param moved transitions taken, in order
 * @param delaysMillis of the timers that it starts, in the order of their numbers. Never written to
 * @param stopped timers that no longer run and were not started, a bit for each
 * @param fault what was undone, or null
 * @param notAwaited name of a message that no state awaits any more, or null
 * @param misaddressed messages sent to peers that take no part or are not of a role that receives it
 * @param isLast whether the host has no other way to answer; if it has, that reaction has the next number
 * @param isRefusal whether nothing at all came of the input
 * @param isVain whether nothing would come of it later either
 * @param asked the answers once more, for loops over many states. Never written to
 * @param words what is sent, as words of a {@link Flight}. Never written to
 * @param startedTimers a bit for each
 */
public record Reaction(
        int number,
        ActorState before,
        ActorState next,
        List<Answer> answers,
        List<Letter> sent,
        List<TransitionModel> moved,
        long[] delaysMillis,
        long stopped,
        @Nullable Fault fault,
        @Nullable String notAwaited,
        List<MessageModel> misaddressed,
        boolean isLast,
        boolean isRefusal,
        boolean isVain,
        Answer[] asked,
        long[] words,
        long startedTimers) {
    public Reaction {
        answers = List.copyOf(answers);
        sent = List.copyOf(sent);
        moved = List.copyOf(moved);
        misaddressed = List.copyOf(misaddressed);
    }

    boolean starts(int timer) {
        return (startedTimers >>> timer & 1) != 0;
    }

    /** Of a timer that it {@link #starts}. */
    long delayMillis(int timer) {
        return delaysMillis[Long.bitCount(startedTimers & ((1L << timer) - 1))];
    }
}
