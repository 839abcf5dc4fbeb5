package io.omerta.node.machine.spaces;

import io.omerta.node.portmap.Miniupnpd;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Network namespaces that see nothing but each other. Closing it removes them with all that runs in them. */
final class Spaces implements AutoCloseable {
    static final String PROVIDER = "203.0.113.1";
    static final String CONSUMER = "203.0.113.2";

    /** In the network behind the provider. */
    static final String NEIGHBOUR = "192.168.77.2";

    /** In the Internet, which only the consumer knows a way to. */
    static final String WEB = "198.51.100.7";

    private static final long COMMAND_SECONDS = 60;

    private static final String BUILD =
            """
            for each in p c i l; do
              ip netns add $name$each
              ip netns exec $name$each sysctl -qw net.ipv6.conf.all.disable_ipv6=1 net.ipv6.conf.default.disable_ipv6=1
              ip -n $name$each link set lo up
            done
            ip -n ${name}p link add wan type veth peer name provider netns ${name}c
            ip -n ${name}p link add lan type veth peer name eth netns ${name}l
            ip -n ${name}c link add internet type veth peer name eth netns ${name}i
            ip -n ${name}p address add 203.0.113.1/24 dev wan
            ip -n ${name}c address add 203.0.113.2/24 dev provider
            ip -n ${name}p address add 192.168.77.1/24 dev lan
            ip -n ${name}l address add 192.168.77.2/24 dev eth
            ip -n ${name}c address add 192.0.2.2/24 dev internet
            ip -n ${name}i address add 192.0.2.1/24 dev eth
            ip -n ${name}i address add 198.51.100.7/32 dev lo
            ip -n ${name}i address add 169.254.77.7/32 dev lo
            for each in "p wan" "p lan" "c provider" "c internet" "i eth" "l eth"; do
              ip -n $name${each% *} link set ${each#* } up
            done
            ip -n ${name}c route add default via 192.0.2.1
            """;

    /** The provider behind router a and the consumer behind router b. Neither does hairpinning. */
    private static final String HOMES =
            """
            for each in p c i a b; do
              ip netns add $name$each
              ip netns exec $name$each sysctl -qw net.ipv6.conf.all.disable_ipv6=1 net.ipv6.conf.default.disable_ipv6=1 net.ipv4.ip_forward=1
              ip -n $name$each link set lo up
            done
            ip -n ${name}i address add 198.51.100.7/32 dev lo
            up() { ip -n $name$1 address add $3/24 dev $2; ip -n $name$1 link set $2 up; }
            home() {
              ip -n ${name}i link add to$1 type veth peer name wan netns $name$2
              ip -n $name$2 link add lan type veth peer name eth netns $name$3
              up i to$1 $public$1.1; up $2 wan $public$1.2; up $2 lan 192.168.$1.1; up $3 eth 192.168.$1.2
              ip -n $name$2 route add default via $public$1.1
              ip -n $name$3 route add default via 192.168.$1.1
              ip netns exec $name$2 nft 'table ip home {
                chain own { type filter hook input priority 0; iifname wan drop; }
                chain out { type nat hook postrouting priority 100; oifname wan masquerade; }
              }'
            }
            home 1 a p
            home 2 b c
            """;

    /**
     * The consumer behind router b, with a VPN to l by a plain route and by a table of its own. In the world i, port 25 answers as port 80
     * does.
     */
    private static final String HOME =
            """
            for each in c b i l; do
              ip netns add $name$each
              ip netns exec $name$each sysctl -qw net.ipv6.conf.all.disable_ipv6=1 net.ipv6.conf.default.disable_ipv6=1 net.ipv4.ip_forward=1
              ip -n $name$each link set lo up
            done
            up() { ip -n $name$1 address add $3/24 dev $2; ip -n $name$1 link set $2 up; }
            link() { ip -n $name$1 link add $3 type veth peer name $3 netns $name$2; up $1 $3 $4; up $2 $3 $5; }
            link c b lan 192.168.77.2 192.168.77.1
            link b i wan 203.0.113.1 203.0.113.2
            link c l vpn 10.8.0.2 10.8.0.1
            ip -n ${name}i address add 198.51.100.7/32 dev lo
            ip -n ${name}l address add 198.51.100.65/32 dev lo
            ip -n ${name}l address add 198.51.100.81/32 dev lo
            ip -n ${name}b route add default via 203.0.113.2
            ip -n ${name}c route add default via 192.168.77.1
            ip -n ${name}c route add 198.51.100.64/28 via 10.8.0.1
            ip -n ${name}c route add 198.51.100.80/28 via 10.8.0.1 table 52
            ip -n ${name}c rule add table 52
            ip netns exec ${name}b nft 'table ip home {
              chain own { type filter hook input priority 0; iifname wan meta l4proto tcp reject with tcp reset; }
              chain out { type nat hook postrouting priority 100; oifname wan masquerade; }
            }'
            ip netns exec ${name}i nft 'table ip mail {
              chain in { type nat hook prerouting priority -100; tcp dport 25 redirect to 80; }
            }'
            """;

