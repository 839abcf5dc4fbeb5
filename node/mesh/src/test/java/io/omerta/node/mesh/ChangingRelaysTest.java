package io.omerta.node.mesh;

import static io.omerta.node.mesh.SimulatedNetwork.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.mesh.SimulatedNetwork.Kind;
import io.omerta.node.relay.RelayLimits;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node behind a router stays reachable while it and its relays begin anew, fill up or change their minds. */
class ChangingRelaysTest {
    private static final long MINUTE = 60 * SECOND;
    private static final MeshSettings NO_RELAY = MeshSettings.DEFAULT.relaying(RelayLimits.OFF);

    /** Asks nobody but whom it is told to. */
    private static final MeshSettings SHY = new MeshSettings(List.of(), 0, 1024, 1024, 60, 30, 1452, RelayLimits.OFF);

    private final SimulatedNetwork network = new SimulatedNetwork(Long.getLong("omerta.fuzz.seed", 1));
    private final List<SimulatedNode> relays = new ArrayList<>();

    private void relays(int count, MeshSettings settings) {
        for (int i = 0; i < count; i++) {
            SimulatedNode relay = SimulatedNode.at(network, null, "9.0." + i + ".1", 10 + i, settings);
            relays.forEach(relay::knows);
            relays.add(relay);
        }
        network.runFor(5 * SECOND);
    }

    private SimulatedNode behind(int number, Kind router, MeshSettings settings) {
        return SimulatedNode.at(
                network, network.nat("8.0." + number + ".1", router, null), "10." + number + ".0.1", number, settings);
    }

    /** It looks for nobody, so others reach it through its own relays or not at all. */
    private SimulatedNode hidden(int number) {
        SimulatedNode node = behind(number, Kind.SYMMETRIC, SHY);
        relays.forEach(node::knows);
        network.runFor(20 * SECOND);
        return node;
    }

    private List<SimulatedNode> relaysOf(SimulatedNode node) {
        List<PeerId> named = node.core.status().relays();
        return relays.stream().filter(relay -> named.contains(relay.id())).toList();
    }

    private void assertThatANewcomerReaches(SimulatedNode node) {
        SimulatedNode newcomer = behind(99, Kind.SYMMETRIC, SHY).knows(relays.get(relays.size() - 1));
        network.runFor(5 * SECOND);
        int before = node.received.size();
        assertTrue(newcomer.send(node, new byte[10]));
        network.runUntil(() -> node.received.size() > before, 20 * SECOND);
    }

    @Test
    void relaysThatHaveCrashedAreAskedAgain() {
        relays(3, MeshSettings.DEFAULT);
        SimulatedNode node = hidden(1);
        assertEquals(2, relaysOf(node).size());

        relays.replaceAll(SimulatedNode::restarted);
        relays.forEach(relay -> relays.stream().filter(other -> other != relay).forEach(relay::knows));
        network.runFor(2 * MINUTE);

        assertThatANewcomerReaches(node);
    }

    @Test
    void relaysThatAreTurnedOffAreReplaced() {
        relays(4, MeshSettings.DEFAULT);
        SimulatedNode node = hidden(1);

        relaysOf(node).forEach(relay -> relay.core.relay(RelayLimits.OFF));
        network.runFor(2 * MINUTE);

        assertThatANewcomerReaches(node);
    }

    @Test
    void relaysAtWhichAllIsUsedUpAreReplaced() {
        relays(6, MeshSettings.DEFAULT.relaying(new RelayLimits(true, 128, 64, 1 << 20, 200_000, Duration.ofHours(1))));
        SimulatedNode node = hidden(1);
        SimulatedNode other = behind(2, Kind.SYMMETRIC, SHY).knows(relays.get(0));
        network.runFor(5 * SECOND);

        for (int i = 0; i < 60; i++) {
            other.send(node, new byte[10_000]);
            network.runFor(5 * SECOND);
        }
        network.runFor(MINUTE);

        assertEquals(60, node.received.size());
    }

    @Test
    void bothEndsKnowWhenTheOnlyRelayIsUsedUpAndMeetAgainWhenItsOperatorAllowsMore() {
        relays(3, NO_RELAY);
        SimulatedNode relay = relays.get(0);
        relay.core.relay(new RelayLimits(true, 128, 64, 1 << 20, 200_000, Duration.ofHours(1)));
        SimulatedNode node = hidden(1);
        SimulatedNode other = behind(2, Kind.SYMMETRIC, SHY).knows(relay);
        network.runFor(5 * SECOND);
        other.send(node, new byte[300_000]);
        network.runFor(2 * MINUTE);
        assertEquals(relay.id(), seen(other, node).usedUpRelay());
        assertEquals(relay.id(), seen(node, other).usedUpRelay());
        assertNull(seen(other, node).path(), "a route is no address");

        relay.core.relay(RelayLimits.DEFAULT);

        network.runUntil(() -> other.reaches(node), 3 * MINUTE);
        assertNull(seen(other, node).usedUpRelay());
    }

