package io.omerta.node.mesh;

import static io.omerta.node.mesh.SimulatedNetwork.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.crypto.Ed25519Verifier;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What it costs to keep links and addresses alive. */
class IdleMeshTest {
    private static final int IP_AND_UDP_BYTES = 28;

    private final SimulatedNetwork network = new SimulatedNetwork(5);
    private final SimulatedNode hub = node(1);
    private final SimulatedNode left = node(2).knows(hub);
    private final SimulatedNode right = node(3).knows(hub);

    private SimulatedNode node(int number) {
        return SimulatedNode.at(network, number, SimulatedNode.NETWORK, MeshSettings.DEFAULT.seeking(0));
    }

    @BeforeEach
    void settle() {
        network.runFor(800 * SECOND); // until NAT detection has ended
        network.capture(true);
    }

    private Announcement announcement(int member, int sequence, int port) {
        return Announcement.issue(
                SimulatedNode.identity(member).signer(),
                new byte[32],
                List.of(SimulatedNetwork.address("192.0.2.200", port)),
                List.of(),
                sequence,
                left.epochMillis());
    }

    private void announceFiveMembers(int sequence, int port) {
        for (int member = 10; member < 15; member++) {
            left.sendRaw(
                    hub, MessageKind.ANNOUNCEMENTS, PeerBook.encode(List.of(announcement(member, sequence, port))));
            network.runFor(SECOND);
        }
    }

    /** No other data datagram of an idle mesh is as long as a signed announcement. */
    private long announcementDatagrams(SimulatedNode from, SimulatedNode to) {
        return network.captured().stream()
                .filter(each -> each.from().equals(from.address) && each.to().equals(to.address))
                .map(SimulatedNetwork.Captured::content)
                .filter(bytes -> bytes[Datagram.TYPE_AT] >= Datagram.DATA && bytes.length > 190)
                .count();
    }

    @Test
    void allPeriodicWorkSharesOneWakeUpASecond() {
        Set<Long> wakeUps = new TreeSet<>();
        long end = network.now() + 100 * SECOND;
        while (network.now() < end) {
            wakeUps.add(hub.core.wakeAt());
            network.runFor(SECOND / 100);
        }

        assertTrue(wakeUps.size() <= 125, wakeUps.size() + " in 100 s");
    }

    @Test
    void changesAreForwardedAtOnceAndRenewalsInOneBatch() {
        announceFiveMembers(1, 1);
        assertEquals(5, announcementDatagrams(hub, right));
        announceFiveMembers(2, 1);
        assertEquals(5, announcementDatagrams(hub, right));
        network.runFor(70 * SECOND);
        assertEquals(6, announcementDatagrams(hub, right));
        announceFiveMembers(3, 2);
        assertEquals(11, announcementDatagrams(hub, right));
    }

    @Test
    void anIdleLinkCostsUnderAMegabyteADayAndAddressesAreRenewedHourly() {
        MeshStatus.Sent before = left.core.status().sent();
        for (int hour = 1; hour <= 2; hour++) { // the last change, its relay, was announced in the first two seconds
            network.runFor(hour * 3_600 * SECOND - network.now());
            assertEquals(hour - 1, announcementDatagrams(left, hub));
            network.runFor(5 * SECOND);
            assertEquals(hour, announcementDatagrams(left, hub));
        }
        network.runFor(795 * SECOND); // completes two hours
        MeshStatus.Sent after = left.core.status().sent();

        long bytesPerDay =
                12 * (after.bytes() - before.bytes() + IP_AND_UDP_BYTES * (after.datagrams() - before.datagrams()));
        assertTrue(bytesPerDay > 500_000 && bytesPerDay < 1_000_000, bytesPerDay + " bytes");
        assertEquals(List.of(), hub.left);
        left.send(right, new byte[1]); // the first announcement of the receiver has expired by now
        network.runUntil(() -> !right.received.isEmpty(), 5 * SECOND);
    }

    /** Handshakes would add to the load that has made the peer slow. */
    @Test
    void aPeerThatAlwaysAnswersLateIsNotDoubted() {
        network.paths(0, 2_500, 0);
        for (int message = 0; message < 30; message++) {
            left.send(hub, new byte[1]);
            hub.send(left, new byte[1]);
            network.runFor(6 * SECOND);
        }
        long before = hellos();
        network.runFor(100 * SECOND); // between two changes of keys
        assertEquals(before, hellos());
        assertEquals(List.of(), hub.left);
    }

    private long hellos() {
        return network.captured().stream()
                .filter(each -> each.from().equals(left.address) && each.to().equals(hub.address))
                .filter(each -> each.content()[Datagram.TYPE_AT] == Datagram.HELLO)
                .count();
    }

    @Test
    void aNodeWhoseClockIsSetAnnouncesItselfAgain() {
        left.clockErrorMillis = -15 * 60_000;
        network.runFor(2 * SECOND);
        assertEquals(1, announcementDatagrams(left, hub));
    }

    @Test
    void anAnnouncementIsValidFromTenMinutesBeforeItsIssueFor110MinutesAfter() {
        Announcement issued = announcement(10, 1, 1);
        for (int minutes : List.of(-11, -10, 110, 111)) {
            assertEquals(
                    minutes == -10 || minutes == 110,
                    issued.holds(left.epochMillis() + minutes * 60_000L, new Ed25519Verifier(1)));
        }
    }
}
