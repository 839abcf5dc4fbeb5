package io.omerta.node.ops;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** A Unix socket of a node, which nobody but the node's owner can reach. */
public final class OwnersSocket {
    private static final long AGAIN_NANOS = 100_000_000;

    private OwnersSocket() {}

    /**
     * Makes the socket.
     *
     * @param file whose folder is made for its owner alone; whoever calls this owns the node, so that an old socket is a
     *     dead one's
     */
    public static ServerSocketChannel open(Path file) throws IOException {
        folderOf(file);
        Files.deleteIfExists(file);
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try (ShortPath path = new ShortPath(file)) {
            server.bind(UnixDomainSocketAddress.of(path.get()));
        }
        return server;
    }

    /** The folder of a socket, for its owner alone. A node that has never run has none yet. */
    public static Path folderOf(Path file) throws IOException {
        Path folder = Files.createDirectories(file.toAbsolutePath().getParent());
        return Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    }

    /** Hands over each client until the socket is closed. While the system has no file for one, that client waits. */
    public static void acceptAll(ServerSocketChannel server, Consumer<SocketChannel> clients) {
        while (server.isOpen()) {
            try {
                clients.accept(server.accept());
            } catch (IOException failed) {
                if (server.isOpen()) {
                    LockSupport.parkNanos(AGAIN_NANOS);
                }
            }
        }
    }
}
