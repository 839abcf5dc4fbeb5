package io.omerta.node.portmap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A computer, its router and the outside, in three network namespaces. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MiniupnpdIT {
    private static final String PUBLIC = Miniupnpd.PUBLIC_PREFIX + "1.2";
    private static final int PORT = 9999;

    @TempDir
    Path folder;

    private Namespace outside;
    private Namespace router;
    private Namespace home;
    private Process computer;
    private Process server;

    /** Runs in the home, and answers each command with a line. */
    static final class Computer {
        private Computer() {}

        public static void main(String[] arguments) throws IOException {
            PrintStream answers = System.out;
            System.setOut(new PrintStream(OutputStream.nullOutputStream())); // a library's logger may write there
            BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            PortMapper mapper = null;
            try (DatagramSocket udp = new DatagramSocket(PORT);
                    ServerSocket tcp = new ServerSocket(PORT)) {
                for (String command = commands.readLine(); command != null; command = commands.readLine()) {
                    switch (command) {
                        case "start" -> mapper = PortMapper.start(PORT, true, "test", status -> {});
                        case "refresh" -> mapper.networkChanged();
                        case "close" -> mapper.close();
                        case "receive" -> {
                            udp.receive(new DatagramPacket(new byte[8], 8));
                            tcp.accept().close();
                        }
                        default -> {}
                    }
                    PortMapping status = mapper.await(Duration.ofMinutes(1));
                    answers.println(status.state() + " " + status.describe());
                }
            }
        }
    }

    @BeforeAll
    void build() throws IOException {
        Miniupnpd.program();
        outside = new Namespace();
        router = new Namespace();
        home = new Namespace();
        router.sh("ip link add name wan type veth peer name eth netns " + outside.pid()
                + "; ip link add name lan type veth peer name eth netns " + home.pid()
                + "; ip address add 192.168.1.1/24 dev lan; ip link set lan up; ip link set wan up"
                + "; echo 1 >/proc/sys/net/ipv4/ip_forward");
        outside.sh("ip address add " + Miniupnpd.PUBLIC_PREFIX + "1.1/24 dev eth; ip link set eth up");
        home.sh("ip address add 192.168.1.2/24 dev eth; ip link set eth up; ip route add default via 192.168.1.1");
        computer = home.java(Computer.class, "-XX:TieredStopAtLevel=1");
    }

    @AfterEach
    void closeTheMapper() throws IOException {
        ask("close");
    }

    @AfterAll
    void remove() {
        Stream.of(home, router, outside).filter(Objects::nonNull).forEach(Namespace::close);
    }

    private String ask(String command) throws IOException {
        return Namespace.ask(computer, command);
    }

    private void restartRouter(String address, String firewall, String... settings) throws IOException {
        if (server != null) {
            server.getOutputStream().close();
            server.onExit().join();
        }
        router.sh("ip address flush dev wan; ip address add " + address + "/24 dev wan; nft flush ruleset\n"
                + "nft 'table ip own { chain in { type filter hook input priority 0; " + firewall + " }; }'");
        server = router.start(Miniupnpd.command(folder, "wan", "lan", settings));
        router.sh("timeout 60 sh -c 'until ss -lun | grep -q :5351; do sleep 0.05; done'");
    }

    private long forwardedPorts() throws IOException {
        return router.sh("nft list chain inet upnp prerouting_miniupnpd")
                .lines()
                .filter(line -> line.contains("dnat"))
                .count();
    }

    private void reachFromOutside(String address) throws IOException {
        outside.sh("bash -ec 'echo >/dev/udp/$0; : >/dev/tcp/$0' " + address + "/" + PORT);
        ask("receive");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PCP | ''",
                "NAT-PMP | udp dport 5351 @th,64,8 2 drop;",
                "UPnP | udp dport 5351 reject;",
                "UPnP | udp dport 5351 reject; ip daddr 192.168.1.1 udp dport 1900 drop;"
            })
    void aPortIsOpenedRestoredAfterARestartAndReleased(String protocol, String firewall) throws Exception {
        restartRouter(PUBLIC, firewall);
        assertEquals(
                "MAPPED the router 192.168.1.1 forwards " + PUBLIC + ":9999 to port 9999 (UDP and TCP, by " + protocol
                        + ")",
                ask("start"));
        reachFromOutside(PUBLIC);

        String next = Miniupnpd.PUBLIC_PREFIX + "1.3";
        restartRouter(next, firewall);
        ask("refresh");
        while (!ask("status").contains(next)) {
            Thread.sleep(50);
        }
        reachFromOutside(next);
        assertEquals(2, forwardedPorts());

        ask("close");
        assertEquals(0, forwardedPorts());
    }

    @Test
    void aSignalReleasesThePortOfAMapperThatNobodyCloses() throws IOException {
        restartRouter(PUBLIC, "");
        ask("start");
        assertEquals(2, forwardedPorts());
        computer.toHandle().destroy();
        computer.onExit().join();
        long left = forwardedPorts();
        computer = home.java(Computer.class, "-XX:TieredStopAtLevel=1");
        ask("start");
        assertEquals(0, left);
    }

    @Test
    void aRefusalNamesThePortToForwardByHand() throws IOException {
        restartRouter(PUBLIC, "", "deny 0-65535 0.0.0.0/0 0-65535");
        String status = ask("start");
        assertTrue(status.startsWith("REFUSED") && status.contains("port 9999 to 192.168.1.2"), status);
        assertEquals(0, forwardedPorts());
    }

    @ParameterizedTest
    @CsvSource({"100.64.7.2, ''", "192.168.0.2, udp dport 5351 reject;"})
    void aRouterBehindAnotherIsReported(String address, String firewall) throws IOException {
        restartRouter(address, firewall);
        String status = ask("start");
        assertTrue(status.startsWith("DOUBLE_NAT"), status);
    }

    @Test
    void aServerThatIsNotTheDefaultGatewayIsIgnored() throws IOException {
        restartRouter(PUBLIC, "");
        home.sh("ip route replace default via 192.168.1.9");
        try {
            String status = ask("start");
            assertTrue(status.startsWith("NO_ANSWER the router 192.168.1.9"), status);
            assertTrue(status.contains("a device at 192.168.1.1 answered"), status);
            assertFalse(forwardedPorts() > 0);
        } finally {
            home.sh("ip route replace default via 192.168.1.1");
        }
    }
}
