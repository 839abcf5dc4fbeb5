package io.omerta.node.mesh.homes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.mesh.Obstacle;
import io.omerta.node.mesh.TcpOutcome;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The networks that people start with: two or three members, of which at most one is public. */
class SmallNetworksTest {
    private final Internet internet = new Internet(1);

    private Computer at(Site.Nat nat) {
        return internet.computer(internet.site(nat));
    }

    private void assertConnectedAfter(long seconds) {
        internet.run(seconds);
        assertEquals(List.of(), internet.failingPairs());
    }

    @Test
    void aHouseholdWithAForwardedPortStaysConnectedToAnotherHome() {
        Site home = internet.site(Site.Nat.SYMMETRIC);
        home.forwarding = Site.Forwarding.UDP;
        Computer desktop = internet.computer(home);
        at(Site.Nat.SYMMETRIC).invitedBy(desktop);
        assertConnectedAfter(14 * 60);
        internet.computer(home).invitedBy(desktop);
        for (int check = 0; check < 60; check++) {
            assertConnectedAfter(170);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, PORT_PRESERVING",
        "2, PORT_PRESERVING",
        "3, PORT_PRESERVING",
        "4, RENUMBERING",
        "5, RENUMBERING",
        "6, RENUMBERING"
    })
    void onePublicMemberSufficesForADirectPathThroughASymmetricNat(long seed, Site.Nat nat) {
        Internet world = new Internet(seed);
        Computer server = world.computer(world.site(Site.Nat.NONE));
        Computer home = world.computer(world.site(nat)).invitedBy(server);
        Computer mobile = world.computer(world.site(Site.Nat.SYMMETRIC)).invitedBy(server);
        world.run(120);
        assertEquals(List.of("direct", "direct"), List.of(home.pathTo(mobile), mobile.pathTo(home)));
    }

    @ParameterizedTest
    @CsvSource({"PORT_PRESERVING, direct", "SYMMETRIC, apart"})
    void twoHomesMeetByCallingEachOtherIfTheirRoutersKeepThePort(Site.Nat nat, String path) {
        Computer ann = at(nat);
        Computer bob = at(nat).invitedBy(ann);
        internet.run(600);
        Obstacle obstacle = bob.core().obstacles().get(0);
        assertEquals(Obstacle.Cause.NO_ANSWER, obstacle.cause());
        assertEquals(ann.publicAddress(), obstacle.tried().get(0).address());
        assertEquals(600, obstacle.tried().get(0).silentNanos() / 1e9, 2);
        ann.connect(bob);
        internet.run(2);
        assertEquals(path, ann.pathTo(bob));
        internet.run(3 * 3600);
        assertEquals(path, bob.pathTo(ann));
        assertEquals(path.equals("direct"), bob.core().obstacles().isEmpty());
    }

    @Test
    void tcpIsUsedOnlyWhileUdpIsBlocked() {
        Computer server = at(Site.Nat.NONE);
        Computer office = at(Site.Nat.SYMMETRIC);
        office.site.blocksUdp = true;
        office.invitedBy(server);
        internet.run(2);
        assertEquals("apart", office.pathTo(server));
        internet.run(3);
        assertEquals("direct", office.pathTo(server));
        for (boolean blocked : new boolean[] {true, false, true}) {
            office.site.blocksUdp = blocked;
            assertConnectedAfter(140);
            for (Computer end : internet.computers) {
                assertEquals(blocked, end.core().status().peers().get(0).tcp());
            }
        }
    }

    /** Each key renewal goes to both addresses, and may leave the two ends of a link on different ones. */
    @Test
    void relayingDoesNotPauseBetweenMembersWithBothIpVersions() {
        List<Site> sites = Stream.of(Site.Nat.NONE, Site.Nat.FULL_CONE, Site.Nat.SYMMETRIC)
                .map(internet::site)
                .toList();
        sites.forEach(site -> site.ipv6 = true);
        sites.get(2).blocksUdp = true;
        Computer server = internet.computer(sites.get(0));
        Computer home = internet.computer(sites.get(1)).invitedBy(server);
        Computer office = internet.computer(sites.get(2)).invitedBy(server);
        internet.run(30);
        assertEquals("relayed", home.pathTo(office));
        for (int second = 0; second < 3_600; second += 3) {
            office.heardFrom.clear();
            home.program.send(office.member);
            internet.run(3);
            assertEquals(Set.of(home.member), office.heardFrom, "in second " + second);
        }
    }

    @Test
    void aCalledMemberCountsAsConnectedOnAnotherPath() {
        Computer ann = at(Site.Nat.NONE);
        Computer bob = at(Site.Nat.NONE);
        InetSocketAddress called = bob.publicAddress();
        ann.connect(bob);
        assertFalse(ann.core().isConnectedTo(called));
        internet.run(5);
        bob.moveTo(internet.site(Site.Nat.SYMMETRIC));
        internet.run(60);
        assertTrue(ann.core().isConnectedTo(called));
        bob.powerOff();
        internet.run(60);
        assertFalse(ann.core().isConnectedTo(called));
    }

