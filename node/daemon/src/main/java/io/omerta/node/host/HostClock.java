package io.omerta.node.host;

/** Port: the time of this computer. */
public interface HostClock {
    /** Nanoseconds since 1970, as machines are told; may jump when the clock is set. */
    long wallNanos();

    /** Nanoseconds since some moment; only goes forward. */
    long elapsedNanos();

    /** Grows by the time for which the computer sleeps, which {@link #elapsedNanos} leaves out, where that is known. May be slow. */
    default long sleptNanos() {
        return 0;
    }

    /** The system's clocks. */
    static HostClock system() {
        return new SystemClock();
    }
}
