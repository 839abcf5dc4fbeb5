package io.omerta.node.neighbours;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.host.GuardedClock.Reading;
import io.omerta.node.neighbours.ClockVotes.Verdict;
import io.omerta.protocol.wire.PeerId;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ClockVotesTest {
    private static final long HOUR = 3_600_000_000_000L;
    private static final long OWN = 500_000 * HOUR;
    private static final long COMPUTER = OWN + 3 * HOUR;
    private static final Reading NOW = new Reading(OWN, COMPUTER, 7, 1);

    private final ClockVotes votes = new ClockVotes();
    private byte peers;

    private PeerId next() {
        byte[] key = new byte[32];
        key[0] = ++peers;
        return PeerId.of(key);
    }

    private void tell(long nanos, long weight) {
        votes.told(next(), nanos, weight, NOW);
    }

    @Test
    void nothingFollowsFromSilence() {
        assertFalse(votes.isNotAhead(NOW));
        assertEquals(Verdict.OPEN, votes.between(NOW));
        assertEquals(OptionalLong.empty(), votes.aheadNanos(NOW));
    }

    @Test
    void strangersAreCountedUntilSomebodyIsBelieved() {
        tell(OWN, 0);
        tell(COMPUTER, 0);
        assertEquals(Verdict.OPEN, votes.between(NOW));
        tell(COMPUTER, 0);
        assertEquals(Verdict.COMPUTER, votes.between(NOW));
        assertTrue(votes.isNotAhead(NOW));
        tell(OWN, 1);
        assertEquals(Verdict.OWN, votes.between(NOW));
        assertFalse(votes.isNotAhead(NOW));
    }

    @Test
    void aTimeThatMostHaveVouchedForStaysRightUntilAJumpOrOtherAnswers() {
        assertFalse(votes.wasRight(NOW));
        tell(OWN, 1);
        votes.keep(connected -> false);
        assertTrue(votes.wasRight(NOW));
        tell(COMPUTER, 1);
        assertFalse(votes.wasRight(NOW));
        tell(OWN, 2);
        assertTrue(votes.wasRight(NOW));
        assertFalse(votes.wasRight(new Reading(OWN, COMPUTER, 8, 2)));
    }

    @Test
    void whoAgreesWithNeitherAbstains() {
        tell(Long.MAX_VALUE, 20);
        tell(Long.MIN_VALUE, 20);
        tell(OWN + HOUR, 20);
        assertEquals(Verdict.OPEN, votes.between(NOW));
        tell(COMPUTER, 1);
        assertEquals(Verdict.COMPUTER, votes.between(NOW));
    }

    @Test
    void ofTwoTimesThatBothAgreeTheNearerWins() {
        Reading near = new Reading(OWN, OWN + HOUR / 40, 7, 1);
        tell(near.computerNanos() - HOUR / 3_600, 1);
        assertEquals(Verdict.COMPUTER, votes.between(near));
    }

    @Test
    void aClockThatIsBehindHoldsUpNoStart() {
        tell(COMPUTER + HOUR, 20);
        assertTrue(votes.isNotAhead(NOW));
        assertEquals(OptionalLong.of(HOUR), votes.aheadNanos(NOW));
    }

    @Test
    void whatWasAskedBeforeAJumpIsVoid() {
        tell(OWN, 20);
        Reading later = new Reading(OWN, COMPUTER, 7, 2);
        assertEquals(Verdict.OPEN, votes.between(later));
        tell(OWN, 20);
        assertEquals(Verdict.OPEN, votes.between(later));
    }
}
