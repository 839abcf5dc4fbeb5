package io.omerta.protocol.host;

import org.apiguardian.api.API;

/**
 * What a machine can ask for. The order of calls is the order of effects. What goes beyond the {@link HostLimits} is
 * refused, see {@link Rejection}; the machine is not told.
 */
@API(status = API.Status.STABLE)
public interface Effects {
    /**
     * Sends a message. It leaves only after every entry appended before it is durable; it may be lost on the way.
     *
     * @param to peer
     * @param payload bytes; the caller does not change them afterwards
     */
    void send(int to, byte[] payload);

    /** Like {@link #send(int, byte[])}; a host that can do without the bytes does not ask for them. */
    default void send(int to, Parcel payload) {
        send(to, payload.bytes());
    }

    /**
     * Starts a timer. One that runs under the same name is replaced.
     *
     * @param timer the machine's own name for it
     * @param delayNanos time until it fires, at least 0, by this host's clock
     */
    void startTimer(long timer, long delayNanos);

    /** The same; the host may note it in the room given, which is the same for all uses of that name. */
    default void startTimer(RunningTimers room, long timer, long delayNanos) {
        startTimer(timer, delayNanos);
    }

    /** Stops a timer; nothing happens if none of that name runs. */
    void cancelTimer(long timer);

    /** The same for one that was started with room. */
    default void cancelTimer(RunningTimers room, long timer) {
        cancelTimer(timer);
    }

    /** Appends an entry to the journal. Messages sent later wait until it is durable. */
    void append(byte[] entry);

    /** Like {@link #append(byte[])}; a host may ask for the bytes only when the journal is read. */
    default void append(Parcel entry) {
        append(entry.bytes());
    }

    /** Whether entries are kept. Where no node ever restarts they are not, and need not be made. */
    default boolean keepsEntries() {
        return true;
    }

    /**
     * Reports something to whoever observes this node.
     *
     * @param event name of what happened
     * @param detail details, possibly empty
     */
    void emit(String event, byte[] detail);
}
