package io.omerta.node.platform;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the Unix user at the other end of a connection on loopback, in the kernel's table of sockets (proc_net(5)). A port on loopback
 * is open to every user.
 */
public final class ClientUser {
    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    private static final int ROOT = 0;

    /** A table that changes while it is read can lack a row. */
    private static final int READINGS = 3;

    private ClientUser() {}

    /** Root passes for this user, since it could become it. True on a system without that table. Blocks for some milliseconds. */
    public static boolean isThisUser(InetSocketAddress client, InetSocketAddress server) {
        if (!System.getProperty("os.name").equals("Linux")) {
            return true;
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
