package io.omerta.node.udp.routers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.InviteLink;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The library on real sockets, with one inviter and no other member. */
class OrdinaryNetworksIT {
    private static final int HOME = 11;
    private Routers routers;

    @BeforeEach
    void build() throws IOException {
        String obstacle = Routers.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle);
        routers = new Routers(List.of("192.0.2.1", "192.0.2.2"));
        routers.addHome(HOME, Routers.Kind.PORT_RESTRICTED);
    }

    @AfterEach
    void remove() throws IOException {
        if (routers != null) {
            routers.close();
        }
    }

    private String member(int where, String argument) throws IOException {
        return routers.start(
                        where,
                        List.of(
                                System.getProperty("java.home") + "/bin/java",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                LibraryMember.class.getName(),
                                argument))
                .inputReader()
                .readLine();
    }

    private void atHome(String script) throws Exception {
        assertEquals(0, routers.start(HOME, List.of("sh", "-ec", script)).waitFor());
    }

    private void allowOnly(String protocol) throws Exception {
        atHome(
                "nft 'flush ruleset; table ip wall { chain out { type filter hook output priority 0; policy drop; ip daddr 192.0.2.2 meta l4proto "
                        + protocol + " accept; }; }'");
    }

    @Test
    void aServerAnswersAtItsSecondAddressOverUdpAndTcp() throws Exception {
        String invite = member(0, "192.0.2.2:9999");
        allowOnly("udp");
        assertEquals("UDP 192.0.2.2:9999 500000", member(HOME, invite));
        allowOnly("tcp");
        assertEquals("TCP 192.0.2.2:9999 500000", member(HOME, invite));
        assertTrue(member(0, "192.0.2.2:9999").startsWith("cannot listen on UDP"), "the port is not shared");
    }

    @Test
    void anInviteWorksAtHomeWithoutHairpinningAndBesideManyBridges() throws Exception {
        routers.openToIpv6(HOME);
        atHome(
                "for i in 1 2 3 4 5 6 7 8; do ip link add name net$i type bridge; ip address add 172.2$i.0.1/16 dev net$i; ip link set net$i up; done");
        String invite = member(HOME, "8.0.11.1:9999");
        assertEquals(
                List.of("8.0.11.1", "10.11.0.2", Routers.ipv6(HOME)),
                InviteLink.parse(invite, Instant.now()).bootstrap().stream()
                        .map(BootstrapPeer::host)
                        .limit(3)
                        .toList());
        assertTrue(member(HOME, invite).endsWith(":9999 500000"));
    }
}
