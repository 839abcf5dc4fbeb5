package io.omerta.node.mesh;

import static io.omerta.node.mesh.SimulatedNetwork.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.KeyPair;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom a node reaches while members come and go, in networks that are larger than its number of neighbours. */
class ChangingMembersTest {
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;
    private static final int NEIGHBOURS = 4;
    private static final InetSocketAddress NOWHERE = SimulatedNetwork.address("203.0.113.1", 53);

    private final SimulatedNetwork network = new SimulatedNetwork(Long.getLong("omerta.fuzz.seed", 1));
    private final SimulatedNode first = node(1, NEIGHBOURS);

    /** A public node in a network of its own. */
    private SimulatedNode node(int number, int neighbours) {
        return SimulatedNode.at(
                network,
                null,
                "8.0." + number + ".1",
                number,
                new MeshSettings(List.of(), neighbours, 1024, 1024, 60, 30, 1452));
    }

    /** Nodes that come one after another, and have been told of the first one. */
    private List<SimulatedNode> join(int from, int count, int neighbours) {
        List<SimulatedNode> nodes = new ArrayList<>();
        for (int number = from; number < from + count; number++) {
            nodes.add(node(number, neighbours).knows(first));
            network.runFor(2 * SECOND);
        }
        return nodes;
    }

    /** A member says that so many names are where nobody answers. */
    private void announceFreeNames(SimulatedNode member, int count) {
        for (int sent = 0; sent < count; sent += PeerBook.SAMPLE) {
            List<Announcement> names = IntStream.range(0, PeerBook.SAMPLE)
                    .mapToObj(unused -> freeName(member.epochMillis()))
                    .toList();
            member.sendRaw(first, MessageKind.ANNOUNCEMENTS, PeerBook.encode(names));
            network.runFor(SECOND / 2);
        }
    }

    private Announcement freeName(long nowMillis) {
        byte[] secret = new byte[32];
        network.random.nextBytes(secret);
        return Announcement.issue(
                new Ed25519Signer(KeyPair.ofPrivateKey(secret)), secret, List.of(NOWHERE), List.of(), 1, nowMillis);
    }

    @Test
    void neighboursThatHaveGoneAreReplaced() {
        List<SimulatedNode> early = join(10, NEIGHBOURS, NEIGHBOURS);
        SimulatedNode staying = join(2, 1, NEIGHBOURS).get(0);
        join(20, 8, 0); // they ask nobody but the first
        network.runFor(MINUTE);

        early.forEach(network::detach);
        network.runFor(3 * MINUTE);

        assertEquals(NEIGHBOURS, staying.core.peers().size());
    }

    @Test
    void aNewcomerFindsThoseWhoAreThereAmongManyNamesThatAreNot() {
        announceFreeNames(join(10, 6, NEIGHBOURS).get(0), 320);

        SimulatedNode newcomer = node(2, NEIGHBOURS).knows(first);

        network.runUntil(() -> newcomer.core.peers().size() >= NEIGHBOURS, 5 * SECOND);
    }

