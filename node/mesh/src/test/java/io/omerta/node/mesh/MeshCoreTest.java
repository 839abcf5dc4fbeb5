package io.omerta.node.mesh;

import static io.omerta.node.mesh.SimulatedNetwork.MILLI;
import static io.omerta.node.mesh.SimulatedNetwork.SECOND;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MeshCoreTest {
    private final SimulatedNetwork network = new SimulatedNetwork(1);

    private static byte[] numbered(int number, int bytes) {
        return ByteBuffer.allocate(Math.max(4, bytes)).putInt(number).array();
    }

    private static List<Integer> numbers(SimulatedNode node) {
        return node.received.stream()
                .map(message -> ByteBuffer.wrap(message.content()).getInt())
                .sorted()
                .toList();
    }

    private static List<Integer> upTo(int count) {
        List<Integer> numbers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            numbers.add(i);
        }
        return numbers;
    }

    private void connect(SimulatedNode a, SimulatedNode b) {
        a.knows(b);
        network.runUntil(() -> a.reaches(b) && b.reaches(a), 10 * SECOND);
    }

    @Test
    void strangersMeetWithinOneAndAHalfRoundTrips() {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        a.knows(b);
        long taken = network.runUntil(() -> a.reaches(b) && b.reaches(a), SECOND);
        assertTrue(taken <= 61 * MILLI, taken + " ns"); // each way takes 20 ms
        assertEquals(List.of(b.id()), a.joined);
        assertEquals(List.of(a.id()), b.joined);
    }

    @Test
    void whoKnowsAPeersKeyReachesItWithinOneRoundTrip() {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(a, b);
        network.runFor(5 * SECOND);
        byte[] remembered = a.core.remember();
        SimulatedNode again = a.restarted();
        again.core.recall(network.now(), remembered);
        long taken = network.runUntil(() -> again.reaches(b), SECOND);
        assertTrue(taken <= 41 * MILLI, taken + " ns");
    }

    @Test
    void whatWasRememberedIsOutdatedByANewPeerOrAddressButNotByRenewals() {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        assertTrue(a.core.isRemembered(new byte[0]));
        connect(a, b);
        network.runFor(700 * SECOND); // until b has announced its relay
        assertFalse(a.core.isRemembered(new byte[0]));
        byte[] remembered = a.core.remember();

        network.runFor(4_000 * SECOND);
        assertFalse(Arrays.equals(remembered, a.core.remember()));
        assertTrue(a.core.isRemembered(remembered));

        connect(a, SimulatedNode.at(network, 3));
        network.runFor(120 * SECOND);
        assertFalse(a.core.isRemembered(remembered));

        remembered = a.core.remember();
        b.stop();
        connect(b.copiedTo("198.51.100.77"), a);
        network.runFor(120 * SECOND);
        assertFalse(a.core.isRemembered(remembered));
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0", "2, 0.1, 10", "3, 0.25, 40"})
    void messagesArriveOnceAndWholeOnABadNetwork(long seed, double loss, long jitterMillis) {
        SimulatedNetwork bad = new SimulatedNetwork(seed).paths(loss, 20, jitterMillis);
        SimulatedNode a = SimulatedNode.at(bad, 1);
        SimulatedNode b = SimulatedNode.at(bad, 2);
        a.knows(b);
        bad.runUntil(() -> a.reaches(b), 30 * SECOND);
        for (int i = 0; i < 40; i++) {
            assertTrue(a.send(b, numbered(i, i % 10 == 0 ? 150_000 : i * 100)));
            bad.runFor(10 * MILLI);
        }
        bad.runUntil(() -> b.received.size() == 40, 50 * SECOND);
        bad.runFor(10 * SECOND);
        assertEquals(upTo(40), numbers(b));
        assertEquals(a.id(), b.received.get(0).from());
    }

    @Test
    void aMessageOfTheGreatestLengthArrivesAndALongerOneIsRefused() {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(a, b);
        assertTrue(a.send(b, new byte[MeshCore.messageBytesMax()]));
        assertFalse(a.send(b, new byte[MeshCore.messageBytesMax() + 1]));
        network.runUntil(() -> b.received.size() == 1, 10 * SECOND);
        assertEquals(1 << 20, b.received.get(0).content().length);
    }

    @Test
    void membersFindEachOtherThroughOneThatAllKnow() {
        SimulatedNode first = SimulatedNode.at(network, 1);
        List<SimulatedNode> nodes = new ArrayList<>(List.of(first));
        for (int i = 2; i <= 8; i++) {
            nodes.add(SimulatedNode.at(network, i).knows(first));
        }
        network.runUntil(
                () -> nodes.stream().allMatch(node -> node.core.peers().size() == nodes.size() - 1), 20 * SECOND);
    }

    @Test
    void aRequestIsAnsweredToWhoAskedOrIsOutOfTime() {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(a, b);
        long first = a.core.request(network.now(), b.id(), numbered(7, 4), SECOND);
        long second = a.core.request(network.now(), b.id(), numbered(8, 4), SECOND);
        network.runFor(100 * MILLI);
        b.answerAll();
        network.runFor(100 * MILLI);
        assertArrayEquals(numbered(7, 4), a.responses.get(first));
        assertArrayEquals(numbered(8, 4), a.responses.get(second));
        long late = a.core.request(network.now(), b.id(), numbered(9, 4), SECOND);
        network.runFor(2 * SECOND);
        b.answerAll();
        network.runFor(SECOND);
        assertEquals(List.of(late), a.unanswered);
        assertEquals(2, a.responses.size());
    }

    @Test
    void keysAreRenewedWhileMessagesFlow() {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(a, b);
        for (int i = 0; i < 400; i++) {
            assertTrue((i % 2 == 0 ? a : b).send(i % 2 == 0 ? b : a, numbered(i, 10)));
            network.runFor(SECOND);
        }
        assertEquals(200, a.received.size());
        assertEquals(200, b.received.size());
        assertEquals(List.of(), a.left);
        assertTrue(a.core.sessions() <= 3, a.core.sessions() + " sessions");
    }

    @Test
    void anIdleConnectionStaysOpenThroughARouter() {
        SimulatedNode a = SimulatedNode.behind(network, network.nat("198.51.100.1"), 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(a, b);
        network.runFor(600 * SECOND);
        assertEquals(List.of(), b.left);
        assertTrue(b.send(a, numbered(0, 10)));
        network.runFor(100 * MILLI);
        assertEquals(1, a.received.size());
    }

    @Test
    void aNodeThatMovesIsReachedAgainWithinASecondOnceItNotices() {
        SimulatedNetwork.Nat nat = network.nat("198.51.100.1");
        SimulatedNode a = SimulatedNode.behind(network, nat, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(a, b);
        network.runFor(5 * SECOND);
        var before = b.core.path(a.id());
        nat.rebind();
        b.send(a, numbered(0, 10));
        a.core.networkChanged(network.now());
        network.runUntil(() -> a.received.size() == 1, SECOND);
        assertNotEquals(before, b.core.path(a.id()));
        assertEquals(List.of(), b.left);
    }

    @Test
    void aNodeThatMovesUnawareIsReachedAgainByItsNextKeepalive() {
        SimulatedNetwork.Nat nat = network.nat("198.51.100.1");
        SimulatedNode a = SimulatedNode.behind(network, nat, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(a, b);
        nat.rebind();
        b.send(a, numbered(0, 10));
        network.runUntil(() -> a.received.size() == 1, 25 * SECOND);
        assertEquals(List.of(), b.left);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void whicheverSideBeginsAnewMessagesFlowAgainAndNoneArrivesTwice(boolean initiator) {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(a, b);
        network.runFor(5 * SECOND);
        SimulatedNode stays = initiator ? b : a;
        SimulatedNode old = initiator ? a : b;
        stays.send(old, numbered(0, 10));
        network.runFor(25 * MILLI); // it has arrived, but the receipt is still under way
        assertEquals(1, old.received.size());
        SimulatedNode renewed = old.restarted();
        if (initiator) {
            renewed.knows(stays);
        }
        stays.send(renewed, numbered(1, 10));
        network.runUntil(() -> stays.reaches(renewed) && renewed.reaches(stays), 10 * SECOND);
        network.runFor(100 * MILLI); // what is sent until the last message of the handshake arrives may be lost
        stays.send(renewed, numbered(2, 10));
        renewed.send(stays, numbered(3, 10));
        network.runFor(10 * SECOND);
        assertEquals(List.of(3), numbers(stays));
        List<Integer> got = numbers(renewed);
        assertTrue(got.contains(2) && !got.contains(0), "received " + got);
        assertEquals(got.stream().distinct().toList(), got);
    }

    @Test
    void aPeerThatIsAwayIsLookedForForEverButRarely() {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(a, b);
        network.runFor(5 * SECOND);
        network.plug(b.address, false);
        network.runUntil(() -> a.left.size() == 1, 60 * SECOND);
        network.runFor(600 * SECOND);
        network.capture(true);
        network.runFor(3600 * SECOND);
        int datagrams = network.captured().size();
        assertTrue(datagrams < 1000, datagrams + " datagrams in an hour");
        network.plug(b.address, true);
        network.runUntil(() -> a.reaches(b) && b.reaches(a), 80 * SECOND);
    }

    @Test
    void whoSaysGoodByeIsGoneAtOnce() {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(a, b);
        network.detach(a);
        a.core.close(network.now());
        network.runFor(21 * MILLI);
        assertEquals(List.of(a.id()), b.left);
    }

    @ParameterizedTest
    @ValueSource(longs = {-49, 49})
    void aClockThatIsDaysOffIsNoticedByItsOwner(long errorHours) {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        a.clockErrorMillis = errorHours * 3_600_000;
        a.knows(b);
        network.runFor(SECOND);
        assertTrue(a.clocksDiffer);
        assertFalse(a.reaches(b) && b.reaches(a));
    }

    @Test
    void aClockThatWasAheadIsNotHeldAgainstItsOwner() {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        a.clockErrorMillis = 1_000 * 3_600_000L;
        b.knows(a);
        network.runFor(SECOND);
        assertTrue(b.clocksDiffer);
        a.clockErrorMillis = 0;
        SimulatedNode c = SimulatedNode.at(network, 3);
        connect(a, c);
        assertFalse(c.clocksDiffer);
    }

    @Test
    void aClockThatIsAMinuteOffIsGoodEnough() {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        a.clockErrorMillis = 60_000;
        connect(a, b);
        assertFalse(a.clocksDiffer || b.clocksDiffer);
    }

    @Test
    void aMessageToAnUnknownPeerIsRefused() {
        SimulatedNode a = SimulatedNode.at(network, 1);
        assertFalse(a.core.send(network.now(), SimulatedNode.identity(9).peerId(), new byte[1]));
    }

    @Test
    void theSameSeedGivesTheSameDatagrams() {
        long[] hashes = new long[3];
        for (int i = 0; i < hashes.length; i++) {
            SimulatedNetwork run = new SimulatedNetwork(i / 2).paths(0.1, 20, 10);
            SimulatedNode a = SimulatedNode.at(run, 1);
            SimulatedNode b = SimulatedNode.at(run, 2).knows(a);
            SimulatedNode c = SimulatedNode.at(run, 3).knows(a);
            run.runFor(5 * SECOND);
            b.send(c, new byte[20_000]);
            run.runFor(5 * SECOND);
            hashes[i] = run.hash();
        }
        assertEquals(hashes[0], hashes[1]);
        assertNotEquals(hashes[0], hashes[2]);
    }

    @Test
    void aPeerThatHadToMakeRoomGetsWhatIsSentWhenItIsBack() {
        MeshSettings two = new MeshSettings(List.of(), 0, 2, 16, 60, 30, 1452);
        SimulatedNode a = SimulatedNode.at(network, 1, SimulatedNode.NETWORK, two);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(b, a);
        for (int i = 0; i < 10; i++) {
            assertTrue(a.send(b, numbered(i, 4)));
        }
        network.runFor(5 * SECOND);
        network.plug(b.address, false);
        network.runFor(70 * SECOND);
        SimulatedNode c = SimulatedNode.at(network, 3);
        connect(c, a);
        connect(SimulatedNode.at(network, 4), a);
        network.plug(c.address, false);
        network.runFor(70 * SECOND);
        network.plug(b.address, true);
        network.runUntil(() -> a.reaches(b) && b.reaches(a), 120 * SECOND);
        for (int i = 10; i < 20; i++) {
            assertTrue(a.send(b, numbered(i, 4)));
        }
        network.runFor(10 * SECOND);
        assertEquals(upTo(20), numbers(b));
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 20"})
    void whatAPeerRepeatsAfterItHadToMakeRoomIsNotGivenOutAgain(boolean restarts, int later) {
        MeshSettings two = new MeshSettings(List.of(), 0, 2, 16, 60, 30, 1452);
        SimulatedNode a = SimulatedNode.at(network, 1, SimulatedNode.NETWORK, two);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(b, a);
        network.runFor(5 * SECOND);
        network.swallow(datagram -> datagram.to().equals(b.address));
        assertTrue(b.send(a, numbered(0, 4)));
        network.runUntil(() -> a.received.size() == 1, SECOND);
        network.plug(b.address, false);
        network.runUntil(() -> !a.reaches(b), 50 * SECOND);
        SimulatedNode c = SimulatedNode.at(network, 3);
        connect(c, a);
        connect(SimulatedNode.at(network, 4), a);
        c.core.close(network.now());
        network.swallow(datagram -> false);
        network.plug(b.address, true);
        // A new life counts from 0 again, and none of its messages is a repetition.
        SimulatedNode back = restarts ? b.restarted().knows(a) : b;
        back.core.networkChanged(network.now());
        network.runUntil(() -> a.reaches(back) && back.reaches(a), 15 * SECOND);
        for (int i = 1; i <= later; i++) {
            assertTrue(back.send(a, numbered(i, 4)));
        }
        network.runFor(10 * SECOND);
        assertEquals(upTo(1 + later), numbers(a));
    }

    @Test
    void messagesThatWereGivenUpLeaveRoomWhileThePeerIsAway() {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(a, b);
        network.plug(b.address, false);
        network.runFor(200 * SECOND);
        for (int i = 0; i < 7; i++) {
            assertTrue(a.send(b, numbered(-1, MeshCore.messageBytesMax())));
        }
        network.runFor(70 * SECOND);
        assertTrue(a.send(b, numbered(0, MeshCore.messageBytesMax())));
        network.plug(b.address, true);
        a.core.networkChanged(network.now());
        network.runFor(20 * SECOND);
        assertEquals(upTo(1), numbers(b));
    }

    @ParameterizedTest
    @CsvSource({"170, 1", "185, 0"})
    void theSessionBeforeThePresentOneOpensNothingAfterThreeMinutes(long lateSeconds, int taken) {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(a, b);
        network.capture(true);
        network.swallow(datagram -> true);
        assertTrue(a.send(b, new byte[4]));
        SimulatedNetwork.Captured late = network.captured().get(0);
        network.swallow(datagram -> false);
        network.runFor(lateSeconds * SECOND);
        long dropped = b.core.drops(Drop.UNKNOWN_SESSION);
        network.inject(late.from(), late.to(), late.content());
        network.runFor(SECOND);
        assertEquals(1 - taken, b.core.drops(Drop.UNKNOWN_SESSION) - dropped);
    }

    @Test
    void unacknowledgedMessagesCauseNoStormOfHandshakes() {
        SimulatedNode a = SimulatedNode.at(network, 1);
        SimulatedNode b = SimulatedNode.at(network, 2);
        connect(a, b);
        network.runFor(5 * SECOND);
        network.swallow(datagram -> datagram.content().length > 1000);
        network.capture(true);
        a.send(b, new byte[1100]);
        network.runFor(100 * SECOND);
        long hellos = network.captured().stream()
                .filter(datagram -> datagram.content()[Datagram.TYPE_AT] == Datagram.HELLO)
                .count();
        assertTrue(hellos > 0 && hellos < 15, hellos + " hellos");
    }
}
