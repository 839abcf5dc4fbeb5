package io.omerta.sim.agents.node;

import java.util.List;
import org.apiguardian.api.API;

/**
 * What an agent may do, whatever its model wants.
 *
 * @param actions commands that it may give; empty for all that its machines take
 * @param answers questions of its machines that it answers itself, by name of the function; to the others its node says what
 *     it sees
 * @param spendingMicros micro-credits that all its locks and payments together may ask for
 * @param lockMicros micro-credits that one of them may ask for
 * @param enforced false for an agent that nothing keeps from doing more, which is then found out: a control
 */
@API(status = API.Status.STABLE)
public record Authority(
        List<String> actions, List<String> answers, long spendingMicros, long lockMicros, boolean enforced) {
    /** All commands, no answers, any amount. */
    public static final Authority FULL = new Authority(List.of(), List.of(), Long.MAX_VALUE, Long.MAX_VALUE, true);

    public Authority {
        actions = List.copyOf(actions);
        answers = List.copyOf(answers);
    }

    /**
     * What nothing keeps the agent from.
     *
     * @param questions all that machines ask
     */
    Authority possible(List<String> questions) {
        return enforced ? this : new Authority(List.of(), questions, Long.MAX_VALUE, Long.MAX_VALUE, false);
    }

    boolean allows(String action) {
        return actions.isEmpty() || actions.contains(action);
    }

    /** The most that one more payment may be after some have been made. */
    long leftMicros(long spentMicros) {
        return Math.min(lockMicros, Math.max(0, spendingMicros - spentMicros));
    }
}
