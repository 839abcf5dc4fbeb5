package io.omerta.node.mesh;

import static io.omerta.node.mesh.SimulatedNetwork.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.mesh.SimulatedNetwork.Kind;
import io.omerta.node.mesh.SimulatedNetwork.Nat;
import io.omerta.node.relay.RelayLimits;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes behind simulated routers, and three public ones in different networks that they know. */
class TraversalTest {
    private static final MeshSettings NO_RELAY = MeshSettings.DEFAULT.relaying(RelayLimits.OFF);

    private final SimulatedNetwork network = new SimulatedNetwork(1);
    private final List<SimulatedNode> relays = new ArrayList<>();

    private void relays(MeshSettings settings) {
        for (String ip : List.of("192.0.2.1", "198.51.100.1", "203.0.113.1")) {
            SimulatedNode relay = SimulatedNode.at(network, null, ip, 10 + relays.size(), settings);
            relays.forEach(relay::knows);
            relays.add(relay);
        }
        network.runFor(2 * SECOND);
    }

    private SimulatedNode member(int number, @Nullable Nat nat, String ip) {
        SimulatedNode node = SimulatedNode.at(network, nat, ip, number, NO_RELAY);
        relays.forEach(node::knows);
        return node;
    }

    /** @param router what the node is behind, or "PUBLIC" */
    private SimulatedNode behind(int number, String router) {
        String outside = "8.0." + number + ".1";
        return router.equals("PUBLIC")
                ? member(number, null, outside)
                : member(number, network.nat(outside, Kind.valueOf(router), null), "10." + number + ".0.1");
    }

    private static boolean isDirect(SimulatedNode from, SimulatedNode to) {
        return from.reaches(to) && !StandIn.isRoute(from.core.path(to.id()));
    }

    private void exchange(SimulatedNode a, SimulatedNode b) {
        int before = a.received.size() + b.received.size();
        assertTrue(a.send(b, new byte[3000]));
        assertTrue(b.send(a, new byte[3000]));
        network.runUntil(() -> a.received.size() + b.received.size() == before + 2, 5 * SECOND);
    }

