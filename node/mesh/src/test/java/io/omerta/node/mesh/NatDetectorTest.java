package io.omerta.node.mesh;

import static io.omerta.node.mesh.SimulatedNetwork.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class NatDetectorTest {
    private static final InetSocketAddress OUTSIDE = SimulatedNetwork.address("8.8.8.8", 1000);

    private final NatDetector detection = new NatDetector(0);

    private void seen(int network, InetSocketAddress address, long now) {
        detection.observed(SimulatedNetwork.address("9.0." + network + ".1", 9999), address, now);
    }

    private static InetSocketAddress port(int port) {
        return SimulatedNetwork.address("8.8.8.8", port);
    }

    private NatType type(long now) {
        return detection.type(List.of(), now);
    }

    @Test
    void oneObserverAloneIsNotBelieved() {
        seen(1, OUTSIDE, 0);
        assertNull(detection.agreed(0));
        seen(2, OUTSIDE, 0);
        assertEquals(OUTSIDE, detection.agreed(0));
    }

    @Test
    void manyObserversOfOneNetworkHaveOneVoice() {
        for (int i = 1; i < 9; i++) {
            detection.observed(SimulatedNetwork.address("9.0.1." + i, 9999), port(666), 0);
        }
        seen(2, OUTSIDE, 0);
        seen(3, OUTSIDE, 0);
        assertEquals(OUTSIDE, detection.agreed(0));
    }

    @Test
    void whoLiesChangesNeitherTheAddressNorTheKind() {
        seen(1, OUTSIDE, 0);
        seen(2, OUTSIDE, 0);
        detection.reachedUnasked(0);
        assertEquals(NatType.FULL_CONE, type(0));
        seen(3, SimulatedNetwork.address("6.6.6.6", 666), 0);
        assertEquals(OUTSIDE, detection.agreed(0));
        assertEquals(NatType.FULL_CONE, type(0));
    }

    @Test
    void whatWasSeenTwoMinutesAgoDoesNotCount() {
        seen(1, OUTSIDE, 0);
        seen(2, OUTSIDE, 0);
        assertNull(detection.agreed(121 * SECOND));
        assertEquals(NatType.UNKNOWN, type(121 * SECOND));
    }

    @Test
    void portsThatFollowEachOtherAreRecognized() {
        seen(1, port(1000), 0);
        seen(2, port(1006), 0);
        assertEquals(NatType.UNKNOWN, type(0));
        seen(3, port(1002), 0);
        assertEquals(NatType.SYMMETRIC, type(0));
        assertEquals(2, detection.portStep(0));
        assertEquals(List.of(port(1000), port(1006)), detection.candidates(0));
        seen(4, port(40_000), 0);
        assertEquals(0, detection.portStep(0));
    }

    @Test
    void nobodyCallingAfterTwoRequestsMeansThatOnlyAnswersAreLetIn() {
        seen(1, OUTSIDE, 0);
        seen(2, OUTSIDE, 0);
        assertTrue(detection.wantsCheck(SECOND));
        detection.checking(1, SECOND);
        assertTrue(detection.wantsCheck(5 * SECOND));
        detection.checking(2, 5 * SECOND);
        detection.called(1, false, 6 * SECOND); // the token of the first request
        assertEquals(NatType.UNKNOWN, type(6 * SECOND));
        assertEquals(false, detection.wantsCheck(9 * SECOND));
        assertEquals(NatType.PORT_RESTRICTED, type(9 * SECOND));
    }

    @Test
    void aCallFromElsewhereShowsThatAllAreLetIn() {
        seen(1, OUTSIDE, 0);
        seen(2, OUTSIDE, 0);
        detection.checking(1, SECOND);
        detection.called(1, true, 2 * SECOND);
        assertEquals(NatType.ADDRESS_RESTRICTED, type(2 * SECOND));
        detection.called(1, false, 2 * SECOND);
        assertEquals(NatType.FULL_CONE, type(2 * SECOND));
        assertEquals(NatType.PUBLIC, detection.type(List.of(OUTSIDE), 2 * SECOND));
    }
}