    private static MeshStatus.Peer seen(SimulatedNode by, SimulatedNode peer) {
        return by.core.status().peers().stream()
                .filter(each -> each.peer().equals(peer.id()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void thoseWhoHaveMetANodeLeaveRoomAtItsRelayForTheNext() {
        relays(3, MeshSettings.DEFAULT.relaying(new RelayLimits(true, 4, 2, 1 << 20, 1 << 30, Duration.ofHours(1))));
        SimulatedNode node = behind(1, Kind.PORT_RESTRICTED, SHY);
        relays.forEach(node::knows);
        for (int number = 30; number < 38; number++) {
            SimulatedNode caller = behind(number, Kind.PORT_RESTRICTED, SHY);
            relays.forEach(caller::knows);
            network.runFor(MINUTE);

            caller.send(node, new byte[1]);

            network.runUntil(() -> node.reaches(caller), 20 * SECOND);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PORT_RESTRICTED", "SYMMETRIC", "ADDRESS_RESTRICTED"})
    void whatTheRouterStillLetsInAfterARestartDoesNotMakeANodeThinkItOpen(Kind router) {
        relays(4, MeshSettings.DEFAULT);
        SimulatedNode before = behind(1, router, NO_RELAY).knows(relays.get(0));
        network.runFor(MINUTE);
        before.stop();

        SimulatedNode node = before.restarted();
        network.runFor(5 * SECOND);
        node.knows(relays.get(0));
        network.runFor(MINUTE);

        assertEquals(2, relaysOf(node).size());
        assertThatANewcomerReaches(node);
    }

    @Test
    void whoHasCalledAnotherAsAFavourIsNotSurprisedToHearFromIt() {
        relays(3, MeshSettings.DEFAULT);
        SimulatedNode node = behind(1, Kind.PORT_RESTRICTED, SHY);
        relays.forEach(node::knows);
        network.runFor(6 * MINUTE);
        SimulatedNode stranger = SimulatedNode.at(network, null, "7.0.0.1", 50, SHY);
        relays.get(0)
                .sendRaw(
                        node,
                        MessageKind.CONTROL,
                        Control.of(Control.CALL, 1, 0, List.of(stranger.address))
                                .encode());
        network.runFor(SECOND);

        stranger.core.bootstrap(network.now(), node.core.status().announced().get(0), anybody -> true);

        network.runUntil(() -> node.reaches(stranger), 5 * SECOND);
        assertEquals(NatType.PORT_RESTRICTED, node.core.status().ipv4().type());
    }

    /** As a machine in a cloud, which does not know its own address. */
    @Test
    void aFirstContactBehindAnOpenRouterStaysARelayWhenNobodyNewComes() {
        SimulatedNode cloud = behind(10, Kind.FULL_CONE, MeshSettings.DEFAULT);
        cloud.core.bootstrap(network.now(), SimulatedNetwork.address("9.9.9.9", 1), anybody -> true); // opens the port
        network.runFor(SECOND);
        List<SimulatedNode> members = List.of(behind(1, Kind.SYMMETRIC, NO_RELAY), behind(2, Kind.SYMMETRIC, NO_RELAY));
        members.forEach(member ->
                member.core.bootstrap(network.now(), SimulatedNetwork.address("8.0.10.1", 20_000), anybody -> true));
        network.runUntil(() -> members.get(0).reaches(members.get(1)), 20 * SECOND);

        network.runFor(90 * MINUTE);

        assertTrue(members.get(0).reaches(members.get(1)));
        assertEquals(List.of(), members.get(0).left);
    }

    @Test
    void nobodyBecomesARelayBySayingSo() {
        relays(3, MeshSettings.DEFAULT);
        SimulatedNode node = behind(1, Kind.SYMMETRIC, NO_RELAY).knows(relays.get(0));
        network.runFor(20 * SECOND);
        SimulatedNode liar =
                SimulatedNode.at(network, null, "7.0.0.1", 50, NO_RELAY).knows(relays.get(0));
        network.runUntil(() -> liar.reaches(node), 20 * SECOND);
        network.runFor(20 * SECOND);
        Announcement bait = Announcement.issue(
                SimulatedNode.identity(51).signer(),
                new byte[32],
                List.of(),
                List.of(liar.id()),
                1,
                liar.epochMillis());
        liar.sendRaw(node, MessageKind.ANNOUNCEMENTS, PeerBook.encode(List.of(bait)));
        network.runFor(5 * SECOND);

        liar.sendRaw(
                node,
                MessageKind.CONTROL,
                Control.of(Control.RESERVED, 0, 60_000).encode());
        network.runFor(SECOND);

        assertFalse(node.core.status().relays().contains(liar.id()));
    }
}