    private static Stream<Arguments> pairs() {
        List<String> kinds = List.of("PUBLIC", "FULL_CONE", "ADDRESS_RESTRICTED", "PORT_RESTRICTED", "SYMMETRIC");
        List<Arguments> pairs = new ArrayList<>();
        kinds.forEach(first -> kinds.forEach(second ->
                pairs.add(Arguments.of(first, second, !(first.equals("SYMMETRIC") && second.equals("SYMMETRIC"))))));
        pairs.add(Arguments.of("SYMMETRIC_IN_ORDER", "PORT_RESTRICTED", true));
        return pairs.stream();
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void everyPairIsConnectedAndDirectlySoWhereverItCanBe(String first, String second, boolean direct) {
        relays(MeshSettings.DEFAULT);
        SimulatedNode a = behind(1, first);
        SimulatedNode b = behind(2, second);
        network.runUntil(() -> a.reaches(b) && b.reaches(a), 10 * SECOND);
        exchange(a, b);
        if (direct) {
            network.runUntil(() -> isDirect(a, b) && isDirect(b, a), 40 * SECOND);
        }
        exchange(a, b);
        network.runFor(50 * SECOND);
        assertEquals(direct, isDirect(a, b));
        assertEquals(direct, isDirect(b, a));
        exchange(a, b);
        assertEquals(List.of(), a.left);
        assertEquals(List.of(), b.left);
    }

    /** One of them has IPv4 only, the other IPv6 only; of the three that they know, one has both. */
    @ParameterizedTest
    @ValueSource(strings = {"PUBLIC", "FULL_CONE", "ADDRESS_RESTRICTED", "PORT_RESTRICTED", "SYMMETRIC"})
    void whoSharesNoFamilyIsConnectedThroughOneThatHasBoth(String router) {
        relays(MeshSettings.DEFAULT.relaying(new RelayLimits(true, 128, 64, 1 << 20, 1L << 30, Duration.ofMinutes(1))));
        relays.get(2).alsoAt("2001:db8:2::1");
        SimulatedNode a = behind(1, router);
        SimulatedNode c = member(3, null, "2001:db8:4::1");
        network.runFor(200 * SECOND); // who needs no relay in its own family has none by now
        SimulatedNode b = member(2, null, "2001:db8:3::1");
        network.runUntil(() -> a.reaches(b) && b.reaches(a), 30 * SECOND);
        exchange(a, b);
        assertEquals(relays.get(2).id(), relayOf(a, b));
        network.runFor(200 * SECOND);
        exchange(a, b);
        assertTrue(isDirect(b, c) && a.reaches(c));
        assertEquals(List.of(), a.left);
        assertEquals(List.of(), b.left);
    }

    /** The first attempt to meet fails; in the second, the router lets in what comes from all 256 ports. */
    @ParameterizedTest
    @ValueSource(strings = {"FULL_CONE", "ADDRESS_RESTRICTED"})
    void manyWaysThatOpenAtOnceCauseNoStorm(String router) {
        network.paths(0, 20, 15);
        relays(MeshSettings.DEFAULT);
        SimulatedNode a = behind(1, router);
        SimulatedNode b = behind(2, "SYMMETRIC");
        Predicate<SimulatedNetwork.Captured> direct = datagram -> Stream.of(datagram.from(), datagram.to())
                .allMatch(end -> end.getAddress().getAddress()[0] == 8);
        long blockedUntil = network.now() + 7 * SECOND;
        network.swallow(direct.and(datagram -> network.now() < blockedUntil));
        network.capture(true);

        network.runFor(60 * SECOND);

        assertTrue(isDirect(a, b) && isDirect(b, a));
        long datagrams = network.captured().stream().filter(direct).count();
        assertTrue(datagrams > 256 && datagrams < 5000, datagrams + " datagrams");
        exchange(a, b);
    }

    @Test
    void bothSidesOfOneRouterMeetInside() {
        relays(MeshSettings.DEFAULT);
        Nat nat = network.nat("8.0.1.1", Kind.SYMMETRIC, null);
        SimulatedNode a = member(1, nat, "10.1.0.1");
        SimulatedNode b = member(2, nat, "10.1.0.2");
        network.runUntil(() -> isDirect(a, b) && isDirect(b, a), 20 * SECOND);
        assertEquals(b.address, a.core.path(b.id()));
        exchange(a, b);
    }

    @Test
    void oneRouterBehindAnotherIsCrossedLikeOne() {
        relays(MeshSettings.DEFAULT);
        Nat outer = network.nat("8.0.1.1", Kind.PORT_RESTRICTED, null);
        Nat inner = network.nat("100.64.0.1", Kind.PORT_RESTRICTED, outer);
        SimulatedNode a = member(1, inner, "10.1.0.1");
        SimulatedNode b = behind(2, "PORT_RESTRICTED");
        network.runUntil(() -> isDirect(a, b) && isDirect(b, a), 20 * SECOND);
        exchange(a, b);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PORT_RESTRICTED", "SYMMETRIC"})
    void aNodeThatMovesIsReachedThroughARelayAndThenDirectlyAgain(String other) {
        relays(MeshSettings.DEFAULT);
        Nat nat = network.nat("8.0.1.1", Kind.PORT_RESTRICTED, null);
        SimulatedNode a = member(1, nat, "10.1.0.1");
        SimulatedNode b = behind(2, other);
        network.runUntil(() -> isDirect(a, b) && isDirect(b, a), 60 * SECOND);
        nat.rebind();
        a.core.networkChanged(network.now());
        b.send(a, new byte[10]);
        a.send(b, new byte[10]);
        network.runUntil(() -> a.received.size() == 1 && b.received.size() == 1, 2 * SECOND);
        network.runUntil(() -> isDirect(a, b) && isDirect(b, a), 60 * SECOND);
        assertEquals(List.of(), a.left);
        assertEquals(List.of(), b.left);
    }

    @Test
    void whenARelayDiesAnotherTakesOver() {
        relays(MeshSettings.DEFAULT);
        SimulatedNode a = behind(1, "SYMMETRIC");
        SimulatedNode b = behind(2, "SYMMETRIC");
        network.runUntil(() -> a.reaches(b) && b.reaches(a), 10 * SECOND);
        network.runFor(30 * SECOND);
        PeerId used = relayOf(a, b);
        SimulatedNode relay = relays.stream()
                .filter(node -> node.id().equals(used))
                .findFirst()
                .orElseThrow();
        network.plug(relay.address, false);
        a.send(b, new byte[10]);
        b.send(a, new byte[10]);
        network.runUntil(() -> a.received.size() == 1 && b.received.size() == 1, 30 * SECOND);
        assertNotEquals(used, relayOf(a, b));
        assertEquals(List.of(), a.left.stream().filter(b.id()::equals).toList());
    }

    private static @Nullable PeerId relayOf(SimulatedNode from, SimulatedNode to) {
        return from.core.status().peers().stream()
                .filter(peer -> peer.peer().equals(to.id()))
                .findFirst()
                .map(MeshStatus.Peer::relay)
                .orElse(null);
    }

    @Test
    void aRelayThatCarriesNothingIsLeftForAnother() {
        relays(MeshSettings.DEFAULT);
        SimulatedNode deaf = relays.get(0);
        network.swallow(datagram ->
                datagram.to().equals(deaf.address) && datagram.content()[Datagram.TYPE_AT] == Datagram.RELAYED);
        SimulatedNode a = behind(1, "SYMMETRIC");
        SimulatedNode b = behind(2, "SYMMETRIC");
        network.runUntil(() -> a.reaches(b) && b.reaches(a), 30 * SECOND);
        assertNotEquals(deaf.id(), relayOf(a, b));
        exchange(a, b);
    }

    @Test
    void withoutRelaysTwoSymmetricRoutersKeepTheirNodesApart() {
        relays(NO_RELAY);
        SimulatedNode a = behind(1, "SYMMETRIC");
        SimulatedNode b = behind(2, "SYMMETRIC");
        network.runFor(60 * SECOND);
        assertFalse(a.reaches(b) || b.reaches(a));
        assertEquals(List.of(), a.core.status().relays());
        assertEquals(0, relays.get(0).core.status().relay().routes());
    }

    @Test
    void aRelayPassesNothingOnThatComesFromElsewhere() {
        relays(MeshSettings.DEFAULT);
        SimulatedNode a = behind(1, "SYMMETRIC");
        SimulatedNode b = behind(2, "SYMMETRIC");
        network.runUntil(() -> a.reaches(b) && b.reaches(a), 10 * SECOND);
        network.capture(true);
        a.send(b, new byte[10]);
        network.runFor(SECOND);
        SimulatedNetwork.Captured carried = network.captured().stream()
                .filter(datagram -> datagram.content()[Datagram.TYPE_AT] == Datagram.RELAYED)
                .findFirst()
                .orElseThrow();
        assertEquals(1, passedOn(carried));
        network.inject(SimulatedNetwork.address("203.0.113.66", 66), carried.to(), carried.content());
        network.runFor(SECOND);
        assertEquals(1, passedOn(carried));
        network.inject(carried.from(), carried.to(), carried.content());
        network.runFor(SECOND);
        assertEquals(2, passedOn(carried));
    }

    private long passedOn(SimulatedNetwork.Captured carried) {
        return network.captured().stream()
                .filter(datagram ->
                        datagram.from().equals(carried.to()) && Arrays.equals(datagram.content(), carried.content()))
                .count();
    }

    @Test
    void whateverHelpIsAskedForNothingBreaks() {
        relays(MeshSettings.DEFAULT);
        SimulatedNode a = behind(1, "PORT_RESTRICTED");
        network.runFor(5 * SECOND);
        Random random = new Random(1);
        SimulatedNode relay = relays.get(0);
        for (int i = 0; i < 2000; i++) {
            byte[] message = new byte[random.nextInt(100)];
            random.nextBytes(message);
            if (message.length > 11 && i % 2 == 0) {
                message = Control.of(
                                (byte) (1 + random.nextInt(11)), random.nextInt(3), random.nextInt(1 << 16), a.id())
                        .encode();
            }
            a.core.queue(network.now(), relay.id(), message, MessageKind.encode(MessageKind.CONTROL, message));
            network.runFor(1_000_000);
        }
        network.runFor(10 * SECOND);
        exchange(a, relay);
    }
}
