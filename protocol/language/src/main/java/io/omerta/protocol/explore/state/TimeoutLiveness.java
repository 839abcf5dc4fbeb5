package io.omerta.protocol.explore.state;

import io.omerta.protocol.explore.state.ChosenSurroundings.Delays;
import io.omerta.protocol.language.model.StateModel;

/**
 * Whether members come to rest by their timers alone: what is left to them if the network loses everything from now on. A
 * member rests in a terminal or idle state, or where it began if it has neither moved nor armed a timer.
 */
public final class TimeoutLiveness {
    /** What is known of a member that is left alone. */
    public enum Rest {
        /** It comes to rest, whatever its host answers. */
        COMES,
        /** A run was seen that ends without a timer, or that repeats itself for ever. */
        NEVER,
        /** Its timers were still running out when the explorer stopped looking. */
        UNKNOWN
    }

    /** Timers that run out for one state of a member before the explorer stops looking: a day has 86,400 seconds. */
    private static final int EXPIRIES_MAX = 200_000;

    /** The same once that has happened: nothing can be said to hold any more, and many states may be of that kind. */
    private static final int EXPIRIES_AFTER_UNKNOWN_MAX = 256;

    private final Reactions reactions;

    private int expiriesMax = EXPIRIES_MAX;

    public TimeoutLiveness(Reactions reactions) {
        this.reactions = reactions;
    }

    public void addBeginning(Reaction start) {
        start.next().isBeginning |= start.moved().isEmpty() && !start.next().hasArmedTimer();
    }

    public static boolean isAtRest(ActorState actor) {
        return isRest(actor.state()) || actor.isBeginning;
    }

    static boolean isRest(StateModel state) {
        return state.terminal() || state.idle();
    }

    private Rest alone(ActorState actor) {
        Rest rest = new LoneRuns(reactions, actor, Delays.SHORTEST).rest(expiriesMax);
        return rest == Rest.COMES && actor.member.machine().hasRandomisedTimeout()
                ? new LoneRuns(reactions, actor, Delays.LONGEST).rest(expiriesMax)
                : rest;
    }

    public Rest of(ActorState actor) {
        Rest rest = actor.rest;
        if (rest == null) {
            rest = isAtRest(actor) ? Rest.COMES : alone(actor);
            actor.rest = rest;
        }
        if (rest == Rest.UNKNOWN) {
            expiriesMax = EXPIRIES_AFTER_UNKNOWN_MAX;
        }
        return rest;
    }
}