    private final String name = "omerta-vm-" + ProcessHandle.current().pid();
    private final List<Process> inside = new ArrayList<>();

    Spaces() throws IOException {
        this(BUILD);
    }

    private Spaces(String script) throws IOException {
        shell("name=" + name + "\n" + script);
    }

    static Spaces twoHomes() throws IOException {
        return new Spaces("public=" + Miniupnpd.PUBLIC_PREFIX + "\n" + HOMES);
    }

    static Spaces home() throws IOException {
        return new Spaces(HOME);
    }

    /** From now on no UDP of the mesh passes the consumer's firewall. */
    void blockUdp() throws IOException {
        shell(
                "ip netns exec " + name
                        + "c nft 'table ip office { chain i { type filter hook input priority 0; udp sport 9999 drop; }; chain o { type filter hook output priority 0; udp dport 9999 drop; }; }'");
    }

    /** Why this machine cannot do it, or an empty text. */
    static String obstacle() {
        String probe = "omerta-vm-probe-" + ProcessHandle.current().pid();
        try {
            shell("ip netns add " + probe + "; ip netns del " + probe
                    + "; tcpdump --version >/dev/null; nft --version");
            return "";
        } catch (IOException e) {
            return "iproute2, nftables, tcpdump and the right to make network namespaces are needed: " + e.getMessage();
        }
    }

    /**
     * Starts a program in a namespace.
     *
     * @param space p, c, i or l; with two homes also a or b
     */
    Process start(char space, List<String> command) throws IOException {
        List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", name + space));
        all.addAll(command);
        Process process = new ProcessBuilder(all)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        inside.add(process);
        return process;
    }

    /** Starts one of the programs of {@link SpacePrograms}. */
    Process java(char space, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                SpacePrograms.class.getName()));
        command.addAll(List.of(arguments));
        return start(space, command);
    }

    /** Cuts the way between provider and consumer, or mends it. */
    void cut(boolean cut) throws IOException {
        shell("ip -n " + name + "c link set provider " + (cut ? "down" : "up"));
    }

    /** What the provider has received from the consumer. */
    long providerBytes() throws IOException {
        return Long.parseLong(start('p', List.of("cat", "/sys/class/net/wan/statistics/rx_bytes"))
                .inputReader()
                .readLine());
    }

    /** Gives the provider or the consumer another address. */
    void move(boolean provider) throws IOException {
        String ip = "ip -n " + name + (provider ? "p" : "c") + " address ";
        String device = "/24 dev " + (provider ? "wan" : "provider");
        String old = provider ? PROVIDER : CONSUMER;
        shell(ip + "del " + old + device + "; " + ip + "add " + old + "0" + device);
    }

    private static void shell(String script) throws IOException {
        Process shell =
                new ProcessBuilder("sh", "-eu").redirectErrorStream(true).start();
        try (var input = shell.getOutputStream()) {
            input.write(script.getBytes(StandardCharsets.UTF_8));
        }
        try (InputStream output = shell.getInputStream()) {
            String said = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
            if (!shell.waitFor(COMMAND_SECONDS, TimeUnit.SECONDS) || shell.exitValue() != 0) {
                throw new IOException(said);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public void close() throws IOException {
        inside.forEach(Process::destroyForcibly);
        shell("for each in p c i l a b; do ip netns del " + name + "$each || true; done");
    }
}