    @Test
    void aDownloadResumesSoonAfterTheRouterGetsANewAddress() {
        Computer server = at(Site.Nat.NONE);
        Computer home = at(Site.Nat.PORT_PRESERVING).invitedBy(server);
        for (int phase = 0; phase < 10; phase++) {
            internet.run(20 + phase);
            for (int message = 0; message < 30; message++) {
                server.program.send(home.member);
                internet.runUntil(internet.now + Internet.SECOND / 20);
            }
            home.site.renumber();
            home.heardFrom.clear();
            server.program.send(home.member);
            internet.run(6);
            assertEquals(Set.of(server.member), home.heardFrom, "phase " + phase);
        }
    }

    @Test
    void aNodeDoesNotCallItsOwnLanAddressUntilItHasAnother() {
        Computer ann = at(Site.Nat.SYMMETRIC);
        Computer bob = at(Site.Nat.SYMMETRIC);
        bob.program.bootstrap(List.of("192.168.1.1:9999"));
        internet.run(60);
        assertEquals(0, bob.core().status().sent().datagrams());
        bob.moveTo(ann.site);
        assertConnectedAfter(2);
    }

    @Test
    void anInviteMadeWhileThePublicMemberIsOffWorksWhenItReturns() {
        Computer server = at(Site.Nat.NONE);
        Computer bob = at(Site.Nat.SYMMETRIC).invitedBy(server);
        internet.run(10);
        server.powerOff();
        internet.run(60);
        String invite = bob.program.invite(bob.publicAddress(), bob.addresses).toString();
        assertFalse(invite.contains(MeshProgram.id(server.member).toHex()), "only the inviter has a full id");
        at(Site.Nat.SYMMETRIC).invitedBy(bob);
        internet.run(60);
        server.start();
        assertConnectedAfter(60);
    }

    @Test
    void anInviteNamesANeighbourThatIsNotYetKnownToBePublic() {
        Computer founder = at(Site.Nat.RENUMBERING);
        founder.site.forwarding = Site.Forwarding.UDP;
        at(Site.Nat.NONE).invitedBy(founder);
        internet.run(60);
        Computer office = at(Site.Nat.SYMMETRIC);
        office.site.blocksUdp = true;
        office.invitedBy(founder);
        assertConnectedAfter(30);
    }

    @Test
    void aMemberBehindNatInvitesThroughItsPublicNeighbour() {
        Computer bob = at(Site.Nat.SYMMETRIC).invitedBy(at(Site.Nat.NONE));
        internet.run(10);
        at(Site.Nat.SYMMETRIC).invitedBy(bob);
        assertConnectedAfter(10);
    }

    @Test
    void publicRelaysReplaceThoseBehindNat() {
        Computer first = at(Site.Nat.NONE);
        List<Computer> homes = Stream.generate(
                        () -> at(Site.Nat.PORT_PRESERVING).invitedBy(first))
                .limit(3)
                .toList();
        internet.run(60);
        Computer second = at(Site.Nat.NONE).invitedBy(first);
        internet.run(900);
        for (Computer home : homes) {
            assertEquals(
                    Set.of(MeshProgram.id(first.member), MeshProgram.id(second.member)),
                    Set.copyOf(home.core().status().relays()));
        }
    }

    @Test
    void theDiagnosisFollowsTheEvidence() {
        Site modern = internet.site(Site.Nat.NONE);
        modern.ipv4 = false;
        modern.ipv6 = true;
        Computer bob = at(Site.Nat.PORT_PRESERVING);
        Supplier<Obstacle.Cause> cause = () -> {
            internet.run(10);
            return bob.core().obstacles().get(0).cause();
        };
        bob.program.bootstrap(List.of("10.0.0.7:9999"));
        assertEquals(Obstacle.Cause.PRIVATE_ADDRESSES, cause.get());
        bob.invitedBy(internet.computer(modern));
        assertEquals(Obstacle.Cause.OTHER_IP_VERSION, cause.get());
        bob.program.bootstrap(List.of("192.0.2.7:9999"));
        assertEquals(Obstacle.Cause.NO_ANSWER, cause.get());
        bob.core().tcpClosed(Site.address("192.0.2.7"), TcpOutcome.REFUSED);
        assertEquals(Obstacle.Cause.PORT_CLOSED, cause.get());
        bob.core().tcpClosed(Site.address("192.0.2.7"), TcpOutcome.NO_HANDSHAKE);
        assertEquals(Obstacle.Cause.NO_HANDSHAKE, cause.get());
        bob.program.setAddresses(List.of());
        assertEquals(Obstacle.Cause.NO_NETWORK, cause.get());
    }

    @Test
    void anInviteFromOutsideWorksInTheLanOfThePublicMember() {
        Site home = internet.site(Site.Nat.PORT_PRESERVING);
        home.forwarding = Site.Forwarding.UDP;
        Computer friend = at(Site.Nat.SYMMETRIC).invitedBy(internet.computer(home));
        internet.run(10);
        internet.computer(home).invitedBy(friend);
        assertConnectedAfter(10);
    }

    @Test
    void aForwardedPortIsFoundAlthoughItsOwnerHasNoUdp() {
        Computer server = at(Site.Nat.NONE);
        Computer office = at(Site.Nat.PORT_PRESERVING);
        office.site.blocksUdp = true;
        office.site.forwarding = Site.Forwarding.UDP_AND_TCP;
        office.invitedBy(server);
        at(Site.Nat.SYMMETRIC).invitedBy(server);
        internet.run(60);
        server.powerOff();
        assertConnectedAfter(110);
    }
}
