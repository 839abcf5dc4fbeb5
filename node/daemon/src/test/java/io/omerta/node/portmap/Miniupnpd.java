package io.omerta.node.portmap;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The port-mapping server of many home routers. Run it only in a network namespace without a way out. */
public final class Miniupnpd {
    /** It refuses every range that is reserved for tests, so a router in a namespace needs an ordinary address. */
    public static final String PUBLIC_PREFIX = "11.0.";

    private static final String START =
            """
            nft 'add table inet upnp; delete table inet upnp
            table inet upnp {
              chain miniupnpd { }
              chain prerouting_miniupnpd { }
              chain postrouting_miniupnpd { }
              chain pre { type nat hook prerouting priority -101; jump prerouting_miniupnpd; }
              chain post { type nat hook postrouting priority 99; jump postrouting_miniupnpd; }
            }'
            # It stays in the foreground only with its slow debug log, so a PID namespace ends it instead.
            exec unshare --pid --kill-child sh -ec '"$0" -f "$1/miniupnpd.conf" -P "$1/miniupnpd.pid"; exec cat' "$0" "$1"
            """;

    private Miniupnpd() {}

    /** Skips the test if the program is missing. */
    public static Path program() {
        String below = "usr/sbin/miniupnpd";
        for (Path folder = Path.of("").toAbsolutePath(); folder != null; folder = folder.getParent()) {
            Path unpacked = folder.resolve("target/miniupnpd").resolve(below);
            if (Files.isExecutable(unpacked)) {
                return unpacked;
            }
        }
        return abort("unpack the Debian package miniupnpd-nftables into target/miniupnpd, with dpkg -x");
    }

    /**
     * The command that runs it until the process is killed or its input is closed, without the mappings of an earlier run.
     *
     * @param settings further lines of its configuration, which win over the defaults
     */
    public static List<String> command(Path folder, String wanDevice, String lanDevice, String... settings)
            throws IOException {
        Files.deleteIfExists(folder.resolve("miniupnpd.pid"));
        Files.writeString(
                folder.resolve("miniupnpd.conf"),
                """
                ext_ifname=%s
                listening_ip=%s
                ipv6_disable=yes
                enable_natpmp=yes
                enable_upnp=yes
                secure_mode=yes
                uuid=00000000-0000-4000-8000-000000000001
                upnp_table_name=upnp
                upnp_nat_table_name=upnp
                %s
                """
                        .formatted(wanDevice, lanDevice, String.join("\n", settings)));
        return List.of("sh", "-ec", START, program().toString(), folder.toString());
    }
}
