package io.omerta.node.neighbours;

import io.omerta.node.host.GuardedClock.Reading;
import io.omerta.protocol.wire.PeerId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * What time the neighbours say it is. Each weighs what it is believed for; only if none of them is, they are counted. What was asked
 * before the last jump of the computer's clock is void. For use by several threads.
 */
final class ClockVotes {
    /** Clocks agree that differ by no more. */
    static final long SKEW_NANOS = 120_000_000_000L;

    /** Which of the two clocks of a reading is right. */
    enum Verdict {
        COMPUTER,
        OWN,
        OPEN
    }

    /** @param offsetNanos what is to be added to the elapsed time for the neighbour's */
    private record Vote(long offsetNanos, long weight) {}

    private final Map<PeerId, Vote> votes = new HashMap<>();

    private long jumps;
    private boolean wasRight;

    /** A neighbour had that time at a reading. */
    synchronized void told(PeerId peer, long itsNanos, long weight, Reading at) {
        if (isCurrent(at)) {
            votes.put(peer, new Vote(itsNanos - at.elapsedNanos(), weight));
            wasRight = 2 * weight(at, theirs -> agree(theirs, at.ownNanos())) > weight(at, theirs -> true);
        }
    }

    /** Whether most neighbours had the node's own time at the last answer, also if they have left since. */
    synchronized boolean wasRight(Reading now) {
        return isCurrent(now) && wasRight;
    }

    synchronized void keep(Predicate<PeerId> connected) {
        votes.keySet().removeIf(connected.negate());
    }

    /** Whether somebody has answered, and no more than half find the computer's clock ahead. One that is behind harms nothing. */
    synchronized boolean isNotAhead(Reading now) {
        if (!isCurrent(now) || votes.isEmpty()) {
            return false;
        }
        return 2 * weight(now, theirs -> theirs < now.computerNanos() - SKEW_NANOS) <= weight(now, theirs -> true);
    }

    /** Whether at most half of the neighbours, by weight, have a later time than the computer. */
    synchronized boolean isNotBehind(Reading now) {
        return 2 * weight(now, theirs -> theirs > now.computerNanos() + SKEW_NANOS) <= weight(now, theirs -> true);
    }

    /** Who agrees with neither abstains. */
    synchronized Verdict between(Reading now) {
        if (!isCurrent(now) || votes.isEmpty()) {
            return Verdict.OPEN;
        }
        long computer = weight(now, theirs -> favours(theirs, now.computerNanos(), now.ownNanos()));
        long own = weight(now, theirs -> favours(theirs, now.ownNanos(), now.computerNanos()));
        if (computer == own) {
            return Verdict.OPEN;
        }
        return computer > own ? Verdict.COMPUTER : Verdict.OWN;
    }

    /** By how much the neighbours' clocks are ahead of the computer's, the middle one of them; nothing if none has told. */
    synchronized OptionalLong aheadNanos(Reading now) {
        if (!isCurrent(now) || votes.isEmpty()) {
            return OptionalLong.empty();
        }
        List<Long> offsets =
                votes.values().stream().map(Vote::offsetNanos).sorted().toList();
        return OptionalLong.of(offsets.get(offsets.size() / 2) + now.elapsedNanos() - now.computerNanos());
    }

    /** Whether two times agree; one of them may be any number. */
    static boolean agree(long theirs, long ours) {
        return theirs >= ours - SKEW_NANOS && theirs <= ours + SKEW_NANOS;
    }

    private static boolean favours(long theirs, long one, long other) {
        return agree(theirs, one) && Math.abs(theirs - one) < Math.abs(theirs - other);
    }

    private long weight(Reading now, LongPredicate ofTheirTime) {
        boolean isAnyBelieved = votes.values().stream().anyMatch(vote -> vote.weight() > 0);
        return votes.values().stream()
                .filter(vote -> ofTheirTime.test(now.elapsedNanos() + vote.offsetNanos()))
                .mapToLong(vote -> isAnyBelieved ? vote.weight() : 1)
                .sum();
    }

    private boolean isCurrent(Reading reading) {
        if (reading.jumps() > jumps) {
            jumps = reading.jumps();
            votes.clear();
            wasRight = false;
        }
        return reading.jumps() == jumps;
    }
}
