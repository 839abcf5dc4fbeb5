package io.omerta.protocol.money;

/** When a provider begins to serve for a lock. */
public enum Beginning {
    /** Something is wrong with the lock, or with its owner. */
    NEVER,
    /** When the lock can be relied on: as a rule two hours after it came. */
    LATER,
    /** When the lock has been known for {@link #RIVAL_WAIT_SECONDS} without a rival. */
    SOON,
    AT_ONCE;

    /** After so long whoever listens has as a rule heard of a rival. */
    public static final long RIVAL_WAIT_SECONDS = 120;
}
