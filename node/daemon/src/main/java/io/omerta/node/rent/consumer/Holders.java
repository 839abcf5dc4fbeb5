package io.omerta.node.rent.consumer;

import io.omerta.node.api.Client;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Knows the machines that nobody keeps: those that are still on their way, are lent for as long as a connection lasts, or were given
 * back. Nobody would miss them, so they are not to be paid beyond that connection or this life of the node. For use by several threads.
 */
final class Holders implements AutoCloseable {
    private final Path folder;
    private final Map<Hash, SocketChannel> connections = new ConcurrentHashMap<>();

    Holders(Path folder) {
        this.folder = folder;
    }

    private Path mark(Hash session) {
        return folder.resolve(session.toHex() + ".unkept");
    }

    /** Tells the next life of the node that nobody keeps a machine. */
    void markUnkept(Hash session) {
        try {
            Files.write(mark(session), new byte[0]);
        } catch (IOException e) {
            // A full disk must not keep this life from giving the machine back.
        }
    }

    boolean isUnkept(Hash session) {
        return Files.exists(mark(session));
    }

    /** @param connection is closed when the machine is kept or over; nothing more is said on it */
    void lend(Hash session, SocketChannel connection) throws IOException {
        connection.configureBlocking(false);
        connections.put(session, connection);
    }

    /** Whether the program to which a machine is lent has ended, in whatever way. */
    boolean hasLeft(Hash session) {
        SocketChannel connection = connections.get(session);
        try {
            return connection != null && connection.read(ByteBuffer.allocate(1)) < 0;
        } catch (IOException e) {
            return connections.containsKey(session); // else it was closed here meanwhile
        }
    }

    /** The machine is kept, or there is none any more. */
    void forget(Hash session) throws IOException {
        dismiss(session);
        Files.deleteIfExists(mark(session));
    }

    void dismiss(Hash session) {
        SocketChannel connection = connections.remove(session);
        if (connection != null) {
            new Client(connection).hangUp();
        }
    }

    @Override
    public void close() {
        List.copyOf(connections.keySet()).forEach(this::dismiss);
    }
}
