package io.omerta.node.udp.routers;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An Internet of network namespaces: one in the middle with several addresses, and homes that are each behind a router made
 * with nftables. Nothing leads out of it. Closing it removes everything, also what an earlier run that was killed has left.
 */
final class Routers implements AutoCloseable {
    private static final String PREFIX = "omerta-nat-";
    private static final long COMMAND_SECONDS = 60;

    /** What a router does. */
    enum Kind {
        FULL_CONE("iifname out udp dport 9999 dnat to 10.#.0.2:9999"),
        ADDRESS_RESTRICTED("iifname out ip saddr @asked udp dport 9999 dnat to 10.#.0.2:9999"),
        PORT_RESTRICTED(""),
        SYMMETRIC("");

        private final String incoming;

        Kind(String incoming) {
            this.incoming = incoming;
        }
    }

    private final String name = PREFIX + ProcessHandle.current().pid();
    private final List<Process> inside = new ArrayList<>();

    /** @param addresses of the middle, where others can be reached without a router */
    Routers(List<String> addresses) throws IOException {
        removeAbandoned();
        StringBuilder script = new StringBuilder(
                """
                ip netns add $name
                ip -n $name link set lo up
                ip netns exec $name sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1
                """);
        addresses.forEach(address ->
                script.append("ip -n $name address add ").append(address).append("/32 dev lo\n"));
        run(script.toString());
    }

    /** Why this machine cannot do it, or an empty text. */
    static String obstacle() {
        String probe = PREFIX + "probe-" + ProcessHandle.current().pid();
        try {
            shell("ip netns add " + probe + "; ip netns exec " + probe + " nft add table ip probe; ip netns del "
                    + probe);
            return "";
        } catch (IOException e) {
            try {
                shell("ip netns del " + probe);
            } catch (IOException none) {
                // It was not made.
            }
            return "network namespaces with nftables are needed, and the right to make them: " + e.getMessage();
        }
    }

    /**
     * Builds a home, at 10.{@code number}.0.2, behind a router that others see as 8.0.{@code number}.1. The router drops what
     * is sent to itself: otherwise a datagram that comes early would take the port that an answer needs.
     */
    void addHome(int number, Kind kind) throws IOException {
        connect(number);
        String script =
                """
                router=$name-r#
                home=$name-h#
                ip -n $name address add 8.0.#.254/24 dev to#
                ip -n $router address add 8.0.#.1/24 dev out
                ip -n $router address add 10.#.0.1/24 dev in
                ip -n $router route add default via 8.0.#.254
                ip -n $home address add 10.#.0.2/24 dev eth
                ip -n $home route add default via 10.#.0.1
                ip netns exec $router sysctl -qw net.ipv4.ip_forward=1
                ip netns exec $router nft -f - <<'END'
                table ip router {
                  set asked { type ipv4_addr; flags dynamic,timeout; timeout 60s; size 65535; }
                  chain input { type filter hook input priority 0; policy drop; }
                  chain forward {
                    type filter hook forward priority 0
                    oifname out update @asked { ip daddr }
                  }
                  chain incoming {
                    type nat hook prerouting priority -100
                    INCOMING
                  }
                  chain outgoing {
                    type nat hook postrouting priority 100
                    oifname out MASQUERADE
                  }
                }
                END
                """;
        run(script.replace("INCOMING", kind.incoming)
                .replace("MASQUERADE", kind == Kind.SYMMETRIC ? "masquerade fully-random" : "masquerade")
                .replace("#", Integer.toString(number)));
    }

    private void connect(int number) throws IOException {
        run(
                """
                router=$name-r#
                home=$name-h#
                ip netns add $router
                ip netns add $home
                ip -n $name link add to# type veth peer name out netns $router
                ip -n $router link add in type veth peer name eth netns $home
                ip -n $name link set to# up
                ip -n $router link set out up
                ip -n $router link set in up
                ip -n $home link set eth up
                ip -n $home link set lo up
                """
                        .replace("#", Integer.toString(number)));
    }

    /** Builds a home that has IPv6 only, at {@link #ipv6}; its router lets nothing in but answers. */
    void addHomeWithoutIpv4(int number) throws IOException {
        connect(number);
        addIpv6(number, "ct state established,related accept; iifname in accept; drop");
    }

    /** Gives a home IPv6, too, at {@link #ipv6}, where everybody can reach it. */
    void openToIpv6(int number) throws IOException {
        addIpv6(number, "accept");
    }

    private void addIpv6(int number, String forward) throws IOException {
        run(
                """
                router=$name-r#
                home=$name-h#
                ip -n $name address add 2001:db8:#::254/64 dev to# nodad
                ip -n $router address add 2001:db8:#::1/64 dev out nodad
                ip -n $router address add 2001:db8:1#::1/64 dev in nodad
                ip -n $home address add 2001:db8:1#::2/64 dev eth nodad
                ip -n $name route add 2001:db8:1#::/64 via 2001:db8:#::1
                ip -n $router route add default via 2001:db8:#::254
                ip -n $home route add default via 2001:db8:1#::1
                ip netns exec $router sysctl -qw net.ipv6.conf.all.forwarding=1
                ip netns exec $router nft -f - <<'END'
                table ip6 router {
                  chain forward { type filter hook forward priority 0; FORWARD; }
                }
                END
                """
                        .replace("FORWARD", forward)
                        .replace("#", Integer.toString(number)));
    }

    /** The address of IPv6 that a home has. */
    static String ipv6(int number) {
        return "2001:db8:1" + number + "::2";
    }

    /** Starts a program in a home, or in the middle if the number is 0; it is ended with the rest. */
    Process start(int home, List<String> command) throws IOException {
        List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", home == 0 ? name : name + "-h" + home));
        all.addAll(command);
        Process process = new ProcessBuilder(all)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        inside.add(process);
        return process;
    }

    private void run(String script) throws IOException {
        shell("name=" + name + "\n" + script);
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

    /** Removes what belongs to processes that are no more. */
    private static void removeAbandoned() throws IOException {
        shell("ip netns list | sed -n 's/^\\(" + PREFIX
                + "\\([0-9]*\\)[^ ]*\\).*/\\1 \\2/p' | while read -r space owner; do\n"
                + "  [ -d \"/proc/$owner\" ] || ip netns del \"$space\"\ndone");
    }

    @Override
    public void close() throws IOException {
        inside.forEach(Process::destroyForcibly);
        run(
                "ip netns list | sed -n \"s/^\\($name[^ ]*\\).*/\\1/p\" | while read -r space; do ip netns del \"$space\"; done");
    }
}
