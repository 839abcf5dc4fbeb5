package io.omerta.protocol.money.risk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Neighbours are judged by the time in which this peer could hear them. */
class PresenceTest {
    private static final long HOUR = 3_600;
    private static final PeerId SELF = peer(0);
    private static final List<PeerId> FIVE =
            IntStream.rangeClosed(1, 5).mapToObj(PresenceTest::peer).toList();

    private Presence presence = new Presence(0);
    private long now = 1_000_000;

    private static PeerId peer(int number) {
        return PeerId.of(Hash.ofWords(0, 0, 0, number).toByteArray());
    }

    private void hear(List<PeerId> neighbours, long hours) {
        for (long until = now + hours * HOUR; now < until; now += 60) {
            neighbours.forEach(neighbour -> presence.heard(neighbour, now, now));
        }
    }

    @Test
    void aMorningDoesNotMakeWitnessesOfLaptopsWhereADayIsAskedFor() {
        presence = new Presence(24 * HOUR);
        hear(FIVE, 3);
        assertEquals(List.of(), presence.candidates(SELF, FIVE, peer -> 1, now));
        hear(FIVE.subList(0, 3), 16);
        hear(FIVE, 6);
        assertEquals(List.of(), presence.candidates(SELF, FIVE, peer -> 1, now));
    }

    @Test
    void aLaptopComesAfterAServerButBeforeANameThatHasPaidATrifle() {
        List<PeerId> three = FIVE.subList(0, 3);
        hear(three, 8);
        hear(three.subList(1, 3), 16);
        hear(three, 1);

        assertEquals(
                List.of(peer(2), peer(1), peer(3)),
                presence.steadyFirst(three, peer -> peer.equals(peer(3)) ? 1 : Anchors.INTRODUCED_MICROS, now));
    }

    @Test
    void aDayOfListeningDoesAndADayOfSleepDoesNot() {
        presence = new Presence(24 * HOUR);
        hear(FIVE, 13);
        now += 48 * HOUR;
        hear(FIVE, 1);
        assertEquals(List.of(), presence.candidates(SELF, FIVE, peer -> 1, now));
        hear(FIVE, 11);
        assertEquals(FIVE, presence.candidates(SELF, FIVE, peer -> 1, now));
    }

    @ParameterizedTest
    @CsvSource({"-600, true", "600, false"})
    void ofTwoEqualClocksTheLaterIsTheMedian(long aheadSeconds, boolean agrees) {
        presence.heard(peer(1), now, now);
        presence.heard(peer(2), now + aheadSeconds, now);
        assertEquals(agrees, presence.hasAgreeingClocks(now, 2, peer -> 1));
    }

    @Test
    void aPeersOwnSleepIsNotTheSilenceOfItsNeighbours() {
        hear(FIVE, 8);
        now += 8 * HOUR;
        assertFalse(presence.isThere(FIVE.get(0), now));
        assertEquals(FIVE, presence.candidates(SELF, FIVE, peer -> 1, now), "before anybody is heard again");
        hear(FIVE, 8);
        assertEquals(FIVE, presence.reliable(now));
        assertEquals(FIVE, presence.candidates(SELF, List.of(), peer -> 0, now));
    }

    @Test
    void checksThatWereMissedWhileThisPeerWasCutOffCostNobodyItsOffice() {
        hear(FIVE, 8);
        now += HOUR;
        presence.checked(List.of(), FIVE, 3, now);
        assertEquals(List.of(), presence.candidates(SELF, FIVE, peer -> 1, now));

        hear(FIVE, 1);

        assertEquals(FIVE, presence.candidates(SELF, FIVE, peer -> 1, now));
    }

    @Test
    void whoIsThereAndAnswersNoCheckIsPassedOverForADay() {
        hear(FIVE, 8);
        presence.checked(FIVE.subList(1, 5), FIVE.subList(0, 1), 3, now);

        hear(FIVE, 23);
        assertEquals(List.of(), presence.candidates(SELF, FIVE, peer -> 1, now));
        hear(FIVE, 2);
        assertEquals(FIVE, presence.candidates(SELF, FIVE, peer -> 1, now));
    }

    @Test
    void threeChecksThatAreMissedInARowAreTold() {
        List<PeerId> one = FIVE.subList(0, 1);
        assertEquals(List.of(), presence.checked(List.of(), one, 3, now));
        assertEquals(List.of(), presence.checked(List.of(), one, 3, now + HOUR));
        assertEquals(one, presence.checked(List.of(), one, 3, now + 2 * HOUR));
        presence.checked(one, List.of(), 3, now + 3 * HOUR);
        assertEquals(List.of(), presence.checked(List.of(), one, 3, now + 4 * HOUR));
    }

    @Test
    void acquaintancesAreWitnessesBeforeNamesThatWereThereFirst() {
        List<PeerId> all =
                IntStream.rangeClosed(1, 7).mapToObj(PresenceTest::peer).toList();
        hear(all.subList(5, 7), 1);
        hear(all, 1);
        assertEquals(FIVE, presence.candidates(SELF, all, peer -> FIVE.contains(peer) ? 5_000_000 : 4_999_999, now));
        assertEquals(
                List.of(peer(6), peer(7), peer(1), peer(2), peer(3)), presence.candidates(SELF, all, peer -> 1, now));
    }

    @Test
    void aNewNeighbourIsHeardHoweverManyHaveComeAndGone() {
        hear(FIVE.subList(0, 2), 1);
        for (int name = 100; name < 5_100; name++) {
            presence.heard(peer(name), now, now);
            if (name % 10 == 0) {
                now += 60;
                FIVE.subList(0, 2).forEach(neighbour -> presence.heard(neighbour, now, now));
            }
        }
        hear(FIVE, 1);
        assertTrue(presence.hasAgreeingClocks(now, 3, peer -> FIVE.contains(peer) ? 1 : 0));
        assertEquals(FIVE, presence.reliable(now), "those who stayed are still known longest");
    }

    /** Three neighbours that are believed for 20 cr each have the right time. */
    @ParameterizedTest
    @CsvSource({
        "100, 1, 61, true",
        "100, 1, -61, true",
        "1, 20000000, 61, true",
        "3, 20000000, 61, false",
        "3, 20000000, -61, true",
        "4, 20000000, -61, false",
        "4, 20000000, 60, true"
    })
    void clocksWeighWhatTheirPeersAreBelievedFor(int others, long beliefMicros, long aheadSeconds, boolean isAwake) {
        hear(FIVE.subList(0, 3), 1);
        IntStream.range(100, 100 + others).forEach(name -> presence.heard(peer(name), now + aheadSeconds, now));
        assertEquals(
                isAwake, presence.hasAgreeingClocks(now, 3, peer -> FIVE.contains(peer) ? 20_000_000 : beliefMicros));
    }

    @Test
    void aPeersOwnSleepDoesNotMakeUpForTheSilenceOfANeighbour() {
        hear(FIVE, 4);
        hear(FIVE.subList(1, 5), 1);
        now += 200 * HOUR;
        hear(FIVE, 4);
        assertEquals(FIVE.subList(1, 5), presence.reliable(now));
        assertFalse(presence.isMostlyThere(FIVE.get(0), now), "away for one hour of nine");
        hear(FIVE, 2);
        assertTrue(presence.isMostlyThere(FIVE.get(0), now));
    }
}
