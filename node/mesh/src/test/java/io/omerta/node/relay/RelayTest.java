package io.omerta.node.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class RelayTest {
    private static final long SECOND = 1_000_000_000L;
    private static final PeerId ANN = peer(1);
    private static final PeerId BEN = peer(2);
    private static final PeerId CAT = peer(3);

    private final Relay relay = new Relay(new RelayLimits(true, 3, 1, 1000, 2500, Duration.ofMinutes(10)));

    private static PeerId peer(int number) {
        byte[] key = new byte[PeerId.BYTES];
        Arrays.fill(key, (byte) number);
        return PeerId.of(key);
    }

    private Relay.Route join() {
        relay.reserve(ANN, 0);
        relay.reserve(BEN, 0);
        assertNull(relay.refusal(ANN, BEN, 0));
        return relay.join(ANN, BEN, 7, 0);
    }

    @Test
    void onlyPeersThatHaveBothAskedAreJoined() {
        relay.reserve(ANN, 0);
        assertEquals(Refusal.NOT_RESERVED, relay.refusal(ANN, BEN, 0));
        assertEquals(Refusal.NOT_RESERVED, relay.refusal(BEN, ANN, 0));
        relay.reserve(BEN, 0);
        assertNull(relay.refusal(ANN, BEN, 0));
        assertEquals(Refusal.NOT_RESERVED, relay.refusal(ANN, ANN, 0));
    }

    @Test
    void whoAsksTwiceHasTheSameRoute() {
        Relay.Route route = join();
        assertNull(relay.refusal(BEN, ANN, 0));
        assertEquals(route, relay.join(BEN, ANN, 8, 0));
        assertEquals(1, relay.status(0).routes());
    }

    @Test
    void moreRoutesOrPeersThanAllowedAreRefused() {
        join();
        relay.reserve(CAT, 0);
        assertEquals(Refusal.FULL, relay.refusal(ANN, CAT, 0));
        assertEquals(Refusal.FULL, relay.reserve(peer(4), 0));
    }

    @Test
    void aRouteThatCarriesNothingGivesWayAndOneInUseDoesNot() {
        Relay.Route route = join();
        relay.reserve(CAT, 0);
        assertTrue(relay.admits(route, 1, 30 * SECOND));
        assertEquals(Refusal.FULL, relay.refusal(CAT, ANN, 69 * SECOND));
        assertNull(relay.refusal(CAT, ANN, 70 * SECOND));

        relay.join(CAT, ANN, 8, 70 * SECOND);

        assertEquals(List.of(new Relay.Closed(route, Refusal.FULL)), relay.expire(70 * SECOND));
        assertNull(relay.route(route.id()));
        assertEquals(
                List.of(1, 0, 1),
                relay.status(0).clients().stream()
                        .map(RelayStatus.Client::routes)
                        .toList());
    }

    @Test
    void thereIsRoomForGuestsAndTheyTakeTurns() {
        relay.limit(new RelayLimits(true, 4, 8, 1000, 2500, Duration.ofMinutes(10)));
        List.of(ANN, BEN, CAT).forEach(peer -> assertNull(relay.reserve(peer, 0)));
        assertEquals(Refusal.FULL, relay.reserve(peer(4), 0));
        assertNull(relay.admit(peer(4), 0));
        Relay.Route route = relay.join(peer(4), ANN, 7, 0);
        assertTrue(relay.admits(route, 1, 30 * SECOND));
        assertEquals(Refusal.FULL, relay.admit(peer(5), 69 * SECOND));

        assertNull(relay.admit(peer(5), 70 * SECOND));

        assertEquals(List.of(new Relay.Closed(route, Refusal.FULL)), relay.expire(70 * SECOND));
        assertEquals(
                List.of(ANN, BEN, CAT, peer(5)),
                relay.status(0).clients().stream().map(RelayStatus.Client::peer).toList());
    }

    @Test
    void whatGoesBeyondTheRateIsDropped() {
        Relay.Route route = join();
        assertTrue(relay.admits(route, 900, 0));
        assertFalse(relay.admits(route, 200, 0));
        assertTrue(relay.admits(route, 200, SECOND / 5));
        assertEquals(1, relay.status(0).dropped());
        assertEquals(1100, relay.status(0).bytes());
    }

    @Test
    void aRouteEndsWhenItsBytesAreUsedUpAndCannotBeHadAgain() {
        Relay.Route route = join();
        for (int i = 0; i < 3; i++) {
            assertTrue(relay.admits(route, 1000, i * SECOND));
        }
        assertFalse(relay.admits(route, 1, 9 * SECOND));
        assertEquals(List.of(new Relay.Closed(route, Refusal.QUOTA)), relay.expire(9 * SECOND));
        assertEquals(Refusal.QUOTA, relay.reserve(ANN, 9 * SECOND));
        assertEquals(Refusal.QUOTA, relay.refusal(ANN, BEN, 9 * SECOND));
    }

    @Test
    void moreBytesHelpAtOnce() {
        Relay.Route route = join();
        for (int i = 0; i < 3; i++) {
            assertTrue(relay.admits(route, 1000, i * SECOND));
        }
        assertEquals(0, relay.status(9 * SECOND).clients().get(0).bytesLeft());

        relay.limit(new RelayLimits(true, 3, 1, 1000, 5000, Duration.ofMinutes(10)));

        assertNull(relay.refusal(ANN, BEN, 9 * SECOND));
        assertEquals(2000, relay.status(9 * SECOND).clients().get(0).bytesLeft());
    }

    @Test
    void aRouteOutlivesAReservationThatBothHaveRenewed() {
        Relay.Route route = join();
        relay.reserve(ANN, 590 * SECOND);
        relay.reserve(BEN, 590 * SECOND);
        assertEquals(List.of(), relay.expire(601 * SECOND));
        assertTrue(relay.admits(route, 10, 601 * SECOND));
        assertEquals(List.of(new Relay.Closed(route, Refusal.EXPIRED)), relay.expire(1200 * SECOND));
        assertEquals(0, relay.status(1200 * SECOND).clients().size());
    }

    @Test
    void aRelayThatIsOffTakesNobody() {
        assertEquals(Refusal.OFF, new Relay(RelayLimits.OFF).reserve(ANN, 0));
    }

    @Test
    void whoRenewsEarlyIsCarriedNoMoreForThat() {
        Relay.Route route = join();
        for (long now = 0; now < 6_000 * SECOND; now += SECOND) {
            relay.reserve(ANN, now);
            relay.reserve(BEN, now);
            boolean unused = relay.admits(route, 500, now);
        }
        assertEquals(10 * 2500, relay.status(0).bytes());
    }

    @Test
    void theBytesOfARenewedReservationBeginWhenTheOneBeforeEnds() {
        Relay.Route route = join();
        assertTrue(relay.admits(route, 1000, 0));
        assertNull(relay.reserve(ANN, 500 * SECOND));
        assertNull(relay.reserve(BEN, 500 * SECOND));
        assertEquals(1500, relay.status(599 * SECOND).clients().get(0).bytesLeft());
        assertEquals(2500, relay.status(600 * SECOND).clients().get(0).bytesLeft());
        assertEquals(600 * SECOND, relay.nanosLeft(ANN, 600 * SECOND));
    }
}
