package io.omerta.node.platform;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the Unix user at the other end of a connection on loopback, in the kernel's table of sockets (proc_net(5)), or
 * with lsof(8) where there is none. A port on loopback is open to every user.
 */
public final class ClientUser {
    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    private static final int ROOT = 0;

    /** A table that changes while it is read can lack a row. */
    private static final int READINGS = 3;

    /** On macOS it is the first, which a service does not have on its path. */
    private static final List<Path> LSOF = List.of(Path.of("/usr/sbin/lsof"), Path.of("/usr/bin/lsof"));

    private static final long LSOF_SECONDS_MAX = 10;

    private ClientUser() {}

    /** On Linux root passes for this user, since it could become it. False if that cannot be told. Blocks for some milliseconds. */
    public static boolean isThisUser(InetSocketAddress client, InetSocketAddress server) {
        if (!System.getProperty("os.name").equals("Linux")) {
            return isListedByLsof(client, server);
        }
        try {
            int own = (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
            Optional<Integer> user = Optional.empty();
            for (int i = 0; i < READINGS * TABLES.size() && user.isEmpty(); i++) {
                user = find(TABLES.get(i % TABLES.size()), client, server);
            }
            // Under WSL a browser of Windows may have no socket in Linux.
            boolean isWsl =
                    System.getProperty("os.version").toLowerCase(Locale.ROOT).contains("microsoft");
            return user.map(id -> id == own || id == ROOT).orElse(isWsl);
        } catch (IOException | UncheckedIOException unreadable) {
            return false;
        }
    }

    /** Whether a process of this user has the client's end. The server's end is listed the other way round. */
    static boolean isListedByLsof(InetSocketAddress client, InetSocketAddress server) {
        Path program = LSOF.stream().filter(Files::isExecutable).findFirst().orElse(Path.of("lsof"));
        String user = System.getProperty("user.name");
        String row = "n" + asLsofWrites(client) + "->" + asLsofWrites(server);
        try {
            Process lsof = new ProcessBuilder(
                            program.toString(), "-nPwa", "-u" + user, "-iTCP:" + client.getPort(), "-Fn")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            CompletableFuture.delayedExecutor(LSOF_SECONDS_MAX, TimeUnit.SECONDS)
                    .execute(lsof::destroyForcibly);
            try (BufferedReader rows = lsof.inputReader()) {
                return rows.lines().anyMatch(line -> line.matches(row));
            }
        } catch (IOException | UncheckedIOException unreadable) {
            return false;
        }
    }

    /** A regular expression. An address of IPv4 may be that of a socket of IPv6, and on loopback IPv6 has only one. */
    private static String asLsofWrites(InetSocketAddress end) {
        String host = Pattern.quote(end.getAddress().getHostAddress());
        return (end.getAddress() instanceof Inet4Address ? "(" + host + "|\\[::(ffff:)?" + host + "])" : "\\[::1]")
                + ":" + end.getPort();
    }

    private static Optional<Integer> find(Path table, InetSocketAddress client, InetSocketAddress server)
            throws IOException {
        if (!Files.exists(table)) {
            return Optional.empty();
        }
        String from = text(client);
        String to = text(server);
        // The columns are number, local address, remote address, state, three of queues and timers, user, timeout and
        // inode. A closed socket has no inode and passes for root's. In the table of IPv6 an address of IPv4 has a
        // prefix.
        try (Stream<String> rows = Files.lines(table)) {
            return rows.map(row -> row.strip().split(" +"))
                    .filter(row -> row[1].endsWith(from) && row[2].endsWith(to))
                    .filter(row -> !row[9].equals("0"))
                    .map(row -> Integer.parseUnsignedInt(row[7]))
                    .findFirst();
        }
    }

    private static String text(InetSocketAddress address) {
        ByteBuffer host = ByteBuffer.wrap(address.getAddress().getAddress()).order(ByteOrder.nativeOrder());
        return String.format(Locale.ROOT, "%08X:%04X", host.getInt(), address.getPort());
    }
}
