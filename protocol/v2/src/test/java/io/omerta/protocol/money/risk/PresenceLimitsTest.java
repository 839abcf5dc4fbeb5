package io.omerta.protocol.money.risk;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The last second, or share, for which each judgement about a neighbour holds. */
class PresenceLimitsTest {
    private static final long START = 1_000_000;

    private final LedgerFixture at = LedgerFixture.online(0);
    private final PeerId peer = at.peer(1);
    private final PeerId other = at.peer(2);
    private final Presence presence = new Presence(DAY);

    private void hear(PeerId from, long after) {
        presence.heard(from, START + after, START + after);
    }

    @ParameterizedTest
    @CsvSource({"300, true", "301, false"})
    void aNeighbourIsGoneAfterFiveMinutes(long silence, boolean isThere) {
        long now = START + silence;
        presence.joined(peer, START);
        hear(peer, 0);
        hear(other, 0);
        assertEquals(isThere, presence.mayAnswer(peer, now));
        assertEquals(isThere, presence.maySign(peer, now));
        assertEquals(isThere, presence.present(now).contains(peer));
        assertEquals(isThere, presence.reliable(now).contains(peer));
        assertEquals(isThere, presence.hasAgreeingClocks(now, 2, any -> 1));
        assertEquals(isThere, presence.hearsWhoeverThereIs(now));
        hear(other, silence);
        assertEquals(!isThere, presence.hearsWhoeverThereIs(now + DAY), "the last one to go was alone");
    }

    @Test
    void aWitnessMaySignForAMinuteAfterJoiningOrAfterAHealthCheck() {
        presence.joined(peer, START);
        assertEquals(Set.of(peer), presence.neighbours());
        assertTrue(presence.maySign(peer, START + 60));
        assertFalse(presence.maySign(peer, START + 61));
        assertFalse(presence.maySign(other, START));
        presence.checked(List.of(peer, other), List.of(), 3, START);
        presence.left(peer);
        assertTrue(presence.maySign(other, START));
        assertFalse(presence.maySign(peer, START));
        assertTrue(presence.mayAnswer(peer, START));
    }

    @ParameterizedTest
    @CsvSource({"60, 60, true", "-60, -60, true", "0, 61, false", "0, -61, true", "-61, -61, false"})
    void theLaterOfTwoClocksMustBeWithinAMinute(long one, long two, boolean agree) {
        presence.heard(peer, START + one, START);
        presence.heard(other, START + two, START);
        assertEquals(agree, presence.hasAgreeingClocks(START, 1, any -> 5));
    }

    @Test
    void aPeerReturnsOnlyAfterMoreThanADay() {
        hear(peer, 0);
        hear(peer, DAY);
        assertFalse(presence.hasReturned(peer, 0, 0));
        hear(peer, 3 * DAY);
        assertTrue(presence.hasReturned(peer, 2 * DAY - 1, START + 3 * DAY - 1));
        assertFalse(presence.hasReturned(peer, 2 * DAY, 0));
        assertFalse(presence.hasReturned(peer, 0, START + 3 * DAY));
    }

    @ParameterizedTest
    @CsvSource({"19, false, false", "20, true, false", "199, true, false", "200, true, true"})
    void oneSilenceIsMeasuredAgainstTheTimeSinceThePeerIsKnown(int periods, boolean isMostlyThere, boolean isReliable) {
        hear(other, -300);
        for (int i = 0; i <= periods; i++) {
            hear(i == 1 ? other : peer, 300L * i);
        }
        long now = START + 300L * periods;
        assertEquals(isMostlyThere, presence.isMostlyThere(peer, now));
        assertEquals(isReliable, presence.reliable(now).contains(peer));
    }

    @ParameterizedTest
    @CsvSource({"86400, true", "86401, false"})
    void aMissedCheckCountsForADay(long after, boolean counts) {
        hear(peer, 0);
        presence.checked(List.of(), List.of(peer), 2, START);
        hear(peer, after);
        assertEquals(!counts, presence.reliable(START + after).contains(peer));
        assertEquals(
                counts,
                presence.checked(List.of(), List.of(peer), 2, START + after).contains(peer));
    }

    @Test
    void fiveCreditsOfTrustPutAPeerFirst() {
        assertEquals(
                List.of(other, peer),
                presence.steadyFirst(List.of(peer, other), one -> one.equals(other) ? 5 * CR : 5 * CR - 1, START));
    }
}