    @Test
    void aNodeThatLacksNeighboursIsNoWeaponAgainstAThirdParty() {
        SimulatedNode liar = join(10, 1, 0).get(0);
        announceFreeNames(liar, 320);
        network.capture(true);

        network.runFor(10 * MINUTE);

        long datagrams = network.captured().stream()
                .filter(datagram -> datagram.to().equals(NOWHERE))
                .count();
        assertTrue(datagrams > 0 && datagrams < 2 * 600, datagrams + " datagrams in 600 seconds");
        assertTrue(first.core.status().peers().size() <= 2 * NEIGHBOURS, "names that never answered are given up");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 26})
    void aNodeThatWasOffFindsTheOthersThoughWhoInvitedItHasGone(int hours) {
        List<SimulatedNode> nodes = join(10, 2, NEIGHBOURS);
        SimulatedNode other = nodes.get(1);
        network.runFor(10 * SECOND);
        first.stop();
        byte[] stored = nodes.get(0).core.remember();
        nodes.get(0).stop();
        other.stop();
        network.runFor(hours * HOUR);
        SimulatedNode forgetful = other.restarted(); // so it is not the one that finds the other

        SimulatedNode back = nodes.get(0).restarted().knows(first);
        back.core.recall(network.now(), stored);

        network.runUntil(() -> back.reaches(forgetful), 5 * SECOND);
    }

    @Test
    void aStartWithoutAnyNetworkLosesNothingOfWhatWasStored() {
        List<SimulatedNode> nodes = join(10, 2, NEIGHBOURS);
        network.runFor(10 * SECOND);
        first.stop();
        nodes.get(1).stop();
        SimulatedNode alone = nodes.get(0).backAfter(2 * HOUR);
        network.runFor(2 * HOUR);

        SimulatedNode back = alone.backAfter(HOUR);
        SimulatedNode other = nodes.get(1).restarted();

        network.runUntil(() -> back.reaches(other), 5 * SECOND);
    }

    @Test
    void whatIsStoredAreThoseWhoWereMet() {
        List<SimulatedNode> met = join(10, 3, NEIGHBOURS);
        announceFreeNames(met.get(0), 320);

        assertTrue(PeerBook.decode(first.core.remember()).stream()
                .map(Announcement::peer)
                .toList()
                .containsAll(met.stream().map(SimulatedNode::id).toList()));
    }

    @Test
    void aNewcomerReachesEveryMemberAtOnce() {
        List<SimulatedNode> members = join(10, 50, 0);
        SimulatedNode newcomer = join(2, 1, 0).get(0);

        members.forEach(member -> newcomer.send(member, new byte[1]));
        network.runFor(10 * SECOND);

        assertEquals(
                50, members.stream().filter(node -> node.received.size() == 1).count());
    }

    @Test
    void aNodeThatHasMetAsManyAsItHasRoomForReachesSeveralNewOnesAtOnce() {
        SimulatedNode old = SimulatedNode.at(
                        network, null, "8.0.2.1", 2, new MeshSettings(List.of(), 0, 8, 1024, 60, 30, 1452))
                .knows(first);
        List<SimulatedNode> gone = join(10, 7, 0);
        gone.forEach(node -> node.knows(old));
        network.runFor(5 * SECOND);
        gone.forEach(SimulatedNode::stop);
        List<SimulatedNode> fresh = join(20, 3, 0);

        fresh.forEach(node -> old.send(node, new byte[1]));

        network.runUntil(() -> fresh.stream().allMatch(node -> node.received.size() == 1), 10 * SECOND);
    }

    /** As after a sleep, which a host's steady clock leaves out, or when a small computer learns the time. */
    @ParameterizedTest
    @ValueSource(ints = {-3, 3})
    void aNodeWhoseClockIsSetIsFoundAtOnce(int errorHours) {
        SimulatedNode node = node(10, 0).restarted(errorHours * 3_600_000L).knows(first);
        network.runFor(MINUTE);

        node.clockErrorMillis = 0;
        network.runFor(2 * SECOND);

        SimulatedNode newcomer = join(2, 1, NEIGHBOURS).get(0);
        network.runUntil(() -> newcomer.reaches(node), 5 * SECOND);
    }

    @Test
    void whoFindsNoRoomAtItsInviterIsToldOfOthersAndAsksRarely() {
        SimulatedNode full =
                SimulatedNode.at(network, null, "8.0.2.1", 2, new MeshSettings(List.of(), 0, 3, 1024, 60, 30, 1452));
        List<SimulatedNode> early = List.of(
                node(10, 0).knows(full), node(11, 0).knows(full), node(12, 0).knows(full));
        network.runFor(10 * SECOND);

        SimulatedNode late = node(20, NEIGHBOURS).knows(full);

        network.runUntil(() -> early.stream().allMatch(late::reaches), 5 * SECOND);
        network.runFor(10 * MINUTE);
        long visits = full.core.drops(Drop.NO_ROOM);
        assertTrue(visits > 5 && visits < 25, visits + " visits in ten minutes");
        assertEquals(List.of(), full.left);

        early.get(0).stop();
        network.runUntil(() -> full.reaches(late), 90 * SECOND);
    }

    @Test
    void numbersFromAClockThatWasAheadHideANodeForAnHourAtMost() {
        SimulatedNode node = node(10, 0).restarted(10 * 3_600_000L).knows(first);
        network.runFor(MINUTE);
        node.clockErrorMillis = 0;
        network.runFor(MINUTE);
        node.stop();
        network.runFor(HOUR);
        SimulatedNode back = node.restarted().knows(first);
        network.runFor(10 * SECOND);

        SimulatedNode newcomer = join(2, 1, NEIGHBOURS).get(0);

        network.runUntil(() -> newcomer.reaches(back), 5 * SECOND);
    }

    @Test
    void membersAreKnownThatAreNoNeighbours() {
        SimulatedNode other = join(10, 1, 0).get(0);
        SimulatedNode node = join(2, 1, 0).get(0);

        assertEquals(List.of(first.id()), node.core.peers());
        assertEquals(List.of(first.id(), other.id()), node.core.members());
    }

    @Test
    void whoIsBackAfterACrashIsToldOfTheOthers() {
        SimulatedNode other = join(10, 1, 0).get(0);
        SimulatedNode crashed = join(2, 1, NEIGHBOURS).get(0);
        network.runFor(10 * SECOND);
        network.plug(crashed.address, false);
        other.stop();
        SimulatedNode forgetful = other.restarted().knows(first);
        network.runFor(5 * SECOND);
        network.plug(crashed.address, true);

        SimulatedNode back = crashed.restarted().knows(first);

        network.runUntil(() -> back.reaches(forgetful), 5 * SECOND);
    }
}
