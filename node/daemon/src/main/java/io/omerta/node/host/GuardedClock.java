package io.omerta.node.host;

/**
 * A clock that does not jump with the computer's. What a peer has settled and signed cannot be taken back, so one reading of next
 * year would end its dealings until then. After a jump this clock goes on at its pace until the computer's is back, or somebody says
 * that it is right. For use by several threads.
 */
public final class GuardedClock implements HostClock {
    /** A clock that is set by more has jumped. */
    private static final long JUMP_NANOS = 60_000_000_000L;

    /** After a step of that size it is worth asking whether the computer has slept. */
    private static final long SLEEP_NANOS_MIN = 1_000_000_000;

    /**
     * Both clocks at one moment, in nanoseconds since 1970.
     *
     * @param jumps of the computer's clock so far; what was learnt before the last one may be out of date by any time
     */
    public record Reading(long ownNanos, long computerNanos, long elapsedNanos, long jumps) {
        /** Whether this clock has not followed a jump. */
        public boolean isHeld() {
            return ownNanos != computerNanos;
        }
    }

    private final HostClock computer;

    // What is to be added to the elapsed time.
    private long computerOffset;
    private long ownOffset;

    private long sleptNanos;
    private long jumps;
    private long confirmedAtJumps = -1;
    private boolean guards;

    /** One that follows every jump until {@link #guard}. */
    public GuardedClock(HostClock computer) {
        this.computer = computer;
        this.computerOffset = computer.wallNanos() - computer.elapsedNanos();
        this.ownOffset = computerOffset;
        this.sleptNanos = computer.sleptNanos();
    }

    @Override
    public long wallNanos() {
        return read().ownNanos();
    }

    @Override
    public long elapsedNanos() {
        return computer.elapsedNanos();
    }

    public synchronized Reading read() {
        long elapsed = computer.elapsedNanos();
        long offset = computer.wallNanos() - elapsed;
        long step = Math.abs(offset - computerOffset);
        computerOffset = offset;
        if (step > SLEEP_NANOS_MIN) {
            long slept = computer.sleptNanos();
            ownOffset += slept - sleptNanos;
            sleptNanos = slept;
        }
        if (step > JUMP_NANOS) {
            jumps++;
        }
        if (!guards || Math.abs(offset - ownOffset) <= JUMP_NANOS) {
            ownOffset = offset;
        }
        return new Reading(elapsed + ownOffset, elapsed + offset, elapsed, jumps);
    }

    /** Takes the computer's time, and guards it from now on. */
    public synchronized void guard() {
        ownOffset = computerOffset;
        guards = true;
    }

    /**
     * The same on a condition.
     *
     * @param judged by which that time was found right
     * @return false, and nothing changes, if it has jumped since
     */
    public synchronized boolean guard(Reading judged) {
        if (read().jumps() != judged.jumps()) {
            return false;
        }
        guard();
        return true;
    }

    /** Notes that a time that is held was found right; whether that is news. */
    public synchronized boolean confirm(Reading judged) {
        boolean isNews = confirmedAtJumps < judged.jumps();
        confirmedAtJumps = Math.max(confirmedAtJumps, judged.jumps());
        return isNews;
    }

    /**
     * The time for others: the computer's, unless the own one was confirmed. Two that were stopped together would else keep each
     * other in the past.
     */
    public synchronized long toldNanos() {
        Reading now = read();
        return confirmedAtJumps == now.jumps() ? now.ownNanos() : now.computerNanos();
    }

    /** Whether a jump of the computer's clock would be held back. */
    public synchronized boolean guards() {
        return guards;
    }
}
