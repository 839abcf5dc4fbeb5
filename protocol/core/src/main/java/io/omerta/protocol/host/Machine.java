package io.omerta.protocol.host;

import org.apiguardian.api.API;

/**
 * A protocol machine: all of its behaviour is a function of the inputs it was given, in order.
 *
 * <p>A machine reads no clock, draws no random number, opens no socket and starts no thread. It may keep state between
 * calls, and must be able to rebuild that state from the journal entries that it appended.
 */
@API(status = API.Status.STABLE)
public interface Machine {
    /**
     * Takes one input and says what is to be done.
     *
     * @param nowNanos the host's clock, nanoseconds; may jump, so durations are measured by timers
     * @param input what happened
     * @param effects receives what the host is to do, in order; must not be kept beyond the call
     */
    void on(long nowNanos, Input input, Effects effects);

    /** The same for {@link Input.MessageReceived}, which a machine that takes millions need not make. */
    default void onMessage(long nowNanos, int from, Parcel message, Effects effects) {
        on(nowNanos, new Input.MessageReceived(from, message), effects);
    }

    /**
     * Whether a host may note timers in the room that comes with them, so that neither it nor the machine has to search for one. Not
     * so for a machine that passes on the effects of another: it might name a timer without its room.
     */
    default boolean lendsRoomForTimers() {
        return false;
    }

    /** Takes {@link Input.TimerFired} of a timer that was noted in room of this machine. */
    default void onTimer(long nowNanos, RunningTimers room, long timer, Effects effects) {
        on(nowNanos, new Input.TimerFired(timer), effects);
    }
}
